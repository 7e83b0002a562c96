package dev.paysaga.saga.relay;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.paysaga.saga.batching.Pacer;
import dev.paysaga.saga.relay.Watermark.Mark;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles what the stream delivers in one term of leadership. It begins with the back-fill. Then it sends each row as soon as its
 * transaction is visible, without waiting for Kafka. At each mark it waits until Kafka has acknowledged everything before, raises the
 * watermark and releases the log.
 *
 * <p>Rows are collected until the stream has no more at the moment, so that one query tells for all of them whether they are visible.
 * Rows and messages arrive in the order of the log, on the thread that reads it. Any exception ends the term.
 */
final class RelayTerm {

    private static final Logger LOG = LoggerFactory.getLogger(RelayTerm.class);

    /** Collected rows are sent at this number, even if the stream has more. */
    private static final int MAX_COLLECTED = 100;

    private static final int MAX_COLLECTED_BYTES = 1024 * 1024;

    private static final Pacer PACER = new Pacer(MAX_COLLECTED);

    private record CollectedRow(int transaction, OutboxRow row) {}

    private final String id;
    private final Publisher publisher;
    private final MovedDatabase moved;
    private final BackFill backFill;
    private final CommitVisibility visibility;
    private final Watermark watermark;
    private final RelayLag lag;
    private final ReaderWait waiting;
    private final RelayMetrics metrics;
    private final RelayProperties properties;

    private final Queue<CollectedRow> collected = new ArrayDeque<>();
    private long collectedBytes;
    private long nextQuery = System.nanoTime();

    /** Rows since the last mark. */
    private volatile boolean rowsCame = true;

    private volatile boolean quiet;
    private volatile boolean reachedOwnMark;

    /** When the back-fill ended; marks written later are behind all its rows in the log. 0 before. */
    private volatile long backFilledAt;

    /** @param id is part of the marks, so that those of earlier leaders are recognized */
    RelayTerm(
            String id,
            Publisher publisher,
            MovedDatabase moved,
            BackFill backFill,
            CommitVisibility visibility,
            Watermark watermark,
            RelayLag lag,
            ReaderWait waiting,
            RelayMetrics metrics,
            RelayProperties properties) {
        this.id = id;
        this.publisher = publisher;
        this.moved = moved;
        this.backFill = backFill;
        this.visibility = visibility;
        this.watermark = watermark;
        this.lag = lag;
        this.waiting = waiting;
        this.metrics = metrics;
        this.properties = properties;
    }

    /** @param transaction the lower 32 bits of the id of the transaction that has committed the row */
    void row(int transaction, OutboxRow row) throws SQLException {
        rowsCame = true;
        quiet = false;
        backFillOnce();
        if (!backFill.covers(transaction)) {
            collected.add(new CollectedRow(transaction, row));
            collectedBytes += row.size();
            if (collected.size() >= MAX_COLLECTED || collectedBytes >= MAX_COLLECTED_BYTES) {
                sendCollected();
            }
        }
        waiting.begin(ReaderWait.STREAM);
    }

    /** Debezium cannot resolve the row's table. Ends the term before a mark can pass over the row; the next back-fill sends it. */
    void unreadableRow(int transaction) throws SQLException {
        backFillOnce();
        if (!backFill.covers(transaction)) {
            throw new IllegalStateException(
                    "Debezium could not resolve the table of an inserted row. The publication must"
                            + " contain only the outbox, with publish_via_partition_root = true");
        }
        waiting.begin(ReaderWait.STREAM);
    }

    /** Called when all that the server has sent is handled. Returns whether to wait for more, instead of reading again at once. */
    boolean caughtUp() throws SQLException {
        if (collected.isEmpty()) {
            return true;
        }
        long early = nextQuery - System.nanoTime();
        if (early > 0) {
            // Then read first what was committed meanwhile, so that the next query covers it.
            LockSupport.parkNanos(early);
            return false;
        }
        sendCollected();
        waiting.begin(ReaderWait.STREAM);
        return true;
    }

    /** In the order of the log, which is also the order of each key. */
    private void sendCollected() throws SQLException {
        long began = System.nanoTime();
        int rows = collected.size();
        collectedBytes = 0;
        for (CollectedRow next = collected.poll(); next != null; next = collected.poll()) {
            waiting.begin(ReaderWait.SYNCHRONOUS_STANDBY);
            visibility.awaitVisible(next.transaction());
            waiting.begin(ReaderWait.KAFKA);
            publisher.send(next.row(), Map.of());
            watermark.rowsRelayed();
        }
        long ended = System.nanoTime();
        nextQuery = ended + PACER.pauseNanos(rows, ended - began);
    }

    /** Handles a logical message. Returns whether everything before it is done, so that the server can remove its log up to here. */
    boolean message(String prefix, byte[] content) throws SQLException {
        backFillOnce();
        @Nullable Mark mark = ownMark(prefix, content);
        if (mark != null) {
            sendCollected();
            waiting.begin(ReaderWait.KAFKA);
            publisher.awaitAcknowledgements();
            waiting.begin(ReaderWait.DATABASE);
            reached(mark);
        }
        waiting.begin(ReaderWait.STREAM);
        return mark != null;
    }

    /** Whether a mark has proven that everything is relayed, and no row has come since: the next mark has time. */
    boolean quiet() {
        return quiet;
    }

    /** Whether the stream has caught up with the beginning of this term. */
    boolean reachedOwnMark() {
        return reachedOwnMark;
    }

    /** Whether the back-fill is done and rows of the stream are sent. */
    boolean streaming() {
        return backFilledAt != 0;
    }

    /** The first row or message proves that our stream has the slot. From then on no other session can move or drop it. */
    private void backFillOnce() throws SQLException {
        if (streaming()) {
            return;
        }
        waiting.begin(ReaderWait.DATABASE);
        moved.adopt();
        long rows = backFill.run();
        if (rows > 0) {
            LOG.info("Sent {} outbox rows by query, because the stream may miss them", rows);
            watermark.countHealed(rows);
            metrics.healed(rows);
        }
        watermark.rowsRelayed();
        backFilledAt = System.nanoTime();
    }

    private void reached(Mark mark) throws SQLException {
        watermark.reached(mark);
        reachedOwnMark = true;
        quiet = !rowsCame;
        rowsCame = false;
        Duration untilNextMark = RelayProperties.WATERMARK_INTERVAL;
        lag.provenUpTo(mark.nanos(), quiet ? untilNextMark.plus(properties.quietInterval()) : untilNextMark);
        if (mark.nanos() - backFilledAt > 0) {
            backFill.forgetSnapshot();
        }
    }

    /** Null for messages of former leaders and of other applications. */
    private @Nullable Mark ownMark(String prefix, byte[] content) {
        if (!Watermark.PREFIX.equals(prefix)) {
            return null;
        }
        try {
            Mark mark = Mark.parse(new String(content, US_ASCII));
            return mark.term().equals(id) ? mark : null;
        } catch (RuntimeException e) {
            LOG.warn("Ignored a message with the prefix of a watermark and other content: {}", e.getMessage());
            return null;
        }
    }
}
