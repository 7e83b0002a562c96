package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.PeriodicTask.FirstRun;
import dev.paysaga.saga.inbox.FailureClassifier;
import dev.paysaga.saga.inbox.Lane;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;

/**
 * Starts the listener containers when everything is prepared, and restarts those that stop by themselves. It works in the
 * background, so that a service starts while the broker or the schema registry is away.
 */
final class ConsumerLifecycle implements SmartLifecycle {

    /** Something that must succeed once before events are processed. */
    record Preparation(String what, Work work) {

        @FunctionalInterface
        interface Work {
            void run() throws InterruptedException;
        }
    }

    /** The listener container of one lane. */
    record LaneContainer(
            Lane lane,
            LaneListener listener,
            ShortSession session,
            ConcurrentMessageListenerContainer<byte[], byte[]> container) {}

    /** The phase of Spring Kafka's own listeners: after the relay's slot exists, without which announced events would be lost. */
    private static final int PHASE = Integer.MAX_VALUE - 100;

    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final int FIRST_WARNING = 4;
    private static final Duration CONTAINER_CHECK = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(ConsumerLifecycle.class);

    private final List<Preparation> preparations;
    private final List<LaneContainer> lanes;
    private final PeriodicTask containerCheck =
            new PeriodicTask("saga-consumer-check", CONTAINER_CHECK, FirstRun.AFTER_INTERVAL, this::restartStopped);
    private @Nullable Thread preparing;
    private volatile boolean running;
    private volatile @Nullable String waitingFor;
    private volatile boolean listening;

    ConsumerLifecycle(List<Preparation> preparations, List<LaneContainer> lanes) {
        this.preparations = preparations;
        this.lanes = lanes;
    }

    @Override
    public synchronized void start() {
        if (!running) {
            running = true;
            preparing = Thread.ofPlatform().daemon().name("saga-consumer-start").start(this::prepareAndStartContainers);
        }
    }

    @Override
    public void stop() {
        stop(() -> {});
    }

    @Override
    public synchronized void stop(Runnable callback) {
        listening = false;
        running = false;
        if (preparing != null) {
            preparing.interrupt();
            preparing = null;
        }
        containerCheck.stop();
        lanes.parallelStream().forEach(lane -> lane.container().stop());
        callback.run();
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }

    List<LaneContainer> lanes() {
        return lanes;
    }

    /** The preparation that has not succeeded yet, with its last failure; null if there is none. */
    @Nullable
    String waitingFor() {
        return waitingFor;
    }

    /** Whether the containers have been started. */
    boolean isListening() {
        return listening;
    }

    private void prepareAndStartContainers() {
        try {
            for (Preparation preparation : preparations) {
                retryUntilDone(preparation);
            }
            waitingFor = null;
            startContainers();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void retryUntilDone(Preparation preparation) throws InterruptedException {
        waitingFor = preparation.what();
        for (int attempt = 1; ; attempt++) {
            try {
                preparation.work().run();
                return;
            } catch (RuntimeException | Error e) {
                String reason = preparation.what() + ": " + FailureClassifier.withCause(e);
                waitingFor = reason;
                lanes.forEach(lane -> lane.listener().stopped(reason));
                // A registry or broker that has just started can need a few attempts on a busy machine.
                if (attempt == 1) {
                    log.info("No events are consumed yet. Retrying after a failure at {}", reason);
                } else if (attempt >= FIRST_WARNING && Integer.bitCount(attempt) == 1) {
                    log.warn("No events are consumed yet. Attempt {} failed at {}", attempt, reason);
                }
            }
            TimeUnit.MILLISECONDS.sleep(RETRY.toMillis());
        }
    }

    private synchronized void startContainers() {
        if (Thread.currentThread() == preparing) {
            lanes.forEach(ConsumerLifecycle::start);
            listening = true;
            containerCheck.start();
        } // else: stopped, and perhaps started again, in the meantime
    }

    /** A container may stop by itself, for example after an {@link Error} in the Kafka client. */
    private synchronized void restartStopped() {
        for (LaneContainer lane : lanes) {
            boolean runs = lane.container().isRunning() && lane.container().isInExpectedState();
            if (listening && lane.session().fallBack(lane.container())) {
                start(lane);
            } else if (listening && !runs) {
                if (lane.listener().stopFailure() == null) {
                    log.error("The {} consumers have stopped and are restarted", lane.lane());
                }
                lane.container().stop();
                start(lane);
            }
        }
    }

    /** Leaves the container either running or stopped. Spring counts it as running before its consumers are created. */
    private static void start(LaneContainer lane) {
        try {
            lane.container().start();
            lane.listener().started();
        } catch (RuntimeException | Error e) {
            String reason = FailureClassifier.withCause(e);
            if (lane.listener().stopFailure() == null) {
                log.error("The {} consumers could not be started; this is retried", lane.lane(), e);
            } else {
                log.error("The {} consumers still cannot be started: {}", lane.lane(), reason);
            }
            lane.listener().stopped(reason);
            lane.container().stop();
        }
    }
}
