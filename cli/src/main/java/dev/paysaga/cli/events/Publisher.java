package dev.paysaga.cli.events;

import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

/** Publishes events as another system does. */
public final class Publisher implements AutoCloseable {

    private final ConfluentWire wire;
    private final Producer<String, byte[]> producer;

    public Publisher(ConfluentWire wire, String bootstrapServers) {
        this(
                wire,
                new KafkaProducer<>(
                        Map.of(
                                ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                                bootstrapServers,
                                ProducerConfig.ACKS_CONFIG,
                                "all",
                                // A new leader can otherwise accept a later request first (KAFKA-15591).
                                ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION,
                                1,
                                ProducerConfig.MAX_BLOCK_MS_CONFIG,
                                15_000,
                                ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG,
                                30_000,
                                ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG,
                                10_000),
                        new StringSerializer(),
                        new ByteArraySerializer()));
    }

    Publisher(ConfluentWire wire, Producer<String, byte[]> producer) {
        this.wire = wire;
        this.producer = producer;
    }

    /** Publishes one of Paysaga's events with its own key, and returns its new id when the broker has acknowledged it. */
    public String publish(String topic, SpecificRecord event) throws ExecutionException, InterruptedException {
        Outgoing record = Outgoing.of(event, wire);
        publish(topic, List.of(record), status -> {});
        return record.id();
    }

    /**
     * Publishes events in order, and waits until the broker has acknowledged all of them.
     *
     * @return a receipt for each event
     * @throws Incomplete if an event was not acknowledged; no further one is sent once that is known
     */
    List<Receipt> publish(String topic, List<Outgoing> events, Consumer<String> progress)
            throws Incomplete, InterruptedException {
        var failure = new AtomicReference<@Nullable Exception>();
        var answered = new Semaphore(0);
        var receipts = new Receipt[events.size()];
        var deliveries = new Delivery[events.size()];
        Arrays.fill(deliveries, Delivery.NOT_PUBLISHED);
        Runnable report =
                () -> progress.accept("sent " + answered.availablePermits() + " of " + events.size() + " events");
        int sent = 0;
        for (; sent < events.size() && failure.get() == null; sent++) {
            int index = sent;
            String trace = UUID.randomUUID().toString().replace("-", "");
            var record = record(topic, events.get(index));
            header(record, CloudEventHeaders.TRACEPARENT, "00-" + trace + "-" + trace.substring(16) + "-01");
            try {
                producer.send(record, (stored, refusal) -> {
                    if (refusal == null) {
                        receipts[index] = new Receipt(stored.partition(), stored.offset(), trace);
                        deliveries[index] = Delivery.PUBLISHED;
                    } else {
                        deliveries[index] =
                                refusal instanceof RetriableException ? Delivery.UNKNOWN : Delivery.NOT_PUBLISHED;
                        failure.compareAndSet(null, refusal);
                    }
                    answered.release();
                });
            } catch (KafkaException broken) {
                failure.compareAndSet(null, broken);
                answered.release();
            }
            report.run();
        }
        // The producer answers each record within its delivery timeout.
        while (!answered.tryAcquire(sent, 1, TimeUnit.SECONDS)) {
            report.run();
        }
        if (failure.get() instanceof Exception cause) {
            throw new Incomplete(List.of(deliveries), cause);
        }
        return List.of(receipts);
    }

    /** Not all events were published. The cause is the first failure. */
    static final class Incomplete extends ExecutionException {

        /** For each event. */
        final transient List<Delivery> deliveries;

        Incomplete(List<Delivery> deliveries, Exception cause) {
            super(cause.getMessage(), cause);
            this.deliveries = deliveries;
        }
    }

    /**
     * Where an event was stored.
     *
     * @param traceId the W3C trace id, which the events that it causes have, too
     */
    record Receipt(int partition, long offset, String traceId) {}

    private static ProducerRecord<String, byte[]> record(String topic, Outgoing event) {
        var record = new ProducerRecord<String, byte[]>(topic, event.key(), event.value());
        event.headers().forEach((name, value) -> header(record, name, value));
        if (event.key() != null) {
            header(record, CloudEventHeaders.SUBJECT, event.key());
        }
        return record;
    }

    private static void header(ProducerRecord<String, byte[]> record, String name, String value) {
        record.headers().add(name, value.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        producer.close();
    }
}
