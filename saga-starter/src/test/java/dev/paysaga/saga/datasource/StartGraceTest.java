package dev.paysaga.saga.datasource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.saga.inbox.ServiceContexts;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.support.StaticApplicationContext;
import org.springframework.jdbc.datasource.DelegatingDataSource;

final class StartGraceTest {

    private Instant now = Instant.EPOCH;

    @ParameterizedTest
    @CsvSource({"false, 600, 30", "true, 0, 30", "true, 8, 25", "true, 25, 5", "true, 600, 5"})
    void a_wait_for_a_full_pool_ends_with_the_grace(boolean started, int secondsLater, int secondsWaited) {
        var grace = new StartGrace(() -> now, true);
        if (started) {
            grace.onApplicationEvent(new ContextRefreshedEvent(new StaticApplicationContext()));
        }
        now = now.plusSeconds(secondsLater);
        var full = new DelegatingDataSource() {
            @Override
            public Connection getConnection() throws SQLException {
                now = now.plusSeconds(5);
                throw new SQLTransientConnectionException();
            }
        };

        assertThatThrownBy(() -> grace.take(full)).isInstanceOf(SQLTransientConnectionException.class);
        assertThat(now.getEpochSecond() - secondsLater).isEqualTo(secondsWaited);
    }

    @ParameterizedTest
    @CsvSource({"spring.datasource.hikari.maximum-pool-size=3, 2", "spring.datasource.hikari.connectionTimeout=900, 1"})
    void a_time_out_that_the_service_has_set_is_not_extended(String setting, int expectedWaits) {
        ServiceContexts.SERVICE.withPropertyValues(setting).run(context -> {
            var failures = List.of(new SQLTransientConnectionException(), new SQLException("closed"));
            var waits = new AtomicInteger();
            var pool = new DelegatingDataSource() {
                @Override
                public Connection getConnection() throws SQLException {
                    throw failures.get(waits.getAndIncrement());
                }
            };

            assertThatThrownBy(() -> context.getBean(StartGrace.class).take(pool))
                    .isSameAs(failures.get(expectedWaits - 1));
        });
    }
}
