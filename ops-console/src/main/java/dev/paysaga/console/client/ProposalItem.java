package dev.paysaga.console.client;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A decision about a work order that needs, or needed, a second person's approval.
 *
 * @param decision null if the work order's detail describes it
 * @param voidReason why it can only be rejected; null if it can be approved
 */
public record ProposalItem(
        UUID id,
        @Nullable Decision decision,
        String status,
        String proposer,
        Instant proposedAt,
        @Nullable String reviewer,
        @Nullable Instant reviewedAt,
        @Nullable String reviewNote,
        @Nullable String voidReason) {

    public record Decision(
            String action,
            @Nullable String refundNo,
            @Nullable Long amount,
            @Nullable String currency,
            @Nullable String account,
            @Nullable String side,
            @Nullable String note) {}

    public boolean isPending() {
        return status.equals("PENDING");
    }
}
