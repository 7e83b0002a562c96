package dev.paysaga.saga.relay;

import static dev.paysaga.saga.relay.RelayFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresServer;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.health.contributor.Status;

/** Stops and restarts PostgreSQL and Kafka, on servers of its own. */
final class RelayOutageIT {

    private static PostgresServer server;
    private static KafkaBroker broker;

    @BeforeAll
    static void start() {
        server = PostgresServer.start();
        broker = KafkaBroker.start();
    }

    @AfterAll
    static void stop() {
        broker.close();
        server.close();
    }

    @Test
    void postgresql_killed_twice_in_mid_flow_loses_nothing() {
        try (var outbox = new RelayFixture(server, broker)) {
            outbox.startLeader();
            outbox.startRelay();
            try (Load load = Load.on(outbox, 2_000)) {
                for (int kill = 1; kill <= 2; kill++) {
                    load.awaitWritten(kill * 500);
                    server.kill();
                    server.restart();
                }
                load.finish();
            }

            assertNothingMissingAndInOrder(outbox);
        }
    }

    @Test
    void kafka_restarted_in_mid_flow_loses_nothing_and_health_reports_it() {
        try (var outbox = new RelayFixture(server, broker)) {
            OutboxRelay relay = outbox.startLeader();
            var health = new RelayHealth(relay, Duration.ofSeconds(2));
            soon().until(() -> health.health().getStatus().equals(Status.UP));
            try (Load load = Load.on(outbox, 2_000)) {
                load.awaitWritten(300);
                broker.stop();
                outbox.append("while Kafka is away", 1);
                load.awaitWritten(600);
                soon().until(() -> health.health().getStatus().equals(Status.DOWN));
                assertThat(health.health().getDetails()).containsKey("reason");
                soon().until(() -> RelayFixture.reason(relay).contains("Kafka"));
                assertThat(relay.state()).isEqualTo(RelayState.LEADER);
                broker.restart();
                load.finish();
            }

            assertNothingMissingAndInOrder(outbox);
            soon().until(() -> health.health().getStatus().equals(Status.UP));
        }
    }

    @Test
    void a_relay_started_while_kafka_is_away_sends_everything_later() {
        try (var outbox = new RelayFixture(server, broker)) {
            broker.stop();
            outbox.append("key-1", 10);
            outbox.startRelay();
            outbox.append("key-1", 10);
            broker.restart();

            assertNothingMissingAndInOrder(outbox);
        }
    }

    @Test
    void a_relay_stops_and_releases_the_slot_while_kafka_is_away() {
        try (var outbox = new RelayFixture(server, broker)) {
            OutboxRelay relay = outbox.startLeader();
            broker.stop();
            try {
                outbox.append("key-1", 10);
                soon().until(() -> relay.lagSeconds() > 1);
                long asked = System.nanoTime();
                relay.stop();
                // Takes about a second. A relay that waited for Kafka would not stop at all.
                assertThat(Duration.ofNanos(System.nanoTime() - asked)).isLessThan(Duration.ofSeconds(20));
                soon().until(() -> outbox.slot("not active"));
            } finally {
                broker.restart();
            }
            outbox.startLeader();
            assertNothingMissingAndInOrder(outbox);
        }
    }

    private static void assertNothingMissingAndInOrder(RelayFixture outbox) {
        outbox.awaitQuiet();
        assertThat(outbox.topicIds().stream().distinct()).containsExactlyInAnyOrderElementsOf(outbox.outboxIds());
        for (String key : Load.keys()) {
            assertThat(outbox.topicIdsOf(key)).isEqualTo(outbox.outboxIdsOf(key));
        }
    }
}
