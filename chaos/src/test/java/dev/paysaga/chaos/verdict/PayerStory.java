package dev.paysaga.chaos.verdict;

import dev.paysaga.chaos.clients.Returns;
import dev.paysaga.chaos.clients.Returns.Attempt;
import dev.paysaga.chaos.clients.Returns.Sender;
import dev.paysaga.chaos.verdict.RefundHistory.Request;
import dev.paysaga.chaos.verdict.RefundHistory.WorkOrder;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.sandbox.Books;
import dev.paysaga.wire.Operations.Decision.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the audit of a payment of 1000 from steps such as these:
 *
 * <ul>
 *   <li>{@code shop a 300 paid}: sender, item, price and outcome of a refund. The sender {@code old} is a shop without replaces.
 *   <li>{@code PAY_OUT a 300}: a decision about a debt. With {@code rejected}, its work order was replaced first.
 *   <li>{@code chargeback 1000}, and {@code canceled 300} with the amount that the provider has refunded.
 * </ul>
 */
final class PayerStory {

    private final Returns returns = new Returns();
    private final List<Books.Refund> made = new ArrayList<>();
    private final Map<String, Request> requests = new HashMap<>();
    private final List<WorkOrder> workOrders = new ArrayList<>();
    private boolean canceled;
    private long withdrawn;

    private PayerStory() {}

    /** @param workOrders each with kind, amount and, unless it is open, action */
    static PayerAudit of(String steps, @Nullable String workOrders) {
        var story = new PayerStory();
        words(steps).forEach(story::step);
        words(workOrders)
                .forEach(words -> story.workOrders.add(new WorkOrder(
                        "other",
                        WorkOrderKind.valueOf(words[0]),
                        Long.parseLong(words[1]),
                        words.length > 2 ? words[2] : null)));
        long refunded = CardAudit.sum(story.made, refund -> refund.failed() ? 0 : refund.amount());
        var page = new Books.Entry(
                "p", "o", Books.Status.CAPTURED, "EUR", 1000, 1000, story.made.size(), refunded, 0, story.withdrawn);
        return new PayerAudit(
                List.of(page),
                story.canceled,
                new RefundHistory(story.returns, story.made, story.requests, story.workOrders));
    }

    private static Stream<String[]> words(@Nullable String list) {
        return Stream.ofNullable(list)
                .flatMap(all -> Stream.of(all.split(", ", -1)))
                .map(one -> one.split(" ", -1));
    }

    private void step(String[] words) {
        switch (words[0]) {
            case "shop" -> refund(Sender.SHOP_WITH_REPLACES, words);
            case "old" -> refund(Sender.SHOP_WITHOUT_REPLACES, words);
            case "operator" -> refund(Sender.OPERATOR, words);
            case "dashboard" -> refund(Sender.DASHBOARD, words);
            case "chargeback" -> withdrawn = Long.parseLong(words[1]);
            case "canceled" -> {
                canceled = true;
                made.add(new Books.Refund("p", "re", Long.parseLong(words[1]), false, Map.of()));
            }
            default -> {
                String id = "w" + workOrders.size();
                long amount = Long.parseLong(words[2]);
                returns.add(new Returns.Decision(id, Action.valueOf(words[0]), Map.of(words[1], amount)));
                workOrders.add(
                        new WorkOrder(id, WorkOrderKind.REFUND_OWED, amount, words.length > 3 ? "SETTLED" : words[0]));
            }
        }
    }

    private void refund(Sender sender, String[] words) {
        String id = "r" + returns.attempts().size();
        boolean outside = sender == Sender.DASHBOARD;
        boolean retry =
                returns.attempts().stream().anyMatch(other -> other.item().equals(words[1]));
        var attempt = new Attempt(outside ? Returns.DASHBOARD : id, words[1], Long.parseLong(words[2]), sender, retry);
        returns.add(attempt);
        Map<String, String> metadata = outside ? Map.of() : Map.of("paysaga_refund_no", id);
        var paid = new Books.Refund("p", id, attempt.amount(), false, metadata);
        var failed = new Books.Refund("p", id, attempt.amount(), true, metadata);
        String number = outside ? "~" + id : id;
        switch (words[3]) {
            case "paid" -> arrive(number, "", List.of(paid));
            case "doubled" -> arrive(number, "", List.of(paid, paid));
            case "failed" -> arrive(number, "PROVIDER_REFUSED", List.of(failed));
            case "unnoticed" -> arrive(number, "", List.of(failed));
            case "stopped" -> arrive(number, "REFUNDED_ELSEWHERE", List.of());
            case "refused" -> returns.refuse(attempt);
            case "lost" -> {}
            default -> throw new IllegalArgumentException("Unknown outcome: " + words[3]);
        }
    }

    private void arrive(String number, String failure, List<Books.Refund> atProvider) {
        requests.put(number, new Request(!failure.isEmpty(), failure));
        made.addAll(atProvider);
    }
}
