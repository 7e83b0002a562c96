package dev.paysaga.saga.inbox;

import dev.paysaga.saga.jdbc.DayPartitions;
import dev.paysaga.saga.outbox.internal.RunningTime;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;

/**
 * The partitions of the inbox by the days on which sagas began: the first bits of an event's id are that time. Ids without a
 * time have a partition of their own, and late events of old sagas are in the default partition; rows are deleted from both by
 * age.
 */
final class InboxPartitions {

    /** Rows deleted in one statement: short transactions, small write-ahead log. */
    private static final int DELETE_BATCH = 5_000;

    private static final String DEFAULT = "inbox_default";

    /**
     * For ids without a time, whose first 48 bits are 0 ({@link Identity}). PostgreSQL scans the whole default partition, under
     * an exclusive lock, each time that the partition of a day is created. So the default partition must stay small.
     */
    private static final String UNDATED = "inbox_undated";

    /** No saga is older. */
    private static final LocalDate FIRST_DAY = LocalDate.of(2000, 1, 1);

    private static final UUID LOWEST = new UUID(0, 0);

    private final JdbcOperations jdbc;
    private final DayPartitions days;
    private final Duration retention;

    InboxPartitions(JdbcOperations jdbc, TransactionOperations transaction, Duration retention) {
        this.jdbc = jdbc;
        this.days = new DayPartitions(
                        jdbc, transaction, "inbox", day -> lowerBound(day).toString())
                .movingRowsBy("event_id");
        this.retention = retention;
    }

    /** Creates the partitions for the days around now and deletes what is past the retention. */
    void maintain() {
        days.create(UNDATED, LOWEST.toString(), lowerBound(FIRST_DAY).toString());
        boolean restored = wasRestoredRecently();
        Duration kept = RunningTime.record(jdbc).extended(retention);
        jdbc.update(
                "update saga_service set inbox_since = greatest(inbox_since, now() - make_interval(secs => ?))",
                (double) kept.toSeconds());
        days.maintain(kept, partition -> !restored);
        if (restored) {
            return;
        }
        deleteOldRows(DEFAULT, kept);
        if (days.exists(UNDATED)) {
            deleteOldRows(UNDATED, kept);
        }
    }

    /** A restore without topics publishes the outboxes again, however old the backup is. */
    private boolean wasRestoredRecently() {
        return Boolean.TRUE.equals(jdbc.queryForObject(
                "select exists (select from backup_restores where restored_at > now() - make_interval(secs => ?))",
                Boolean.class,
                (double) retention.toSeconds()));
    }

    DayPartitions days() {
        return days;
    }

    /** The smallest id that begins with this time. */
    static UUID lowerBound(LocalDate day) {
        return new UUID(day.atStartOfDay().toInstant(ZoneOffset.UTC).toEpochMilli() << 16, 0);
    }

    private void deleteOldRows(String partition, Duration kept) {
        int deleted;
        do {
            deleted = jdbc.update("""
                    delete from %1$s where ctid = any(array(
                        select ctid from %1$s where received_at < now() - make_interval(secs => ?) limit ?))
                    """.formatted(partition), (double) kept.toSeconds(), DELETE_BATCH);
        } while (deleted == DELETE_BATCH);
    }
}
