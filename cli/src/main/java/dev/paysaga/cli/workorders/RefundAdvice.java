package dev.paysaga.cli.workorders;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.events.Amounts;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.events.internal.ManualPayment;
import java.io.PrintStream;

/** Tells an operator what to do after a decision about money that is owed. */
final class RefundAdvice {

    private RefundAdvice() {}

    /** Prints nothing for other work orders, and for one that is still open. */
    static void print(JsonNode after, PrintStream out) {
        if (!after.hasNonNull("action")) {
            return;
        }
        if (after.path("action").asText().equals("PAY_OUT")
                && WorkOrderKind.of(after.path("kind").asText()) instanceof WorkOrderKind kind
                && ManualPayment.settles(kind)) {
            // The approver reads this too, as does anyone who repeats the decision.
            out.println(Terminal.plain("Paysaga has sent no money. The user “"
                    + after.path("actor").asText() + "” must now send "
                    + amount(after) + " to the " + (kind == WorkOrderKind.CAPTURE_SUSPENDED ? "merchant" : "payer")
                    + ", unless they already have. No one else should send it."));
        }
        String list = Layout.command("work-orders list");
        if (WorkOrderText.is(WorkOrderKind.REFUND_UNCLEAR, after)) {
            out.println(
                    "A waiting refund is now sent if it is due. If another refund is unclear, or the payer lacks money or has too much,"
                            + " a new work order shows that: " + list);
        } else if (WorkOrderText.is(WorkOrderKind.REFUND_OWED, after) && after.hasNonNull("refundNo")) {
            out.println("If other refunds are still owed, a new work order shows them: " + list);
        }
    }

    /** After a decision about one refund, the subject has that refund's amount. */
    private static String amount(JsonNode workOrder) {
        JsonNode owner = workOrder.path("subject").hasNonNull("amount") ? workOrder.path("subject") : workOrder;
        return Amounts.format(
                owner.path("amount").asLong(), owner.path("currency").asText());
    }
}
