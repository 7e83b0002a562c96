package dev.paysaga.cli.loss;

import static java.time.temporal.ChronoUnit.SECONDS;

import dev.paysaga.cli.confirm.LossSteps;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What one service has found out about its database, by comparing it with Kafka. */
record ServiceDatabase(String service, Connection connection) {

    private static final int PAGE = 1_000;

    private static final String PRESENT_EVENTS =
            " from lost_events where at > (select accepted_until from recovery_progress)";

    /** A table that only this service has. */
    private static final Map<String, String> OWN_TABLE = Map.of(
            "order", "orders",
            "inventory", "shelves",
            "account", "transfers",
            "notification", "notifications",
            "console", "published_events");

    private static final String NOTICE =
            "The database of %s went back in time. Its changes between %s and %s are lost. " + LossSteps.TEXT;

    /**
     * @param from the database has all changes before this time; null if it is new
     * @param events how many published events it lacks
     * @param firstEvent the time of the oldest of them
     */
    record Loss(
            @Nullable Instant from,
            Instant until,
            long events,
            @Nullable Instant firstEvent) {}

    record Event(UUID id, String topic, String key, String type, Instant at, byte @Nullable [] payload) {}

    interface Pages {
        void accept(List<Event> events) throws SQLException;
    }

    /** A database under the wrong name would hide that the right one has processed lost events. */
    void requirePrimaryOfService() throws SQLException {
        if (!Sql.exists(connection, "select where to_regclass('" + OWN_TABLE.get(service) + "') is not null")) {
            throw new StackFailure("The database given for " + service + " lacks that service's tables."
                    + " Check its URL. If it is new, start the service first.");
        }
        if (Sql.exists(connection, "select where pg_is_in_recovery()")) {
            throw new StackFailure("The database given for " + service + " is a standby. Give its primary.");
        }
    }

    boolean isCompared() throws SQLException {
        return isFenceAtThisRun("compared_for");
    }

    /** A running service compares again whenever a further replica or consumer notices the loss. */
    void awaitCompared() throws SQLException, InterruptedException {
        awaitFence("compared_for");
    }

    /** Each role sees the sessions' roles. Only a service uses the role that owns its tables. */
    boolean isInUse() throws SQLException {
        return Sql.exists(connection, """
                select from pg_stat_activity
                where datname = current_database() and pid <> pg_backend_pid()
                  and usesysid = (select relowner from pg_class where oid = to_regclass('recovery_fence'))
                """);
    }

    Optional<Loss> loss() throws SQLException {
        return Sql.list(
                        connection,
                        "select nullif(at, 'epoch'), lost_until, e.* from recovery_progress, (select count(*), min(at) as first"
                                + PRESENT_EVENTS + ") e where lost_until is not null",
                        row -> new Loss(
                                time(row, 1),
                                row.getTimestamp(2)
                                        .toInstant()
                                        .truncatedTo(SECONDS)
                                        .plusSeconds(1),
                                row.getLong(3),
                                time(row, 4)))
                .stream()
                .findFirst();
    }

    void readLostEvents(Pages pages) throws SQLException {
        var after = new UUID(0, 0);
        while (true) {
            List<Event> page = Sql.list(
                    connection,
                    "select id, topic, key, type, at, payload" + PRESENT_EVENTS + " and id > ? order by id limit "
                            + PAGE,
                    row -> new Event(
                            row.getObject(1, UUID.class),
                            row.getString(2),
                            row.getString(3),
                            row.getString(4),
                            row.getTimestamp(5).toInstant(),
                            row.getBytes(6)),
                    after);
            if (page.isEmpty()) {
                return;
            }
            pages.accept(page);
            after = page.getLast().id();
        }
    }

    /** Whether one of these events has taken effect here, or still can. */
    boolean hasAny(List<Event> events) throws SQLException {
        String recorded = service.equals(Databases.CONSOLE) ? " union all select event_id from published_events" : "";
        return !Sql.list(
                        connection,
                        "select from (select event_id from inbox union all select event_id from parked_events"
                                + recorded + ") e where event_id = any(?) limit 1",
                        row -> true,
                        (Object) events.stream().map(Event::id).toArray(UUID[]::new))
                .isEmpty();
    }

    /** The lost events may name payers, and are exported by now. */
    void accept(Loss loss) throws SQLException {
        Sql.list(
                connection,
                "with exported as (delete from lost_events) select saga_accept_loss(?)",
                row -> true,
                NOTICE.formatted(service, loss.from() == null ? "its beginning" : loss.from(), loss.until()));
    }

    /** So that the next command finds the service ready. */
    void awaitOpen() throws SQLException, InterruptedException {
        awaitFence("open_for");
    }

    /** Gives a running service half a minute to set this column. */
    private void awaitFence(String column) throws SQLException, InterruptedException {
        for (int tries = 0; tries < 60 && !isFenceAtThisRun(column) && isInUse(); tries++) {
            Thread.sleep(500);
        }
    }

    private boolean isFenceAtThisRun(String column) throws SQLException {
        return Sql.exists(connection, "select from pg_class where oid = to_regclass('recovery_progress')")
                && Sql.exists(connection, "select from recovery_fence where " + column + " = database_run()");
    }

    private static @Nullable Instant time(ResultSet row, int column) throws SQLException {
        var time = row.getTimestamp(column);
        return time == null ? null : time.toInstant().truncatedTo(SECONDS);
    }
}
