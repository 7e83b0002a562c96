package dev.paysaga.testkit;

import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.EventRoute;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Makes records as a consumer gets them, without a broker. Every topic has one partition. Each instance starts at other offsets, so that
 * tests which share a database never use the same position twice.
 */
public final class Records {

    private static final AtomicLong FIRST_OFFSETS = new AtomicLong();

    private final ConfluentWire wire;
    private final EventCatalog catalog;
    private final Map<String, Long> ends = new HashMap<>();

    public Records(ConfluentWire wire, EventCatalog catalog) {
        this.wire = wire;
        this.catalog = catalog;
    }

    /** The next record of the event's topic. */
    public ConsumerRecord<byte[], byte[]> of(UUID id, SpecificRecord event) {
        EventRoute route = catalog.route(event);
        wire.register(catalog, List.of(route.topic()));
        var received = new ConsumerRecord<>(
                route.topic(),
                0,
                ends.compute(
                        route.topic(), (topic, end) -> end == null ? FIRST_OFFSETS.incrementAndGet() << 20 : end + 1),
                route.aggregateId().getBytes(StandardCharsets.UTF_8),
                wire.encode(route.topic(), event));
        received.headers().add(CloudEventHeaders.ID, id.toString().getBytes(StandardCharsets.UTF_8));
        catalog.senderOf(route.topic())
                .ifPresent(sender ->
                        received.headers().add(CloudEventHeaders.SOURCE, sender.getBytes(StandardCharsets.UTF_8)));
        route.headers().forEach((name, value) -> received.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        return received;
    }
}
