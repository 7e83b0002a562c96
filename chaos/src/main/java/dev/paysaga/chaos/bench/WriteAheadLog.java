package dev.paysaga.chaos.bench;

import dev.paysaga.cli.processes.Databases;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;

/** How much each database server has written to its write-ahead log. */
final class WriteAheadLog {

    private WriteAheadLog() {}

    /** Bytes since the server was created, by service. */
    static Map<String, Long> bytes(Databases databases) {
        var bytes = new LinkedHashMap<String, Long>();
        Databases.ALL.forEach(service -> {
            try {
                bytes.put(
                        service,
                        databases.number(
                                service, "select pg_wal_lsn_diff(pg_current_wal_insert_lsn(), '0/0')::bigint"));
            } catch (SQLException e) {
                throw new IllegalStateException("Cannot read the write-ahead log's position of " + service, e);
            }
        });
        return bytes;
    }
}
