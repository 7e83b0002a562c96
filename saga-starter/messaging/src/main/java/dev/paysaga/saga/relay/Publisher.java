package dev.paysaga.saga.relay;

import dev.paysaga.saga.relay.internal.Resends;
import dev.paysaga.saga.trace.Spans;
import dev.paysaga.saga.trace.TraceSpan;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.wire.CloudEventHeaders;
import io.micrometer.core.instrument.Counter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The relay's Kafka producer. It waits for Kafka without a limit and keeps the order of each key. After an error that cannot be retried
 * it sends nothing more, and the relay starts again from the watermark with a new producer.
 */
final class Publisher implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);

    /** An outage of Kafka must not end the relay, however long it takes. */
    private static final int UNLIMITED = Integer.MAX_VALUE;

    /** Of one partition in one request; Kafka's default is 16 KiB. */
    private static final int BATCH_BYTES = 64 * 1024;

    private final CloudEvents cloudEvents;
    private final ProducedTopics topics;
    private final Resends resends;
    private final Traces traces;
    private final Counter published;
    private final Counter refused;
    private final KafkaProducer<byte[], byte[]> producer;
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private final CountDownLatch closed = new CountDownLatch(1);

    Publisher(
            Map<String, Object> kafka,
            CloudEvents cloudEvents,
            ProducedTopics topics,
            Resends resends,
            Traces traces,
            Counter published,
            Counter refused) {
        this.cloudEvents = cloudEvents;
        this.topics = topics;
        this.resends = resends;
        this.traces = traces;
        this.published = published;
        this.refused = refused;
        this.producer = new KafkaProducer<>(settings(kafka), new ByteArraySerializer(), new ByteArraySerializer());
    }

    /**
     * Sends a row without waiting for the acknowledgement. A row without payload or topic is skipped with an error in the log, so that
     * it does not block all others.
     *
     * @throws KafkaException if the producer is closed or broken
     * @throws IllegalStateException if Kafka refused an earlier row
     */
    void send(OutboxRow row, Map<String, String> headers) {
        throwFailure();
        if (row.payload() == null
                || row.payload().length == 0
                || row.topic() == null
                || row.topic().isBlank()) {
            refused.increment();
            LOG.error("ALARM: outbox row {} has no payload or no topic and was not sent", row.id());
            return;
        }
        topics.awaitCreated(row.topic(), closed);
        ProducerRecord<byte[], byte[]> record = cloudEvents.record(row);
        headers.forEach((name, value) -> record.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
        TraceSpan span = span(row, record);
        producer.send(record, (metadata, e) -> {
            if (e != null) {
                span.fail(e.getClass().getSimpleName());
                failure.compareAndSet(null, e);
            } else if (resends.acknowledged(metadata)) {
                published.increment();
            } else {
                failure.compareAndSet(null, new KafkaException("it was acknowledged with the old offset " + metadata));
            }
            span.end();
        });
    }

    /** Starts when the row was written, so that it shows the time in the outbox. */
    private TraceSpan span(OutboxRow row, ProducerRecord<byte[], byte[]> record) {
        Header parent = traces.isOn() ? record.headers().lastHeader(CloudEventHeaders.TRACEPARENT) : null;
        if (parent == null) {
            return TraceSpan.NONE;
        }
        return traces.start(
                        Spans.Kind.PRODUCER,
                        "send " + row.eventType(),
                        new String(parent.value(), StandardCharsets.UTF_8),
                        Objects.requireNonNullElse(row.aggregateId(), ""),
                        Instant.parse(row.time()))
                .tag("messaging.system", "kafka")
                .tag("messaging.operation.type", "send")
                .tag("messaging.destination.name", row.topic())
                .tag("messaging.message.id", row.id());
    }

    /**
     * Waits until Kafka has acknowledged everything sent so far.
     *
     * @throws IllegalStateException if Kafka refused a row
     */
    void awaitAcknowledgements() {
        producer.flush();
        throwFailure();
    }

    /** Ends at once. The next leader sends again what is not acknowledged. */
    @Override
    public void close() {
        closed.countDown();
        producer.close(Duration.ZERO);
    }

    boolean isClosed() {
        return closed.getCount() == 0;
    }

    private void throwFailure() {
        @Nullable Exception refusal = failure.get();
        if (refusal != null) {
            throw new IllegalStateException("Kafka refused an event: " + refusal.getMessage(), refusal);
        }
    }

    /** What the relay needs, also where the application sets something else for its producers. */
    static Map<String, Object> settings(Map<String, Object> kafka) {
        var settings = new HashMap<>(kafka);
        settings.remove(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG);
        settings.remove(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG);
        settings.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        // A broker takes any first sequence number from a new producer. With two requests under way, a broker that just
        // became the leader can refuse the first and take the second: out of order, and it refuses the first from
        // then on.
        settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
        // One request at a time must carry a backlog.
        settings.putIfAbsent(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, UNLIMITED);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, (long) UNLIMITED);
        settings.put(ProducerConfig.RETRIES_CONFIG, UNLIMITED);
        // Rows come in groups, several milliseconds apart. Those of a group share a request.
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 1);
        // After an outage the producer reconnects soon after Kafka is back.
        settings.put(ProducerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 500L);
        settings.put(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG, 500L);
        settings.putIfAbsent(ProducerConfig.CLIENT_ID_CONFIG, "paysaga-outbox-relay");
        return settings;
    }
}
