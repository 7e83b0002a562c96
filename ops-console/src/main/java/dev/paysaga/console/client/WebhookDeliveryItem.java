package dev.paysaga.console.client;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The sending of one notification to one endpoint, as {@code GET /v1/webhook-deliveries} of notification-service answers it.
 *
 * @param webhookId the id of the notification
 * @param orderId what it is about: an order, or a parked event
 * @param lastStatus HTTP status of the last answer; null if there was none
 */
public record WebhookDeliveryItem(
        UUID deliveryId,
        String merchantId,
        String endpoint,
        UUID webhookId,
        String type,
        UUID orderId,
        String status,
        int attempts,
        @Nullable Instant nextAttemptAt,
        @Nullable Integer lastStatus,
        @Nullable String lastProblem,
        Instant createdAt,
        @Nullable Instant finishedAt) {

    /** Whether nothing sends it any more, though it was not delivered. */
    public boolean isGivenUp() {
        return status.equals("EXHAUSTED") || status.equals("HELD");
    }

    /** One answer. */
    public record Page(List<WebhookDeliveryItem> deliveries, boolean hasMore) {

        public List<WebhookDeliveryItem> of(String notificationId) {
            return deliveries.stream()
                    .filter(delivery -> delivery.webhookId().toString().equals(notificationId))
                    .toList();
        }

        public boolean hasPending() {
            return deliveries.stream().anyMatch(delivery -> delivery.status().equals("PENDING"));
        }
    }

    /**
     * One delivery with all that is known.
     *
     * @param body the JSON text that is sent
     */
    public record Details(WebhookDeliveryItem delivery, String body, List<Attempt> attempts) {}

    /** An attempt to send it. */
    public record Attempt(
            Instant startedAt,
            int tookMs,
            String cause,
            @Nullable Integer httpStatus,
            @Nullable String problem,
            @Nullable String answer) {}
}
