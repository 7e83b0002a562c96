package dev.paysaga.cli.restart;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Observes which session relays the outbox of a service: the one with the leader's lock, and the one that reads the replication slot. */
final class RelayWatch implements AutoCloseable {

    private static final String SESSIONS = """
            select (select pid
                      from pg_locks
                     where locktype = 'advisory' and granted and classid::bigint = 1398892385
                       and database = (select oid from pg_database where datname = current_database())),
                   (select active_pid from pg_replication_slots where slot_name = 'paysaga_outbox')
            """;

    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Short compared with a hand-over, which takes tenths of a second. */
    private static final long INTERVAL = TimeUnit.MILLISECONDS.toNanos(10);

    /** The time in which the server notices the end of a process. */
    private static final Duration DISCONNECT_TIME = Duration.ofSeconds(2);

    private record Relay(@Nullable Integer leader, @Nullable Integer reader) {}

    private final String service;
    private final Connection connection;

    /** @throws SQLException if the database does not answer */
    RelayWatch(Databases databases, String service) throws SQLException {
        this.service = service;
        this.connection = databases.administer(service);
    }

    /** The sessions before a replica stops, to compare with later ones. */
    final class Term {

        private final Relay before;
        private final long begin;

        private Term(Relay before) {
            this.before = before;
            this.begin = System.nanoTime();
        }

        /**
         * Watches until another replica relays, or the one that stops has stopped and nothing changed.
         *
         * @return empty if it was not the leader
         * @throws StackFailure if no other replica takes over in time
         */
        Optional<HandOver> watch(BooleanSupplier stopped) {
            @Nullable Duration released = null;
            @Nullable Duration over = null;
            for (Duration now = since(); now.compareTo(TIMEOUT) < 0; now = since()) {
                if (over == null && stopped.getAsBoolean()) {
                    over = now;
                }
                Relay relay = read();
                if (released == null && !Objects.equals(relay.leader(), before.leader())) {
                    released = since();
                }
                if (released != null
                        && relay.reader() != null
                        && !relay.reader().equals(before.reader())) {
                    return Optional.of(new HandOver(released, since()));
                }
                if (released == null && over != null && now.minus(over).compareTo(DISCONNECT_TIME) > 0) {
                    return Optional.empty();
                }
                LockSupport.parkNanos(INTERVAL);
            }
            throw new StackFailure("No replica relays the outbox of " + service + ".");
        }

        private Duration since() {
            return Duration.ofNanos(System.nanoTime() - begin);
        }
    }

    /** Waits until a replica relays, and starts the time. */
    Term begin() {
        Await.until("the outbox of " + service + " is relayed", (int) TIMEOUT.toSeconds(), () -> {
            Relay relay = read();
            return relay.leader() != null && relay.reader() != null;
        });
        return new Term(read());
    }

    private Relay read() {
        try {
            return Sql.list(
                            connection,
                            SESSIONS,
                            row -> new Relay(row.getObject(1, Integer.class), row.getObject(2, Integer.class)))
                    .getFirst();
        } catch (SQLException e) {
            throw new StackFailure(
                    "Cannot read which replica relays the outbox of " + service + ": " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new StackFailure(
                    "Cannot close the connection to the database of " + service + ": " + e.getMessage(), e);
        }
    }
}
