package dev.paysaga.chaos.bench.yardstick;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The writes of some services on one connection. */
final class PreparedWrites {

    private final Connection connection;
    private final List<ServiceWrites.Write> writes = new ArrayList<>();
    private final List<PreparedStatement> statements = new ArrayList<>();

    PreparedWrites(Connection connection, List<ServiceWrites> services) throws SQLException {
        this.connection = connection;
        connection.setAutoCommit(false);
        for (ServiceWrites service : services) {
            for (ServiceWrites.Write write : service.writes()) {
                writes.add(write);
                statements.add(connection.prepareStatement(write.sql()));
            }
        }
    }

    /** Writes everything about an order, and does not commit. */
    void write(SampleOrder order) throws SQLException {
        for (int i = 0; i < writes.size(); i++) {
            PreparedStatement statement = statements.get(i);
            Object[] values = writes.get(i).parameters().apply(order);
            for (int p = 0; p < values.length; p++) {
                statement.setObject(p + 1, values[p]);
            }
            statement.executeUpdate();
        }
    }

    /** The first phase. Afterwards the connection is in no transaction. */
    void prepareTransaction(String id) throws SQLException {
        try (var sql = connection.createStatement()) {
            sql.execute("prepare transaction '" + id + "'");
        }
    }

    /** The second phase. PostgreSQL refuses it inside a transaction. */
    void commitPrepared(String id) throws SQLException {
        connection.setAutoCommit(true);
        try (var sql = connection.createStatement()) {
            sql.execute("commit prepared '" + id + "'");
        }
        connection.setAutoCommit(false);
    }
}
