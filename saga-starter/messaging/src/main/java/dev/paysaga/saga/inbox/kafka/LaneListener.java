package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.batching.Pacer;
import dev.paysaga.saga.inbox.DatabaseBehind;
import dev.paysaga.saga.inbox.FailureClassifier;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.saga.inbox.Lane;
import dev.paysaga.saga.inbox.internal.Gaps;
import dev.paysaga.saga.inbox.kafka.LanePositions.Step;
import dev.paysaga.saga.inbox.keys.HandlerThreads;
import dev.paysaga.wire.internal.MetadataUpdates;
import dev.paysaga.wire.internal.RecordSizes;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.listener.BatchMessageListener;

/** Passes the polls of one lane to the {@link InboxProcessor} or the {@link HandlerPartitions}, and records whether they succeed. */
final class LaneListener implements BatchMessageListener<byte[], byte[]> {

    /** A failed poll is retried within seconds. If it is not, the partition has gone to another replica. */
    private static final long STALE_NANOS = Duration.ofMinutes(1).toNanos();

    private final Lane lane;
    private final InboxProcessor processor;
    private final @Nullable HandlerPartitions handled;
    private final CompensationLimit limit;
    private final LaneProgress progress;
    private final Gaps.Watch watch;
    private final Pacer pacer;
    final MetadataUpdates metadata = new MetadataUpdates();

    /** By partition, since polls of other partitions may succeed on the same thread. */
    private final Map<TopicPartition, Failure> failures = new ConcurrentHashMap<>();

    private final AtomicReference<@Nullable Failure> stopFailure = new AtomicReference<>();

    /**
     * A failure that lasts: of the consumers, or of the polls of one partition.
     *
     * @param sinceNanos the first failure in a row, by {@link System#nanoTime()}
     * @param lastNanos the latest one
     * @param reason of the latest one
     */
    record Failure(long sinceNanos, long lastNanos, String reason) {}

    LaneListener(
            Lane lane,
            InboxProcessor processor,
            @Nullable HandlerPartitions handled,
            CompensationLimit limit,
            LaneProgress progress,
            Gaps.Watch watch,
            Pacer pacer) {
        this.watch = watch;
        this.lane = lane;
        this.processor = processor;
        this.handled = handled;
        this.limit = limit;
        this.progress = progress;
        this.pacer = pacer;
    }

    /** Wraps an {@link Error}, after which the container would stop; so the poll is retried, and health shows it. */
    @Override
    public void onMessage(List<ConsumerRecord<byte[], byte[]>> poll) {
        try {
            long began = System.nanoTime();
            var parts = RecordSizes.parts(poll);
            switch (lane) {
                // Counts only events that concern this service: effects of compensations are among the forward events,
                // and would slow down the compensations.
                case FORWARD -> parts.forEach(part -> process(processor, part, limit::forwardEvents));
                case COMPENSATION -> {
                    limit.await(poll.size());
                    began = System.nanoTime();
                    var fresh = new AtomicInteger();
                    parts.forEach(part -> process(processor.counting(fresh::addAndGet), part, () -> {}));
                    limit.refund(poll.size() - fresh.get());
                    limit.took(fresh.get() == 0 ? 0 : System.nanoTime() - began);
                }
            }
            partitions(poll).forEach(failures::remove);
            if (parts.size() == 1) {
                pacer.pause(poll.size(), began);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting for the limit of compensations", e);
        } catch (DatabaseBehind e) {
            progress.goBack(e);
            throw e;
        } catch (RuntimeException e) {
            recordFailure(poll, e);
            throw e;
        } catch (Error e) {
            recordFailure(poll, e);
            throw new IllegalStateException("a reaction failed with an error: " + e, e);
        }
    }

    private void process(InboxProcessor inbox, List<ConsumerRecord<byte[], byte[]>> poll, Runnable beforeWork) {
        metadata.ifUnchecked(() -> lane.run(watch::inspectIfRecreated));
        List<Step> steps = progress.steps(poll);
        lane.run(() -> {
            List<ConsumerRecord<byte[], byte[]>> records = progress.withoutForgotten(watch.withoutRepeats(poll));
            if (handled != null) {
                records = handled.take(records, steps);
            }
            inbox.process(
                    records,
                    beforeWork,
                    progress.position(steps.stream()
                            .filter(step -> handled == null
                                    || !handled.contains(step.partition().topic()))
                            .toList()));
        });
        progress.processed(steps);
    }

    /** Called while no poll is in progress, so that the lane's position can be compared with the one in the database. */
    void onIdle(Consumer<?, ?> consumer, Collection<TopicPartition> partitions) {
        progress.compare(consumer, partitions);
    }

    boolean waitsForLostEvents() {
        return watch.hasHeldPartitions();
    }

    /** No event reaches this lane, for example because its consumers could not be created or may not read. */
    void stopped(String reason) {
        long now = System.nanoTime();
        stopFailure.updateAndGet(before -> new Failure(before == null ? now : before.sinceNanos(), now, reason));
    }

    /** The consumers run. */
    void started() {
        stopFailure.set(null);
    }

    /** Why no event reaches this lane; null if the consumers run. */
    @Nullable
    Failure stopFailure() {
        return stopFailure.get();
    }

    /** Why this lane makes no progress: its consumers, or else the partition that has failed or waited longest; null if all is well. */
    @Nullable
    Failure failure() {
        Failure stopped = stopFailure.get();
        if (stopped != null) {
            return stopped;
        }
        long now = System.nanoTime();
        failures.values().removeIf(failure -> now - failure.lastNanos() > STALE_NANOS);
        Stream<Failure> ofKeys = handled != null && handled.threads().outage() instanceof HandlerThreads.Outage outage
                ? Stream.of(new Failure(outage.sinceNanos(), now, outage.reason()))
                : Stream.empty();
        return Stream.of(failures.values().stream(), progress.placement().waiting().stream(), ofKeys)
                .flatMap(some -> some)
                .max(Comparator.comparingLong(failure -> now - failure.sinceNanos()))
                .orElse(null);
    }

    /** How long the {@link #failure} has lasted; 0 if there is none. */
    double stuckSeconds() {
        Failure failure = failure();
        return failure == null ? 0 : (System.nanoTime() - failure.sinceNanos()) / 1e9;
    }

    private void recordFailure(List<ConsumerRecord<byte[], byte[]>> poll, Throwable thrown) {
        long now = System.nanoTime();
        var failure = new Failure(now, now, FailureClassifier.reason(thrown));
        partitions(poll)
                .forEach(partition -> failures.merge(
                        partition, failure, (old, latest) -> new Failure(old.sinceNanos(), now, latest.reason())));
    }

    private static Stream<TopicPartition> partitions(List<ConsumerRecord<byte[], byte[]>> poll) {
        return poll.stream()
                .map(event -> new TopicPartition(event.topic(), event.partition()))
                .distinct();
    }
}
