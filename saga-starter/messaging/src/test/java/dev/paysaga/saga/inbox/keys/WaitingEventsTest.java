package dev.paysaga.saga.inbox.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.PollPosition;
import dev.paysaga.saga.inbox.keys.WaitingEvents.Event;
import dev.paysaga.saga.inbox.keys.WaitingEvents.Key;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class WaitingEventsTest {

    private static final TopicPartition PARTITION = new TopicPartition("mail", 0);
    private static final int POLL = 10;
    private static final long CAPACITY = 100_000;
    private static final long ONE_POLL = POLL * 1_500;

    private final WaitingEvents waiting = new WaitingEvents(CAPACITY);
    private final List<ConsumerRecord<byte[], byte[]>> log = new ArrayList<>();
    private final List<Key> runnable = new ArrayList<>();
    private final TreeSet<Long> unfinished = new TreeSet<>();
    private final Map<String, Long> lastFinished = new HashMap<>();
    private long position;
    private long read;

    static IntStream seeds() {
        return IntStream.range(0, 60);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void each_event_finishes_once_and_in_its_keys_order_while_one_key_is_stuck_with_more_than_fits(int seed) {
        var random = new Random(seed);
        int keys = 1 + random.nextInt(40);
        for (int event = 0; event < 2_000; event++) {
            append(random.nextInt(4) == 0 ? "stuck" : random.nextInt(20) == 0 ? null : "key-" + random.nextInt(keys));
        }
        long ofStuck =
                log.stream().filter(record -> name(record).equals("stuck")).count();

        run(random, "stuck", ofStuck);
        run(random, "", 0);

        waiting.nextOffset(PARTITION, log.size());
        assertThat(waiting.firstUnfinished(PARTITION)).isEqualTo(Long.MAX_VALUE);
        assertThat(waiting.bytes()).isZero();
    }

    @Test
    void the_backlog_of_one_key_is_read_a_bounded_number_of_times() {
        IntStream.range(0, 20_000).forEach(event -> append("busy"));

        while (!unfinished.isEmpty()) {
            poll();
            if (!runnable.isEmpty()) {
                finish(runnable.getFirst());
            }
        }

        assertThat(read).isLessThan(5L * log.size());
    }

    @Test
    void an_event_that_ends_after_its_partition_was_dropped_changes_nothing() {
        append("a");
        append("a");
        poll();
        Key old = runnable.removeFirst();

        waiting.drop(PARTITION);
        position = 0;
        poll();

        assertThat(old.isActive()).isFalse();
        assertThat(waiting.finishFirst(old)).isFalse();
        assertThat(waiting.firstUnfinished(PARTITION)).isZero();
    }

    private void run(Random random, String stuck, long left) {
        for (int step = 0; unfinished.size() > left; step++) {
            assertThat(step).as("no progress").isLessThan(200_000);
            List<Key> free = runnable.stream()
                    .filter(key -> !name(key.first().record()).equals(stuck))
                    .toList();
            if (free.isEmpty() || random.nextInt(3) == 0) {
                poll();
            } else {
                finish(free.get(random.nextInt(free.size())));
            }
            assertThat(waiting.bytes()).isLessThan(CAPACITY + ONE_POLL);
            if (!unfinished.isEmpty()) {
                assertThat(Math.min(position, waiting.firstUnfinished(PARTITION)))
                        .as("the position that may be stored")
                        .isLessThanOrEqualTo(unfinished.first());
            }
        }
    }

    private void poll() {
        if (waiting.isFull()) {
            waiting.shorten();
        }
        position = waiting.nextOffset(PARTITION, position);
        long end = waiting.isFull() ? position : Math.min(log.size(), position + POLL);
        for (; position < end; position++, read++) {
            if (waiting.add(new Event(log.get((int) position), PollPosition.NONE)) instanceof Key key) {
                runnable.add(key);
            }
        }
    }

    private void finish(Key key) {
        ConsumerRecord<byte[], byte[]> record = key.first().record();
        assertThat(unfinished.remove(record.offset())).as("finishes once").isTrue();
        if (record.key() != null) {
            assertThat(lastFinished.getOrDefault(name(record), -1L)).isLessThan(record.offset());
            lastFinished.put(name(record), record.offset());
        }
        if (!waiting.finishFirst(key)) {
            runnable.remove(key);
        }
    }

    private void append(@Nullable String key) {
        unfinished.add((long) log.size());
        log.add(new ConsumerRecord<>("mail", 0, log.size(), key == null ? null : key.getBytes(UTF_8), new byte[10]));
    }

    private static String name(ConsumerRecord<byte[], byte[]> record) {
        return record.key() == null ? "none" : new String(record.key(), UTF_8);
    }
}
