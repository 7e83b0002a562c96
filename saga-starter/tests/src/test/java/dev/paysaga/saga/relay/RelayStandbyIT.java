package dev.paysaga.saga.relay;

import static dev.paysaga.saga.relay.RelayFixture.reason;
import static dev.paysaga.saga.relay.RelayFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** The relay on servers with physical replication. */
final class RelayStandbyIT {

    @Test
    void neither_stream_nor_back_fill_overtakes_the_standby_and_the_slot_survives_a_failover() {
        try (var primary = PostgresServer.startEmbedded();
                var standby = primary.startStandby("second");
                var outbox = new RelayFixture(primary, KafkaBroker.shared())) {
            primary.set("synchronized_standby_slots", "second");
            OutboxRelay first = outbox.startLeader();
            assertThat(outbox.slot("failover")).isTrue();
            first.stop();
            // The stream may deliver this row, which starts the next leader's back-fill.
            outbox.append("replicated", 1);
            JdbcClient onStandby = on(standby, outbox.database);
            soon().ignoreExceptions().until(() -> count(onStandby, "outbox") == 1);
            standby.kill();
            outbox.append("back-fill", 1);

            OutboxRelay relay = outbox.newRelay("jdbc:postgresql://127.0.0.1:%d,127.0.0.1:%d/%s"
                    .formatted(standby.port(), primary.port(), outbox.database.name()));
            relay.start();
            assertHeldBack(outbox, relay, "back-fill");
            standby.restart();
            outbox.awaitQuiet();
            soon().until(() -> !reason(relay).contains("synchronized_standby_slots"));

            standby.kill();
            outbox.append("stream", 1);
            assertHeldBack(outbox, relay, "stream");
            standby.restart();
            outbox.awaitQuiet();

            soon().until(() -> count(onStandby, "pg_replication_slots where synced and not temporary") == 1);
            primary.kill();
            standby.administer("select pg_promote()");
            onStandby.sql("""
                    insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload)
                    values (gen_random_uuid(), 'thing', 'promoted', 'ThingHappened', ?, 'x')
                    """).param(outbox.topic).update();

            soon().until(() -> count(onStandby, "outbox where tx >= (select watermark from relay_state)") == 0);
            assertThat(outbox.topicIds().stream().distinct()).hasSize(4);
            assertThat(outbox.meters.counter("paysaga.outbox.slots.replaced").count())
                    .as("only the first start created a slot")
                    .isEqualTo(1);
            primary.restart(); // the fixture drops its slot there
        }
    }

    @Test
    void the_relay_does_not_stream_while_it_could_count_as_a_synchronous_standby() {
        try (var primary = PostgresServer.startEmbedded();
                var standby = primary.startStandby("second");
                var outbox = new RelayFixture(primary, KafkaBroker.shared())) {
            OutboxRelay relay = outbox.startLeader();

            primary.set("synchronous_standby_names", "*");

            soon().until(() -> reason(relay).contains("Name each standby") && outbox.slot("not active"));
            outbox.append("key", 1);
            soon().ignoreExceptions().until(() -> count(on(standby, outbox.database), "outbox") == 1);

            primary.set("synchronous_standby_names", "second");
            outbox.awaitQuiet();
            assertThat(outbox.topicIdsOf("key")).hasSize(1);
        }
    }

    /** The commit becomes visible, and the stream has delivered it, but the standby lacks it. */
    @Test
    void an_event_waits_for_the_synchronous_standby_although_its_session_was_terminated() {
        try (var primary = PostgresServer.startEmbedded();
                var standby = primary.startStandby("second");
                var outbox = new RelayFixture(primary, KafkaBroker.shared())) {
            primary.set("synchronous_standby_names", "second");
            OutboxRelay relay = outbox.startLeader();
            outbox.append("before", 1);
            outbox.awaitQuiet(); // from now on the relay itself commits nothing
            standby.kill();
            var commit = CompletableFuture.runAsync(() -> outbox.append("key", 1), Thread::startVirtualThread);
            soon().until(() -> outbox.commitIsHeldBack("outbox"));

            primary.administer(
                    "select pg_terminate_backend(pid) from pg_stat_activity where wait_event = 'SyncRep' and query like '%insert into outbox%'");

            soon().until(() -> commit.isDone() && count(outbox.jdbc, "outbox") == 2);
            // Without the barrier, the relay's next commit that waits is its watermark, after the event.
            soon().until(() -> count(outbox.jdbc, "pg_stat_activity where wait_event = 'SyncRep'") > 0);
            assertThat(outbox.topicIdsOf("key")).isEmpty();
            soon().until(() -> reason(relay).contains("synchronous standby"));
            standby.restart();
            soon().until(() -> !outbox.topicIdsOf("key").isEmpty());
        }
    }

    @Test
    void a_standby_in_neither_setting_is_reported() throws Exception {
        try (var primary = PostgresServer.startEmbedded();
                var standby = primary.startStandby("second");
                var outbox = new RelayFixture(primary, KafkaBroker.shared());
                var connection = DriverManager.getConnection(
                        outbox.database.url(), outbox.database.relayUsername(), outbox.database.relayPassword())) {
            OutboxRelay relay = outbox.startLeader();
            new RelayMetrics(outbox.meters).registerGauges(outbox.meters, relay);
            soon().until(relay::hasUnprotectedStandby);
            assertThat(outbox.meters.get("paysaga.standby.unprotected").gauge().value())
                    .isEqualTo(1);
            relay.stop();
            standby.set(
                    "primary_conninfo",
                    "host=127.0.0.1 port=" + primary.port() + " user=postgres dbname=postgres application_name=DB-2");
            primary.administer(
                    "select pg_create_physical_replication_slot('db_3')",
                    "alter system set synchronous_commit = local");
            var standbys = new Standbys(connection);

            for (String row : List.of(
                    "                       |              | db_3, second | f",
                    "                       | second       | db_3         | f",
                    "\"db-2\"               |              | db_3         | t",
                    "ANY 1 (\"DB-2\", db_3) |              | null         | t",
                    "second                 | db_3         | null         | t",
                    "FIRST 1 (db_3)         | second, db_3 | null         | f")) {
                String[] cells = row.strip().split(" *\\| *", -1);
                primary.set("synchronous_standby_names", cells[0]);
                primary.set("synchronized_standby_slots", cells[1]);

                soon().untilAsserted(() -> {
                    assertThat(String.valueOf(standbys.unprotected())).as(row).isEqualTo(cells[2]);
                    assertThat(outbox.jdbc
                                    .sql("select " + Standbys.STREAM_CAN_OVERTAKE)
                                    .query(String.class)
                                    .single())
                            .as(row)
                            .isEqualTo(cells[3]);
                });
            }

            standby.set("primary_slot_name", "");
            soon().untilAsserted(() -> assertThat(standbys.unprotected()).isEqualTo("DB-2"));
            primary.set("synchronous_standby_names", "\"DB-2\"");
            soon().untilAsserted(() -> assertThat(standbys.unprotected()).isNull());
        }
    }

    /** After a crash, a commit is visible although it was still waiting for the standby. */
    @Test
    void the_back_fill_waits_for_the_synchronous_standby() {
        try (var server = PostgresServer.start();
                var outbox = new RelayFixture(server, KafkaBroker.shared())) {
            outbox.startLeader().stop();
            outbox.append("key", 1);
            server.set("synchronous_standby_names", "missing");
            server.kill();
            server.restart();

            OutboxRelay relay = outbox.startRelay();

            soon().until(() -> reason(relay).contains("synchronous standby"));
            assertThat(outbox.topicIds()).isEmpty();
            server.set("synchronous_standby_names", "");
            soon().until(() -> outbox.topicIdsOf("key").size() == 1);
        }
    }

    @Test
    void a_silent_replication_connection_is_replaced() throws Exception {
        try (var server = PostgresServer.startEmbedded();
                var outbox = new RelayFixture(server, KafkaBroker.shared())) {
            outbox.streamTimeout = Duration.ofSeconds(6);
            OutboxRelay relay = outbox.startLeader();
            String sender = outbox.jdbc
                    .sql("select active_pid from pg_replication_slots")
                    .query(String.class)
                    .single();

            signal("STOP", sender);
            try {
                outbox.append("key", 1);
                soon().until(() -> reason(relay).contains("saga.relay.stream-timeout"));
            } finally {
                signal("CONT", sender);
            }

            outbox.awaitQuiet();
            assertThat(outbox.topicIdsOf("key")).hasSize(1);
            assertThat(outbox.slot("active_pid = " + sender)).isFalse();
        }
    }

    private static void assertHeldBack(RelayFixture outbox, OutboxRelay relay, String key) {
        soon().until(() -> reason(relay).contains("second (synchronized_standby_slots)"));
        assertThat(outbox.topicIdsOf(key)).isEmpty();
    }

    private static void signal(String signal, String pid) throws Exception {
        assertThat(new ProcessBuilder("sh", "-c", "kill -" + signal + " " + pid)
                        .start()
                        .waitFor())
                .isZero();
    }

    private static JdbcClient on(PostgresServer server, PostgresDatabase database) {
        return JdbcClient.create(new DriverManagerDataSource(
                "jdbc:postgresql://127.0.0.1:" + server.port() + "/" + database.name(),
                database.username(),
                database.password()));
    }

    private static int count(JdbcClient jdbc, String rows) {
        return jdbc.sql("select count(*) from " + rows).query(Integer.class).single();
    }
}
