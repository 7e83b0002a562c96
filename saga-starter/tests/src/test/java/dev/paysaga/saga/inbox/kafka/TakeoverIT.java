package dev.paysaga.saga.inbox.kafka;

import static dev.paysaga.saga.inbox.Counters.counter;

import dev.paysaga.saga.inbox.Bumped;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.TestServers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A broker that admits exactly one session timeout shows which one the consumers use. */
@Timeout(600)
final class TakeoverIT {

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the short session                     |  2000 | fetch.min.bytes       | 1
            the usual one after a refusal         | 10000 | fetch.min.bytes       | 1
            the application's own timeout         |  7000 | session.timeout.ms    | 7000
            the usual one with an own heartbeat   | 10000 | heartbeat.interval.ms | 2500
            Kafka's default with a slow heartbeat | 45000 | heartbeat.interval.ms | 10000
            the broker's with Kafka 4's protocol  | 10000 | group.protocol        | consumer
            """)
    void a_service_with_quick_takeover_consumes_with(String session, String admitted, String setting, String value) {
        consumes(session, admitted, Map.of("spring.kafka.consumer.properties." + setting, value));
    }

    @Test
    void a_single_replica_has_a_session_of_three_seconds() {
        consumes("a single replica's session", "3000", Map.of("saga.takeover.single-replica", true));
    }

    private static void consumes(String session, String admitted, Map<String, Object> settings) {
        try (var broker = KafkaBroker.start(
                Map.of("group.min.session.timeout.ms", admitted, "group.max.session.timeout.ms", admitted))) {
            var properties = new HashMap<String, Object>(TestServers.properties("tally"));
            properties.put("spring.kafka.bootstrap-servers", broker.bootstrapServers());
            properties.putAll(settings);
            properties.put("spring.application.name", "takeover");
            properties.put("saga.takeover.quick", true);
            properties.put("saga.partitions", 1);
            properties.put("saga.relay.enabled", false);
            try (var replica = Replica.start(properties)) {
                replica.publish(new Bumped(counter(1), 1, session));

                Replica.await("the event", () -> replica.notes(1).equals(List.of(session)));
            }
        }
    }
}
