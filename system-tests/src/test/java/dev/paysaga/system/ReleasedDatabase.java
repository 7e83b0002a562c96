package dev.paysaga.system;

import dev.paysaga.testkit.PostgresDatabase;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.postgresql.PGConnection;

/**
 * The rows of a database, written by a release.
 *
 * @param tables referenced tables come first
 */
record ReleasedDatabase(List<Table> tables) {

    /** How COPY writes a null. */
    static final String NULL = "\\N";

    private static final String HISTORY = "flyway_schema_history";

    /** Transaction ids are valid only in the server that created them, so the new server assigns its own. */
    private static final String TRANSACTION = "tx";

    /** Topic ids are valid only in the broker that created them. A position without one takes the new broker's id. */
    private static final String TOPIC_ID = "topic_id";

    /** The tables whose identity column is {@code id}. In the others, it is {@code seq}. */
    private static final Set<String> NUMBERED_BY_ID = Set.of("allowance_uses", "invoice_checks");

    /** A migration inserts a first row into these tables. The recorded rows replace it. */
    private static final Set<String> FILLED_BY_MIGRATIONS = Set.of("order_pass", "order_backfill", "relay_periods");

    /**
     * Rows of one table.
     *
     * @param rows values as COPY writes them, in the order of the columns
     */
    record Table(String name, List<String> columns, List<List<String>> rows) {

        /** The values of one column. */
        List<String> column(String column) {
            int index = columns.indexOf(column);
            return rows.stream().map(row -> row.get(index)).toList();
        }

        String value(List<String> row, String column) {
            return row.get(columns.indexOf(column));
        }

        /** The values of one column by those of another. */
        Map<String, String> map(String key, String value) {
            List<String> values = column(value);
            List<String> keys = column(key);
            return IntStream.range(0, keys.size()).boxed().collect(Collectors.toMap(keys::get, values::get));
        }

        /** The rows that have this value in a column. */
        Table where(String column, String value) {
            int index = columns.indexOf(column);
            return new Table(
                    name,
                    columns,
                    rows.stream().filter(row -> row.get(index).equals(value)).toList());
        }

        private Table without(String column) {
            int index = columns.indexOf(column);
            return index < 0
                    ? this
                    : new Table(
                            name,
                            without(columns, index),
                            rows.stream().map(row -> without(row, index)).toList());
        }

        private static List<String> without(List<String> values, int index) {
            var rest = new ArrayList<>(values);
            rest.remove(index);
            return rest;
        }
    }

    static ReleasedDatabase read(Path file) throws IOException {
        var tables = new ArrayList<Table>();
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith("-- ")) {
                String[] words = line.substring(3).split("[ (),]+");
                tables.add(new Table(words[0], List.of(words).subList(1, words.length), new ArrayList<>()));
            } else if (!line.equals("\\.")) {
                tables.getLast().rows().add(List.of(line.split("\t", -1)));
            }
        }
        return new ReleasedDatabase(tables);
    }

    boolean has(String table) {
        return tables.stream().map(Table::name).anyMatch(table::equals);
    }

    Table table(String name) {
        return tables.stream()
                .filter(table -> table.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** The checksums of the migrations of the release, by file. */
    Map<String, String> migrations() {
        return table(HISTORY).map("script", "checksum");
    }

    /** Fills an empty database with the tables and rows of the release. */
    void restore(PostgresDatabase database, Path folder, Path... sources) throws IOException, SQLException {
        for (String script : migrations().keySet()) {
            Path source = Stream.of(sources)
                    .map(each -> each.resolve(script))
                    .filter(Files::exists)
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalStateException("the released migration " + script + " no longer exists"));
            Files.copy(source, folder.resolve(script));
        }
        Flyway.configure()
                .dataSource(database.dataSource())
                .locations("filesystem:" + folder)
                .placeholders(Map.of("relay_role", database.relayUsername()))
                .load()
                .migrate();
        try (Connection connection = database.dataSource().getConnection()) {
            for (Table table : tables) {
                if (!table.name().equals(HISTORY)) {
                    copy(connection, table.without(TRANSACTION).without(TOPIC_ID));
                }
            }
            try (var statement = connection.createStatement()) {
                // All events of the release were published.
                statement.execute("update relay_state set watermark = pg_current_xact_id()");
            }
        }
    }

    private static void copy(Connection connection, Table table) throws SQLException, IOException {
        String columns =
                table.columns().stream().map(column -> '"' + column + '"').collect(Collectors.joining(", "));
        String rows =
                table.rows().stream().map(row -> String.join("\t", row) + "\n").collect(Collectors.joining());
        try (var statement = connection.createStatement()) {
            if (FILLED_BY_MIGRATIONS.contains(table.name())) {
                statement.execute("delete from " + table.name());
            }
        }
        connection
                .unwrap(PGConnection.class)
                .getCopyAPI()
                .copyIn("copy " + table.name() + " (" + columns + ") from stdin", new StringReader(rows));
        String identity = NUMBERED_BY_ID.contains(table.name()) ? "id" : "seq";
        if (table.columns().contains(identity)) {
            try (var statement = connection.createStatement()) {
                statement.execute(
                        "select setval(pg_get_serial_sequence('%1$s', '%2$s'), coalesce(max(%2$s), 0) + 1) from %1$s"
                                .formatted(table.name(), identity));
            }
        }
    }
}
