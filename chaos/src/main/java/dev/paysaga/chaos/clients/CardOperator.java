package dev.paysaga.chaos.clients;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.chaos.clients.Returns.Attempt;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Services;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.wire.Operations.Decision.Action;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/**
 * Staff who work on one card order. They take any offered action about a debt without looking at other refunds, but they know what each
 * refund was meant for. Paysaga may refuse each request; the audit of the payers' balances judges the result.
 */
record CardOperator(Services services, String orderId, Returns returns) {

    private static final Set<WorkOrderKind> DEBTS = Set.of(
            WorkOrderKind.REFUND_SUSPENDED,
            WorkOrderKind.REFUND_OWED,
            WorkOrderKind.CHARGED_BACK,
            WorkOrderKind.REPAID_TWICE);

    /** Decides about each debt only once, so that the action of a resolved work order identifies the decision. */
    void decideAny(Random random) {
        for (JsonNode open : openWorkOrders()) {
            String id = open.path("id").asText();
            if (WorkOrderKind.of(open.path("kind").asText()) instanceof WorkOrderKind kind
                    && DEBTS.contains(kind)
                    && returns.decisions().stream()
                            .noneMatch(decision -> decision.workOrderId().equals(id))) {
                Action action = kind.actions().get(random.nextInt(kind.actions().size()));
                if (kind == WorkOrderKind.REFUND_OWED) {
                    decideFailedRefunds(id, action, random);
                } else {
                    Map<String, Long> parts = kind == WorkOrderKind.REFUND_SUSPENDED
                            ? Map.of(Returns.WHOLE_ORDER, open.path("amount").asLong())
                            : Map.of();
                    returns.add(new Returns.Decision(id, action, parts));
                    resolve(id, action, Map.of());
                }
            }
        }
    }

    /** If the amounts have changed since the work order was read, another one has replaced it, and the decision gets 409. */
    private void decideFailedRefunds(String id, Action action, Random random) {
        List<JsonNode> owed = refunds().stream()
                .filter(refund -> refund.path("owed").asLong() > 0)
                .toList();
        if (owed.isEmpty()) {
            return;
        }
        boolean all = random.nextBoolean();
        List<JsonNode> chosen = all ? owed : List.of(owed.get(random.nextInt(owed.size())));
        var parts = new HashMap<String, Long>();
        chosen.forEach(refund ->
                parts.merge(attempt(refund).item(), refund.path("owed").asLong(), Long::sum));
        returns.add(new Returns.Decision(id, action, parts));
        resolve(
                id,
                action,
                all
                        ? Map.of()
                        : Map.of("refundNo", chosen.getFirst().path("refundNo").asText()));
    }

    /** Answers REFUND_UNCLEAR truthfully, until no question is left or an answer is refused. */
    void answerQuestions() {
        boolean answered = true;
        while (answered) {
            answered = openWorkOrders().stream()
                    .filter(open -> WorkOrderKind.of(open.path("kind").asText()) == WorkOrderKind.REFUND_UNCLEAR)
                    .anyMatch(open -> answer(open.path("id").asText()));
        }
    }

    private boolean answer(String id) {
        for (JsonNode refund : refunds()) {
            if (refund.path("asked").asBoolean()) {
                Answer response = returns.repeatedBy(attempt(refund))
                        .map(repeated -> resolve(id, Action.RETRY, Map.of("refundNo", refundNo(repeated))))
                        .orElseGet(() -> resolve(id, Action.RETURN, Map.of()));
                return response.status() == 200;
            }
        }
        return false;
    }

    /** The provider chooses the number of a dashboard refund. */
    private String refundNo(Attempt attempt) {
        return refunds().stream()
                .map(refund -> refund.path("refundNo").asText())
                .filter(number ->
                        returns.attempt(number).filter(attempt::equals).isPresent())
                .findFirst()
                .orElse(attempt.number());
    }

    private Attempt attempt(JsonNode refund) {
        return returns.attempt(refund.path("refundNo").asText())
                .orElseThrow(() -> new IllegalArgumentException(
                        "Order " + orderId + " has a refund that no client made: " + refund));
    }

    private List<JsonNode> openWorkOrders() {
        return read("/v1/work-orders?status=OPEN&aggregateId=" + orderId, "workOrders");
    }

    private List<JsonNode> refunds() {
        return read("/v1/payments/" + orderId, "refunds");
    }

    private List<JsonNode> read(String path, String member) {
        return services.get("account", path, token(services))
                .body()
                .path(member)
                .valueStream()
                .toList();
    }

    private Answer resolve(String id, Action action, Map<String, ?> more) {
        var body = new HashMap<String, Object>(more);
        body.putAll(Map.of("action", action.name(), "note", "decided by a test"));
        return services.post("account", "/v1/work-orders/" + id + "/resolution", Services.json(body), token(services));
    }

    static String token(Services services) {
        return services.token(null, List.of("ops", "ops:money"));
    }
}
