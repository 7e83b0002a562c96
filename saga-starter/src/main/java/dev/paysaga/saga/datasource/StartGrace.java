package dev.paysaga.saga.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import javax.sql.DataSource;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Extends the wait for a busy pool until shortly after the start. All jobs take their first connection then, while the pool
 * still grows, and hold it while their classes load. On a busy machine, that can outlast the pool's time-out.
 */
final class StartGrace implements ApplicationListener<ContextRefreshedEvent> {

    static final Duration LENGTH = Duration.ofSeconds(30);

    private final InstantSource clock;
    private volatile Instant end;

    /** @param granted false if the service has chosen its own time-out */
    StartGrace(InstantSource clock, boolean granted) {
        this.clock = clock;
        this.end = granted ? Instant.MAX : Instant.MIN;
    }

    @Override
    public void onApplicationEvent(ContextRefreshedEvent event) {
        Instant soon = clock.instant().plus(LENGTH);
        if (soon.isBefore(end)) {
            end = soon;
        }
    }

    Connection take(DataSource pool) throws SQLException {
        Instant began = clock.instant();
        while (true) {
            try {
                return pool.getConnection();
            } catch (SQLTransientConnectionException timeout) {
                Instant now = clock.instant();
                // Hikari gives a cause once an attempt to connect has failed. Until then, a silent database looks busy.
                if (timeout.getCause() != null || !now.isBefore(end) || !now.isBefore(began.plus(LENGTH))) {
                    throw timeout;
                }
            }
        }
    }
}
