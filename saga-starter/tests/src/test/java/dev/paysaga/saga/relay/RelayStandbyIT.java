package dev.paysaga.saga.relay;

import static dev.paysaga.saga.relay.RelayFixture.reason;
import static dev.paysaga.saga.relay.RelayFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.time.Duration;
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
