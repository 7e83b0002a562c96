package dev.paysaga.console.client;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A parked event, as {@code GET /v1/parked-events} of a service answers it.
 *
 * @param headers null in lists, as all that follows
 * @param payload the decoded event
 * @param bytes the first bytes in Base64, if the event cannot be decoded
 * @param unreadable why it cannot be decoded
 * @param behind how many events of its key wait behind it
 * @param alike how many unreadable records with its topic and cause wait, including itself
 */
public record ParkedEventItem(
        UUID id,
        String consumer,
        String topic,
        int partition,
        long offset,
        String key,
        UUID eventId,
        @Nullable String eventType,
        String reason,
        String status,
        @Nullable Instant parkedAt,
        @Nullable Instant closedAt,
        @Nullable String closedBy,
        @Nullable Map<String, String> headers,
        @Nullable JsonNode payload,
        @Nullable String bytes,
        @Nullable String unreadable,
        long behind,
        long alike) {

    public boolean isWaiting() {
        return status.equals("PARKED") || status.equals("QUEUED");
    }

    /** The type without its package. */
    public String shortType() {
        return eventType == null ? "unknown type" : eventType.substring(eventType.lastIndexOf('.') + 1);
    }

    /** One answer. */
    public record Page(List<ParkedEventItem> parkedEvents, boolean hasMore) {}
}
