package dev.paysaga.notification.domain;

import dev.paysaga.events.OrderAuthorized;
import dev.paysaga.events.OrderCaptureFailed;
import dev.paysaga.events.OrderDisputed;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An outcome of an order that its merchant is told.
 *
 * @param merchantId the merchant to notify
 * @param orderId the order it is about
 * @param outTradeNo the merchant's own number of that order
 * @param kind what happened
 * @param reference the refund, capture or version of a dispute, review or balance that it is about; null for the order as a whole
 * @param notifyUrl where to send it instead of the merchant's endpoint; null for the endpoint
 * @param data further details by name: text, amounts as whole minor units, and the order's metadata
 */
public record Notification(
        String merchantId,
        UUID orderId,
        String outTradeNo,
        Kind kind,
        @Nullable String reference,
        @Nullable String notifyUrl,
        Map<String, Object> data)
        implements Notice {

    /** @throws IllegalArgumentException if the reference is missing for this kind, or does not belong to it */
    public Notification {
        if ((reference != null) != kind.hasReference) {
            throw new IllegalArgumentException("a notification of " + kind + " cannot be about " + reference);
        }
        data = Collections.unmodifiableMap(new LinkedHashMap<>(data));
    }

    /** The outcomes. Their names are those of the events; they are stored and part of the API. */
    public enum Kind {
        OrderPaid(false),
        OrderClosed(false),
        OrderRefunded(true),
        OrderRefundFailed(true),
        OrderAuthorized(false),
        OrderCaptureFailed(true),
        OrderDisputed(true),
        OrderReviewed(true),
        OrderProcessing(false),
        OrderBalanceChanged(true);

        private final boolean hasReference;

        Kind(boolean hasReference) {
            this.hasReference = hasReference;
        }

        /** Whether only card orders have it. Released clients know the other kinds as a closed set, so these are listed apart. */
        public boolean isCardOnly() {
            return this == OrderAuthorized
                    || this == OrderCaptureFailed
                    || this == OrderDisputed
                    || this == OrderReviewed
                    || this == OrderProcessing
                    || this == OrderBalanceChanged;
        }
    }
}
