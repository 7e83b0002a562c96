package dev.paysaga.cli.events;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.paysaga.events.PaymentSaga;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventRoute;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * A record to publish.
 *
 * @param event null unless it is one of Paysaga's events
 */
@SuppressWarnings("ArrayRecordComponent")
record Outgoing(
        @Nullable String key,
        Map<String, String> headers,
        @Nullable SpecificRecord event,
        byte[] value) {

    /** Not below /paysaga/: reconciliation expects the events of those sources in the outbox of a service. */
    static final String COMMAND_LINE = "/command-line";

    /** Of value, key and headers. Kafka's default limit of 1 MiB includes the record's framing. */
    private static final int LARGEST = 1_000_000;

    private static final int HEADER_FRAMING = 6;

    static final String TOO_LARGE = "the event is larger than " + LARGEST + " bytes";

    /** @throws dev.paysaga.wire.RegistryUnavailable if the event's schema id is not known yet */
    static Outgoing of(SpecificRecord event, ConfluentWire wire) {
        EventRoute route = new PaymentSaga().route(event);
        Map<String, String> headers = newHeaders(event.getSchema().getFullName());
        headers.putAll(route.headers());
        return new Outgoing(route.aggregateId(), headers, event, wire.encode(route.topic(), event));
    }

    /** @param type empty if it has none */
    static Outgoing of(String type, byte[] value) {
        return new Outgoing(null, newHeaders(type), null, value);
    }

    Outgoing with(@Nullable String otherKey, Map<String, String> otherHeaders) {
        return new Outgoing(otherKey, otherHeaders, event, value);
    }

    /** @throws WrongEvent if Kafka would refuse it for its size */
    Outgoing checked() {
        // The key is also a header.
        long size = value.length + (key == null ? 0 : 2L * key.getBytes(UTF_8).length);
        for (var header : headers.entrySet()) {
            size += (header.getKey() + header.getValue()).getBytes(UTF_8).length + HEADER_FRAMING;
        }
        if (size > LARGEST) {
            throw new WrongEvent(TOO_LARGE);
        }
        return this;
    }

    /** Empty if it has none, like {@link #source} and {@link #type}. */
    String id() {
        return headers.getOrDefault(CloudEventHeaders.ID, "");
    }

    String source() {
        return headers.getOrDefault(CloudEventHeaders.SOURCE, "");
    }

    String type() {
        return event != null ? event.getSchema().getName() : headers.getOrDefault(CloudEventHeaders.TYPE, "");
    }

    private static Map<String, String> newHeaders(String type) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.MILLIS);
        var headers = new LinkedHashMap<String, String>();
        headers.put(CloudEventHeaders.ID, timeOrdered(now.toEpochMilli()).toString());
        if (!type.isEmpty()) {
            headers.put(CloudEventHeaders.TYPE, type);
        }
        headers.put(CloudEventHeaders.SOURCE, COMMAND_LINE);
        headers.put(CloudEventHeaders.TIME, now.toString());
        headers.put(CloudEventHeaders.SPEC_VERSION, CloudEventHeaders.SPEC_VERSION_1_0);
        return headers;
    }

    /** A UUIDv7 (RFC 9562, section 5.7), which keeps the index of the inbox ordered by time. */
    private static UUID timeOrdered(long now) {
        var random = ThreadLocalRandom.current();
        return new UUID((now << 16) | 0x7000L | (random.nextLong() & 0x0FFFL), (1L << 63) | (random.nextLong() >>> 2));
    }
}
