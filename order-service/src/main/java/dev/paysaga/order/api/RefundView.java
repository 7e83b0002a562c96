package dev.paysaga.order.api;

import dev.paysaga.order.domain.Refund;
import dev.paysaga.order.domain.RefundStatus;
import dev.paysaga.order.store.LinesJson.Restock;
import dev.paysaga.order.store.StoredRefund;
import dev.paysaga.saga.openapi.OneOf;
import java.time.Instant;
import java.util.List;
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
 * @param restock units that go back into stock once it is completed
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
        Instant createdAt,
        Instant updatedAt,
        int version) {

    static RefundView of(StoredRefund stored) {
        Refund refund = stored.refund();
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
                stored.createdAt(),
                stored.updatedAt(),
                refund.version());
    }
}
