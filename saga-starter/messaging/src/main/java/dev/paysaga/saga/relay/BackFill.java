package dev.paysaga.saga.relay;

import dev.paysaga.saga.jdbc.SynchronousCommit;
import dev.paysaga.saga.relay.internal.Resends;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Sends, by query, every outbox row that may not have been relayed: those of transactions at or above the watermark. This one path
 * covers every way in which the stream can miss rows: a slot that was dropped, recreated, advanced or lost, or created after them.
 *
 * <p>It also sends the rows that Kafka has lost ({@link Resends}).
 *
 * <p>The order of {@code seq} is the order of commits for the rows of one aggregate. They are inserted while its row is locked, so the
 * second transaction draws its numbers after the first has committed. All rows come from one snapshot, and a snapshot that shows a row
 * also shows the earlier rows of its key.
 */
final class BackFill {

    private static final int FETCH_SIZE = 500;

    private static final Duration STANDBYS_CHECKED_EVERY = Duration.ofMillis(100);

    /**
     * Ids that are remembered, so that the stream does not send their rows again. The limit bounds memory; receivers drop duplicates.
     */
    private static final int REMEMBERED_IDS = 200_000;

    private final RelayDatabase database;
    private final Publisher publisher;
    private final ReaderWait waiting;
    private final Resends resends;
    private final Set<String> sent = new HashSet<>();
    private @Nullable Snapshot before;

    BackFill(RelayDatabase database, Publisher publisher, ReaderWait waiting, Resends resends) {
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
        Resends.Plan lost = resends.begin();
        long rows = 0;
        try (Connection connection = database.connect("relay back-fill");
                Statement sql = connection.createStatement()) {
            before = Snapshot.current(connection);
            String query = query(sql, lost.conditions());
            // The driver uses the fetch size only inside a transaction.
            connection.setAutoCommit(false);
            sql.setFetchSize(FETCH_SIZE);
            try (ResultSet result = sql.executeQuery(query)) {
                awaitStandbys();
                waiting.begin(ReaderWait.KAFKA);
                while (result.next()) {
                    OutboxRow row = OutboxRow.read(result);
                    if (!result.getBoolean("unproven") && !lost.includes(row.topic(), row.aggregateId())) {
                        continue;
                    }
                    publisher.send(row, lost.add(row.topic(), Instant.parse(row.time())));
                    if (sent.size() < REMEMBERED_IDS) {
                        sent.add(row.id());
                    }
                    if (++rows % FETCH_SIZE == 0) {
                        publisher.awaitAcknowledgements();
                    }
                }
            }
        }
        publisher.awaitAcknowledgements();
        lost.done();
        return rows;
    }

    /** The watermark is a literal: with a subquery, the planner expects a third of all rows, and scans the whole outbox. */
    private static String query(Statement sql, List<String> conditions) throws SQLException {
        try (ResultSet state = sql.executeQuery("select watermark from relay_state")) {
            String unproven = state.next() ? "tx >= '" + state.getString(1) + "'" : "false";
            String lost = conditions.stream().map(" or "::concat).collect(Collectors.joining());
            return "select %s, %s as unproven from outbox where %s%s order by seq"
                    .formatted(OutboxRow.COLUMNS, unproven, unproven, lost);
        }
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

    /** Whether this transaction was visible to the query. */
    boolean covers(int transaction) {
        return before != null && before.sees(transaction);
    }

    /** Whether this row, read from the stream, was sent here and acknowledged. */
    boolean hasSent(String id) {
        return !sent.isEmpty() && sent.contains(id);
    }

    /** To be called when the stream is past all rows that were sent here. */
    void forgetSent() {
        sent.clear();
    }
}
