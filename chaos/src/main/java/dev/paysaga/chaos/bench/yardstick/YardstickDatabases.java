package dev.paysaga.chaos.bench.yardstick;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/** A database of its own on each of the services' servers, so that the yardsticks touch no data of the services. */
final class YardstickDatabases {

    private final Databases databases;
    private final String name;

    YardstickDatabases(Databases databases, String name) {
        this.name = name;
        this.databases = databases;
    }

    private Connection connect(String server) throws SQLException {
        return databases.connect(server, name, Databases.ADMINISTRATOR);
    }

    /** Creates the database with these tables, and returns its URL. One that an interrupted run has left is dropped. */
    String create(String server, List<ServiceWrites> services) throws SQLException {
        drop(server);
        databases.execute(server, "create database " + name);
        String url;
        try (Connection connection = connect(server)) {
            url = connection.getMetaData().getURL();
            for (ServiceWrites service : services) {
                Sql.execute(connection, service.tables());
            }
        }
        // Writes what the creation and earlier loads have left, so that it does not happen during the measurement.
        databases.execute(server, "checkpoint");
        return url;
    }

    long count(String server, String table) throws SQLException {
        try (Connection connection = connect(server)) {
            return Sql.number(connection, "select count(*) from " + table);
        }
    }

    void drop(String server) throws SQLException {
        if (databases.number(server, "select count(*) from pg_database where datname = '" + name + "'") > 0) {
            rollBackPrepared(server);
            databases.execute(server, "drop database " + name + " with (force)");
        }
    }

    int maxPreparedTransactions(String server) throws SQLException {
        return (int) databases.number(server, "select current_setting('max_prepared_transactions')::int");
    }

    /** A database with prepared transactions cannot be dropped, and they can only be ended from inside it. */
    private void rollBackPrepared(String server) throws SQLException {
        try (Connection connection = connect(server)) {
            String query = "select quote_literal(gid) from pg_prepared_xacts where database = '" + name + "'";
            for (String id : Sql.list(connection, query, row -> row.getString(1))) {
                Sql.execute(connection, "rollback prepared " + id);
            }
        }
    }
}
