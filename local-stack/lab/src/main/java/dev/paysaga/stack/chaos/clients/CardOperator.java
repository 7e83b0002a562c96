package dev.paysaga.stack.chaos.clients;

import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.stack.client.Services;
import dev.paysaga.wire.Operations.Decision.Action;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Staff who take any offered action about a debt. Paysaga may refuse each; the audit of the payers' balances judges the result. */
record CardOperator(Services services) {

    private static final Set<WorkOrderKind> DEBTS = Set.of(
            WorkOrderKind.REFUND_SUSPENDED,
            WorkOrderKind.REFUND_OWED,
            WorkOrderKind.CHARGED_BACK,
            WorkOrderKind.REPAID_TWICE);

    /** As the console sends it for an order that showed no refund. */
    void refund(String orderId, long amount) {
        services.post(
                "order",
                "/v1/orders/" + orderId + "/refunds",
                Services.json(Map.of("refundNo", "console-1", "amount", amount, "alreadyReturned", 0)),
                token());
    }

    void decideAny(String orderId, Random random) {
        for (var open : services.get("account", "/v1/work-orders?status=OPEN&aggregateId=" + orderId, token())
                .body()
                .path("workOrders")) {
            if (WorkOrderKind.of(open.path("kind").asText()) instanceof WorkOrderKind kind && DEBTS.contains(kind)) {
                Action action = kind.actions().get(random.nextInt(kind.actions().size()));
                services.post(
                        "account",
                        "/v1/work-orders/" + open.path("id").asText() + "/resolution",
                        Services.json(Map.of("action", action.name(), "note", "decided by a test")),
                        token());
            }
        }
    }

    private String token() {
        return services.token(null, List.of("ops"));
    }
}
