package dev.paysaga.saga.inbox.kafka;

import static dev.paysaga.saga.inbox.Counters.BUMPS;
import static dev.paysaga.saga.inbox.Counters.counter;
import static dev.paysaga.saga.inbox.kafka.Replica.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.Bumped;
import dev.paysaga.wire.ConfluentWire;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Measures the repair of the newest 100 unread events with two sizes of the outbox. It is not part of the build. Run it on a machine
 * without other load; it takes about three minutes:
 *
 * <pre>
 * mvn verify -pl saga-starter/tests -am -Dfailsafe.failIfNoSpecifiedTests=false -Dtest=None -Dsurefire.failIfNoSpecifiedTests=false -Dit.test=RepairBenchmark
 * </pre>
 *
 * <p>Kafka can delete only the beginning of a partition, so the older rows are in the outbox alone. Each loss directly follows a
 * checkpoint; under load, up to a minute of earlier rows is resent too. The publisher refills two losses unasked, and the third on
 * request. The wait runs from the loss to the effect of a new event, so it includes the five seconds between the services' checks.
 */
@Timeout(1800)
final class RepairBenchmark extends PublisherAndConsumer {

    private static final Logger LOG = LoggerFactory.getLogger(RepairBenchmark.class);

    private static final int LOSSES = 3;
    private static final int LOST_EVENTS = 100;

    private record Repair(long rowsResent, long waitMillis) {}

    @Test
    void ten_times_the_outbox_resends_the_same_rows_in_at_most_twice_the_time() throws Exception {
        List<Repair> small = measure(100_000);
        create_databases_and_empty_topics();
        List<Repair> large = measure(1_000_000);

        assertThat(median(large, Repair::rowsResent)).isLessThan(median(small, Repair::rowsResent) + LOST_EVENTS / 10);
        assertThat(median(large, Repair::waitMillis)).isLessThanOrEqualTo(2 * median(small, Repair::waitMillis));
    }

    private List<Repair> measure(int rows) throws Exception {
        fillOutbox(rows);
        var repairs = new ArrayList<Repair>();
        try (var publisher = publisher();
                var consumer = consumer(Map.of())) {
            relay(publisher, "first");
            awaitNotes(consumer, "first");
            for (int loss = 1; loss <= LOSSES; loss++) {
                Repair repair = loseAndRepair(publisher, consumer, loss);
                LOG.info(
                        "{} outbox rows, loss {}: {} rows resent, the next event waited {} ms",
                        rows,
                        loss,
                        repair.rowsResent(),
                        repair.waitMillis());
                repairs.add(repair);
            }
            assertThat(consumer.count("lane_gaps where state = 'REPAIRED'")).isGreaterThanOrEqualTo(LOSSES);
            assertThat(workOrders(consumer)).isEmpty();
        }
        return repairs;
    }

    /** The rows count as relayed: they precede the replication slot and the watermark. */
    private void fillOutbox(int rows) {
        var properties = properties(published, name + "-publisher");
        properties.putAll(Map.of("saga.produces", BUMPS, "saga.relay.enabled", false, "saga.consumer.enabled", false));
        try (var service = Replica.start(properties)) {
            byte[] payload = service.context
                    .getBean(ConfluentWire.class)
                    .encode(BUMPS, new Bumped(counter(0), 1, "old".repeat(60)));
            int batch = 10_000;
            for (int written = 0; written < rows; written += batch) {
                service.jdbc.update("""
                        insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload)
                        select gen_random_uuid(), 'counter', key::text, 'Bumped', ?, ? from generate_series(1, ?) key
                        """, BUMPS, payload, batch);
            }
            service.jdbc.update("update relay_state set watermark = pg_current_xact_id()");
            service.jdbc.execute("analyze outbox");
        }
    }

    private Repair loseAndRepair(Replica publisher, Replica consumer, int loss) throws Exception {
        int effects = consumer.count("bumps");
        consumer.consumers.stop();
        expireRecordsAndAwaitCheckpoint(publisher);
        for (int key = 1; key <= LOST_EVENTS; key++) {
            announce(publisher, new Bumped(counter(key), 1, "lost " + loss + "/" + key));
        }
        relay(publisher);
        damage.deleteRecords(BUMPS);

        long began = System.nanoTime();
        announce(publisher, "new " + loss);
        consumer.consumers.start();
        await("the new event", () -> consumer.notes(1).contains("new " + loss));
        Duration wait = Duration.ofNanos(System.nanoTime() - began);

        await("all events", () -> consumer.count("bumps") == effects + LOST_EVENTS + 1);
        await("all copies", () -> broker.isConsumed(List.of(name + ".forward"), List.of(BUMPS)));
        assertThat(consumer.notes(1)).endsWith("lost " + loss + "/1", "new " + loss);
        long copies = broker.read(List.of(BUMPS)).stream()
                .filter(record -> record.headers().lastHeader("paysaga_resent") != null)
                .count();
        return new Repair(copies, wait.toMillis());
    }

    /** Otherwise the next loss would include the records of the previous one. */
    private void expireRecordsAndAwaitCheckpoint(Replica publisher) throws Exception {
        relay(publisher);
        await("the noted topic", () -> publisher.count("outbox_topics") == 1);
        publisher.jdbc.update("update outbox_topics set kept_from = array_fill(?::bigint, '{2}')", Long.MAX_VALUE);
        damage.deleteRecords(BUMPS);
        publisher.jdbc.update("delete from outbox_topics");
        await("a checkpoint", () -> publisher.count("outbox_topics") == 1);
    }

    private static long median(List<Repair> repairs, ToLongFunction<Repair> figure) {
        return repairs.stream().mapToLong(figure).sorted().toArray()[repairs.size() / 2];
    }
}
