package dev.paysaga.cli.events;

import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Publishes events as another system does. */
public final class Publisher implements AutoCloseable {

    private final ConfluentWire wire;
    private final KafkaProducer<String, byte[]> producer;

    public Publisher(ConfluentWire wire, String bootstrapServers) {
        this.wire = wire;
        this.producer = new KafkaProducer<>(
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
                new ByteArraySerializer());
    }

    /** Publishes one of Paysaga's events with its own key, and returns its new id when the broker has acknowledged it. */
    public String publish(String topic, SpecificRecord event) throws ExecutionException, InterruptedException {
        Outgoing record = Outgoing.of(event);
        publish(topic, List.of(record));
        return record.id();
    }

    /**
     * Publishes events in order, and waits until the broker has acknowledged all of them.
     *
     * @return a receipt for each event
     * @throws ExecutionException if the broker refuses an event
     */
    List<Receipt> publish(String topic, List<Outgoing> events) throws ExecutionException, InterruptedException {
        var sent = new ArrayList<Future<RecordMetadata>>();
        var traces = new ArrayList<String>();
        for (Outgoing event : events) {
            String trace = UUID.randomUUID().toString().replace("-", "");
            var record = record(topic, event);
            header(record, CloudEventHeaders.TRACEPARENT, "00-" + trace + "-" + trace.substring(16) + "-01");
            traces.add(trace);
            sent.add(producer.send(record));
        }
        var receipts = new ArrayList<Receipt>();
        for (int i = 0; i < sent.size(); i++) {
            RecordMetadata stored = sent.get(i).get();
            receipts.add(new Receipt(stored.partition(), stored.offset(), traces.get(i)));
        }
        return receipts;
    }

    /**
     * Where an event was stored.
     *
     * @param traceId the W3C trace id, which the events that it causes have, too
     */
    record Receipt(int partition, long offset, String traceId) {}

    private ProducerRecord<String, byte[]> record(String topic, Outgoing event) {
        var record = new ProducerRecord<String, byte[]>(
                topic, event.key(), event.value().apply(wire));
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
