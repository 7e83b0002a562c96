package dev.paysaga.saga.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.EventRoute;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Makes outbox rows of events: it encodes them, derives their ids, finds their trace contexts and checks their size. */
record OutboxRows(
        String producer,
        EventCatalog catalog,
        ConfluentWire wire,
        CurrentTrace currentTrace,
        Traces traces,
        Map<String, Integer> topicLimits) {

    /**
     * Bytes of payload, headers, and the key, which the relay repeats in a header. It adds less than 1 KiB of its own, and a
     * broker's usual limit is 1 MiB a record. The table takes no larger payload either.
     */
    private static final int LARGEST_RECORD = 900_000;

    /** The relay's headers, and the frames of the record and its batch. */
    private static final int ADDED_BYTES = 1024;

    /** @param source the record or Avro event */
    record Encoded(EventRoute route, String type, byte[] payload, Object source) {

        /** With further headers. Those of its route take precedence. */
        Encoded with(Map<String, String> headers) {
            var all = new HashMap<>(headers);
            all.putAll(route.headers());
            return new Encoded(
                    new EventRoute(route.topic(), route.aggregateType(), route.aggregateId(), all),
                    type,
                    payload,
                    source);
        }
    }

    record Row(UUID id, UUID cause, @Nullable String traceparent, Encoded event) {

        String key() {
            return event.route().aggregateId();
        }

        String headers() {
            Map<String, String> headers = new HashMap<>(event.route().headers());
            headers.putIfAbsent(CloudEventHeaders.CAUSATION_ID, cause.toString());
            if (traceparent != null) {
                headers.put(CloudEventHeaders.TRACEPARENT, traceparent);
            }
            return JsonMapper.shared().writeValueAsString(headers);
        }
    }

    List<Row> of(List<Announcement> announcements, RoundTrip trip) {
        var rows = new ArrayList<Row>();
        for (Announcement announcement : announcements) {
            int index = 0;
            for (SpecificRecord event : announcement.events()) {
                rows.add(row(announcement.cause(), index++, announcement.traceparent(), encode(event)));
            }
        }
        return completed(rows, trip);
    }

    Encoded encode(SpecificRecord event) {
        EventRoute route = catalog.route(event);
        return new Encoded(route, event.getSchema().getName(), wire.encode(route.topic(), event), event);
    }

    /** @param index position among the events of this cause */
    Row row(UUID cause, int index, @Nullable String traceparent, Encoded event) {
        UUID id = EventIds.derive(cause, producer, event.type(), index);
        return new Row(id, cause, traceparent != null ? traceparent : currentTrace.traceparent(), event);
    }

    /** A row without a trace context continues the latest trace of its key. The round trip stores the contexts of the others. */
    List<Row> completed(List<Row> rows, RoundTrip trip) {
        Map<String, String> latest = traces.latest(rows.stream()
                .filter(row -> row.traceparent == null)
                .map(Row::key)
                .toList());
        List<Row> completed = rows.stream()
                .map(row ->
                        row.traceparent != null ? row : new Row(row.id, row.cause, latest.get(row.key()), row.event))
                .toList();
        completed.forEach(this::requireFits);
        traces.store(
                rows.stream()
                        .map(row -> new Traces.Context(row.key(), row.traceparent))
                        .toList(),
                trip);
        return completed;
    }

    void requireFits(Row row) {
        long size = row.event.payload.length
                + 2L * row.key().getBytes(UTF_8).length
                + row.headers().getBytes(UTF_8).length;
        String topic = row.event.route().topic();
        int limit = Math.min(LARGEST_RECORD, topicLimits.getOrDefault(topic, Integer.MAX_VALUE) - ADDED_BYTES);
        if (size > limit) {
            throw new IllegalArgumentException(row.event.type + " is too large to be published: " + size
                    + " bytes with key and headers; the limit is " + limit
                    + (limit < LARGEST_RECORD ? ", by max.message.bytes of the topic " + topic : ""));
        }
    }
}
