package dev.paysaga.stack.workorders;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.events.Amounts;
import dev.paysaga.events.RefundKind;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.stack.cli.Terminal;
import dev.paysaga.stack.client.OperatorClient;
import dev.paysaga.stack.processes.Layout;
import dev.paysaga.stack.processes.StackFailure;
import dev.paysaga.stack.workorders.WorkOrdersCommand.Show.Found;
import java.io.PrintStream;

/** Tells an operator what to do after a decision about a failed card refund. */
final class RefundAdvice {

    private RefundAdvice() {}

    /**
     * Prints nothing for other work orders, and for one that is still open.
     *
     * @param before as it was read before the decision
     */
    static void print(Found before, JsonNode after, PrintStream out) {
        if (!after.hasNonNull("action")) {
            return;
        }
        String list = Layout.command("work-orders list");
        if (WorkOrderText.is(WorkOrderKind.REFUND_UNCLEAR, after)) {
            out.println(
                    "This sent no money. If the payer now lacks money or has too much, or another refund is unclear,"
                            + " a new work order shows that: " + list);
        } else if (WorkOrderText.is(WorkOrderKind.REFUND_OWED, after)) {
            if (after.path("action").asText().equals("PAY_OUT")) {
                out.println(
                        before.order().hasNonNull("action")
                                ? "This was decided before. Pay the payer only if that has not been done yet."
                                : Terminal.plain(payment(before.client(), after)));
            }
            if (after.hasNonNull("refundNo")) {
                out.println("If other refunds are still owed, a new work order shows them: " + list);
            }
        }
    }

    private static String payment(OperatorClient account, JsonNode order) {
        String path = "v1/payments/" + order.path("aggregateId").asText();
        try {
            long amount = order.hasNonNull("refundNo")
                    ? paidFor(order.path("refundNo").asText(), account.get(path))
                    : order.at("/subject/amount").asLong();
            return "Now pay the payer "
                    + Amounts.format(amount, order.at("/subject/currency").asText()) + " in another way.";
        } catch (StackFailure e) {
            // The decision stands, so the command must not fail.
            return "The decision is recorded, but its amount could not be read: " + e.getMessage()
                    + " Look up the payment elsewhere in GET /" + path + " before you pay the payer.";
        }
    }

    /** The work order has only the total, so the amount comes from the newest payment elsewhere for that refund. */
    private static long paidFor(String refundNo, JsonNode payment) {
        return payment.path("refunds")
                .valueStream()
                .filter(refund -> RefundKind.of(refund.path("refundNo").asText()) == RefundKind.PAID_ELSEWHERE)
                .filter(refund -> refund.path("replaces").has(refundNo))
                .reduce((older, newer) -> newer)
                .orElseThrow(() -> new StackFailure("The payment does not list it."))
                .path("amount")
                .asLong();
    }
}
