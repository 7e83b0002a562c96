package dev.paysaga.saga.relay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A relay with 128 MB of heap sends several times as much. It exits if it runs out of memory. */
final class LargeRowsIT {

    private static final int ROWS = Integer.getInteger("paysaga.large-rows", 300);

    @AutoClose
    private final RelayFixture outbox = new RelayFixture();

    @AutoClose
    private final Admin admin = Admin.create(Map.of("bootstrap.servers", outbox.broker.bootstrapServers()));

    @Test
    void from_the_log() throws Exception {
        try (RelayProcess relay = start()) {
            outbox.append("first", 1);
            await(relay, outbox::isQuiet);

            appendLargeRows();

            await(relay, outbox::isQuiet);
            assertThat(records()).isEqualTo(1 + ROWS);
        }
    }

    /** Small rows come first, so that the size of one fetch does not predict that of the next. */
    @Test
    void by_a_back_fill_and_again_after_kafka_has_lost_them() throws Exception {
        outbox.append("small", 600);
        appendLargeRows();
        try (RelayProcess relay = start()) {
            await(relay, () -> outbox.isQuiet() && topicIsWatched());
            assertThat(records()).isEqualTo(600 + ROWS);

            admin.deleteTopics(List.of(outbox.topic)).all().get();
            outbox.broker.createTopics(List.of(outbox.topic), 3);

            await(relay, () -> records() >= 600 + ROWS);
        }
    }

    private RelayProcess start() throws IOException {
        return new RelayProcess(outbox, System.getProperty("java.class.path"));
    }

    /** In one transaction. The first half is large by its payload, and the second by its headers. */
    private void appendLargeRows() {
        outbox.jdbc.sql("""
                        insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload, headers)
                        select gen_random_uuid(), 'thing', 'key-' || n % 20, 'ThingHappened', :topic,
                               convert_to(case when n <= :rows / 2 then large else 'x' end, 'utf8'),
                               jsonb_build_object('note', case when n > :rows / 2 then large else 'x' end)
                        from generate_series(1, :rows) n, repeat('x', 899000) large
                        """).param("topic", outbox.topic).param("rows", ROWS).update();
    }

    private boolean topicIsWatched() {
        return outbox.jdbc
                .sql("select exists (select from outbox_topics)")
                .query(Boolean.class)
                .single();
    }

    private long records() throws InterruptedException, ExecutionException {
        long records = 0;
        for (int number = 0; number < 3; number++) {
            var partition = new TopicPartition(outbox.topic, number);
            records += admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                    .partitionResult(partition)
                    .get()
                    .offset();
        }
        return records;
    }

    private static void await(RelayProcess relay, Callable<Boolean> condition) {
        RelayFixture.within(Duration.ofMinutes(5))
                .pollInterval(Duration.ofMillis(500))
                .until(() -> {
                    relay.requireAlive();
                    return condition.call();
                });
    }
}
