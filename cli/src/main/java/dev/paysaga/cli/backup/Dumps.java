package dev.paysaga.cli.backup;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.Program;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The dumps of the five databases in one folder. */
record Dumps(PaymentSystem system, Path folder) {

    /** @return the instant that all dumps show */
    Instant write() throws IOException, InterruptedException, SQLException {
        // order-service is locked last, so that new orders wait least.
        try (var snapshots = ConsistentSnapshots.take(Databases.ALL.reversed(), system.databases()::administer)) {
            for (String service : Databases.ALL) {
                // Compressed files would defeat restic's deduplication.
                run(
                                service,
                                "pg_dump",
                                "--format=custom",
                                "--compress=0",
                                "--no-sync",
                                "--snapshot=" + snapshots.id(service),
                                "--file=" + file(service))
                        .orFail("Cannot dump the database of " + service);
            }
            return snapshots.time();
        }
    }

    /** A dump has no indexes, but its text is longer than the stored rows. So the databases' size is a cautious estimate. */
    long expectedBytes() throws SQLException {
        long bytes = 0;
        for (String service : Databases.ALL) {
            bytes += system.databases().number(service, "select pg_database_size(current_database())");
        }
        return bytes;
    }

    /** When the first database was created. A restore keeps this time, and a new installation has another. */
    String installation() throws SQLException {
        try (Connection order = system.databases().administer("order")) {
            String query = "select to_char(min(installed_on), 'YYYY-MM-DD_HH24:MI:SS') from flyway_schema_history";
            return Sql.list(order, query, row -> row.getString(1)).getFirst();
        }
    }

    /** Reads each dump to its end, without a database. */
    void check() throws IOException, InterruptedException {
        for (String service : Databases.ALL) {
            Program.run(List.of("pg_restore", "--file=/dev/null", file(service)), Map.of())
                    .orFail("The backup's dump of " + service + " is damaged. Use another backup");
        }
    }

    void load() throws IOException, InterruptedException, SQLException {
        for (String service : Databases.ALL) {
            if (system.databases().number(service, "select count(*) from pg_tables where schemaname = 'public'") > 0) {
                throw new StackFailure("The database of " + service + " is not empty. Nothing was restored.");
            }
        }
        for (String service : Databases.ALL) {
            run(service, "pg_restore", "--single-transaction", file(service))
                    .orFail("Cannot restore the database of " + service);
        }
    }

    private String file(String service) {
        return folder.resolve(service + ".dump").toString();
    }

    private Program run(String service, String... arguments) throws IOException, InterruptedException {
        var command = new ArrayList<>(List.of(arguments));
        command.add(1, "--dbname=" + Databases.database(service));
        String server = Databases.primary(service);
        return Program.run(
                command,
                Map.of(
                        "PGHOST", system.ports().host(server),
                        "PGPORT", Integer.toString(system.ports().of(server).number()),
                        "PGUSER", Databases.ADMINISTRATOR,
                        "PGPASSWORD", system.secrets().password(Databases.ADMINISTRATOR),
                        "PGCONNECT_TIMEOUT", "15"));
    }
}
