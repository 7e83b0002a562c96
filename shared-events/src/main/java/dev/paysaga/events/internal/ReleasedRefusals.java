package dev.paysaga.events.internal;

/** Reads the refusals of releases up to 0.6.0, which have no code. These are their texts, so never change them. */
public final class ReleasedRefusals {

    private ReleasedRefusals() {}

    /** Whether this detail of a WorkOrderOpened refuses a command because the provider has not confirmed the payment's refunds. */
    public static boolean isUnverified(String detail) {
        return detail.startsWith("Send no money yet: the payer may already have been repaid. ");
    }
}
