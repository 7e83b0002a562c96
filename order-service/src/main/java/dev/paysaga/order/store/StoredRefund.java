package dev.paysaga.order.store;

import dev.paysaga.order.domain.BalanceFacts;
import dev.paysaga.order.domain.Refund;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A refund as it is stored.
 *
 * @param currency the order's
 * @param purpose as account-service has reported it; null until a failed refund of the order has left a debt
 * @param createdAt by the database's clock
 * @param updatedAt by the database's clock
 */
public record StoredRefund(
        UUID orderId,
        String currency,
        Refund refund,
        BalanceFacts.@Nullable Purpose purpose,
        Instant createdAt,
        Instant updatedAt) {}
