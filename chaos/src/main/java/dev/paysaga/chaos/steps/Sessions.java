package dev.paysaga.chaos.steps;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One connection to each service's database, as its administrator. Throws {@link StackFailure} if a statement fails. Thread-safe. */
final class Sessions implements AutoCloseable {

    private final Databases databases;
    private final Map<String, Connection> open = new HashMap<>();

    Sessions(Databases databases) {
        this.databases = databases;
    }

    private interface Work<T> {
        T on(Connection db) throws SQLException;
    }

    /** @param statements run in one transaction */
    void execute(String service, String statements) {
        run(service, db -> {
            Sql.execute(db, statements);
            return true;
        });
    }

    <T> List<T> list(String service, String query, Sql.Reader<T> reader, Object... parameters) {
        return run(service, db -> Sql.list(db, query, reader, parameters));
    }

    List<String> texts(String service, String query, Object... parameters) {
        return list(service, query, row -> row.getString(1), parameters);
    }

    /** An array literal of numbers or ids. */
    static String array(Stream<?> values) {
        return values.map(String::valueOf).collect(Collectors.joining(",", "{", "}"));
    }

    private synchronized <T> T run(String service, Work<T> work) {
        try {
            Connection db = open.get(service);
            if (db == null) {
                db = databases.administer(service);
                open.put(service, db);
                Sql.execute(db, "set lock_timeout = '30s'; set idle_in_transaction_session_timeout = 0");
            }
            return work.on(db);
        } catch (SQLException e) {
            throw new StackFailure("A statement failed in " + Databases.primary(service) + ": " + e.getMessage(), e);
        }
    }

    /** Ends all transactions and locks. The next statement connects again. */
    @Override
    public synchronized void close() {
        for (String service : List.copyOf(open.keySet())) {
            run(service, db -> {
                db.close();
                return open.remove(service, db);
            });
        }
    }
}
