package dev.paysaga.order.api;

import static java.util.Objects.requireNonNullElse;

import dev.paysaga.order.domain.BalanceFacts.Purpose;
import dev.paysaga.order.domain.Refund;
import dev.paysaga.order.domain.RefundStatus;
import dev.paysaga.order.store.LinesJson.Restock;
import dev.paysaga.order.store.StoredRefund;
import dev.paysaga.saga.openapi.OneOf;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A refund as its merchant sees it.
 *
 * @param status the name of its state
 * @param currency the order's
 * @param amount in minor units
 * @param reason the merchant's own words; null if it gave none
 * @param failure why it is suspended or failed; null otherwise
 * @param providerReason the provider's term for why a card refund failed; null if it gave none
 * @param restock the units that its request named
 * @param restocked the units that it has put back into stock, even if it has failed. A retry leaves out those that are back already
 * @param replaces the failed refunds that it retries, each with its part of the amount; the rest is a new return
 * @param unclear the part of the amount about which staff have yet to say whether it is a retry
 * @param waiting whether it stays REQUESTED until staff have answered; it is then sent if it is due
 * @param owed what the payer still lacks because this card refund failed
 * @param version grows with each change
 */
record RefundView(
        UUID orderId,
        String refundNo,

        @OneOf(value = RefundStatus.class, except = "UNSEEN")
        String status,

        String currency,
        long amount,
        @Nullable String reason,
        @Nullable String failure,
        @Nullable String providerReason,
        List<Restock> restock,
        List<Restock> restocked,
        Map<String, Long> replaces,
        long unclear,
        boolean waiting,
        long owed,
        Instant createdAt,
        Instant updatedAt,
        int version) {

    static RefundView of(StoredRefund stored) {
        Refund refund = stored.refund();
        Purpose purpose = requireNonNullElse(
                stored.purpose(), new Purpose(requireNonNullElse(refund.terms().replaces(), Map.of()), 0, 0, null));
        return new RefundView(
                stored.orderId(),
                refund.refundNo(),
                refund.status().name(),
                stored.currency(),
                refund.amount(),
                refund.terms().reason(),
                refund.failure(),
                refund.providerReason(),
                refund.terms().restock().stream().map(Restock::of).toList(),
                refund.restocked().stream().map(Restock::of).toList(),
                new TreeMap<>(purpose.replaces()),
                purpose.unclear(),
                purpose.waits() && refund.status() == RefundStatus.REQUESTED,
                purpose.owed(),
                stored.createdAt(),
                stored.updatedAt(),
                refund.version());
    }
}
