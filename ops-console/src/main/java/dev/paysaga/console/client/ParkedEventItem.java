package dev.paysaga.console.client;

import dev.paysaga.saga.parking.ParkedEvent;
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
 * @param rejected whether a redrive would fail now
 * @param workOrderId the open work order that covers it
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
        long alike,
        boolean rejected,
        @Nullable UUID workOrderId) {

    /** Only the first event of a queue can be redriven or skipped. */
    public boolean isFirst() {
        return status.equals("PARKED");
    }

    /** Whether no service has sent it, as far as is known. The service has then parked it without its key. */
    public boolean isStray() {
        return rejected && key.isEmpty();
    }

    /** The key of the record; empty if it has none, or in a list if it is parked without it. */
    public String recordKey() {
        return headers == null ? key : headers.getOrDefault(ParkedEvent.KEY_HEADER, key);
    }

    /** What staff type to confirm a skip. */
    public String confirmation() {
        return eventType == null ? "skip" : shortType();
    }

    public boolean isWaiting() {
        return status.equals("PARKED") || status.equals("QUEUED");
    }

    /** The type without its package. */
    public String shortType() {
        String name = eventType == null ? "" : eventType.substring(eventType.lastIndexOf('.') + 1);
        return name.isBlank() ? "Unreadable record" : name;
    }

    /** One answer. */
    public record Page(List<ParkedEventItem> parkedEvents, boolean hasMore) {}
}
