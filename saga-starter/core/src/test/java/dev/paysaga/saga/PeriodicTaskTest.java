package dev.paysaga.saga;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.PeriodicTask.FirstRun;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.CannotCreateTransactionException;

@Timeout(60)
final class PeriodicTaskTest {

    private static final Duration LONG = Duration.ofHours(1);

    @Test
    void a_failed_run_does_not_end_the_others() throws Exception {
        var runs = new CountDownLatch(3);
        var task = new PeriodicTask("test", Duration.ofMillis(1), FirstRun.AFTER_INTERVAL, () -> {
            runs.countDown();
            if (runs.getCount() == 1) {
                throw new AssertionError("an error");
            }
            throw new IllegalStateException("an exception");
        });

        task.start();

        assertThat(runs.await(30, TimeUnit.SECONDS)).isTrue();
        task.stop();
        assertThat(task.isRunning()).isFalse();
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void a_polling_task_logs_each_outage_once(CapturedOutput output) throws Exception {
        Iterator<Boolean> reachable =
                List.of(false, false, false, true, false, false).iterator();
        var done = new CountDownLatch(1);
        var task = PeriodicTask.polling("test-poll", Duration.ofMillis(1), () -> {
            if (!reachable.hasNext()) {
                done.countDown();
            } else if (!reachable.next()) {
                throw new CannotCreateTransactionException("no connection");
            }
        });

        task.start();
        done.await();
        task.stop();

        assertThat(output.getAll().lines().filter(line -> line.contains("test-poll failed")))
                .hasSize(2);
    }

    /** If the pause doubled each time, the runs would take years. */
    @ParameterizedTest
    @ValueSource(strings = {"work", "a failure", "an outage", "a wake during the run", "the longest pause"})
    void the_back_off_is_ended_by(String cause) throws Exception {
        var runs = new CountDownLatch(40);
        var task = new AtomicReference<PeriodicTask>();
        Duration longest = cause.equals("the longest pause") ? Duration.ofMillis(2) : LONG;
        task.set(PeriodicTask.backingOff("test", Duration.ofMillis(1), longest, () -> {
            runs.countDown();
            switch (cause) {
                case "a failure" -> throw new IllegalStateException("a failure");
                case "an outage" -> throw new CannotCreateTransactionException("no connection");
                case "a wake during the run" -> requireNonNull(task.get()).wake();
                default -> {}
            }
            return cause.equals("work");
        }));

        requireNonNull(task.get()).start();
        runs.await();
        requireNonNull(task.get()).stop();
    }

    @Test
    void each_run_without_work_doubles_the_pause() throws Exception {
        assertThat(timeOfRuns(8, Duration.ofMillis(1), task -> {}))
                .isGreaterThanOrEqualTo(Duration.ofMillis(1 + 2 + 4 + 8 + 16 + 32 + 64));
    }

    @Test
    void a_wake_does_not_shorten_the_interval() throws Exception {
        assertThat(timeOfRuns(3, Duration.ofMillis(100), PeriodicTask::wake))
                .isGreaterThanOrEqualTo(Duration.ofMillis(200));
    }

    private static Duration timeOfRuns(int count, Duration interval, Consumer<PeriodicTask> afterEach)
            throws InterruptedException {
        var runs = new Semaphore(0);
        var task = PeriodicTask.backingOff("test", interval, LONG, () -> {
            runs.release();
            return false;
        });
        long began = System.nanoTime();
        task.start();
        for (int i = 0; i < count; i++) {
            runs.acquire();
            afterEach.accept(task);
        }
        task.stop();
        return Duration.ofNanos(System.nanoTime() - began);
    }

    @Test
    void a_stop_ends_the_thread_although_the_work_swallows_the_interrupt() throws Exception {
        var running = new CompletableFuture<Thread>();
        var task = new PeriodicTask("test", LONG, FirstRun.AFTER_START, () -> {
            running.complete(Thread.currentThread());
            while (!Thread.interrupted()) {
                LockSupport.park();
            }
        });

        task.start();
        Thread thread = running.get();
        task.stop();

        thread.join();
    }

    @Test
    void a_backlog_is_drained_until_a_batch_is_not_full() {
        Iterator<Integer> batches = List.of(3, 3, 2, 1).iterator();

        PeriodicTask.drain(3, size -> batches.next());

        assertThat(batches).toIterable().containsExactly(1);
    }

    @Test
    void the_start_waits_for_the_first_run_only_if_asked_to() {
        var during = new AtomicInteger();
        var later = new AtomicInteger();
        var first = new PeriodicTask("test", LONG, FirstRun.DURING_START, -7, during::incrementAndGet);
        var second = new PeriodicTask("test", LONG, FirstRun.AFTER_INTERVAL, later::incrementAndGet);

        first.start();
        first.start();
        second.start();

        assertThat(during).as("runs, though it was started twice").hasValue(1);
        assertThat(later).hasValue(0);
        assertThat(first.getPhase()).isEqualTo(-7);
        first.stop();
        second.stop();
    }
}
