package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.datasource.ConnectionPool;
import dev.paysaga.saga.inbox.FailureClassifier;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches all consumer groups of a service for events that Kafka has lost. */
final class GapWatch {

    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);

    /** Keeps the order of a topic's parked events, below all offsets that it can use. As in V15. */
    private static final String MOVE_PARKED =
            "update parked_events set \"offset\" = \"offset\" - (1::bigint << 40) where consumer = ? and topic = ?";

    private static final Logger log = LoggerFactory.getLogger(GapWatch.class);

    private final String service;
    private final GapRepair.Means means;
    private final Duration inboxRetention;
    private final Supplier<WorkOrderAnnouncer> workOrders;
    private final List<GroupWatch> groups = new CopyOnWriteArrayList<>();

    private volatile long reported;
    private long nextCheck = System.nanoTime();
    private boolean failing;

    GapWatch(
            String service,
            GapRepair.Means means,
            Duration inboxRetention,
            Supplier<WorkOrderAnnouncer> workOrders,
            MeterRegistry meters) {
        this.service = service;
        this.means = means;
        this.inboxRetention = inboxRetention;
        this.workOrders = workOrders;
        Gauge.builder("paysaga.gaps.reported", this, watch -> watch.reported)
                .description("Open work orders for events that Kafka has lost")
                .register(meters);
    }

    /** @param processing takes records without storing a position */
    GroupWatch addLane(String group, Set<String> topics, Consumer<List<ConsumerRecord<byte[], byte[]>>> processing) {
        return add(group, topics, processing, topic -> means.jdbc().update(MOVE_PARKED, service, topic), true);
    }

    /** For a group that keeps copies of events, without an inbox. */
    GroupWatch addRecorder(
            String group,
            Set<String> topics,
            Consumer<List<ConsumerRecord<byte[], byte[]>>> processing,
            Consumer<String> topicReplaced) {
        return add(group, topics, processing, topicReplaced, false);
    }

    private GroupWatch add(
            String group,
            Set<String> topics,
            Consumer<List<ConsumerRecord<byte[], byte[]>>> processing,
            Consumer<String> topicReplaced,
            boolean reportsOpenTopics) {
        var watch = new GroupWatch(
                new GroupPositions(group, topics, topicReplaced, means.states(), means.jdbc(), means.transaction()),
                processing,
                new GapReports(group, reportsOpenTopics, workOrders),
                means,
                inboxRetention);
        groups.add(watch);
        return watch;
    }

    /**
     * To be called every second, by one thread.
     *
     * @param topics creates those that are missing
     */
    void check(Runnable topics) {
        if (System.nanoTime() - nextCheck < 0 && groups.stream().noneMatch(GroupWatch::hasHeldPartitions)) {
            return;
        }
        nextCheck = System.nanoTime() + IDLE_INTERVAL.toNanos();
        boolean succeeded = attempt(topics);
        for (GroupWatch group : groups) {
            succeeded &= attempt(group::inspectAndRepair);
        }
        if (!groups.isEmpty()) {
            succeeded &= attempt(this::countReported);
        }
        failing = !succeeded;
    }

    private void countReported() {
        reported = Objects.requireNonNull(means.jdbc()
                .queryForObject(
                        "select count(*) from work_orders where status = 'OPEN' and kind = ?",
                        Long.class,
                        GapReports.KIND));
    }

    private boolean attempt(Runnable work) {
        try {
            ConnectionPool.COMPENSATION.run(work);
            return true;
        } catch (RuntimeException e) {
            if (!failing && !Thread.currentThread().isInterrupted()) {
                log.warn(
                        "Could not check the topics for lost events; this is retried: {}",
                        FailureClassifier.withCause(e));
            }
            failing = true;
            return false;
        }
    }
}
