package dev.paysaga.order.domain;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The fraud review and the disputes of an order's card payment. Stored as JSON, so components must keep their names.
 *
 * @param review the latest; null if the provider has opened none
 * @param disputes oldest first
 */
public record Risk(@Nullable Review review, List<Dispute> disputes) {

    public static final Risk NONE = new Risk(null, List.of());

    /** Events of release 0.3.0 show only by these statuses that a dispute is decided. */
    private static final Set<String> DECIDED = Set.of("won", "lost", "prevented", "warning_closed");

    public record Review(
            String reviewId, String status, @Nullable String reason, int version) {}

    /** @param withdrawn minor units that the provider has taken and not reinstated */
    public record Dispute(
            String disputeId,
            String status,
            boolean open,
            long amount,
            long withdrawn,
            @Nullable Instant dueBy,
            int version) {}

    public Risk {
        disputes = List.copyOf(disputes);
    }

    /** Whether the merchant may not keep the money. A rejected review counts, because its refund can reach the order later. */
    public boolean atRisk() {
        return review != null && !review.status().equals("APPROVED") || disputed();
    }

    /** Whether a dispute is open or has money withdrawn. */
    public boolean disputed() {
        return disputes.stream().anyMatch(dispute -> dispute.open() || dispute.withdrawn() > 0);
    }

    /** What disputes have taken and not reinstated, in minor units. */
    long withdrawn() {
        return disputes.stream().mapToLong(Dispute::withdrawn).sum();
    }

    /** For the optional field of events, which is null unless the order is at risk. */
    @Nullable
    Boolean eventAtRisk() {
        return atRisk() ? Boolean.TRUE : null;
    }

    @Nullable
    String reviewStatus() {
        return review == null ? null : review.status();
    }

    /** An older version changes nothing. */
    Risk with(Review next) {
        return review != null && review.version() >= next.version() ? this : new Risk(next, disputes);
    }

    /** An older version changes nothing. */
    Risk with(Dispute next) {
        var byId = new LinkedHashMap<String, Dispute>();
        disputes.forEach(dispute -> byId.put(dispute.disputeId(), dispute));
        byId.merge(next.disputeId(), next, (known, other) -> known.version() >= other.version() ? known : other);
        return new Risk(review, List.copyOf(byId.values()));
    }

    /** Whether the dispute of an event is undecided. */
    static boolean isOpen(@Nullable Boolean open, String status) {
        return open == null ? !DECIDED.contains(status) : open;
    }
}
