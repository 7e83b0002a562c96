package dev.paysaga.saga.outbox;

import dev.paysaga.saga.jdbc.DayPartitions;
import dev.paysaga.saga.outbox.internal.RunningTime;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;

/** The partitions of the outbox by the days on which its rows were written. One is dropped only when all of it is in Kafka. */
final class OutboxPartitions {

    private static final Logger LOG = LoggerFactory.getLogger(OutboxPartitions.class);

    private final JdbcOperations jdbc;
    private final DayPartitions days;
    private final Duration retention;

    OutboxPartitions(JdbcOperations jdbc, TransactionOperations transaction, Duration retention) {
        this.jdbc = jdbc;
        // Rows of the default partition are not moved: the relay would send them again.
        this.days = new DayPartitions(jdbc, transaction, "outbox", day -> day + "T00:00:00Z");
        this.retention = retention;
    }

    /** Creates missing partitions around today, and drops those that are older than the retention and relayed. */
    void maintain() {
        Duration kept = keptFor(RunningTime.record(jdbc).extended(retention));
        days.maintain(kept, this::isRelayed);
        purgeDefaultPartition(kept);
    }

    /** A recovery takes events without a row for lost, so rows near the recovery point stay, also after a long stop. */
    private Duration keptFor(Duration atLeast) {
        return jdbc
                .query(
                        "select extract(epoch from now() - since + interval '1 hour')::bigint from recovery_fence",
                        (row, number) -> Duration.ofSeconds(row.getLong(1)))
                .stream()
                .filter(needed -> needed.compareTo(atLeast) > 0)
                .findFirst()
                .orElse(atLeast);
    }

    DayPartitions days() {
        return days;
    }

    /** Rows at or above the watermark may not be in Kafka. */
    private boolean isRelayed(String partition) {
        boolean relayed = Boolean.TRUE.equals(jdbc.queryForObject(
                "select not exists (select from %s where tx >= (select watermark from relay_state))"
                        .formatted(partition),
                Boolean.class));
        if (!relayed) {
            LOG.warn(
                    "Partition {} is older than the retention and is kept: not all of its rows have been relayed",
                    partition);
        }
        return relayed;
    }

    /** The default partition has rows only if the partition of their day was missing. */
    private void purgeDefaultPartition(Duration kept) {
        jdbc.update("""
                delete from outbox_default
                where created_at < now() - make_interval(secs => ?) and tx < (select watermark from relay_state)
                """, (double) kept.toSeconds());
    }
}
