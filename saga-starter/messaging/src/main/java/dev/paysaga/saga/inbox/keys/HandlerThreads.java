package dev.paysaga.saga.inbox.keys;

import dev.paysaga.saga.inbox.FailureClassifier;
import dev.paysaga.saga.inbox.PollPosition;
import dev.paysaga.saga.inbox.keys.Attempts.Conflict;
import dev.paysaga.saga.inbox.keys.Attempts.Displaced;
import dev.paysaga.saga.inbox.keys.Attempts.Failed;
import dev.paysaga.saga.inbox.keys.Attempts.Finished;
import dev.paysaga.saga.inbox.keys.Attempts.Hanging;
import dev.paysaga.saga.inbox.keys.Attempts.Outcome;
import dev.paysaga.saga.inbox.keys.Attempts.Stall;
import dev.paysaga.saga.inbox.keys.Attempts.Unavailable;
import dev.paysaga.saga.inbox.keys.Turns.Turn;
import dev.paysaga.saga.inbox.keys.WaitingEvents.Event;
import dev.paysaga.saga.inbox.keys.WaitingEvents.Key;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles polled events on several threads, so that the consumer can poll again at once. {@link WaitingEvents} keeps each key's order,
 * and {@link Turns} decides which key runs next. Threads end when they have been idle for a minute.
 */
public final class HandlerThreads {

    private static final long CAPACITY_BYTES = 8 << 20;

    /** Beyond so many, a hanging thread is not replaced. */
    private static final int MOST_HANGING = 100;

    /** How often the turns are checked while any depends on the time. */
    private static final Duration TICK = Duration.ofMillis(25);

    private static final long NANOS_BETWEEN_LOGS = Duration.ofSeconds(5).toNanos();

    private static final Logger log = LoggerFactory.getLogger(HandlerThreads.class);

    private final Attempts attempts;
    private final Executor threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("saga-handler-", 1).factory());
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("saga-handler-retries").factory());

    /** Guarded by this object, like all fields below. */
    private final WaitingEvents waiting;

    private final Turns turns;
    private final Set<TopicPartition> displaced = new HashSet<>();
    private final Set<Thread> hanging = new HashSet<>();
    private boolean ticking;
    private boolean awaited;
    private long loggedNanos = System.nanoTime() - NANOS_BETWEEN_LOGS;

    /** @param sinceNanos the first failure, by {@link System#nanoTime()} */
    public record Outage(long sinceNanos, String reason) {}

    /** The pauses are those after a key's temporary failures. */
    public HandlerThreads(Attempts attempts, int concurrency, Duration firstPause, Duration longestPause) {
        this.attempts = attempts;
        this.waiting = new WaitingEvents(CAPACITY_BYTES);
        long now = System.nanoTime();
        this.turns = new Turns(concurrency, Processors.available(now), firstPause, longestPause, now);
        timer.setKeepAliveTime(1, TimeUnit.MINUTES);
        timer.allowCoreThreadTimeOut(true);
    }

    public synchronized void add(
            List<ConsumerRecord<byte[], byte[]>> poll,
            Function<ConsumerRecord<byte[], byte[]>, PollPosition> position) {
        for (var record : poll) {
            if (waiting.add(new Event(record, position.apply(record))) instanceof Key key) {
                turns.add(key);
            }
        }
        startTurns();
    }

    /** Returns false if the memory for events is still full after this time. */
    public synchronized boolean awaitRoom(Duration atMost) {
        return await(atMost, () -> {
            if (waiting.isFull() && turns.lacksKeys()) {
                waiting.shorten();
            }
            return !waiting.isFull();
        });
    }

    /** Whether the threads have so much to do that the next poll can wait. */
    public synchronized boolean hasBacklog() {
        return turns.hasBacklog();
    }

    /** Returns where a consumer that stands at this position must read next. It must move there before its next poll. */
    public synchronized long nextOffset(TopicPartition partition, long position) {
        return waiting.nextOffset(partition, position);
    }

    /** The offset of the partition's first unfinished event; {@link Long#MAX_VALUE} if there is none. */
    public synchronized long firstUnfinished(TopicPartition partition) {
        return waiting.firstUnfinished(partition);
    }

    /** Stops the partition's events, because it must be read again from its stored position. */
    public synchronized void displace(TopicPartition partition) {
        displaced.add(partition);
        stop(List.of(partition), Duration.ZERO);
    }

    public synchronized boolean isDisplaced(TopicPartition partition) {
        return displaced.contains(partition);
    }

    /** Starts no further event of these partitions, and waits for the running ones until they have run for this time. */
    public synchronized void stop(Collection<TopicPartition> partitions, Duration patience) {
        partitions.forEach(waiting::stop);
        turns.removeInactive();
        Duration left =
                turns.youngestInactive(System.nanoTime()).map(patience::minus).orElse(Duration.ZERO);
        await(
                left,
                () -> turns.youngestInactive(System.nanoTime())
                        .filter(age -> age.compareTo(patience) < 0)
                        .isEmpty());
    }

    /** Forgets the events of these partitions. One that is running may still take effect; the inbox then drops its repetition. */
    public synchronized void drop(Collection<TopicPartition> partitions) {
        partitions.forEach(waiting::drop);
        partitions.forEach(displaced::remove);
        turns.removeInactive();
    }

    /** The temporary failure that has lasted longest; null if there is none. */
    public synchronized @Nullable Outage outage() {
        return turns.longestOutage();
    }

    private boolean await(Duration atMost, BooleanSupplier condition) {
        long end = System.nanoTime() + atMost.toNanos();
        try {
            while (!condition.getAsBoolean()) {
                if (end - System.nanoTime() <= 0) {
                    return false;
                }
                awaited = true;
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void startTurns() {
        for (Turn turn = nextTurn(); turn != null; turn = nextTurn()) {
            Turn first = turn;
            threads.execute(() -> work(first));
        }
        if (!ticking && turns.dependOnTime()) {
            ticking = true;
            timer.schedule(this::tick, TICK.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private @Nullable Turn nextTurn() {
        return hanging.size() < MOST_HANGING ? turns.next(System.nanoTime()) : null;
    }

    private synchronized void tick() {
        ticking = false;
        startTurns();
    }

    /** A thread takes the next turn itself, which saves waking another one. */
    private void work(Turn first) {
        Thread thread = Thread.currentThread();
        for (Turn next = first; next != null; ) {
            Turn turn = next;
            var outcome = new AtomicReference<@Nullable Outcome>();
            try {
                attempts.attempt(turn.event().record(), turn.event().position(), ended -> {
                    if (ended instanceof Hanging hangs) {
                        replace(thread, turn, hangs);
                    } else {
                        outcome.set(ended);
                    }
                });
            } catch (RuntimeException | Error e) {
                outcome.set(new Unavailable(Stall.NONE, FailureClassifier.reason(e), e));
            }
            next = returned(thread, turn, outcome.get());
        }
    }

    private synchronized void replace(Thread thread, Turn turn, Hanging hangs) {
        hanging.add(thread);
        end(turn, hangs.then());
        startTurns();
    }

    private synchronized @Nullable Turn returned(Thread thread, Turn turn, @Nullable Outcome outcome) {
        if (!hanging.remove(thread) && outcome != null) {
            end(turn, outcome);
        }
        Turn next = nextTurn();
        startTurns();
        return next;
    }

    private void end(Turn turn, Outcome outcome) {
        long now = System.nanoTime();
        Key key = turn.key();
        switch (outcome) {
            case Finished finished -> {
                turns.finished(turn, now);
                if (waiting.finishFirst(key) && key.isActive()) {
                    turns.add(key);
                }
            }
            case Displaced lost -> {
                turns.finished(turn, now);
                if (key.isActive()) {
                    displace(key.partition());
                }
            }
            case Conflict conflict -> turns.conflicted(turn, conflict.stall(), now);
            case Failed failed -> turns.failed(turn, failed.stall(), failed.pause(), now);
            case Unavailable failure -> {
                report(failure, now);
                turns.unavailable(turn, failure.stall(), failure.reason(), now);
            }
            case Hanging hangs -> end(turn, hangs.then());
        }
        // Not for each event, which would wake the consumer to poll into a nearly full memory.
        if (awaited && (!key.isActive() || turns.lacksKeys() || waiting.bytes() < CAPACITY_BYTES * 3 / 4)) {
            awaited = false;
            notifyAll();
        }
    }

    private void report(Unavailable failure, long now) {
        if (now - loggedNanos < NANOS_BETWEEN_LOGS) {
            return;
        }
        loggedNanos = now;
        if (turns.longestOutage() == null) {
            log.error("Could not handle {}; this is retried until it succeeds", failure.reason(), failure.cause());
        } else {
            log.error("Events still fail, and are retried. The latest is {}", failure.reason());
        }
    }
}
