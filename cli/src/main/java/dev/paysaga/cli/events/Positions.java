package dev.paysaga.cli.events;

import dev.paysaga.cli.events.Publisher.Receipt;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.function.Consumer;

/** How far a service has read a topic. It commits a position together with the effects of the records before it. */
record Positions(Connection database, String service, String topic) {

    /** Counted from the last progress, so that a large file can take longer. */
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    /**
     * Waits until the service has processed these records.
     *
     * @throws StackFailure if it makes no progress
     */
    void await(List<Receipt> receipts, Consumer<String> progress) {
        for (long left = unprocessed(receipts); left > 0; left = unprocessed(receipts)) {
            long before = left;
            if (!Await.holds(TIMEOUT, () -> {
                progress.accept(service + "-service has read " + (receipts.size() - before) + " of " + receipts.size()
                        + " events");
                return unprocessed(receipts) < before;
            })) {
                throw new StackFailure(service + "-service made no progress for " + TIMEOUT.toSeconds() + " s");
            }
        }
    }

    private long unprocessed(List<Receipt> receipts) {
        var next = new HashMap<Integer, Long>();
        try {
            Sql.each(
                    database,
                    "select partition, next_offset from lane_positions where topic = ?",
                    List.of(topic),
                    row -> next.put(row.getInt(1), row.getLong(2)));
        } catch (SQLException e) {
            throw new StackFailure(service + "-db: " + e.getMessage(), e);
        }
        return receipts.stream()
                .filter(receipt -> receipt.offset() >= next.getOrDefault(receipt.partition(), 0L))
                .count();
    }
}
