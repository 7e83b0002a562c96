package dev.paysaga.saga.relay;

import static dev.paysaga.saga.relay.RelayFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Back-fills that are too long to sort their rows, or to begin again. */
final class LongBackFillIT {

    @AutoClose
    private final RelayFixture outbox = new RelayFixture();

    @Test
    void rows_are_sent_in_the_order_of_their_key_without_a_temporary_file() throws SQLException {
        outbox.server.administer("alter role " + outbox.database.relayUsername() + " set temp_file_limit = 0");
        try (Connection early = outbox.database.dataSource().getConnection();
                Statement sql = early.createStatement()) {
            early.setAutoCommit(false);
            sql.execute("select pg_current_xact_id()");
            outbox.append("key", RowsInOrder.PART + 100);
            // The lowest transaction id, and the last row of its key.
            insert(sql, "key");
            early.commit();
        }
        outbox.jdbc
                .sql("update outbox set payload = convert_to(repeat(id::text, 12), 'utf8')")
                .update();

        outbox.startLeader();
        outbox.awaitQuiet();

        assertThat(outbox.topicIds().equals(outbox.outboxIdsOf("key")))
                .as("the topic has the outbox's rows, once and in order")
                .isTrue();
    }

    @Test
    void the_next_leader_continues_and_misses_no_row_that_was_committed_meanwhile() throws SQLException {
        outbox.startLeader().stop();
        try (Connection slow = outbox.database.dataSource().getConnection();
                Statement sql = slow.createStatement()) {
            slow.setAutoCommit(false);
            outbox.append("key", 25_000);
            // The first seq, but invisible to the first back-fill.
            outbox.jdbc.sql("alter table outbox alter column seq restart").update();
            insert(sql, "slow");

            interruptAfter(21_000);
            slow.commit();
        }
        int sent = outbox.topicIds().size();

        outbox.startLeader();
        outbox.awaitQuiet();

        assertThat(outbox.topicIds().size() - sent).isEqualTo(5_000 + 1);
        assertThat(outbox.topicIdsOf("slow")).hasSize(1);
        assertThat(outbox.topicIdsOf("key").equals(outbox.outboxIdsOf("key"))).isTrue();
    }

    /** The second is what a leader of release 0.7.0 does when it has sent new rows. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "insert into backup_restores (backup_at) values (now())",
                "update relay_state set healed_rows = healed_rows + 1"
            })
    void a_restore_or_another_back_fill_discards_the_progress(String change) {
        outbox.jdbc.sql("update relay_state set watermark = '0'").update();
        outbox.append("key", 12_000);
        interruptAfter(11_000);
        int sent = outbox.topicIds().size();

        outbox.jdbc.sql(change).update();
        outbox.startLeader();
        outbox.awaitQuiet();

        assertThat(outbox.topicIds().size() - sent).isEqualTo(12_000);
    }

    /** Runs a relay that sends so many rows and then fails for good. */
    private void interruptAfter(int rows) {
        var added = new AtomicInteger();
        outbox.resends = new NothingLost() {
            @Override
            public Map<String, String> add(String topic, Instant created) {
                if (added.incrementAndGet() > rows) {
                    throw new IllegalStateException("interrupted");
                }
                return Map.of();
            }
        };
        OutboxRelay relay = outbox.startRelay();
        soon().until(() -> added.get() > rows);
        relay.stop();
        outbox.resends = new NothingLost();
    }

    private void insert(Statement sql, String key) throws SQLException {
        sql.execute("insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload)"
                + " values (gen_random_uuid(), 'thing', '%s', 'ThingHappened', '%s', 'x')"
                        .formatted(key, outbox.topic));
    }
}
