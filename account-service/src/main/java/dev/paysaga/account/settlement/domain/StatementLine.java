package dev.paysaga.account.settlement.domain;

import dev.paysaga.statements.Line;
import java.time.Instant;
import java.time.LocalDate;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A stored line as matching sees it.
 *
 * @param gross before the fee; positive is the account holder's gain
 * @param category the provider's own name for its kind
 * @param providerRef the provider's id of the charge, refund, dispute or payout
 * @param text reference and text; empty once erased
 * @param matchId shared with its transfers; also set if only an excess is suspended
 * @param suspended its amount in suspense
 */
public record StatementLine(
        UUID id,
        String source,
        LocalDate date,
        long gross,
        long fee,
        Line.Kind kind,
        @Nullable String category,
        @Nullable String providerId,
        @Nullable String providerRef,
        String text,
        String counterparty,
        Status status,
        @Nullable UUID matchId,
        long suspended,
        Instant importedAt) {

    /** Stored by name. */
    public enum Status {
        /** Imported; its fee is not posted yet. */
        NEW,
        OPEN,
        MATCHED,
        SUSPENDED,
        /** An operator has paid it out of suspense. */
        RESOLVED
    }

    public boolean isUnmatched() {
        return matchId == null && status != Status.MATCHED && status != Status.RESOLVED;
    }

    /** Whether it is matched, and what it has beyond its transfers is in suspense. */
    boolean hasExcess() {
        return matchId != null && suspended != 0 && Long.signum(suspended) == Long.signum(gross);
    }

    /** Whether it is a bank's fee, or unrelated business. It has no match, so a transfer can still claim it. */
    boolean isPostedByRule() {
        return status == Status.MATCHED && matchId == null && (kind == Line.Kind.FEE || kind == Line.Kind.OTHER);
    }

    /** Whether it is a payout that was posted to EXTERNAL, because its provider had no bank source. */
    boolean isUnprovenPayout() {
        return status == Status.MATCHED && matchId == null;
    }

    /**
     * The id of its payment's snapshot, if that can complete the line or explain why it has no transfer yet. Most charges match in
     * their first attempt, so a new one needs none.
     */
    public @Nullable String snapshotReference() {
        return switch (kind) {
            case REFUND, REFUND_FAILURE -> providerRef == null ? providerId : providerRef;
            case CHARGE -> providerRef == null ? providerId : status == Status.NEW ? null : providerRef;
            case OTHER -> providerId;
            default -> null;
        };
    }

    boolean isRefund() {
        return kind == Line.Kind.REFUND || kind == Line.Kind.REFUND_FAILURE;
    }

    /** A charge's failure has no kind of its own: release 0.3.0 stores it as OTHER, and cannot read a new kind. */
    boolean isChargeOrFailure() {
        return (kind == Line.Kind.CHARGE && gross > 0) || (kind == Line.Kind.OTHER && gross < 0);
    }

    /** Whether one of two lines with the same reference can be the failure of the other. */
    boolean canOffset(StatementLine other) {
        return isRefund() == other.isRefund() && Long.signum(gross) == -Long.signum(other.gross);
    }

    StatementLine withReference(@Nullable String reference) {
        return new StatementLine(
                id,
                source,
                date,
                gross,
                fee,
                kind,
                category,
                providerId,
                reference,
                text,
                counterparty,
                status,
                matchId,
                suspended,
                importedAt);
    }

    StatementLine with(Status next, @Nullable UUID match, long inSuspense) {
        return new StatementLine(
                id,
                source,
                date,
                gross,
                fee,
                kind,
                category,
                providerId,
                providerRef,
                text,
                counterparty,
                next,
                match,
                inSuspense,
                importedAt);
    }
}
