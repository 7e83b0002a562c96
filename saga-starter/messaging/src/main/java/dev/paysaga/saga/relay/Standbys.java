package dev.paysaga.saga.relay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The server's settings for physical standbys, as far as they affect the relay. */
final class Standbys {

    /** The entries of synchronous_standby_names that match Debezium's replication connection (PostgreSQL's syncrep.c). */
    private static final Pattern MATCHES_RELAY =
            Pattern.compile("(?i)(^|[\\s,(])(\"?\\*\"?|\"Debezium Streaming\")($|[\\s,)])");

    /** As for a failover slot, a missing or invalid slot counts as behind. The setting does not exist before PostgreSQL 17. */
    private static final String BEHIND = """
            select string_agg(name, ', ')
              from regexp_split_to_table(lower(current_setting('synchronized_standby_slots', true)), '[[:space:],"]+') name
             where name <> '' and not exists (
                   select from pg_replication_slots
                    where slot_name = name and slot_type = 'physical' and wal_status <> 'lost' and restart_lsn >= ?::pg_lsn)
            """;

    /** A condition: the stream can deliver a commit that a synchronous standby lacks. It compares the standbys' names with the slots'. */
    static final String STREAM_CAN_OVERTAKE = """
            not array_remove(regexp_split_to_array(translate(regexp_replace(
                    lower(current_setting('synchronous_standby_names')), '^.*[(]', ''), '-.', '__'), '[[:space:],")]+'), '')
                <@ regexp_split_to_array(lower(coalesce(current_setting('synchronized_standby_slots', true), '')), '[[:space:],"]+')""";

    private static final String OWN_COMMIT_WAITS =
            "select min(pid) from pg_stat_activity where usename = current_user and wait_event = 'SyncRep'"
                    + " and application_name like 'Debezium%'";

    private final Connection connection;

    Standbys(Connection connection) {
        this.connection = connection;
    }

    /**
     * Reads the setting, because pg_stat_replication hides {@code sync_priority} from the relay's role.
     *
     * @throws IllegalStateException if commits could wait for the relay, which waits for them
     */
    void requireNamed() throws SQLException {
        String names = Objects.requireNonNull(value("select current_setting('synchronous_standby_names')"));
        if (MATCHES_RELAY.matcher(names).find()) {
            throw new IllegalStateException("synchronous_standby_names = '" + names
                    + "' also matches the relay, so commits would hang or miss the standby."
                    + " Name each standby by its application_name");
        }
    }

    /** The standbys that neither commits nor the stream wait for; null if there is none. */
    @Nullable
    String unprotected() throws SQLException {
        return value("select saga_unprotected_standbys()");
    }

    /** The current end of the write-ahead log. */
    String logPosition() throws SQLException {
        return Objects.requireNonNull(value("select pg_current_wal_insert_lsn()"));
    }

    /** Describes the standbys that must receive the log up to this position before it is published; null if all have. */
    @Nullable
    String behind(String position) throws SQLException {
        String slots = value(BEHIND, position);
        return slots == null ? null : "the standby of slot " + slots + " (synchronized_standby_slots)";
    }

    /** As {@link #behind}, for the stream. Debezium also commits a transaction of its own before it reads. */
    @Nullable
    String holdingStreamBack(String position) throws SQLException {
        return value(OWN_COMMIT_WAITS) != null ? ReaderWait.SYNCHRONOUS_STANDBY : behind(position);
    }

    private @Nullable String value(String sql, String... parameters) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                query.setString(i + 1, parameters[i]);
            }
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        }
    }
}
