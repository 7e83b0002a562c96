package dev.paysaga.saga.relay;

import io.debezium.embedded.Connect;
import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.RecordChangeEvent;
import io.debezium.engine.format.ChangeEventFormat;
import java.io.IOException;
import java.net.Socket;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.connect.source.SourceRecord;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One run of the Debezium engine, which reads the outbox from the write-ahead log. {@link OutboxReplicationConnection} hands its
 * rows to the {@link RelayTerm}. After a failure it does not restart itself: {@link OutboxRelay} starts a new one.
 */
final class ChangeStream implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ChangeStream.class);

    /** Setting with the name of the stream. */
    static final String NAME = "paysaga.stream";

    /** By name: Debezium and the driver create their parts by reflection and pass them only text. */
    private static final Map<String, ChangeStream> RUNNING = new ConcurrentHashMap<>();

    /** How long to pause when there is no input and it cannot be awaited. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    final String name;
    final RelayTerm term;
    private final DebeziumEngine<RecordChangeEvent<SourceRecord>> engine;
    private final Thread owner = Thread.currentThread();
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private volatile boolean broken;
    private final Queue<WaitableSocket> sockets = new ConcurrentLinkedQueue<>();

    private ChangeStream(Properties settings, RelayTerm term) {
        this.name = settings.getProperty(NAME);
        this.term = term;
        this.engine = engine(settings, reason -> failure.compareAndSet(null, reason));
    }

    private static DebeziumEngine<RecordChangeEvent<SourceRecord>> engine(
            Properties settings, Consumer<Throwable> failed) {
        return DebeziumEngine.create(ChangeEventFormat.of(Connect.class))
                .using(settings)
                .using((success, message, error) -> {
                    if (!success) {
                        failed.accept(error != null ? error : new IllegalStateException(message));
                    }
                })
                .notifying((marks, committer) -> {
                    // No rows arrive here, only marks before which Kafka has everything. The last includes the others.
                    committer.markProcessed(marks.getLast());
                    committer.markBatchFinished();
                })
                .build();
    }

    static ChangeStream start(
            RelayDatabase database,
            Publication publication,
            ReplicationSlot slot,
            RelayProperties properties,
            RelayTerm term) {
        var stream = new ChangeStream(settings(database, publication, slot, properties), term);
        Thread.ofPlatform().daemon().name("outbox-relay-engine").start(stream::run);
        return stream;
    }

    /** For the parts that Debezium and the driver create. */
    static ChangeStream running(String name) {
        return Objects.requireNonNull(RUNNING.get(name), "this stream has ended");
    }

    /**
     * Loads classes that the first stream of a process needs, so that a follower takes over faster. Reads the database and changes
     * nothing there.
     */
    static void warmUp(RelayDatabase database, Publication publication, RelayProperties properties) {
        Properties settings = settings(database, publication, publication.slot(properties), properties);
        try {
            var neverRun = engine(settings, reason -> {});
            Map<String, String> asText = settings.stringPropertyNames().stream()
                    .collect(Collectors.toMap(Function.identity(), settings::getProperty));
            new OutboxConnector().validate(asText);
            LOG.debug("Warmed up with {}", neverRun);
        } catch (RuntimeException e) {
            LOG.debug("The warm-up failed; the first take-over will take longer", e);
        }
    }

    /** To be called for each socket of the replication connection. */
    void opened(WaitableSocket socket) {
        sockets.add(socket);
    }

    /**
     * Waits until the server has sent something, or shortly if the service has a socket factory of its own, whose sockets cannot be
     * awaited.
     *
     * @return whether there is input
     * @throws SQLException if the connection has ended
     */
    boolean awaitInput(int millis) throws SQLException {
        // Debezium has closed the sockets with which it looked up the slot.
        sockets.removeIf(Socket::isClosed);
        @Nullable WaitableSocket socket = sockets.peek();
        if (socket == null) {
            LockSupport.parkNanos(PAUSE_NANOS);
            return true;
        }
        try {
            return socket.awaitInput(millis);
        } catch (IOException e) {
            throw new SQLException(
                    "The replication connection has ended: " + e.getMessage(),
                    PSQLState.CONNECTION_FAILURE.getState(),
                    e);
        }
    }

    /** Reports that reading has failed, for {@link #awaitEnd}: Debezium notices it only after {@code poll.interval.ms}. */
    void readingFailed(Exception reason) {
        failure.compareAndSet(null, reason);
        broken = true;
        LockSupport.unpark(owner);
    }

    /**
     * Waits for the end of the stream.
     *
     * @return whether it has ended
     */
    boolean awaitEnd(Duration timeout) throws InterruptedException {
        return ended.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Why it ended; null if it runs or was closed. */
    @Nullable
    Throwable failure() {
        return failure.get();
    }

    /**
     * Waits until the stream fails or ends or the relay is stopped. Only for the thread that has started the stream: all of these unpark
     * it.
     *
     * @return whether the stream has failed or ended
     */
    boolean awaitEnd(Duration timeout, CountDownLatch stopping) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        long left = timeout.toNanos();
        while (left > 0 && stopping.getCount() > 0 && ended.getCount() > 0 && !broken) {
            LockSupport.parkNanos(left);
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            left = deadline - System.nanoTime();
        }
        return ended.getCount() == 0 || broken;
    }

    /** Requests the end. Debezium may need some time, or refuse while it starts: see {@link #awaitEnd}. */
    @Override
    public void close() {
        Thread.ofPlatform().daemon().name("outbox-relay-engine-stop").start(() -> {
            try {
                engine.close();
            } catch (IOException | RuntimeException e) {
                LOG.debug("The engine refused to close", e);
            }
        });
    }

    private void run() {
        RUNNING.put(name, this);
        try {
            engine.run();
        } catch (RuntimeException | Error e) {
            failure.compareAndSet(null, e);
        } finally {
            RUNNING.remove(name);
            ended.countDown();
            LockSupport.unpark(owner);
        }
    }

    private static Properties settings(
            RelayDatabase database, Publication publication, ReplicationSlot slot, RelayProperties properties) {
        var settings = new Properties();
        settings.put("name", "paysaga-outbox-relay");
        settings.put("connector.class", OutboxConnector.class.getName());
        settings.put(NAME, UUID.randomUUID().toString());
        settings.put("topic.prefix", "paysaga");
        // Debezium waits for minutes if another stream in this JVM has MBeans of the same names.
        settings.put("custom.metric.tags", "stream=" + settings.getProperty(NAME));
        settings.put("database.hostname", database.host());
        settings.put("database.port", database.port());
        settings.put("database.dbname", database.name());
        settings.put("database.user", database.username());
        settings.put("database.password", database.password());
        database.encryption().forEach((name, value) -> settings.put("database." + name, value));

        settings.put("plugin.name", "pgoutput");
        settings.put("slot.name", slot.name());
        // Debezium creates the slot if it is dropped right after the relay's check.
        settings.put("slot.failover", "true");
        settings.put("publication.name", publication.name());
        settings.put("publication.autocreate.mode", "disabled");
        // In any schema: the publication has no other table, and Debezium skips silently what is not included here.
        settings.put("table.include.list", ".*\\.outbox");
        // Not in the publication, and Debezium warns about types it does not know.
        settings.put("column.exclude.list", ".*\\.outbox\\.(aggregate_type|seq|tx)");
        settings.put("message.prefix.include.list", Watermark.PREFIX);
        settings.put("snapshot.mode", "no_data");
        settings.put("binary.handling.mode", "bytes");

        // Only the slot stores the position. A position stored elsewhere could skip rows of a recreated slot.
        settings.put("offset.storage", "org.apache.kafka.connect.storage.MemoryOffsetBackingStore");
        settings.put("offset.flush.interval.ms", "1000");

        // A value that cannot be converted ends the stream instead of being skipped.
        settings.put("event.processing.failure.handling.mode", "fail");
        settings.put("event.converting.failure.handling.mode", "fail");

        // No restarts by Debezium: it would create a missing slot and go on without the rows in between. The relay
        // starts a new stream instead, after its own checks.
        settings.put("errors.max.retries", "0");
        settings.put("slot.max.retries", "0");
        // Retries after a refused connection at start cannot be switched off. The default interval is 10 s.
        settings.put("retriable.restart.connector.wait.ms", "500");

        // Of the queue for messages, which wakes its reader when it has one. It is longer than the time between two
        // marks, because Debezium ends it with a busy loop.
        long mostBetweenMarks =
                Math.max(properties.quietInterval().toMillis(), RelayProperties.WATERMARK_INTERVAL.toMillis());
        settings.put("poll.interval.ms", Long.toString(mostBetweenMarks + 600));
        settings.put("max.batch.size", "1");
        settings.put("record.processing.threads", "1");
        settings.put("record.processing.shutdown.timeout.ms", "500");
        settings.put("executor.shutdown.timeout.ms", "500");
        settings.put("task.management.timeout.ms", "30000");

        // Features that are not used.
        settings.put("tombstones.on.delete", "false");
        settings.put("provide.transaction.metadata", "false");
        settings.put("signal.enabled.channels", "");
        settings.put("notification.enabled.channels", "");
        settings.put("statistics.metrics.enabled", "false");
        settings.put("advanced.metrics.enable", "false");
        settings.put("openlineage.integration.enabled", "false");
        return settings;
    }
}
