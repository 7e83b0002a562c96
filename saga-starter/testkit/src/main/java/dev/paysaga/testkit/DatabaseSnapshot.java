package dev.paysaga.testkit;

import java.util.List;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/**
 * A copy of all rows of a database, in temporary tables. Restoring it keeps the application's connections and prepared statements.
 * Sequences continue, because Hibernate holds some of their values in memory.
 */
final class DatabaseSnapshot implements AutoCloseable {

    private static final String TABLES = """
            select c.oid, c.oid::regclass::text,
                   (select string_agg(quote_ident(attname), ', ') from pg_attribute
                    where attrelid = c.oid and attnum > 0 and not attisdropped and attgenerated = '')
            from pg_class c join pg_namespace n on n.oid = c.relnamespace
            where relkind = 'r' and nspname !~ '^(pg_|information_schema$)' and pg_has_role(relowner, 'usage')
            """;

    private record Table(String copy, String name, String columns) {}

    private final SingleConnectionDataSource connection;
    private final JdbcTemplate jdbc;
    private final String restore;

    DatabaseSnapshot(PostgresDatabase database) {
        PostgresServer.shared().administer("grant set on parameter session_replication_role to " + database.username());
        connection = new SingleConnectionDataSource(database.url(), database.username(), database.password(), true);
        jdbc = new JdbcTemplate(connection);
        // Turns off foreign keys and triggers.
        jdbc.execute("set session_replication_role = replica");

        List<Table> tables = jdbc.query(
                TABLES, (row, number) -> new Table("copy_" + row.getString(1), row.getString(2), row.getString(3)));
        restore = tables.stream().map(this::copy).collect(Collectors.joining());
    }

    /** Returns the statements that restore the table. */
    private String copy(Table table) {
        String delete = "delete from only " + table.name + ";";
        if (table.columns == null
                || jdbc.queryForList("select from only " + table.name + " limit 1")
                        .isEmpty()) {
            return delete;
        }
        jdbc.execute(
                "create temporary table %s as select %s from only %s".formatted(table.copy, table.columns, table.name));
        return delete
                + "insert into %s (%s) overriding system value select * from %s;"
                        .formatted(table.name, table.columns, table.copy);
    }

    void restore() {
        jdbc.execute(restore);
    }

    @Override
    public void close() {
        connection.destroy();
    }
}
