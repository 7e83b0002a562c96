package dev.paysaga.saga.datasource;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

/** One data source over all {@link ConnectionPool connection pools}: the thread decides which one gives the connection. */
final class PoolRoutingDataSource extends AbstractRoutingDataSource implements AutoCloseable {

    private final HikariDataSource main;
    private final HikariDataSource compensation;
    private final StartGrace grace;

    PoolRoutingDataSource(HikariDataSource main, HikariDataSource compensation, StartGrace grace) {
        this.main = main;
        this.compensation = compensation;
        this.grace = grace;
        setDefaultTargetDataSource(main);
        setTargetDataSources(Map.of(ConnectionPool.COMPENSATION, compensation));
    }

    @Override
    public Connection getConnection() throws SQLException {
        return grace.take(determineTargetDataSource());
    }

    @Override
    protected @Nullable Object determineCurrentLookupKey() {
        return ConnectionPool.current();
    }

    @Override
    public void close() {
        main.close();
        compensation.close();
    }
}
