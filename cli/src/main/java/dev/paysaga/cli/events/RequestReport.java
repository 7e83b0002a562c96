package dev.paysaga.cli.events;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.events.Publisher.Receipt;
import dev.paysaga.events.CancelOrder;
import dev.paysaga.events.OrderRequested;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.specific.SpecificRecord;

/** Prints how the requests of a file have ended. */
record RequestReport(List<Outgoing> requests, List<Receipt> receipts, OrderOutcomes outcomes) {

    /** @return whether all have succeeded */
    boolean print(FinalStatuses statuses) {
        boolean onlyOrders = requests.stream().allMatch(request -> request.event() instanceof OrderRequested);
        boolean cancels = requests.stream().anyMatch(request -> request.event() instanceof CancelOrder);
        var counts = new TreeMap<String, Integer>();
        boolean succeeded = outcomes.failures().isEmpty();
        for (int i = 0; i < requests.size(); i++) {
            if (i % FinalStatuses.GROUP == 0) {
                statuses.prepare(placedOrders(i), "waiting for outcomes: " + i + " of " + requests.size());
            }
            SpecificRecord request = requireNonNull(requests.get(i).event());
            String name = name(request, i + 1);
            String trace = receipts.get(i).traceId();
            if (outcomes.failures().get(trace) instanceof String failure) {
                Terminal.OUT.println(name + Terminal.plain(failure));
                continue;
            }
            if (!outcomes.effective().contains(trace)) {
                Terminal.OUT.println(name + "is a repetition, and had no further effect.");
            }
            FinalStatuses.Status status = statuses.await(request, cancels);
            if (!status.name().isEmpty()) {
                counts.merge(status.name(), 1, Integer::sum);
            }
            if (!status.remark().isEmpty()) {
                Terminal.OUT.println(name + status.remark());
            }
            succeeded &= !status.failed();
        }
        String states = counts.entrySet().stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
        Terminal.OUT.println(
                counts.values().stream().mapToInt(Integer::intValue).sum() + " of " + requests.size()
                        + (onlyOrders ? " orders" : " requests") + " accepted"
                        + (states.isEmpty() ? "." : ": " + states + "."));
        return succeeded;
    }

    /** The accepted orders of the group that begins with this request. */
    private List<OrderRequested> placedOrders(int first) {
        return IntStream.range(first, Math.min(requests.size(), first + FinalStatuses.GROUP))
                .filter(i -> !outcomes.failures().containsKey(receipts.get(i).traceId()))
                .mapToObj(i -> requireNonNull(requests.get(i).event()))
                .filter(OrderRequested.class::isInstance)
                .map(OrderRequested.class::cast)
                .toList();
    }

    private static String name(SpecificRecord request, int number) {
        ObjectNode fields = JsonEvents.write(request);
        return (request instanceof OrderRequested
                        ? "Order"
                        : request.getSchema().getName()) + " " + number + " ("
                + fields.get(fields.hasNonNull("outTradeNo") ? "outTradeNo" : "orderId") + ") ";
    }
}
