package dev.paysaga.saga;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;
import org.springframework.util.Assert;

/**
 * Runs some work again and again on a thread of its own, from the start of the application to its end. A run that fails is
 * logged and does not end the others. Each replica runs its own, so the work must allow that.
 *
 * <p>Declare it as a bean. It needs no {@code @EnableScheduling}, which the starter must not switch on in a service.
 */
public final class PeriodicTask implements SmartLifecycle {

    /** When the first run takes place. */
    public enum FirstRun {
        /** In the start itself: what starts in a later phase finds it done. */
        DURING_START,
        /** As soon as the start is over; the start does not wait for it. */
        AFTER_START,
        /** After the first interval. */
        AFTER_INTERVAL
    }

    private static final Logger log = LoggerFactory.getLogger(PeriodicTask.class);

    private final String name;
    private final Duration interval;
    private final Duration longestPause;
    private final FirstRun firstRun;
    private final int phase;
    private final BooleanSupplier work;
    private final Semaphore woken = new Semaphore(0);
    private volatile @Nullable Thread thread;
    private volatile boolean failed;

    /**
     * A task that starts in Spring's last phase.
     *
     * @param name of the thread, and of the task in log lines
     * @param interval from the end of one run to the beginning of the next
     */
    public PeriodicTask(String name, Duration interval, FirstRun firstRun, Runnable work) {
        this(name, interval, firstRun, DEFAULT_PHASE, work);
    }

    /** @param phase of {@link SmartLifecycle}: lower ones start earlier and stop later */
    public PeriodicTask(String name, Duration interval, FirstRun firstRun, int phase, Runnable work) {
        this(name, interval, interval, firstRun, phase, () -> {
            work.run();
            return true;
        });
    }

    private PeriodicTask(
            String name, Duration interval, Duration longestPause, FirstRun firstRun, int phase, BooleanSupplier work) {
        this.name = name;
        this.interval = interval;
        this.longestPause = longestPause;
        this.firstRun = firstRun;
        this.phase = phase;
        this.work = work;
    }

    /** A task that queries the database often, first {@link FirstRun#AFTER_START}. An outage is logged once, not at each run. */
    public static PeriodicTask polling(String name, Duration interval, Runnable work) {
        return new PeriodicTask(name, interval, FirstRun.AFTER_START, loggingOutageOnce(name, work));
    }

    /**
     * Like {@link #polling}, but each run that finds no work doubles the pause. Work, a failure or {@link #wake} sets it back to the interval.
     *
     * @param longestPause the longest wait of work that wakes no task, such as that of a replica that has died
     * @param work returns whether it found any
     */
    public static PeriodicTask backingOff(String name, Duration interval, Duration longestPause, BooleanSupplier work) {
        var idle = new AtomicBoolean();
        Runnable quiet = loggingOutageOnce(name, () -> idle.set(!work.getAsBoolean()));
        return new PeriodicTask(name, interval, longestPause, FirstRun.AFTER_START, DEFAULT_PHASE, () -> {
            quiet.run();
            return !idle.getAndSet(false);
        });
    }

    /** Ends the back-off: the next run begins one interval after the last, or at once if that has passed. Call it after the commit. */
    public void wake() {
        if (woken.availablePermits() == 0) {
            woken.release();
        }
    }

    /** The work of {@link #polling}, for a job with another schedule. */
    public static Runnable loggingOutageOnce(String name, Runnable work) {
        var outage = new AtomicBoolean();
        return () -> {
            try {
                work.run();
                outage.set(false);
            } catch (DataAccessException | TransactionException e) {
                if (!outage.getAndSet(true)) {
                    log.warn("{} failed, and is retried until it succeeds: {}", name, e.toString());
                }
            }
        };
    }

    /**
     * Works off a backlog in batches, so that no transaction holds locks for long. Ends early if the task is stopped.
     *
     * @param batch handles at most the given number of rows, and returns how many it handled
     */
    public static void drain(int batchSize, IntUnaryOperator batch) {
        int done;
        do {
            done = batch.applyAsInt(batchSize);
        } while (done == batchSize && !Thread.currentThread().isInterrupted());
    }

    @Override
    public synchronized void start() {
        if (thread != null) {
            return;
        }
        Assert.isTrue(interval.toMillis() > 0, () -> "The interval of " + name + " must be positive");
        if (firstRun == FirstRun.DURING_START) {
            run();
        }
        Thread started = Thread.ofPlatform().daemon().name(name).unstarted(this::repeat);
        thread = started;
        started.start();
    }

    private void repeat() {
        try {
            Duration pause = firstRun == FirstRun.AFTER_START ? Duration.ZERO : interval;
            while (isCurrent()) {
                Duration waited = await(pause);
                if (isCurrent()) {
                    pause = run() ? interval : longer(waited);
                }
            }
        } catch (InterruptedException stopped) {
            // The thread ends.
        }
    }

    /** Work may have swallowed the interrupt of {@link #stop}. */
    private boolean isCurrent() {
        return Thread.currentThread().equals(thread);
    }

    /** Returns the pause that the next one is derived from. */
    private Duration await(Duration pause) throws InterruptedException {
        long began = System.nanoTime();
        // Work may have set the flag by itself; a stop is seen by isCurrent().
        if (Thread.interrupted() && !isCurrent()) {
            throw new InterruptedException();
        }
        if (!woken.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS)) {
            return pause;
        }
        Thread.sleep(Collections.min(List.of(pause, interval)).minusNanos(System.nanoTime() - began));
        return Duration.ZERO;
    }

    private Duration longer(Duration pause) {
        return Collections.max(List.of(interval, Collections.min(List.of(pause.multipliedBy(2), longestPause))));
    }

    /** Interrupts a run that is in progress. */
    @Override
    public synchronized void stop() {
        if (thread instanceof Thread running) {
            thread = null;
            running.interrupt();
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return thread != null;
    }

    @Override
    public int getPhase() {
        return phase;
    }

    /** Logs a failure; its stack trace only for the first of several in a row. Returns false if there was no work. */
    private boolean run() {
        try {
            boolean found = work.getAsBoolean();
            failed = false;
            return found;
        } catch (RuntimeException | Error e) {
            if (failed) {
                log.warn("{} failed again, next try in {} s: {}", name, interval.toSeconds(), e.toString());
            } else {
                log.warn("{} failed, next try in {} s", name, interval.toSeconds(), e);
            }
            failed = true;
            return true;
        }
    }
}
