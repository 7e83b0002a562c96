package dev.paysaga.account.payment.domain.policy;

import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.Snapshot;
import java.util.Collection;
import java.util.Collections;
import org.jspecify.annotations.Nullable;

/** What the payment pages that a restore has lost mean for a new payment with the same order number or reference. Stored by name. */
public enum LostNumber {
    /** There is no such page, or it is closed without money or refunded in full. */
    FREE,
    /** Such a page may exist, or may still be paid. The new payment waits. */
    UNDECIDED,
    /** The provider holds, is processing or has captured its money. The new payment is declined. */
    PAID;

    /** @param shown one lost page; null if its state cannot be read, so that it may be paid */
    public static LostNumber of(@Nullable Snapshot shown) {
        return shown == null
                ? PAID
                : switch (shown.status()) {
                    case CLOSED -> FREE;
                    case OPEN -> UNDECIDED;
                    case HELD, PROCESSING -> PAID;
                    case CAPTURED -> refunded(shown) < shown.captured() ? PAID : FREE;
                };
    }

    private static long refunded(Snapshot shown) {
        return shown.refunds().stream()
                .filter(refund -> refund.status() == Snapshot.RefundStatus.SUCCEEDED)
                .mapToLong(Snapshot.Refund::amount)
                .sum();
    }

    /** @param searched whether the provider has listed the pages of every restore's lost time span */
    public static LostNumber of(boolean searched, Collection<LostNumber> pages) {
        LostNumber worst = pages.isEmpty() ? FREE : Collections.max(pages);
        return worst == FREE && !searched ? UNDECIDED : worst;
    }

    /**
     * Once the provider has forgotten an order's key, it creates a second page instead of replaying the lost one. That page is never
     * published: its key counts as spent, and the next one waits for the check of the lost page.
     */
    public static Outcome withoutSecondPage(Outcome outcome, Collection<String> ownLostPages) {
        return outcome instanceof Outcome.Accepted accepted
                        && !ownLostPages.isEmpty()
                        && !ownLostPages.contains(accepted.reference())
                ? new Outcome.Unknown(true, outcome.trace())
                : outcome;
    }
}
