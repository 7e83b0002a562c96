package dev.paysaga.stack.workorders;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.events.Amounts;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.stack.cli.Terminal;
import dev.paysaga.stack.processes.Layout;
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
                                : Terminal.plain(payment(after.path("subject"))));
            }
            if (after.hasNonNull("refundNo")) {
                out.println("If other refunds are still owed, a new work order shows them: " + list);
            }
        }
    }

    /** After a decision about one refund, the subject has that refund's amount. */
    private static String payment(JsonNode subject) {
        return "Now pay the payer "
                + Amounts.format(
                        subject.path("amount").asLong(),
                        subject.path("currency").asText()) + " in another way.";
    }
}
