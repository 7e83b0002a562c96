package dev.paysaga.console.status;

import static dev.paysaga.saga.jdbc.Rows.instant;

import dev.paysaga.console.status.domain.BackupStatus;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.saga.workorder.WorkOrders;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Keeps one work order open while backups fail or are overdue. */
@Component
final class BackupJobs implements SchedulingConfigurer {

    private static final Logger log = LoggerFactory.getLogger(BackupJobs.class);

    private static final Duration CHECK_EVERY = Duration.ofSeconds(10);

    private static final UUID BACKUPS = EventIds.named(0, "backups");

    private static final String READ =
            "select now(), extract(epoch from expected_every)::bigint as seconds, * from backup_status";

    private final JdbcOperations jdbc;
    private final TransactionOperations transaction;
    private final StandingWorkOrder workOrder;
    private final Instant started = Instant.now();

    BackupJobs(
            JdbcOperations jdbc,
            TransactionOperations transaction,
            WorkOrders workOrders,
            WorkOrderAnnouncer announcer) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.workOrder = new StandingWorkOrder(BACKUPS, workOrders, announcer);
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        registrar.addFixedDelayTask(this::check, CHECK_EVERY);
    }

    void check() {
        try {
            transaction.executeWithoutResult(unused ->
                    jdbc.query(READ + " for update", BackupJobs::status).forEach(this::report));
        } catch (RuntimeException e) {
            log.warn("Could not check the backups, trying again in {}: {}", CHECK_EVERY, e.toString());
        }
    }

    /** Null if no backups are expected. */
    @Nullable
    BackupStatus read() {
        return jdbc.query(READ, BackupJobs::status).stream().findAny().orElse(null);
    }

    private void report(BackupStatus status) {
        if (status.isHealthy()) {
            workOrder.settle("A backup has succeeded.");
        } else {
            UUID id = EventIds.next(status.now().toEpochMilli());
            workOrder.report(
                    WorkOrder.about(id, WorkOrderKind.BACKUP_FAILING.name(), BACKUPS, null, status.detail()),
                    writtenOffAt -> status.needsWorkOrder(started, writtenOffAt));
        }
    }

    private static BackupStatus status(ResultSet row, int number) throws SQLException {
        return new BackupStatus(
                row.getTimestamp("now").toInstant(),
                Duration.ofSeconds(row.getLong("seconds")),
                row.getTimestamp("expected_since").toInstant(),
                instant(row.getTimestamp("succeeded_at")),
                instant(row.getTimestamp("failed_at")),
                row.getString("error"));
    }
}
