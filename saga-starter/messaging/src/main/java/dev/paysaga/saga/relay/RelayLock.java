package dev.paysaga.saga.relay;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The advisory lock of the replica that relays. It ends with its connection, which the server closes after {@link #TIMEOUT} of silence. */
final class RelayLock implements AutoCloseable {

    /** Frees the lock of a frozen process, whose machine still acknowledges TCP packets. */
    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private static final Logger LOG = LoggerFactory.getLogger(RelayLock.class);

    private static final Duration RENEWED_EVERY = Duration.ofSeconds(2);

    /** First half of the lock's key: "Saga" in ASCII, so that other applications are unlikely to use it. */
    private static final int KEY = 0x53616761;

    /** One statement, so that the lock is never held without the timeout. */
    private static final String ACQUIRE =
            "select set_config('idle_session_timeout', ?, false) where pg_try_advisory_lock(?, hashtext(?))";

    private final Connection connection;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("outbox-relay-lock").factory());
    private @Nullable Future<?> renewals;

    RelayLock(Connection connection) {
        this.connection = connection;
    }

    /** If it succeeds, it also {@linkplain #startRenewing starts renewing}. */
    boolean tryAcquire(ReplicationSlot slot) throws SQLException {
        try (PreparedStatement lock = connection.prepareStatement(ACQUIRE)) {
            lock.setString(1, Long.toString(TIMEOUT.toMillis()));
            lock.setInt(2, KEY);
            lock.setString(3, slot.name());
            try (ResultSet row = lock.executeQuery()) {
                if (!row.next()) {
                    return false;
                }
            }
        }
        startRenewing();
        return true;
    }

    /** Keeps the lock while its holder waits for something else, such as a new slot. */
    void startRenewing() {
        stopRenewing();
        long millis = RENEWED_EVERY.toMillis();
        renewals = timer.scheduleWithFixedDelay(this::renew, millis, millis, TimeUnit.MILLISECONDS);
    }

    /** From now on, the holder must use the connection regularly. */
    void stopRenewing() {
        if (renewals != null) {
            renewals.cancel(false);
        }
    }

    @Override
    public void close() {
        timer.shutdown();
    }

    private void renew() {
        try (Statement sql = connection.createStatement()) {
            sql.execute("select 1");
        } catch (SQLException e) {
            LOG.debug(
                    "Could not renew the relay's lock; its holder notices a lost connection at its next statement", e);
        }
    }
}
