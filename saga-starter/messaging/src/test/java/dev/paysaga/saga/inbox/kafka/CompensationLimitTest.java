package dev.paysaga.saga.inbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class CompensationLimitTest {

    @Test
    void so_many_events_take_so_long_but_for_the_last_poll() throws Exception {
        Duration taken = timed(() -> {
            var limit = new CompensationLimit(1_000, 1);
            for (int poll = 0; poll < 20; poll++) {
                limit.await(100);
            }
        });

        // 2,000 events are 2 s; the last poll's 0.1 s would be paid by the next one.
        assertThat(taken).isGreaterThanOrEqualTo(Duration.ofMillis(1_850));
    }

    @Test
    void draining_ends_the_wait_of_present_and_later_polls() throws Exception {
        var limit = new CompensationLimit(1, 1);
        limit.await(10_000);
        var through = new CountDownLatch(1);
        Thread waiting = Thread.ofPlatform().start(() -> {
            try {
                limit.await(10_000);
                through.countDown();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        while (waiting.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }
        assertThat(through.getCount()).isOne();

        limit.drain(true);

        assertThat(through.await(1, TimeUnit.MINUTES)).isTrue();
        limit.await(1_000_000);
        assertThat(limit.state()).isEqualTo(new CompensationLimit.State(1, true));
    }

    @Test
    void no_poll_is_larger_than_what_passes_in_a_tenth_of_a_second() {
        assertThat(new CompensationLimit(200, 1).limitPoll(500)).isEqualTo(20);
        assertThat(new CompensationLimit(9, 1).limitPoll(500)).isEqualTo(1);
        assertThat(new CompensationLimit(9000, 1).limitPoll(500)).isEqualTo(500);
        assertThat(new CompensationLimit(0, 1).limitPoll(500)).isEqualTo(500);
    }

    @Test
    void while_orders_come_in_what_took_long_is_followed_by_a_long_rest() throws Exception {
        var limit = new CompensationLimit(0, 0.1);
        limit.forwardEvents();
        limit.took(TimeUnit.MILLISECONDS.toNanos(50));

        // 50 ms are a tenth of 500 ms.
        assertThat(timed(() -> limit.await(1))).isGreaterThanOrEqualTo(Duration.ofMillis(440));
    }

    @Test
    void a_share_of_the_time_is_rested_for_but_never_longer_than_a_second_and_not_when_no_orders_come_in() {
        var limit = new CompensationLimit(100, 0.25);
        assertThat(limit.pauseAfter(1_000_000)).isZero();

        limit.forwardEvents();

        assertThat(limit.pauseAfter(1_000_000)).isEqualTo(3_000_000);
        assertThat(limit.pauseAfter(TimeUnit.HOURS.toNanos(1))).isEqualTo(TimeUnit.SECONDS.toNanos(1));
        var all = new CompensationLimit(100, 1);
        all.forwardEvents();
        assertThat(all.pauseAfter(1_000_000)).isZero();
    }

    @Test
    void without_a_limit_no_poll_waits() throws Exception {
        var limit = new CompensationLimit(0, 1);

        limit.await(Integer.MAX_VALUE);
        limit.await(Integer.MAX_VALUE);
    }

    private static Duration timed(Work work) throws Exception {
        long start = System.nanoTime();
        work.run();
        return Duration.ofNanos(System.nanoTime() - start);
    }

    @FunctionalInterface
    private interface Work {
        void run() throws Exception;
    }
}
