package dev.paysaga.saga.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresServer;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class OutboxRelayIT {

    private RelayFixture outbox;

    @BeforeEach
    void migrate() {
        outbox = new RelayFixture();
    }

    @AfterEach
    void close() {
        outbox.close();
    }

    @Test
    @Tag("smoke")
    void everything_appended_arrives_once_keyed_and_in_order_per_key() throws Exception {
        outbox.startLeader();
        List<String> keys = IntStream.range(0, 8).mapToObj(n -> "key-" + n).toList();

        try (var writers = Executors.newFixedThreadPool(4)) {
            var written = keys.stream()
                    .map(key -> writers.submit(() -> IntStream.range(0, 25).forEach(n -> outbox.append(key, 3))))
                    .toList();
            for (var all : written) {
                all.get();
            }
        }

        outbox.awaitQuiet();
        assertThat(outbox.topicIds()).doesNotHaveDuplicates().containsExactlyInAnyOrderElementsOf(outbox.outboxIds());
        for (String key : keys) {
            assertThat(outbox.topicIdsOf(key)).hasSize(75).isEqualTo(outbox.outboxIdsOf(key));
        }
    }

    @Test
    void a_row_becomes_a_cloud_event() {
        outbox.startLeader();
        outbox.append("ord\u00e9r", 1);

        outbox.awaitQuiet();
        assertThat(outbox.records()).singleElement().satisfies(record -> {
            assertThat(record.key()).isEqualTo("ord\u00e9r");
            assertThat(new String(record.value(), UTF_8)).isEqualTo("ord\u00e9r#1");
            assertThat(RelayFixture.id(record)).isEqualTo(outbox.outboxIds().getFirst());
            assertThat(RelayFixture.header(record, "ce_type")).isEqualTo("ThingHappened");
            assertThat(RelayFixture.header(record, "ce_source")).isEqualTo("/paysaga/test");
            assertThat(RelayFixture.header(record, "ce_subject")).isEqualTo("ord\u00e9r");
            assertThat(RelayFixture.header(record, "ce_specversion")).isEqualTo("1.0");
            assertThat(RelayFixture.header(record, "ce_time"))
                    .matches("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?Z");
            assertThat(RelayFixture.header(record, "paysaga_causation_id")).isEqualTo("c");
            assertThat(RelayFixture.header(record, "quoted")).isEqualTo("a \"b\"");
        });
    }

    @Test
    void of_several_servers_the_one_that_answers_is_read() throws Exception {
        try (var notListening = new Socket()) {
            // Bound, so that no other process gets the port. Connections to it are refused.
            notListening.bind(new InetSocketAddress("127.0.0.1", 0));
            outbox.newRelay(outbox.database.url().replace("//", "//127.0.0.1:" + notListening.getLocalPort() + ","))
                    .start();
            outbox.append("anywhere", 5);

            outbox.awaitQuiet();
            assertThat(outbox.topicIds()).isEqualTo(outbox.outboxIds());
        }
    }

    @Test
    void a_server_that_cannot_write_is_passed_over() {
        try (var standby = PostgresServer.start(Map.of("default_transaction_read_only", "on"))) {
            standby.administer(
                    "set default_transaction_read_only = off",
                    "create role " + outbox.database.username() + " login password 'app'",
                    "create role " + outbox.database.relayUsername() + " login replication password 'relay'",
                    "create database " + outbox.database.name());
            outbox.newRelay(outbox.database.url().replace("//", "//127.0.0.1:" + standby.port() + ","))
                    .start();
            outbox.append("anywhere", 5);

            outbox.awaitQuiet();
            assertThat(outbox.topicIds()).isEqualTo(outbox.outboxIds());
        }
    }

    @Test
    void an_outbox_in_another_schema_is_relayed() {
        try (var elsewhere = new RelayFixture(outbox.server, outbox.broker, "Payments, new")) {
            elsewhere.append("by query", 5);
            elsewhere.startLeader();
            elsewhere.append("from the log", 5);

            elsewhere.awaitQuiet();
            assertThat(elsewhere.topicIds()).containsExactlyInAnyOrderElementsOf(elsewhere.outboxIds());
        }
    }

    @Test
    void a_schema_that_the_relay_may_not_use_is_named() {
        try (var elsewhere = new RelayFixture(outbox.server, outbox.broker, "payments")) {
            elsewhere
                    .jdbc
                    .sql("revoke usage on schema payments from " + elsewhere.database.relayUsername())
                    .update();

            OutboxRelay relay = elsewhere.startRelay();

            RelayFixture.soon().until(() -> relay.problem() != null);
            assertThat(relay.problem())
                    .contains("grant usage on schema payments to \"" + elsewhere.database.relayUsername() + "\"");
        }
    }

    @Test
    void the_roles_and_options_of_the_url_are_those_of_the_service() throws Exception {
        var database = RelayFixture.relayDatabase(
                outbox.database.url() + "?user=" + outbox.database.username()
                        + "&password=app&options=-c%20lock_timeout=7s",
                outbox.database.relayUsername(),
                outbox.database.relayPassword());

        try (var connection = database.connect("test");
                var statement = connection.createStatement();
                var row = statement.executeQuery("select current_user, current_setting('lock_timeout'),"
                        + " current_setting('tcp_keepalives_idle')")) {
            row.next();
            assertThat(List.of(row.getString(1), row.getString(2), row.getString(3)))
                    .containsExactly(outbox.database.relayUsername(), "7s", "2");
        }
    }

    @Test
    void a_topic_that_the_service_creates_itself_is_not_left_to_the_broker() throws Exception {
        try (var broker = KafkaBroker.start(Map.of("auto.create.topics.enable", "true"));
                var service = new RelayFixture(outbox.server, broker);
                var admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            service.append("own-topic", "key", 1);
            service.newRelay(service.database.url(), service.meters, List.of("own-topic"))
                    .start();

            await().during(Duration.ofSeconds(5))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> !admin.listTopics().names().get().contains("own-topic"));
            broker.createTopics(List.of("own-topic"), 5);

            service.awaitQuiet();
            assertThat(broker.read(List.of("own-topic"))).hasSize(1);
            assertThat(admin.describeTopics(List.of("own-topic"))
                            .allTopicNames()
                            .get()
                            .get("own-topic")
                            .partitions())
                    .hasSize(5);
        }
    }

    @Test
    void rows_committed_before_there_was_a_slot_are_sent() {
        outbox.append("early", 5);

        outbox.startLeader();
        outbox.append("late", 5);

        outbox.awaitQuiet();
        assertThat(outbox.topicIds()).containsExactlyInAnyOrderElementsOf(outbox.outboxIds());
    }

    @Test
    void messages_of_others_in_the_log_do_not_stop_the_stream() {
        OutboxRelay relay = outbox.startLeader();
        outbox.jdbc
                .sql("select pg_logical_emit_message(false, 'paysaga-watermark', 'garbage')")
                .query()
                .singleRow();
        outbox.jdbc
                .sql("select pg_logical_emit_message(true, 'paysaga-watermark', '')")
                .query()
                .singleRow();
        outbox.jdbc
                .sql("select pg_logical_emit_message(true, 'another-application', 'x')")
                .query()
                .singleRow();
        outbox.append("after", 2);

        outbox.awaitQuiet();
        assertThat(outbox.topicIds()).containsExactlyInAnyOrderElementsOf(outbox.outboxIds());
        assertThat(relay.state()).isEqualTo(RelayState.LEADER);
        assertThat(outbox.meters.counter("paysaga.outbox.published").count()).isEqualTo(2);
    }

    @Test
    void an_empty_payload_is_refused_where_it_is_written() {
        assertThatThrownBy(() -> outbox.jdbc
                        .sql("insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload)"
                                + " values (?, 'thing', 'key', 'ThingHappened', ?, '')")
                        .params(UUID.randomUUID(), outbox.topic)
                        .update())
                .hasMessageContaining("outbox_payload_check");
    }

    @Test
    void an_idle_outbox_writes_nothing() {
        OutboxRelay relay = outbox.startLeader();
        outbox.append("key", 1);
        outbox.awaitQuiet();
        String before = watermark();
        outbox.jdbc.sql("create table neighbour as select 1 as x").update();

        await().during(Duration.ofSeconds(2))
                .atMost(Duration.ofMinutes(1))
                .until(() -> watermark().equals(before));
        RelayFixture.soon().until(() -> relay.lagSeconds() < 2);
    }

    private String watermark() {
        return outbox.jdbc
                .sql("select watermark || ' ' || updated_at from relay_state")
                .query(String.class)
                .single();
    }
}
