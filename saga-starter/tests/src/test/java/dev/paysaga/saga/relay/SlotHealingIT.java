package dev.paysaga.saga.relay;

import static dev.paysaga.saga.relay.RelayFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresServer;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Ways in which the stream can miss rows. In each, the topic must have the ids of the outbox. */
final class SlotHealingIT {

    @Test
    void a_slot_dropped_while_no_relay_runs_is_created_again_and_no_row_is_missing() {
        try (var outbox = new RelayFixture()) {
            relaySomething(outbox);
            outbox.append("while-down", 10);
            outbox.dropSlot();
            outbox.append("without-slot", 10);

            OutboxRelay relay = outbox.startLeader();
            outbox.append("after", 10);

            assertNothingMissing(outbox);
            assertThat(relay.healedRows()).isGreaterThanOrEqualTo(20);
        }
    }

    @Test
    void a_slot_recreated_by_another_session_hides_no_row() {
        try (var outbox = new RelayFixture()) {
            relaySomething(outbox);
            outbox.append("while-down", 10);
            outbox.dropSlot();
            outbox.append("without-slot", 10);
            createSlot(outbox, outbox.database.name());

            outbox.startLeader();
            outbox.append("after", 10);

            assertNothingMissing(outbox);
        }
    }

    @Test
    void a_database_whose_slot_name_is_taken_gets_a_slot_of_its_own_and_keeps_it() {
        try (var outbox = new RelayFixture();
                var neighbor = new RelayFixture()) {
            createSlot(neighbor, outbox.database.name());
            OutboxRelay first = outbox.startLeader();
            outbox.append("taken", 10);
            assertNothingMissing(outbox);
            first.stop();
            outbox.dropSlot(); // the neighbor's

            outbox.startLeader();
            outbox.append("free", 10);

            assertNothingMissing(outbox);
            assertThat(outbox.jdbc
                            .sql("select slot_name from pg_replication_slots where database = current_database()")
                            .query(String.class)
                            .single())
                    .matches(outbox.database.name() + "_\\d+");
        }
    }

    @Test
    void a_slot_advanced_by_another_session_hides_no_row() throws Exception {
        try (var outbox = new RelayFixture()) {
            relaySomething(outbox);
            outbox.append("while-down", 10);
            try (var connection = RelayFixture.relayDatabase(
                                    outbox.database.url(),
                                    outbox.database.relayUsername(),
                                    outbox.database.relayPassword())
                            .connect("test");
                    var statement = connection.createStatement()) {
                statement.execute(
                        "select pg_replication_slot_advance('" + outbox.database.name() + "', pg_current_wal_lsn())");
            }

            outbox.startLeader();
            outbox.append("after", 10);

            assertNothingMissing(outbox);
        }
    }

    @Test
    void a_slot_dropped_under_a_running_relay_is_replaced_without_help() {
        try (var outbox = new RelayFixture()) {
            OutboxRelay relay = outbox.startLeader();
            try (Load load = Load.on(outbox, 1_500)) {
                load.awaitWritten(300);
                // After its reader has ended, and before the relay starts the next one.
                outbox.dropSlot();
                load.finish();
            }

            assertNothingMissing(outbox);
            soon().until(() -> relay.state() == RelayState.LEADER);
        }
    }

    @Test
    void a_lost_slot_is_replaced_and_no_row_is_missing() {
        try (var server = PostgresServer.start(Map.of(
                        "max_slot_wal_keep_size", "1MB",
                        "wal_keep_size", "0",
                        "min_wal_size", "32MB",
                        "max_wal_size", "32MB"));
                var outbox = new RelayFixture(server, KafkaBroker.shared())) {
            relaySomething(outbox);
            outbox.append("while-down", 10);
            outbox.jdbc.sql("create table neighbour (filler text)").update();
            soon().until(() -> {
                outbox.jdbc
                        .sql("insert into neighbour select repeat(md5(n::text), 100) from generate_series(1, 5000) n")
                        .update();
                server.administer("select pg_switch_wal()", "checkpoint");
                return outbox.slot("wal_status = 'lost'");
            });

            outbox.startLeader();
            outbox.append("after", 10);

            assertNothingMissing(outbox);
            assertThat(outbox.slot("wal_status <> 'lost'")).isTrue();
            assertThat(outbox.meters.counter("paysaga.outbox.slots.replaced").count())
                    .isEqualTo(2);
        }
    }

    @Test
    void a_watermark_set_to_zero_sends_all_retained_rows_again() {
        try (var outbox = new RelayFixture()) {
            relaySomething(outbox);
            int before = outbox.topicIds().size();
            outbox.jdbc.sql("update relay_state set watermark = '0'").update();

            outbox.startLeader();

            outbox.awaitQuiet();
            assertThat(outbox.topicIds()).hasSize(2 * before);
        }
    }

    @Test
    void a_watermark_of_another_server_is_reset() {
        try (var outbox = new RelayFixture()) {
            outbox.append("restored", 10);
            outbox.jdbc
                    .sql("update relay_state set watermark = '9000000000000'")
                    .update();

            outbox.startLeader();
            outbox.append("after", 10);

            assertNothingMissing(outbox);
        }
    }

    /** Restored rows have transaction ids of the old server. */
    @Test
    void rows_of_another_server_are_sent_once_more_and_not_by_each_new_leader() {
        try (var outbox = new RelayFixture()) {
            relaySomething(outbox);
            outbox.jdbc.sql("update outbox set tx = '9000000000000'").update();
            outbox.jdbc
                    .sql("update relay_state set watermark = '9000000000100'")
                    .update();

            for (int leader = 1; leader <= 2; leader++) {
                OutboxRelay relay = outbox.startLeader();
                outbox.append("leader-" + leader, 1);
                outbox.awaitQuiet();
                relay.stop();
            }

            assertThat(outbox.topicIds()).hasSize(2 * 10 + 2);
            assertNothingMissing(outbox);
        }
    }

    /** The new server's numbers may have passed the old watermark before any relay has run there. */
    @Test
    void a_watermark_of_another_server_proves_nothing_although_this_server_has_passed_it() {
        try (var outbox = new RelayFixture()) {
            relaySomething(outbox);
            outbox.append("after the restore", 10);
            outbox.jdbc
                    .sql(
                            "update relay_state set server = server - 1, watermark = pg_snapshot_xmin(pg_current_snapshot())")
                    .update();

            outbox.startLeader();

            assertNothingMissing(outbox);
        }
    }

    @Test
    void an_existing_slot_becomes_a_failover_slot_without_being_replaced() {
        try (var outbox = new RelayFixture()) {
            createSlot(outbox, outbox.database.name());

            outbox.startLeader();

            assertThat(outbox.slot("failover")).isTrue();
            assertThat(outbox.meters.counter("paysaga.outbox.slots.replaced").count())
                    .isZero();
        }
    }

    /** A standby's copy of a slot is temporary until it has caught up. */
    @Test
    void a_temporary_slot_is_replaced() throws SQLException {
        try (var outbox = new RelayFixture();
                var session = RelayFixture.relayDatabase(
                                outbox.database.url(), outbox.database.relayUsername(), outbox.database.relayPassword())
                        .connect("test");
                var sql = session.createStatement()) {
            sql.execute(
                    "select pg_create_logical_replication_slot('" + outbox.database.name() + "', 'pgoutput', true)");
            outbox.append("before", 10);

            outbox.startLeader();

            assertNothingMissing(outbox);
            assertThat(outbox.slot("failover and not temporary")).isTrue();
        }
    }

    @Test
    void rows_written_while_the_publication_lacks_the_outbox_are_not_passed_over() {
        try (var outbox = new RelayFixture()) {
            OutboxRelay relay = outbox.startLeader();
            outbox.jdbc
                    .sql("alter publication paysaga_outbox drop table outbox")
                    .update();
            outbox.append("unpublished", 10);

            soon().until(() -> outbox.isQuiet() || RelayFixture.reason(relay).contains("publication"));
            assertThat(outbox.isQuiet()).isFalse();

            outbox.jdbc
                    .sql("alter publication paysaga_outbox add table outbox"
                            + " (id, aggregate_id, event_type, topic, payload, headers, created_at)")
                    .update();
            assertNothingMissing(outbox);
        }
    }

    /** Debezium resolves only tables named outbox, and this publication names the partition. */
    @Test
    void a_row_whose_table_debezium_cannot_resolve_is_not_passed_over() {
        try (var outbox = new RelayFixture()) {
            outbox.startLeader();
            outbox.jdbc.sql("""
                    alter publication paysaga_outbox set table outbox;
                    alter publication paysaga_outbox set (publish_via_partition_root = false)
                    """).update();
            outbox.append("first", 1);
            assertNothingMissing(outbox);

            // The change of the publication has ended the first term. This row meets the stream of the second.
            outbox.append("second", 1);
            assertNothingMissing(outbox);
        }
    }

    private static void relaySomething(RelayFixture outbox) {
        OutboxRelay relay = outbox.startLeader();
        outbox.append("before", 10);
        outbox.awaitQuiet();
        relay.stop();
        soon().until(() -> outbox.slot("not active"));
    }

    private static void createSlot(RelayFixture outbox, String name) {
        try (var connection = RelayFixture.relayDatabase(
                                outbox.database.url(), outbox.database.relayUsername(), outbox.database.relayPassword())
                        .connect("test");
                var statement = connection.createStatement()) {
            statement.execute("select pg_create_logical_replication_slot('" + name + "', 'pgoutput')");
        } catch (java.sql.SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void assertNothingMissing(RelayFixture outbox) {
        outbox.awaitQuiet();
        assertThat(outbox.topicIds().stream().distinct()).containsExactlyInAnyOrderElementsOf(outbox.outboxIds());
    }
}
