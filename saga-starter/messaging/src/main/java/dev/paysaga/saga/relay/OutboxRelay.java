package dev.paysaga.saga.relay;

import dev.paysaga.saga.relay.internal.Resends;
import dev.paysaga.saga.trace.Traces;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/**
 * Relays the outbox to Kafka, in one replica at a time. It goes on after any outage of PostgreSQL and Kafka.
 *
 * <p>The replica that gets an advisory lock leads; the lock ends with its connection. The replication slot admits one reader, so two
 * leaders cannot stream at once. Each term of leadership begins with the same steps: check the slot, start the stream, send by query what
 * the stream may miss ({@link BackFill}), then send what the stream delivers. Any failure ends the term, and the next one starts from the
 * beginning, here or in another replica. So each event is sent at least once, in the order of its key.
 */
public final class OutboxRelay implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxRelay.class);

    private static final String INSUFFICIENT_PRIVILEGE = "42501";

    private static final Duration FOLLOWER_TRIES_LOCK_EVERY = Duration.ofMillis(200);
    private static final Duration FOLLOWER_MEASURES_LAG_EVERY = Duration.ofSeconds(5);
    private static final Duration SLOT_MEASURED_EVERY = Duration.ofSeconds(5);

    /** Debezium stops in a few hundred milliseconds. After this time its session is terminated, because a successor waits. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

    /** Creating a slot waits for all transactions that are open. */
    private static final Duration SLOT_CREATION_TIMEOUT = Duration.ofMinutes(10);

    /** If another replica holds the lock for so long, what failed here does not fail there. */
    private static final Duration OTHERS_RELAY_AFTER = Duration.ofSeconds(20);

    private static final Duration FIRST_BACK_OFF = Duration.ofMillis(200);
    private static final Duration MAX_BACK_OFF = Duration.ofSeconds(5);

    /** Starts before everything that writes, and stops after it, so that the last announcements are sent. */
    private static final int PHASE = -500;

    private final RelayDatabase database;
    private final RelayDatabase owner;
    private final RelayProperties properties;
    private final Map<String, Object> kafka;
    private final CloudEvents cloudEvents;
    private final RelayMetrics metrics;
    private final ProducedTopics topics;
    private final Resends resends;
    private final Traces traces;
    private final RelayLag lag = new RelayLag();

    private volatile CountDownLatch stopping = new CountDownLatch(0);
    private volatile RelayState state = RelayState.STOPPED;
    private volatile long retainedBytes;
    private volatile @Nullable String unprotected;
    private volatile ReaderWait waiting = new ReaderWait();
    private volatile @Nullable String problem;
    private @Nullable Thread supervisor;

    // The following fields are used by the supervisor thread only.

    private boolean warmedUp;

    private boolean failedAsLeader;

    private Duration streamTimeout;

    /** The database as the relay's role, with the outbox's schema as search path. Null until the schema is known. */
    private @Nullable RelayDatabase inOutboxSchema;

    /**
     * @param database as the relay's role, which replicates and reads
     * @param owner the same database as the application's role, which stores the state
     * @param topics those that this service creates itself
     */
    OutboxRelay(
            RelayDatabase database,
            RelayDatabase owner,
            RelayProperties properties,
            Map<String, Object> kafka,
            CloudEvents cloudEvents,
            RelayMetrics metrics,
            ProducedTopics topics,
            Resends resends,
            Traces traces) {
        this.database = database;
        this.owner = owner;
        this.properties = properties;
        this.kafka = Map.copyOf(kafka);
        this.cloudEvents = cloudEvents;
        this.metrics = metrics;
        this.topics = topics;
        this.resends = resends;
        this.traces = traces;
        // The first stream also loads Debezium's classes, while the rest of the service starts.
        this.streamTimeout = properties.streamTimeout().multipliedBy(2);
    }

    /** What this replica does at present. */
    public RelayState state() {
        return state;
    }

    /** Rows that this replica has sent by query instead of from the write-ahead log. */
    public long healedRows() {
        return metrics.healedRows();
    }

    /** The reason of the last failure; null as soon as this or another replica relays again. */
    public @Nullable String problem() {
        return problem;
    }

    /** Age of the oldest announcement that may not have reached Kafka, as far as this replica knows. */
    public double lagSeconds() {
        return lag.seconds();
    }

    /** The service's settings of the producer. */
    Map<String, Object> kafka() {
        return kafka;
    }

    /** Logs in as the stream would. A follower opens no stream, so it would miss a role without REPLICATION until it takes over. */
    void checkAccess() throws SQLException {
        database.forReplication().connectWithTimeout("relay access").close();
        try {
            OutboxSchema.find(owner, database.username());
        } catch (IllegalStateException e) {
            throw new SQLException(e.getMessage(), INSUFFICIENT_PRIVILEGE, e);
        }
    }

    String waitingFor() {
        return waiting.cause();
    }

    boolean hasUnprotectedStandby() {
        return unprotected != null;
    }

    long retainedBytes() {
        return retainedBytes;
    }

    /** Creates the slot before it returns, so that it exists before the first writer. The rest happens on another thread. */
    @Override
    public void start() {
        stopping = new CountDownLatch(1);
        state = RelayState.FOLLOWER;
        try (Connection connection = inOutboxSchema().connectWithTimeout("relay slot")) {
            ReplicationSlot slot = Publication.find(connection).slot(properties).availableOn(connection);
            if (slot.ensure(connection) != ReplicationSlot.Found.HEALTHY) {
                metrics.slotReplaced();
            }
        } catch (SQLException | IllegalStateException e) {
            LOG.warn("Could not check the replication slot at start; the leader will do it: {}", e.getMessage());
        }
        supervisor = Thread.ofPlatform().daemon().name("outbox-relay").start(this::supervise);
    }

    /** Ends within about two seconds. The successor sends what Kafka has not acknowledged by then. */
    @Override
    public void stop() {
        stopping.countDown();
        @Nullable Thread ending = supervisor;
        LockSupport.unpark(ending);
        try {
            if (ending != null && !ending.join(STOP_TIMEOUT.multipliedBy(3))) {
                LOG.warn("The relay did not stop in time; its connections end with the process");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        state = RelayState.STOPPED;
    }

    @Override
    public boolean isRunning() {
        return state != RelayState.STOPPED;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    private void supervise() {
        Duration backOff = FIRST_BACK_OFF;
        while (!stopped()) {
            long began = System.nanoTime();
            try (Connection connection = inOutboxSchema().connectWithTimeout("relay leader");
                    var lock = new RelayLock(connection)) {
                Publication publication = Publication.find(connection);
                // A term that ends for a resend is followed by the next under the same lock: no other replica knows
                // that it is due.
                while (!stopped()) {
                    // A follower has a producer, too, so that it can send at once when it takes over.
                    try (var publisher =
                            new Publisher(kafka, cloudEvents, topics, new SendResults(resends, traces, metrics))) {
                        if (awaitLeadership(connection, lock, publication)) {
                            lead(connection, lock, publication, publisher);
                        }
                    }
                }
            } catch (Exception | Error e) {
                // Errors, too: without this thread the service would never relay again, even if the cause is temporary.
                failed(e);
            }
            boolean lasted =
                    System.nanoTime() - began > MAX_BACK_OFF.multipliedBy(4).toNanos();
            backOff = lasted ? FIRST_BACK_OFF : shorter(backOff.multipliedBy(2), MAX_BACK_OFF);
            waitUnlessStopped(backOff);
        }
    }

    private RelayDatabase inOutboxSchema() throws SQLException {
        RelayDatabase known = inOutboxSchema;
        if (known == null) {
            known = database.in(OutboxSchema.find(owner, database.username()));
            inOutboxSchema = known;
        }
        return known;
    }

    /** @return false if the relay was stopped before it got the lock */
    private boolean awaitLeadership(Connection connection, RelayLock lock, Publication publication)
            throws SQLException {
        long began = System.nanoTime();
        long measured = System.nanoTime() - FOLLOWER_MEASURES_LAG_EVERY.toNanos();
        while (!stopped()) {
            if (lock.tryAcquire(publication.slot(properties))) {
                return true;
            }
            state = RelayState.FOLLOWER;
            if (!failedAsLeader || System.nanoTime() - began > OTHERS_RELAY_AFTER.toNanos()) {
                failedAsLeader = false;
                problem = null;
            }
            if (!warmedUp) {
                warmedUp = true;
                warmUp(inOutboxSchema().at(connection), publication);
            }
            if (System.nanoTime() - measured >= FOLLOWER_MEASURES_LAG_EVERY.toNanos()) {
                measured = System.nanoTime();
                measureLagAsFollower(connection);
            }
            waitUnlessStopped(FOLLOWER_TRIES_LOCK_EVERY);
        }
        return false;
    }

    /** On a thread of its own: it has no time-outs as short as those of the supervisor. */
    private void warmUp(RelayDatabase here, Publication publication) {
        Thread.ofPlatform().daemon().name("outbox-relay-warm-up").start(() -> {
            topics.refresh();
            ChangeStream.warmUp(here, publication, properties);
        });
    }

    private void lead(Connection connection, RelayLock lock, Publication publication, Publisher publisher)
            throws Exception {
        waiting = new ReaderWait();
        waiting.begin(ReaderWait.DATABASE);
        state = RelayState.STARTING;
        LOG.info("This replica relays the outbox from now on");
        // If the URL names several servers, everything happens on the one that has the lock.
        RelayDatabase here = inOutboxSchema().at(connection);
        RelayDatabase ownerHere = owner.at(connection);
        new Standbys(connection).requireNamed();
        ReplicationSlot slot = publication.slot(properties).availableOn(connection);
        prepareSlot(here, slot);
        String id = UUID.randomUUID().toString();
        try (Connection stateConnection = ownerHere.connectWithTimeout("relay watermark")) {
            var term = new RelayTerm(
                    id,
                    publisher,
                    new MovedDatabase(ownerHere, resends),
                    new BackFill(here, stateConnection, publisher, waiting, resends),
                    new CommitVisibility(stateConnection),
                    new Watermark(stateConnection, publication),
                    lag,
                    waiting,
                    metrics,
                    properties);
            waiting.begin(ReaderWait.STREAM);
            var stream = ChangeStream.start(here, publication, slot, properties, term);
            try {
                // The marks keep the lock meanwhile, so a leader that hangs loses it.
                lock.stopRenewing();
                watch(connection, slot, id, term, stream);
                if (!stopped()) {
                    lock.startRenewing();
                }
            } finally {
                end(stream, publisher, here, slot);
                retainedBytes = 0;
                unprotected = null;
            }
        }
    }

    private void noteUnprotected(@Nullable String standbys) {
        if (standbys != null && !standbys.equals(unprotected)) {
            LOG.warn(
                    "Events do not wait for the standby {}. After a failover to it, all databases may have to be restored."
                            + " Name it in synchronous_standby_names or synchronized_standby_slots, or drop its slot if it is unused",
                    standbys);
        }
        unprotected = standbys;
    }

    /** Writes marks until the stream or the relay ends, or a resend is due. Each mark also proves that the connection with the lock is alive. */
    private void watch(Connection connection, ReplicationSlot slot, String id, RelayTerm term, ChangeStream stream)
            throws Exception {
        long measured = System.nanoTime() - SLOT_MEASURED_EVERY.toNanos();
        var standbys = new Standbys(connection);
        String position = standbys.logPosition();
        long marked = System.nanoTime() - properties.quietInterval().toNanos();
        while (!stopped()) {
            long now = System.nanoTime();
            if (!term.quiet() || now - marked >= properties.quietInterval().toNanos()) {
                marked = now;
                standbys.requireNamed();
                Watermark.writeMark(connection, id, now);
            }
            if (now - measured >= SLOT_MEASURED_EVERY.toNanos()) {
                measured = now;
                retainedBytes = slot.retainedBytes(connection);
                noteUnprotected(standbys.unprotected());
                waiting.streamHeldBackBy(standbys.holdingStreamBack(position));
                position = standbys.logPosition();
            }
            requireInput(term);
            if (term.streaming()) {
                state = RelayState.LEADER;
                failedAsLeader = false;
                problem = null;
                if (resends.isDue()) {
                    return;
                }
            }
            if (stream.awaitEnd(RelayProperties.WATERMARK_INTERVAL, stopping)) {
                break;
            }
        }
        if (!stopped()) {
            @Nullable Throwable failure = stream.failure();
            throw new IllegalStateException(
                    failure == null ? "Debezium ended without a reason" : reasonOf(failure), failure);
        }
    }

    /** A healthy stream delivers at least the marks. */
    private void requireInput(RelayTerm term) {
        Duration limit = streamTimeout;
        if (waiting.silence().compareTo(limit) > 0) {
            // The server may be decoding a long stretch of log without outbox rows, which each new stream would repeat.
            streamTimeout = limit.multipliedBy(2);
            throw new IllegalStateException("The replication connection delivered nothing for " + limit.toSeconds()
                    + " s (saga.relay.stream-timeout)");
        }
        if (term.reachedOwnMark()) {
            streamTimeout = properties.streamTimeout();
        }
    }

    private void prepareSlot(RelayDatabase here, ReplicationSlot slot) throws SQLException {
        try (Connection connection = here.connect("relay slot")) {
            connection.setNetworkTimeout(Runnable::run, (int) SLOT_CREATION_TIMEOUT.toMillis());
            slot.terminateReader(connection);
            if (slot.ensure(connection) != ReplicationSlot.Found.HEALTHY) {
                metrics.slotReplaced();
            }
            slot.enableFailover(connection, here);
        }
    }

    private void end(ChangeStream stream, Publisher publisher, RelayDatabase here, ReplicationSlot slot) {
        stream.close();
        try {
            if (!stream.awaitEnd(STOP_TIMEOUT)) {
                publisher.close();
                terminateReader(here, slot);
                stream.awaitEnd(STOP_TIMEOUT);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void terminateReader(RelayDatabase here, ReplicationSlot slot) {
        try (Connection connection = here.connectWithTimeout("relay slot")) {
            slot.terminateReader(connection);
        } catch (SQLException e) {
            LOG.debug("Could not terminate the reader of the slot; the next leader will do it", e);
        }
    }

    /** Read from the database, so that followers report an outbox that no replica relays. */
    private void measureLagAsFollower(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(
                        "select extract(epoch from clock_timestamp() - created_at) from outbox"
                                + " where tx >= (select watermark from relay_state) order by tx limit 1");
                ResultSet row = query.executeQuery()) {
            double age = row.next() ? row.getDouble(1) : 0;
            lag.provenUpTo(System.nanoTime() - (long) (age * 1e9), FOLLOWER_MEASURES_LAG_EVERY);
        }
    }

    private void failed(Throwable e) {
        if (stopped()) {
            return;
        }
        failedAsLeader = failedAsLeader || state == RelayState.STARTING || state == RelayState.LEADER;
        state = RelayState.FAILED;
        problem = reasonOf(e);
        LOG.warn("The relay stopped and will start again: {}", problem);
        LOG.debug("Why the relay stopped", e);
    }

    /** The message of the innermost cause that has one. An error also with its type: its message may be just a class name. */
    private static String reasonOf(Throwable e) {
        String reason = e.getClass().getSimpleName();
        for (Throwable cause = e; cause != null; cause = cause.getCause()) {
            if (cause instanceof Error) {
                return cause.toString();
            }
            if (cause.getMessage() != null) {
                reason = cause.getMessage();
            }
        }
        return reason;
    }

    private static Duration shorter(Duration a, Duration b) {
        return a.compareTo(b) < 0 ? a : b;
    }

    private boolean stopped() {
        return stopping.getCount() == 0;
    }

    private void waitUnlessStopped(Duration time) {
        try {
            stopping.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            stopping.countDown();
            Thread.currentThread().interrupt();
        }
    }
}
