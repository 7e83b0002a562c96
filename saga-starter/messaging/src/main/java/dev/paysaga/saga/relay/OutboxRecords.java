package dev.paysaga.saga.relay;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.jdbc.core.JdbcOperations;

/** For the testkit, which delivers events without Kafka. */
public final class OutboxRecords {

    private OutboxRecords() {}

    /** The whole outbox as the relay would send it, the oldest row first. */
    public static List<ProducerRecord<byte[], byte[]>> readAll(JdbcOperations jdbc, String service) {
        var events = new CloudEvents(service);
        return jdbc.query(
                "select " + OutboxRow.COLUMNS + " from outbox order by seq",
                (row, number) -> events.record(OutboxRow.read(row), Map.of()));
    }
}
