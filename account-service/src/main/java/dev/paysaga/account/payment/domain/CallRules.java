package dev.paysaga.account.payment.domain;

import java.time.Duration;
import java.time.Instant;

/**
 * The times by which calls are judged.
 *
 * @param now by the database's clock
 * @param restoredAt the last time at which the database may have gone back to an older state
 * @param keyLifetime how long an idempotency key is used; shorter than the provider keeps it
 * @param refundUnknown how long a refund may be missing at the provider before an operator decides
 */
public record CallRules(Instant now, Instant restoredAt, Duration keyLifetime, Duration refundUnknown) {

    /** Longer than any key lifetime. */
    public static final Duration REFUND_UNKNOWN = Duration.ofHours(24);

    /** The default limits, for a database that was never restored. */
    public static CallRules at(Instant now) {
        return new CallRules(now, Instant.MIN, Duration.ofHours(23), REFUND_UNKNOWN);
    }

    /** A restored database does not know whether it has sent such a call. */
    boolean predatesRestore(CardCall call) {
        return call.plannedAt().isBefore(restoredAt);
    }

    boolean isSpent(CardCall call) {
        return call.keySpent() || isOlder(call, keyLifetime);
    }

    /**
     * The time between a key's end and {@code refundUnknown} lets the last send arrive. A lost database may have made that send just
     * before the restore, so the same time must pass after it.
     */
    boolean isOverdue(CardCall call) {
        return isOlder(call, refundUnknown) && !(predatesRestore(call) && wasJustRestored());
    }

    /** Whether a send of a lost database may still be in flight. */
    boolean wasJustRestored() {
        return restoredAt.plus(refundUnknown.minus(keyLifetime)).isAfter(now);
    }

    private boolean isOlder(CardCall call, Duration age) {
        Instant sent = call.firstSentAt();
        return sent != null && !sent.plus(age).isAfter(now);
    }
}
