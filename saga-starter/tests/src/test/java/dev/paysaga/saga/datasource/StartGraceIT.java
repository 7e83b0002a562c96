package dev.paysaga.saga.datasource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Instant;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The real pool tells a lack of free connections from a database that is down. The clock stands still, within the grace. */
final class StartGraceIT {

    private final AtomicInteger timeouts = new AtomicInteger();
    private final HikariDataSource pool = new HikariDataSource() {
        @Override
        public Connection getConnection() throws SQLException {
            try {
                return super.getConnection();
            } catch (SQLTransientConnectionException e) {
                timeouts.incrementAndGet();
                throw e;
            }
        }
    };
    private final PoolRoutingDataSource source =
            new PoolRoutingDataSource(pool, pool, new StartGrace(() -> Instant.EPOCH, true));
    private PostgresServer server;

    @BeforeEach
    void open() {
        server = PostgresServer.start();
        PostgresDatabase database = server.createDatabase("till");
        pool.setJdbcUrl(database.url());
        pool.setUsername(database.username());
        pool.setPassword(database.password());
        pool.setMaximumPoolSize(1);
        pool.setConnectionTimeout(3000);
        source.afterPropertiesSet();
    }

    @AfterEach
    void close() {
        source.close();
        server.close();
    }

    @Test
    void a_starting_service_waits_for_a_full_pool_beyond_its_time_out() throws Exception {
        Connection held = source.getConnection();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<Connection> waiting = threads.submit(() -> source.getConnection());
            Awaitility.await().forever().until(() -> timeouts.get() > 0);

            held.close();

            try (Connection taken = waiting.get()) {
                assertThat(taken.isValid(0)).isTrue();
            }
        }
    }

    @Test
    void it_does_not_wait_for_a_database_that_is_down() throws SQLException {
        source.getConnection().close();
        server.kill();
        pool.getHikariPoolMXBean().softEvictConnections();

        assertThatThrownBy(source::getConnection)
                .isInstanceOf(SQLTransientConnectionException.class)
                .hasCauseInstanceOf(SQLException.class);
    }
}
