package dev.paysaga.saga.relay;

import dev.paysaga.saga.jdbc.SynchronousCommit;
import dev.paysaga.saga.relay.internal.Resends;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends, by query, every outbox row that may not have been relayed: those of transactions at or above the watermark. This one path
 * covers every way in which the stream can miss rows: a slot that was dropped, recreated, advanced or lost, or created after them.
 *
 * <p>It also sends the rows that Kafka has lost ({@link Resends}). If it is interrupted, the next one continues it ({@link BackFillProgress}).
 *
 * <p>The order of {@code seq} is the order of commits for the rows of one aggregate. They are inserted while its row is locked, so the
 * second transaction draws its numbers after the first has committed. All rows come from one snapshot, and a snapshot that shows a row
 * also shows the earlier rows of its key.
 */
final class BackFill {

    /** Rows after which the progress is stored. Kafka has acknowledged them all, because this is a multiple of the fetch size. */
    private static final int PROGRESS_EVERY = 20 * RowsInOrder.FETCH_SIZE;

    private static final String BOUNDS = """
            select watermark::text::bigint, pg_snapshot_xmin(pg_current_snapshot())::text::bigint + distance from relay_state
            """;

    private static final Duration STANDBYS_CHECKED_EVERY = Duration.ofMillis(100);

    private final RelayDatabase database;
    private final Connection state;
    private final Publisher publisher;
    private final ReaderWait waiting;
    private final Resends resends;
    private @Nullable Snapshot before;
    private long rows;

    /** @param state a connection of the application's role, which can store the progress */
    BackFill(RelayDatabase database, Connection state, Publisher publisher, ReaderWait waiting, Resends resends) {
        this.state = state;
        this.resends = resends;
        this.database = database;
        this.publisher = publisher;
        this.waiting = waiting;
    }

    /**
     * Runs after our stream has got the slot. From then on no other session can drop or move it, so the stream delivers all rows that
     * are not sent here.
     *
     * @return how many rows were sent and acknowledged
     * @throws SQLException if the database fails
     */
    long run() throws SQLException {
        BackFillProgress interrupted = BackFillProgress.read(state);
        Resends.Plan lost = resends.begin(interrupted == null ? null : interrupted.plan());
        if (interrupted != null && !lost.continues()) {
            BackFillProgress.clear(state);
            interrupted = null;
        }
        try (Connection connection = database.connect("relay back-fill")) {
            connection.setAutoCommit(false);
            connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
            before = Snapshot.current(connection);
            awaitStandbys();
            waiting.begin(ReaderWait.DATABASE);
            send(connection, lost, interrupted);
        }
        publisher.awaitAcknowledgements();
        lost.done();
        if (interrupted != null || rows >= PROGRESS_EVERY) {
            BackFillProgress.clear(state);
        }
        return rows;
    }

    private void send(Connection connection, Resends.Plan lost, @Nullable BackFillProgress interrupted)
            throws SQLException {
        long watermark;
        long oldestRunning;
        try (Statement sql = connection.createStatement();
                ResultSet row = sql.executeQuery(BOUNDS)) {
            watermark = row.next() ? row.getLong(1) : Long.MAX_VALUE;
            oldestRunning = row.getRow() > 0 ? row.getLong(2) : 0;
        }
        // The watermark is a literal: with a subquery, the planner expects a third of all rows, and scans the whole
        // outbox.
        String condition = Stream.concat(Stream.of("tx >= '" + watermark + "'"), lost.conditions().stream())
                .collect(Collectors.joining(" or ", "(", ")"));
        if (interrupted != null) {
            condition += " and " + interrupted.remainingRows();
        }
        RowsInOrder.read(connection, condition, (row, seq, tx) -> {
            if (tx < watermark && !lost.includes(row.topic(), row.aggregateId())) {
                return;
            }
            waiting.begin(ReaderWait.KAFKA);
            publisher.send(row, lost.add(row.topic(), Instant.parse(row.time())));
            if (++rows % RowsInOrder.FETCH_SIZE == 0) {
                publisher.awaitAcknowledgements();
            }
            if (rows % PROGRESS_EVERY == 0 && (interrupted == null || seq > interrupted.seq())) {
                new BackFillProgress(seq, oldestRunning, lost.description()).store(state, watermark);
            }
        });
    }

    /** Waits until a failover cannot lose a row of the query's snapshot. For the stream, the server does this. */
    private void awaitStandbys() throws SQLException {
        // No time-out: each abandoned wait would occupy a server connection until the standby returns.
        try (Connection connection = database.connect("relay standbys")) {
            var standbys = new Standbys(connection);
            String position = standbys.logPosition();
            waiting.begin(ReaderWait.SYNCHRONOUS_STANDBY);
            SynchronousCommit.await(connection);
            for (String behind = standbys.behind(position); behind != null; behind = standbys.behind(position)) {
                waiting.begin(behind);
                if (publisher.isClosed() || Thread.currentThread().isInterrupted()) {
                    throw new SQLException("The relay stopped while it waited for " + behind);
                }
                LockSupport.parkNanos(STANDBYS_CHECKED_EVERY.toNanos());
            }
        }
    }

    /** Whether this transaction was visible to the query, so that Kafka has its rows. */
    boolean covers(int transaction) {
        return before != null && before.sees(transaction);
    }

    /** To be called when the stream is past all rows of the query. The stream's 32-bit ids would become ambiguous in time. */
    void forgetSnapshot() {
        before = null;
    }
}
