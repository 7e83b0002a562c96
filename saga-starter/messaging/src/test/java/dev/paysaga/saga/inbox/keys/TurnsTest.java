package dev.paysaga.saga.inbox.keys;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.PollPosition;
import dev.paysaga.saga.inbox.keys.Attempts.Stall;
import dev.paysaga.saga.inbox.keys.Turns.Turn;
import dev.paysaga.saga.inbox.keys.WaitingEvents.Event;
import dev.paysaga.wire.CloudEventHeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

final class TurnsTest {

    private static final int THREADS = 7;

    private final WaitingEvents waiting = new WaitingEvents(Long.MAX_VALUE);
    private double load;
    private final Turns turns =
            new Turns(THREADS, new Processors(2, () -> load, 0), Duration.ofMillis(100), Duration.ofSeconds(5), 0);
    private long now;
    private long offset;

    @Test
    void as_many_keys_run_as_there_are_threads() {
        add("Sold", 20);

        assertThat(begin()).hasSize(THREADS);
    }

    @Test
    void on_busy_processors_further_keys_begin_only_when_the_first_ones_are_slow() {
        load = 1;
        pass(1_000);
        add("Sold", 20);

        assertThat(begin()).hasSize(3);
        assertThat(turns.dependOnTime()).isTrue();
        pass(25);
        assertThat(begin()).hasSize(3);
        pass(25);
        assertThat(begin()).hasSize(1);
    }

    @Test
    void all_threads_are_used_again_when_the_processors_have_time() {
        load = 1;
        pass(1_000);
        add("Sold", 20);
        begin().forEach(turn -> turns.finished(turn, now));

        load = 0.5;
        pass(250);

        assertThat(begin()).hasSize(THREADS);
    }

    @Test
    void in_an_outage_all_keys_together_retry_twice_a_second_and_continue_at_once_afterwards() {
        add("Sold", 1_000);
        int attempts = 0;
        while (now < Duration.ofMinutes(1).toNanos()) {
            for (Turn turn : begin()) {
                attempts++;
                turns.unavailable(turn, Stall.NONE, "refused", now);
            }
            pass(5);
        }
        assertThat(attempts).isBetween(1_100, 1_130);

        pass(5_000);
        int finished = 0;
        for (List<Turn> some = begin(); !some.isEmpty(); some = begin()) {
            some.forEach(turn -> turns.finished(turn, now));
            finished += some.size();
        }
        assertThat(finished).isEqualTo(1_000);
        assertThat(turns.longestOutage()).isNull();
    }

    @Test
    void a_key_that_has_failed_once_is_retried_before_those_that_always_fail() {
        add("Broken", 20);
        while (now < Duration.ofMinutes(1).toNanos()) {
            begin().forEach(turn -> turns.unavailable(turn, Stall.NONE, "refused", now));
            pass(50);
        }
        add("Sold", 1);
        begin().forEach(turn -> turns.unavailable(turn, Stall.NONE, "refused", now));

        pass(600);

        assertThat(begin().getFirst().event().record().offset()).isEqualTo(20);
    }

    @Test
    void an_event_that_an_operator_parks_does_not_wait_for_its_pause() {
        add("Sold", 1);
        Stall parked = new Stall() {
            @Override
            public boolean isToBeParked() {
                return true;
            }
        };
        turns.failed(begin().getFirst(), parked, Duration.ofSeconds(30), now);

        pass(1_100);

        assertThat(begin()).hasSize(1);
    }

    @Test
    void after_a_conflict_an_event_runs_alone_among_its_type_while_other_types_continue() {
        add("Sold", 20);
        List<Turn> first = begin();
        turns.conflicted(first.getFirst(), Stall.NONE, now);
        assertThat(begin()).isEmpty();

        first.subList(1, THREADS).forEach(turn -> turns.finished(turn, now));
        assertThat(begin()).containsExactly(first.getFirst());

        add("Mailed", 20);
        assertThat(begin())
                .hasSize(THREADS - 1)
                .allMatch(turn -> turn.event().record().offset() >= 20);
    }

    @Test
    void a_hanging_event_holds_up_a_conflicted_one_only_briefly() {
        add("Sold", 2);
        Turn loser = begin().getLast();
        turns.conflicted(loser, Stall.NONE, now);
        assertThat(begin()).isEmpty();

        pass(300);

        assertThat(begin()).containsExactly(loser);
    }

    @Test
    void if_all_events_conflict_few_attempts_are_wasted_and_concurrency_returns_when_they_stop() {
        add("Sold", 2_000);
        int wasted = 0;
        for (int finished = 0; finished < 1_000; finished++) {
            List<Turn> some = begin();
            turns.finished(some.getFirst(), now);
            some.subList(1, some.size()).forEach(turn -> turns.conflicted(turn, Stall.NONE, now));
            wasted += some.size() - 1;
        }
        assertThat(wasted).isLessThan(50);

        for (int round = 0; round < 100; round++) {
            begin().forEach(turn -> turns.finished(turn, now));
        }
        assertThat(begin()).hasSize(THREADS);
    }

    private void add(String type, int keys) {
        for (int key = 0; key < keys; key++, offset++) {
            var record = new ConsumerRecord<>("sales", 0, offset, ("key-" + offset).getBytes(UTF_8), new byte[0]);
            record.headers().add(CloudEventHeaders.TYPE, type.getBytes(UTF_8));
            turns.add(requireNonNull(waiting.add(new Event(record, PollPosition.NONE))));
        }
    }

    private List<Turn> begin() {
        var begun = new ArrayList<Turn>();
        for (Turn turn = turns.next(now); turn != null; turn = turns.next(now)) {
            begun.add(turn);
        }
        return begun;
    }

    private void pass(long millis) {
        now += Duration.ofMillis(millis).toNanos();
    }
}
