package dev.paysaga.chaos.bench.yardstick;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.wire.CloudEventHeaders;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/**
 * Relays the outbox of one service by polling, as a plain implementation would, while the service's own relay waits. It takes the lock of
 * that relay, so the service goes on by itself when this one ends, however it ends.
 */
final class PollingRelay implements AutoCloseable {

    private static final int ATTEMPTS = 20;
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(100);

    /** The lock that the leader among the service's relays holds: see OutboxRelay of saga-starter. */
    private static final String LOCK = "1398892385, hashtext('paysaga_outbox')";

    private static final String END_LEADER = """
            select pg_terminate_backend(pid, 5000) from pg_locks
             where locktype = 'advisory' and granted and classid = 1398892385 and objid = hashtext('paysaga_outbox')::oid
               and database = (select oid from pg_database where datname = current_database())
            """;

    /**
     * All rows of transactions that have ended, and were not sent. A later transaction of the same aggregate may have the lower id, but
     * then both have ended, and seq gives their order.
     */
    private static final String NEW_ROWS = """
            select id, aggregate_id, event_type, topic, payload, headers, created_at from outbox
             where tx >= (select watermark from relay_state) and tx < ?::xid8
             order by seq
            """;

    private static final ObjectMapper JSON = new ObjectMapper();

    private final Connection connection;
    private final KafkaProducer<byte[], byte[]> producer;
    private final byte[] source;
    private final Duration interval;
    private final CountDownLatch stopping = new CountDownLatch(1);
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

    /**
     * Takes over from the service's relay.
     *
     * @param connection to the service's database as a superuser; closed with this
     * @param interval the pause after a poll that found nothing
     */
    PollingRelay(Connection connection, String service, String bootstrapServers, Duration interval)
            throws SQLException, InterruptedException {
        this.connection = connection;
        this.source = ("/paysaga/" + service).getBytes(UTF_8);
        this.interval = interval;
        takeOver();
        this.producer = new KafkaProducer<>(
                Map.of(
                        ProducerConfig.BOOTSTRAP_SERVERS_CONFIG,
                        bootstrapServers,
                        ProducerConfig.ACKS_CONFIG,
                        "all",
                        ProducerConfig.LINGER_MS_CONFIG,
                        1),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    private void takeOver() throws SQLException, InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Sql.execute(connection, END_LEADER);
            if (Sql.exists(connection, "select where pg_try_advisory_lock(" + LOCK + ")")) {
                return;
            }
            TimeUnit.NANOSECONDS.sleep(BETWEEN_ATTEMPTS.toNanos());
        }
        throw new IllegalStateException("The service's relay did not give up its lock");
    }

    /** Polls until it is told to {@link #stop}. */
    void run() throws SQLException, IOException, InterruptedException {
        do {
            while (poll() > 0) {
                // There may be more.
            }
        } while (!stopping.await(interval.toNanos(), TimeUnit.NANOSECONDS));
        poll();
        moveSlot();
    }

    void stop() {
        stopping.countDown();
    }

    private int poll() throws SQLException, IOException {
        String oldestRunning = Sql.list(
                        connection, "select pg_snapshot_xmin(pg_current_snapshot())", row -> row.getString(1))
                .getFirst();
        int rows = 0;
        try (PreparedStatement query = connection.prepareStatement(NEW_ROWS)) {
            query.setString(1, oldestRunning);
            try (ResultSet row = query.executeQuery()) {
                while (row.next()) {
                    producer.send(event(row), (metadata, e) -> {
                        if (e != null) {
                            failure.compareAndSet(null, e);
                        }
                    });
                    rows++;
                }
            }
        }
        if (rows > 0) {
            producer.flush();
            @Nullable Exception refusal = failure.get();
            if (refusal != null) {
                // The service's relay sends these rows again.
                throw new IllegalStateException("Kafka refused an event", refusal);
            }
            Sql.update(connection, "update relay_state set watermark = ?::xid8, updated_at = now()", oldestRunning);
        }
        return rows;
    }

    private ProducerRecord<byte[], byte[]> event(ResultSet row) throws SQLException, IOException {
        byte[] key = row.getString("aggregate_id").getBytes(UTF_8);
        var event = new ProducerRecord<>(row.getString("topic"), key, row.getBytes("payload"));
        Headers headers = event.headers();
        headers.add(CloudEventHeaders.ID, row.getString("id").getBytes(UTF_8));
        headers.add(CloudEventHeaders.TYPE, row.getString("event_type").getBytes(UTF_8));
        headers.add(CloudEventHeaders.SOURCE, source);
        headers.add(
                CloudEventHeaders.TIME,
                row.getObject("created_at", OffsetDateTime.class)
                        .toInstant()
                        .toString()
                        .getBytes(UTF_8));
        headers.add(CloudEventHeaders.SUBJECT, key);
        headers.add(CloudEventHeaders.SPEC_VERSION, CloudEventHeaders.SPEC_VERSION_1_0.getBytes(UTF_8));
        for (Map.Entry<String, JsonNode> header :
                JSON.readTree(row.getString("headers")).properties()) {
            headers.add(header.getKey(), header.getValue().asText().getBytes(UTF_8));
        }
        return event;
    }

    /** Everything up to here was sent, so the service's relay need not read it again. */
    private void moveSlot() throws SQLException {
        Sql.execute(connection, "select pg_replication_slot_advance('paysaga_outbox', pg_current_wal_lsn())");
    }

    @Override
    public void close() throws SQLException {
        producer.close();
        connection.close();
    }
}
