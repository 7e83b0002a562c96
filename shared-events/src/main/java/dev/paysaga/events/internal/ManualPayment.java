package dev.paysaga.events.internal;

import dev.paysaga.events.WorkOrderKind;

/** What staff must do after PAY_OUT of a debt. Proposer, approver and anyone who repeats the decision read it, so it names one sender. */
public final class ManualPayment {

    private ManualPayment() {}

    /** Whether staff can choose to send the money of such a work order themselves. */
    public static boolean settles(WorkOrderKind kind) {
        return kind == WorkOrderKind.REFUND_OWED
                || kind == WorkOrderKind.REFUND_SUSPENDED
                || kind == WorkOrderKind.CAPTURE_SUSPENDED;
    }

    /**
     * The instruction for a resolved work order.
     *
     * @param actor the one that the work order records: after an approval, the proposer
     * @param amount with its currency
     */
    public static String advice(WorkOrderKind kind, String actor, String amount) {
        String receiver = kind == WorkOrderKind.CAPTURE_SUSPENDED ? "the merchant" : "the payer";
        return "Paysaga has sent no money. Only if you are " + actor + ", send " + amount + " to " + receiver
                + " now, unless you already have.";
    }
}
