package dev.paysaga.events.internal;

import dev.paysaga.events.WorkOrderKind;

/** The debts that staff pay themselves after PAY_OUT. */
public final class ManualPayment {

    private ManualPayment() {}

    /** Whether staff can choose to send the money of such a work order themselves. */
    public static boolean settles(WorkOrderKind kind) {
        return kind == WorkOrderKind.REFUND_OWED
                || kind == WorkOrderKind.REFUND_SUSPENDED
                || kind == WorkOrderKind.CAPTURE_SUSPENDED;
    }
}
