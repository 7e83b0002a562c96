package dev.paysaga.saga.inbox.kafka;

import static dev.paysaga.saga.inbox.Counters.BUMPS;
import static dev.paysaga.saga.inbox.Counters.counter;
import static dev.paysaga.saga.inbox.kafka.Replica.await;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.Bumped;
import dev.paysaga.saga.relay.OutboxRelay;
import dev.paysaga.wire.ConfluentWire;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The repair when a database has moved, and when a resend is long. */
@Timeout(600)
final class LongResendIT extends PublisherAndConsumer {

    private static final int ROWS = 25_000;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_moved_database_sends_its_published_events_again_only_if_kafka_is_new_too(boolean newKafka) throws Exception {
        try (var publisher = publisher()) {
            await("a checkpoint", () -> publisher.count("outbox_checkpoints") > 0);
            consume(publisher, "read");
            relay(publisher, "unread");
            publisher.context.getBean(OutboxRelay.class).stop();
            announce(publisher, "unsent");
            publisher.jdbc.update("update relay_state set server = 1");
        }
        if (newKafka) {
            Replica.emptyTopics(broker);
        }

        try (var publisher = publisher();
                var consumer = consumer(Map.of())) {
            relay(publisher, "new");

            awaitNotes(consumer, "read", "unread", "unsent", "new");
            assertThat(workOrders(consumer)).isEmpty();
            assertThat(broker.read(List.of(BUMPS)).size() == 4).isEqualTo(!newKafka);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void an_interrupted_refill_is_continued_unless_kafka_has_lost_its_first_part(boolean lostAgain) throws Exception {
        try (var publisher = publisher()) {
            consume(publisher, "read");
            relay(publisher, "lost");
            appendFillers(publisher);
            relay(publisher, "lost too");
            publisher.jdbc.execute(
                    "alter table relay_state add constraint interrupts check (back_fill_seq < 15000) not valid");

            damage.recreate(BUMPS, 2);

            OutboxRelay relay = publisher.context.getBean(OutboxRelay.class);
            await("the interruption", () -> String.valueOf(relay.problem()).contains("interrupts"));
            relay.stop();
            publisher.jdbc.execute("alter table relay_state drop constraint interrupts");
            announce(publisher, "new");
        }
        if (lostAgain) {
            damage.recreate(BUMPS, 2);
        }
        int sent = broker.read(List.of(BUMPS)).size();

        try (var publisher = publisher();
                var consumer = consumer(Map.of())) {
            awaitNotes(consumer, "read", "lost", "lost too", "new");
            await("all events", () -> consumer.count("bumps") == ROWS + 4);
            assertThat(workOrders(consumer)).isEmpty();
            assertThat(publisher.count("relay_state where back_fill_seq is null"))
                    .isOne();
            if (!lostAgain) {
                assertThat(broker.read(List.of(BUMPS)).size() - sent).isEqualTo(ROWS + 4 - 10_000);
            }
        }
    }

    @Test
    void a_long_back_fill_without_a_loss_writes_notices_and_has_its_consumers_write_them() {
        try (var publisher = publisher()) {
            relay(publisher, "first");
            publisher.context.getBean(OutboxRelay.class).stop();
            appendFillers(publisher);
        }

        try (var publisher = publisher()) {
            relay(publisher, "last");
            await("the publisher's notice", () -> hasNoticeOf(name + "-publisher"));
        }
        try (var consumer = consumer(Map.of())) {
            awaitNotes(consumer, "first", "last");
            await("the consumer's notice", () -> hasNoticeOf(name));
        }
    }

    private static void appendFillers(Replica publisher) {
        byte[] payload = publisher.context.getBean(ConfluentWire.class).encode(BUMPS, new Bumped(counter(2), 1, "old"));
        publisher.jdbc.update("""
                insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload)
                select gen_random_uuid(), 'counter', ?, 'Bumped', ?, ? from generate_series(1, ?)
                """, counter(2).toString(), BUMPS, payload, ROWS);
    }

    private boolean hasNoticeOf(String service) {
        return broker.read(List.of("paysaga.repairs")).stream()
                .anyMatch(record -> new String(record.value(), UTF_8).contains('"' + service + '"'));
    }
}
