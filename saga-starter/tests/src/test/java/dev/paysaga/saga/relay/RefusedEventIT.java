package dev.paysaga.saga.relay;

import static dev.paysaga.saga.relay.RelayFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nothing overtakes an event that Kafka refuses, and both remedies of the runbook work. */
final class RefusedEventIT {

    private static final String KEY = "trip-1";

    @AutoClose
    private final RelayFixture outbox = new RelayFixture();

    /** The events are committed together, so that later ones are in the producer when the broker responds. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            in a batch of its own,    true,  100000, 200000
            in a batch that is split, true,   10000,  20000
            in a back-fill,           false, 100000, 200000
            """)
    void an_event_that_the_broker_refuses_is_followed_by_the_others_when_the_limit_is_raised(
            String name, boolean streamed, int limit, int bytes) throws Exception {
        limitTopic(limit);
        OutboxRelay relay = streamed ? outbox.startLeader() : outbox.newRelay();
        List<String> ids = appendWithLargeSecondEvent(bytes, 0);
        if (!streamed) {
            relay.start();
        }

        assertRefused(relay, ids);

        limitTopic(1_000_000);
        outbox.awaitQuiet();
        assertThat(outbox.topicIdsOf(KEY)).isEqualTo(ids);
        soon().until(() -> relay.problem() == null);
    }

    @Test
    void an_event_that_the_producer_refuses_can_be_deleted() {
        OutboxRelay relay = outbox.startLeader();
        List<String> ids = appendWithLargeSecondEvent(900_000, 300_000);

        assertRefused(relay, ids);

        outbox.jdbc
                .sql("delete from outbox where id = ?::uuid")
                .param(ids.get(1))
                .update();
        outbox.awaitQuiet();
        assertThat(outbox.topicIdsOf(KEY)).isEqualTo(outbox.outboxIdsOf(KEY));
    }

    private void assertRefused(OutboxRelay relay, List<String> ids) {
        soon().until(() -> relay.problem() != null);
        assertThat(outbox.topicIdsOf(KEY)).isSubsetOf(ids.getFirst());
        assertThat(RelayFixture.reason(relay)).contains(ids.get(1), "ThingHappened", outbox.topic, KEY, "larger than");
        assertThat(outbox.isQuiet()).isFalse();
    }

    private List<String> appendWithLargeSecondEvent(int payloadBytes, int headerBytes) {
        outbox.jdbc
                .sql("""
                        insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload, headers)
                        select gen_random_uuid(), 'thing', ?, 'ThingHappened', ?,
                               convert_to(repeat('x', case n when 2 then ? else 1 end), 'utf8'),
                               jsonb_build_object('note', repeat('x', case n when 2 then ? else 1 end))
                        from generate_series(1, 50) n
                        """)
                .params(KEY, outbox.topic, payloadBytes, headerBytes)
                .update();
        return outbox.outboxIdsOf(KEY);
    }

    private void limitTopic(int bytes) throws ExecutionException, InterruptedException {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, outbox.topic);
        var limit = new ConfigEntry("max.message.bytes", String.valueOf(bytes));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", outbox.broker.bootstrapServers()))) {
            admin.incrementalAlterConfigs(Map.of(topic, List.of(new AlterConfigOp(limit, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
            soon().until(() -> admin.describeConfigs(List.of(topic))
                    .values()
                    .get(topic)
                    .get()
                    .get(limit.name())
                    .value()
                    .equals(limit.value()));
        }
    }
}
