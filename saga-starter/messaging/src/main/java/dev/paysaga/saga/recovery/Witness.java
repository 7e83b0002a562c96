package dev.paysaga.saga.recovery;

import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.recovery.Progress.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers a database's {@link Progress} outside of it: in Kafka, and in memory while Kafka is unavailable. Unlike the relay, it does
 * not wait for asynchronous standbys, because it must notice what they lack.
 */
final class Witness {

    private static final Logger log = LoggerFactory.getLogger(Witness.class);

    private final Fence fence;
    private final ProgressTopic topic;
    private final boolean ignoresOtherDatabases;
    private final PeriodicTask copy =
            PeriodicTask.backingOff("saga-progress", Duration.ofMillis(200), Duration.ofSeconds(2), this::copy);

    /** This replica's latest step. Another's may be visible before a synchronous standby has it. */
    private volatile @Nullable Step own;

    private final AtomicReference<@Nullable Step> unsent = new AtomicReference<>();

    /** Whether this process has compared the database with Kafka. A step before that could hide a loss. */
    private volatile boolean compared;

    private volatile boolean failing;

    Witness(Fence fence, ProgressTopic topic, boolean ignoresOtherDatabases) {
        this.fence = fence;
        this.topic = topic;
        this.ignoresOtherDatabases = ignoresOtherDatabases;
    }

    /**
     * Closes the database if it lacks a step that Kafka or this replica knows.
     *
     * @throws KafkaException if the broker is unavailable
     */
    void compare() {
        var steps = new ArrayList<>(topic.latestSteps());
        if (own instanceof Step step) {
            steps.add(step);
        }
        // Read last, so that it has the steps that other replicas have taken meanwhile.
        closeIfAnyIsLost(steps, fence.read().progress());
        compared = true;
    }

    boolean hasCompared() {
        return compared;
    }

    /** An open database may be new, or have the rows of an older copy. */
    void compareOnce() {
        if (!compared) {
            compare();
        }
    }

    /** Needs no broker. Returns whether it has closed the database. */
    boolean compareWithMemory(Progress progress) {
        return own instanceof Step step && progress.lostUntil() == null && closeIfAnyIsLost(List.of(step), progress);
    }

    private boolean closeIfAnyIsLost(List<Step> steps, Progress progress) {
        List<Step> lost = steps.stream()
                .filter(step -> !ignoresOtherDatabases
                        || step.database().equals(progress.latest().database()))
                .filter(progress::lacks)
                .toList();
        lost.stream().map(Step::at).max(Instant::compareTo).ifPresent(fence::wentBack);
        return !lost.isEmpty();
    }

    /** Takes a step if one is due. A replica's first one also covers what a killed replica could not send. */
    void record(Progress progress) {
        if (compared && (progress.changed() || own == null)) {
            fence.step().ifPresent(step -> {
                own = step;
                unsent.set(step);
                copy.wake();
            });
        }
    }

    private boolean copy() {
        try {
            compareOnce();
            send();
            failing = false;
        } catch (KafkaException e) {
            // Until the first comparison there is no step to lack, and the broker may still be starting.
            if (compared && !failing && copy.isRunning()) {
                log.info("Kafka lacks the database's latest progress; this is retried: {}", e.getMessage());
            }
            failing = true;
        }
        return false;
    }

    private void send() {
        if (unsent.get() instanceof Step step) {
            topic.write(step);
            unsent.compareAndSet(step, null);
        }
    }

    void start() {
        copy.start();
    }

    /** Covers the last changes with a step, unless the database or the broker is slow. */
    void stop() {
        copy.stop();
        Thread last = Thread.ofPlatform().daemon().name("saga-progress").start(() -> {
            try {
                if (compared && !failing) {
                    record(fence.read().progress());
                    send();
                }
            } catch (RuntimeException e) {
                log.debug("Could not record the last progress", e);
            }
        });
        try {
            last.join(Duration.ofSeconds(1));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        last.interrupt();
        topic.close();
    }
}
