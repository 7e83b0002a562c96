package dev.paysaga.chaos.verdict;

import dev.paysaga.cli.events.Tail;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.Topics;
import dev.paysaga.wire.ConfluentWire;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;

/** The events that Kafka holds about the orders of a run. Unlike an outbox, they survive every failover. */
final class Published {

    /**
     * What the audits need of an event. A field that the event lacks is empty or 0.
     *
     * @param type such as {@code OrderPlaced}
     * @param number the merchant and its order number, as {@code acme/K-1}
     * @param wallet the merchant and the payer's account, as {@code acme/alice}
     */
    record Event(
            String type, String orderId, String number, String wallet, String refundNo, String reason, long amount) {}

    private final Map<String, List<Event>> byOrder;

    Published(Collection<Event> events) {
        byOrder = events.stream().distinct().collect(Collectors.groupingBy(Event::orderId));
    }

    /** @param merchants the common prefix of the merchants' names */
    static Published read(PaymentSystem system, String merchants) {
        var events = new HashSet<Event>();
        try (var tail = new Tail(
                ConfluentWire.of(system.registryUrl()), system.bootstrapServers(), PaymentSaga.topics(), true)) {
            tail.readToEnd(seen -> {
                // Other systems write requests and commands, which may be invalid, and can write elsewhere by mistake.
                if (seen.topic().equals(Topics.ORDER_REQUESTS) || seen.isFromOtherSender()) {
                    return;
                }
                SpecificRecord event = seen.event();
                if (event == null) {
                    if (!seen.topic().equals(Topics.OPS_COMMANDS)) {
                        throw new StackFailure("Cannot decode a record of " + seen.topic() + ": " + seen.problem());
                    }
                } else if (field(event, "merchantId").startsWith(merchants)
                        && !field(event, "orderId").isEmpty()) {
                    events.add(event(event));
                }
            });
        }
        return new Published(events);
    }

    private static Event event(SpecificRecord event) {
        String merchant = field(event, "merchantId") + "/";
        String amount = field(event, "amount");
        return new Event(
                event.getSchema().getName(),
                field(event, "orderId"),
                merchant + field(event, "outTradeNo"),
                merchant + field(event, "payerAccountId"),
                field(event, "refundNo"),
                field(event, "reason"),
                amount.isEmpty() ? 0 : Long.parseLong(amount));
    }

    private static String field(SpecificRecord event, String name) {
        Schema.Field field = event.getSchema().getField(name);
        return field == null ? "" : Objects.toString(event.get(field.pos()), "");
    }

    Set<String> orderIds() {
        return byOrder.keySet();
    }

    /** The events of these types about an order, without repetitions. */
    Stream<Event> of(String orderId, String... types) {
        List<String> wanted = List.of(types);
        return byOrder.getOrDefault(orderId, List.of()).stream().filter(event -> wanted.contains(event.type()));
    }

    boolean has(String orderId, String type) {
        return of(orderId, type).findAny().isPresent();
    }
}
