package dev.paysaga.saga.relay;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * The relay's Kafka producer. It waits for Kafka without a limit and keeps the order of each key. After an error that cannot be retried
 * it sends nothing more, and the relay starts again from the watermark with a new producer. One thread sends, and any can close it.
 */
final class Publisher implements AutoCloseable {

    /** An outage of Kafka must not end the relay, however long it takes. */
    private static final int UNLIMITED = Integer.MAX_VALUE;

    /** Of one partition in one request; Kafka's default is 16 KiB. */
    private static final int BATCH_BYTES = 64 * 1024;

    /** Bounds the memory for unacknowledged rows. Unlike {@code buffer.memory}, it counts them before compression. */
    private static final int MAX_PENDING_BYTES = 4 * 1024 * 1024;

    private final CloudEvents cloudEvents;
    private final ProducedTopics topics;
    private final SendResults results;
    private final KafkaProducer<byte[], byte[]> producer;
    private final CountDownLatch closed = new CountDownLatch(1);
    private int pendingRows;
    private long pendingBytes;

    Publisher(Map<String, Object> kafka, CloudEvents cloudEvents, ProducedTopics topics, SendResults results) {
        this.cloudEvents = cloudEvents;
        this.topics = topics;
        this.results = results;
        this.producer = new KafkaProducer<>(settings(kafka), new ByteArraySerializer(), new ByteArraySerializer());
    }

    /**
     * Sends a row, and waits for Kafka only if many bytes are pending. An incomplete row is skipped, so that it does not block all others.
     *
     * @throws IllegalStateException if Kafka refused this or an earlier row, or the producer is closed
     */
    void send(OutboxRow row, Map<String, String> headers) {
        if (results.hasFailed() || pendingBytes >= MAX_PENDING_BYTES) {
            awaitAcknowledgements();
        }
        if (!row.isComplete()) {
            results.skipped(row);
            return;
        }
        topics.awaitCreated(row.topic(), closed);
        ProducerRecord<byte[], byte[]> record = cloudEvents.record(row, headers);
        try {
            producer.send(record, results.callback(row, record, this::abort));
            pendingRows++;
            pendingBytes += row.size();
        } catch (KafkaException | IllegalStateException e) {
            results.failed(row, e, this::abort);
            awaitAcknowledgements();
        }
    }

    /**
     * Waits until Kafka has acknowledged everything sent so far.
     *
     * @throws IllegalStateException if Kafka refused a row
     */
    void awaitAcknowledgements() {
        producer.flush();
        // Older clients do not flush the parts of a batch that they had to split.
        results.await(pendingRows);
        pendingRows = 0;
        pendingBytes = 0;
        results.throwFailure();
    }

    /**
     * After a refusal, the producer would go on with the partition's next batch. A callback runs on the thread that sends, so closing the
     * producer there drops that batch first.
     */
    private void abort() {
        producer.close(Duration.ZERO);
    }

    /** Ends at once. The next leader sends again what is not acknowledged. */
    @Override
    public void close() {
        closed.countDown();
        abort();
    }

    boolean isClosed() {
        return closed.getCount() == 0;
    }

    /** What the relay needs, also where the application sets something else for its producers. */
    static Map<String, Object> settings(Map<String, Object> kafka) {
        var settings = new HashMap<>(kafka);
        settings.remove(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG);
        settings.remove(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG);
        settings.remove(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        // Kafka's defaults take the largest row.
        settings.remove(ProducerConfig.MAX_REQUEST_SIZE_CONFIG);
        settings.remove(ProducerConfig.BUFFER_MEMORY_CONFIG);
        settings.put(ProducerConfig.ACKS_CONFIG, "all");
        settings.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
        // A broker takes any first sequence number from a new producer. With two requests under way, a broker that just
        // became the leader can refuse the first and take the second: out of order, and it refuses the first from
        // then on.
        settings.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
        // One request at a time must carry a backlog.
        settings.put(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
        settings.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, UNLIMITED);
        settings.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, (long) UNLIMITED);
        settings.put(ProducerConfig.RETRIES_CONFIG, UNLIMITED);
        // A wait here delays every hop of a saga. Under load, rows gather while the request before them is under way.
        settings.put(ProducerConfig.LINGER_MS_CONFIG, 0);
        // After an outage the producer reconnects soon after Kafka is back.
        settings.put(ProducerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 500L);
        settings.put(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG, 500L);
        settings.putIfAbsent(ProducerConfig.CLIENT_ID_CONFIG, "paysaga-outbox-relay");
        return settings;
    }
}
