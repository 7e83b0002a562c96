package org.springframework.samples.mailroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.inbox.StalledEvents;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.testkit.KafkaBroker;
import java.net.ConnectException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcOperations;

/** With the default settings. All keys share one partition. */
final class ConcurrentKeysIT {

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final RunningMailroom MAIL = new RunningMailroom("concurrent");

    /** Two thirds of Hikari's ten connections. */
    private static final int THREADS = 7;

    private final Sorter sorter = MAIL.bean(Sorter.class);
    private final String key = UUID.randomUUID().toString();

    record Meeting() {}

    record Card(int number, String text) {}

    static class Sorter {
        final CyclicBarrier meeting = new CyclicBarrier(THREADS);
        final Map<String, CountDownLatch> held = new ConcurrentHashMap<>();
        final Set<String> unreachable = ConcurrentHashMap.newKeySet();
        final AtomicInteger refusals = new AtomicInteger();
        private final JdbcOperations jdbc;

        Sorter(JdbcOperations jdbc) {
            this.jdbc = jdbc;
        }

        @EventHandler(topic = "${mail.topic}")
        void meet(Meeting event, ReceivedEvent received) throws Exception {
            meeting.await(20, TimeUnit.SECONDS);
            sort(new Card(0, ""), received);
        }

        @EventHandler(topic = "${mail.topic}")
        void sort(Card card, ReceivedEvent event) throws Exception {
            if (unreachable.contains(event.key())) {
                refusals.incrementAndGet();
                throw new ConnectException("refused");
            }
            held.getOrDefault(event.key(), new CountDownLatch(0)).await();
            jdbc.update(
                    "insert into sorted (key, number, event_id) values (?, ?, ?)",
                    event.key(),
                    card.number(),
                    event.id());
        }
    }

    @BeforeAll
    static void start() {
        MAIL.jdbc.execute("create table sorted (position serial, key text, number int, event_id uuid)");
        MAIL.start(Sorter.class);
    }

    @AfterAll
    static void stop() {
        MAIL.close();
    }

    @AfterEach
    void nothingIsParked() {
        sorter.unreachable.clear();
        sorter.held.values().forEach(CountDownLatch::countDown);
        assertThat(MAIL.bean(ParkedEvents.class).waiting()).isZero();
    }

    @Test
    void different_keys_run_at_once_and_each_keeps_its_order() {
        List<String> keys = keys(THREADS);
        keys.forEach(one -> MAIL.publish(one, new Meeting()));
        IntStream.range(1, 30).forEach(number -> keys.forEach(one -> MAIL.publish(one, new Card(number, ""))));

        keys.forEach(one -> awaitCards(one, 30));
    }

    @Test
    void a_slow_event_delays_only_its_key_and_no_position_passes_it() throws Exception {
        Delivery delivery = MAIL.bean(Delivery.class);
        MAIL.publish(key + "-before", new Card(0, ""));
        awaitCards(key + "-before", 1);
        await().atMost(PATIENCE)
                .until(() ->
                        storedPosition() == end() && delivery.state().worked().isPositive());
        long before = storedPosition();

        var release = new CountDownLatch(1);
        sorter.held.put(key, release);
        MAIL.publish(key, new Card(0, ""));
        MAIL.publish(key, new Card(1, ""));
        IntStream.range(0, 20).forEach(number -> MAIL.publish(key + "-other", new Card(number, "")));

        awaitCards(key + "-other", 20);
        await().atMost(PATIENCE).until(() -> delivery.state().behind().toSeconds() >= 4);
        assertThat(cards(key)).isEmpty();
        assertThat(storedPosition()).isEqualTo(before);
        assertThat(groupOffset()).isLessThanOrEqualTo(before);

        release.countDown();
        awaitCards(key, 2);
        await().atMost(PATIENCE).until(() -> storedPosition() == end() && groupOffset() == end());
    }

    @Test
    void more_events_than_fit_into_memory_wait_behind_a_failing_one_while_other_keys_continue() {
        sorter.unreachable.add(key);
        String large = "x".repeat(500_000);
        IntStream.range(0, 60).forEach(number -> MAIL.publish(key, new Card(number, large)));
        MAIL.publish(key + "-other", new Card(0, ""));

        awaitCards(key + "-other", 1);
        assertThat(cards(key)).isEmpty();

        sorter.unreachable.clear();
        awaitCards(key, 60);
        assertThat(cards(key + "-other")).hasSize(1);
    }

    @Test
    void an_outage_of_a_called_system_gets_few_retries_and_parks_nothing() {
        List<String> keys = keys(200);
        sorter.refusals.set(0);
        sorter.unreachable.addAll(keys);
        long began = System.nanoTime();
        keys.forEach(one -> MAIL.publish(one, new Card(0, "")));

        StalledEvents stalled = MAIL.bean(StalledEvents.class);
        await().atMost(PATIENCE).until(() -> stalled.list().size() == 200 && sorter.refusals.get() >= 215);
        int retries = sorter.refusals.get() - 200;
        assertThat(retries)
                .isLessThanOrEqualTo(10
                        + 2 * (int) Duration.ofNanos(System.nanoTime() - began).toSeconds());

        sorter.unreachable.clear();
        keys.forEach(one -> awaitCards(one, 1));
        await().atMost(PATIENCE).until(() -> stalled.list().isEmpty());
    }

    @Test
    void events_that_a_replaced_database_lacks_are_read_again_although_its_position_is_unchanged() {
        sorter.unreachable.add(key);
        MAIL.publish(key, new Card(0, ""));
        MAIL.publish(key + "-lost", new Card(0, ""));
        awaitCards(key + "-lost", 1);

        // A restored table has another object id. The fence stays open, as after a check that found no published event
        // missing.
        MAIL.jdbc.execute("""
                do $$ begin
                    with lost as (delete from sorted where key like '%-lost' returning event_id)
                    delete from inbox where event_id in (select event_id from lost);
                    alter table recovery_fence rename to replaced;
                    create table recovery_fence (like replaced including all);
                    insert into recovery_fence
                    select id, regexp_replace(server, '[0-9]+$', 'recovery_fence'::regclass::oid::text), database_run(), database_run(), since
                    from replaced;
                end $$""");
        assertThat(cards(key + "-lost")).isEmpty();
        sorter.unreachable.clear();

        awaitCards(key, 1);
        awaitCards(key + "-lost", 1);
    }

    private List<String> keys(int count) {
        return IntStream.range(0, count).mapToObj(number -> key + "-" + number).toList();
    }

    private static void awaitCards(String of, int count) {
        await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> cards(of).size() >= count);
        assertThat(cards(of))
                .containsExactlyElementsOf(IntStream.range(0, count).boxed().toList());
    }

    private static List<Integer> cards(String of) {
        return MAIL.jdbc.queryForList("select number from sorted where key = ? order by position", Integer.class, of);
    }

    private static long storedPosition() {
        return MAIL.jdbc.queryForObject("select next_offset from lane_positions", Long.class);
    }

    private static long end() {
        return MAIL.jdbc.queryForObject("select count(*) from outbox where topic = ?", Long.class, MAIL.name);
    }

    private static long groupOffset() throws Exception {
        try (Admin admin =
                Admin.create(Map.of("bootstrap.servers", KafkaBroker.shared().bootstrapServers()))) {
            var offset = admin.listConsumerGroupOffsets(MAIL.name + ".forward")
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .get(new TopicPartition(MAIL.name, 0));
            return offset == null ? 0 : offset.offset();
        }
    }
}
