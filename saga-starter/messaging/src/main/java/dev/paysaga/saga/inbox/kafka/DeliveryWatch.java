package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.wire.AdminClients;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Observes whether events are delivered: once a second, or every other second while none are published. It asks the broker even if there is nothing to send and nothing to read:
 * while the broker is away, the other services get no events either.
 */
final class DeliveryWatch implements Delivery, AutoCloseable {

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Partitions are hardly ever added. */
    private static final Duration PARTITIONS_KNOWN_FOR = Duration.ofSeconds(10);

    /** The consumers start after the application, which can take minutes on a busy machine. */
    private static final Duration START = Duration.ofMinutes(5);

    private static final Logger log = LoggerFactory.getLogger(DeliveryWatch.class);

    private final BooleanSupplier listening;
    private final DoubleSupplier relayLagSeconds;
    private final GroupProgress progress;
    private final AdminClients admins;
    private final DeliveryRecord record = new DeliveryRecord();
    private final PeriodicTask task =
            PeriodicTask.backingOff("saga-delivery", INTERVAL, INTERVAL.multipliedBy(2), this::lookForChange);

    /** Used by the thread alone, like the fields below. */
    private List<TopicPartition> partitions = List.of();

    private long partitionsReadAt;

    private Map<TopicPartition, Long> lastEnds = Map.of();

    /** The ends that the groups have not reached yet; null if they had reached all. */
    private @Nullable Awaited awaited;

    /** The first of the present failures; null if delivery works. */
    private @Nullable Long failingSince;

    private boolean warned;

    private boolean hasListened;

    private record Awaited(long at, Map<TopicPartition, Long> ends) {}

    DeliveryWatch(
            BooleanSupplier listening,
            DoubleSupplier relayLagSeconds,
            GroupProgress progress,
            Map<String, Object> kafka) {
        this.listening = listening;
        this.relayLagSeconds = relayLagSeconds;
        this.progress = progress;
        var settings = new HashMap<>(kafka);
        settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) TIMEOUT.toMillis());
        this.admins = new AdminClients(settings);
    }

    /**
     * @param listening whether the consumers have started, and no service waits for lost events. Before that a restored database catches up with the groups
     * @param relayLagSeconds how far the relay is behind, in whichever replica it runs
     * @param kafka settings of an admin client
     */
    static DeliveryWatch start(
            BooleanSupplier listening,
            DoubleSupplier relayLagSeconds,
            GroupProgress progress,
            Map<String, Object> kafka) {
        var watch = new DeliveryWatch(listening, relayLagSeconds, progress, kafka);
        watch.task.start();
        return watch;
    }

    @Override
    public State state() {
        return record.state(System.nanoTime());
    }

    private boolean lookForChange() {
        Map<TopicPartition, Long> before = lastEnds;
        look();
        return failingSince != null || awaited != null || !lastEnds.equals(before);
    }

    void look() {
        long now = System.nanoTime();
        if (!listening.getAsBoolean()) {
            fails(now, "this service does not consume yet (see /actuator/health), or a service repairs a gap");
            return;
        }
        if (!hasListened) {
            hasListened = true;
            failingSince = null;
        }
        try {
            double lag = relayLagSeconds.getAsDouble();
            if (lag > DeliveryRecord.TOLERATED.toSeconds()) {
                fails(now, "the relay is " + (long) lag + " s behind");
                return;
            }
            record.works(now, processedUpTo(now));
            succeeds();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException) {
                admins.close();
            }
            fails(now, String.valueOf(e.getCause()));
        } catch (RuntimeException e) {
            fails(now, e.toString());
        }
    }

    /** Up to when all events have been processed; null if that is not known now. */
    private @Nullable Long processedUpTo(long now) throws ExecutionException, InterruptedException {
        Admin broker = admins.shared();
        if (partitions.isEmpty() || now - partitionsReadAt > PARTITIONS_KNOWN_FOR.toNanos()) {
            partitions = progress.partitions(broker);
            partitionsReadAt = now;
        }
        Map<TopicPartition, Long> ends = GroupProgress.ends(broker, partitions);
        lastEnds = ends;
        Map<TopicPartition, Long> positions = progress.positions(broker, ends);
        if (isReached(ends, positions)) {
            awaited = null;
            return now;
        }
        Awaited before = awaited;
        if (before != null && !isReached(before.ends(), positions)) {
            return null;
        }
        awaited = new Awaited(now, ends);
        return before == null ? null : before.at();
    }

    private static boolean isReached(Map<TopicPartition, Long> ends, Map<TopicPartition, Long> positions) {
        return ends.entrySet().stream().allMatch(end -> positions.getOrDefault(end.getKey(), 0L) >= end.getValue());
    }

    private void fails(long now, String reason) {
        Long since = failingSince;
        if (since == null) {
            failingSince = now;
        } else if (!warned && now - since > (hasListened ? DeliveryRecord.TOLERATED : START).toNanos()) {
            warned = true;
            log.warn("Events are not delivered, and time-outs are suspended: {}", reason);
        }
    }

    private void succeeds() {
        failingSince = null;
        if (warned) {
            warned = false;
            log.info("Events are delivered again; time-outs start from now");
        }
    }

    @Override
    public void close() {
        task.stop();
        admins.close();
    }
}
