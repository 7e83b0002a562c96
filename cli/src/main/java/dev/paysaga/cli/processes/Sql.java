package dev.paysaga.cli.processes;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Runs statements on an open connection. The command line has no Spring, and so no {@code JdbcClient}. */
public final class Sql {

    /** Makes a value of the current row. */
    public interface Reader<T> {
        T read(ResultSet row) throws SQLException;
    }

    /** Consumes the current row. */
    public interface Row {
        void read(ResultSet row) throws SQLException;
    }

    private Sql() {}

    public static void execute(Connection db, String... commands) throws SQLException {
        try (Statement statement = db.createStatement()) {
            for (String command : commands) {
                statement.execute(command);
            }
        }
    }

    /** The first column of the first row. */
    public static long number(Connection db, String query, Object... parameters) throws SQLException {
        return list(db, query, row -> row.getLong(1), parameters).getFirst();
    }

    public static boolean exists(Connection db, String query) throws SQLException {
        return !list(db, query, row -> true).isEmpty();
    }

    public static <T> List<T> list(Connection db, String query, Reader<T> reader, Object... parameters)
            throws SQLException {
        var values = new ArrayList<T>();
        each(db, query, List.of(parameters), row -> values.add(reader.read(row)));
        return values;
    }

    public static void each(Connection db, String query, List<?> parameters, Row row) throws SQLException {
        try (PreparedStatement statement = db.prepareStatement(query)) {
            bind(statement, parameters);
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    row.read(rows);
                }
            }
        }
    }

    public static void update(Connection db, String sql, Object... parameters) throws SQLException {
        try (PreparedStatement statement = db.prepareStatement(sql)) {
            bind(statement, List.of(parameters));
            statement.executeUpdate();
        }
    }

    private static void bind(PreparedStatement statement, List<?> parameters) throws SQLException {
        for (int i = 0; i < parameters.size(); i++) {
            statement.setObject(i + 1, parameters.get(i));
        }
    }
}
