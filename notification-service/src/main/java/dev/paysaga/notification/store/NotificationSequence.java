package dev.paysaga.notification.store;

import dev.paysaga.saga.recovery.DatabaseReplaced;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;

/** The numbers of notifications, by which merchants read their feed. */
@Component
final class NotificationSequence {

    private final JdbcOperations jdbc;

    NotificationSequence(JdbcOperations jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * A replaced database would hand out numbers again that feed cursors have passed. The clock in microseconds grows faster than
     * the sequence, and stays below 2^53, the limit of JSON numbers in JavaScript.
     */
    @EventListener(DatabaseReplaced.class)
    void movePastLostNumbers() {
        jdbc.execute("""
                select setval(name, greatest(nextval(name), (extract(epoch from clock_timestamp()) * 1000000)::bigint))
                from pg_get_serial_sequence('notifications', 'seq') as name
                """);
    }
}
