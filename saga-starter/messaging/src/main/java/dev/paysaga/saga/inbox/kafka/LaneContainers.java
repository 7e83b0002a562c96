package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.batching.Pacer;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.saga.inbox.Lane;
import dev.paysaga.saga.inbox.Participant;
import dev.paysaga.saga.inbox.internal.Gaps;
import dev.paysaga.saga.inbox.kafka.ConsumerLifecycle.LaneContainer;
import dev.paysaga.saga.inbox.keys.Handlers;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.MicrometerConsumerListener;
import org.springframework.kafka.event.ConsumerRetryAuthEvent;
import org.springframework.kafka.event.ConsumerRetryAuthSuccessfulEvent;
import org.springframework.kafka.event.ListenerContainerIdleEvent;
import org.springframework.kafka.event.ListenerContainerPartitionIdleEvent;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.ContainerProperties.AckMode;

/**
 * The listener containers of a service, one for each lane that has topics. {@link ConsumerLifecycle} starts them.
 *
 * @param topics of all containers
 * @param catchUp must run before they start; null if consumers are disabled
 */
record LaneContainers(
        List<LaneContainer> containers,
        Set<String> topics,
        @Nullable CatchUp catchUp) {

    static final LaneContainers NONE = new LaneContainers(List.of(), Set.of(), null);

    /**
     * The broker answers an empty fetch after this time; it answers at once when there is an event. A longer one would delay the end of
     * a consumer, whose last request waits behind the fetch. The chaos tests rely on less than two seconds.
     */
    private static final String FETCH_MAX_WAIT_MS = "1750";

    /** The first fetch of partitions that were taken over waits, too. */
    private static final String TAKEOVER_FETCH_MAX_WAIT_MS = "1000";

    /** An idle consumer commits its last offsets after this time. Deadlines wait for that. */
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The group's offsets are committed this often, and not with each poll, which would wait for the broker. So are the positions of
     * {@link HandlerPartitions} in the database. The inbox drops the events that are read again after a crash.
     */
    private static final Duration COMMIT_INTERVAL = Duration.ofMillis(500);

    /** A shutdown waits this long for the current poll. A longer one is rolled back, and another replica processes it. */
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(6);

    /** Without this a container stops for good when an authorization is missing. */
    private static final Duration AUTHORIZATION_RETRY = Duration.ofSeconds(5);

    /** An idle lane compares its offsets with the database this often, since the database may have been restored. */
    private static final Duration COMPARISON_INTERVAL = Duration.ofSeconds(5);

    private static final Duration BUSY_COMPARISON_INTERVAL = Duration.ofMinutes(1);

    /**
     * @param databaseReplaced called if the database lacks offsets that it had confirmed
     * @param consumerSettings of the application's Kafka consumers
     */
    static LaneContainers of(
            SagaProperties properties,
            TakeoverProperties takeover,
            Participant<?> participant,
            InboxProcessor processor,
            @Nullable Handlers handlers,
            CompensationLimit limit,
            Gaps gaps,
            JdbcOperations jdbc,
            Runnable databaseReplaced,
            Map<String, Object> consumerSettings,
            MeterRegistry meters) {
        var containers = new ArrayList<LaneContainer>();
        var topics = new HashSet<String>();
        var groups = new ArrayList<CatchUp.Group>();
        for (Lane lane : Lane.values()) {
            Set<String> ofLane = participant.topics().getOrDefault(lane, Set.of());
            topics.addAll(ofLane);
            if (!ofLane.isEmpty()) {
                Gaps.Watch watch = gaps.watch(
                        group(properties, lane), ofLane, records -> lane.run(() -> processor.process(records)), null);
                var positions = new LanePositions(jdbc, group(properties, lane));
                Counter readAgain = readAgain(lane, meters);
                HandlerPartitions handled = handlers == null || Collections.disjoint(ofLane, handlers.topics())
                        ? null
                        : new HandlerPartitions(handlers.topics(), handlers.threads(), positions);
                var progress = new LaneProgress(
                        lane,
                        watch,
                        positions,
                        BUSY_COMPARISON_INTERVAL,
                        databaseReplaced,
                        readAgain::increment,
                        handled == null ? LaneProgress.Unfinished.NONE : handled);
                groups.add(new CatchUp.Group(ofLane, watch, positions, readAgain::increment));
                int maxPollRecords = properties.consumer().maxPollRecords();
                int maxPoll = lane == Lane.COMPENSATION ? limit.limitPoll(maxPollRecords) : maxPollRecords;
                var listener = new LaneListener(lane, processor, handled, limit, progress, watch, new Pacer(maxPoll));
                Gauge.builder("paysaga.lane.stuck", listener, LaneListener::stuckSeconds)
                        .description("How long a lane has made no progress; 0 while it does")
                        .baseUnit("seconds")
                        .tag("lane", name(lane))
                        .register(meters);
                var settings = new ContainerProperties(ofLane.toArray(String[]::new));
                settings.setIdleEventInterval(COMPARISON_INTERVAL.toMillis());
                settings.setIdleBeforeDataMultiplier(1);
                var consumers = consumers(group(properties, lane), maxPoll, takeover, consumerSettings, meters);
                consumers.setKeyDeserializer(listener.metadata);
                var session = new ShortSession(consumers, takeover, consumerSettings);
                containers.add(new LaneContainer(
                        lane,
                        listener,
                        session,
                        container(properties, lane, listener, settings, consumers, progress, session, handled)));
            }
        }
        var catchUp = new CatchUp(
                processor, groups, consumerSettings, properties.consumer().maxPollRecords());
        return new LaneContainers(List.copyOf(containers), Set.copyOf(topics), catchUp);
    }

    void catchUpWithGroups() {
        if (catchUp != null) {
            catchUp.toGroupOffsets();
        }
    }

    /** Whether all lanes run, and none waits for events that Kafka has lost. */
    boolean areConsuming() {
        return containers.stream()
                .allMatch(
                        lane -> lane.container().isRunning() && !lane.listener().waitsForLostEvents());
    }

    private static Counter readAgain(Lane lane, MeterRegistry meters) {
        return Counter.builder("paysaga.lane.read.again")
                .description("Events that a lane read again because its database, restored from a backup, lacked them")
                .tag("lane", name(lane))
                .register(meters);
    }

    static String group(SagaProperties properties, Lane lane) {
        return properties.serviceName() + "." + name(lane);
    }

    private static String name(Lane lane) {
        return lane.name().toLowerCase(Locale.ROOT);
    }

    private static ConcurrentMessageListenerContainer<byte[], byte[]> container(
            SagaProperties properties,
            Lane lane,
            LaneListener listener,
            ContainerProperties settings,
            ConsumerFactory<byte[], byte[]> consumers,
            LaneProgress progress,
            ShortSession session,
            @Nullable HandlerPartitions handled) {
        String group = group(properties, lane);
        settings.setGroupId(group);
        settings.setPollTimeout(POLL_TIMEOUT.toMillis());
        settings.setShutdownTimeout(SHUTDOWN_TIMEOUT.toMillis());
        settings.setMissingTopicsFatal(false);
        settings.setAuthExceptionRetryInterval(AUTHORIZATION_RETRY);
        var idle = new IdlePartitions();
        PlacedContainers.BeforePoll beforePoll = consumer -> {};
        if (handled == null) {
            settings.setAckMode(AckMode.TIME);
            settings.setAckTime(COMMIT_INTERVAL.toMillis());
            idle.watch(settings, listener);
        } else {
            settings.setAckMode(AckMode.MANUAL);
            settings.setMessageListener(listener);
            beforePoll = new HandlerPolls(handled, progress, COMMIT_INTERVAL);
        }
        var container = PlacedContainers.of(
                consumers, settings, progress, beforePoll, properties.consumer(), session::recordRefusal);
        container.setApplicationEventPublisher(event -> {
            if (event instanceof ListenerContainerPartitionIdleEvent partition) {
                idle.commit(partition);
            } else if (event instanceof ListenerContainerIdleEvent all && all.getTopicPartitions() != null) {
                listener.onIdle(all.getConsumer(), all.getTopicPartitions());
            } else if (event instanceof ConsumerRetryAuthEvent refused) {
                listener.stopped("Kafka refuses it: " + refused.getReason() + " failed");
            } else if (event instanceof ConsumerRetryAuthSuccessfulEvent) {
                listener.started();
            }
        });
        container.setBeanName(group);
        container.setConcurrency(properties.consumer().concurrency());
        return container;
    }

    private static DefaultKafkaConsumerFactory<byte[], byte[]> consumers(
            String group,
            int maxPollRecords,
            TakeoverProperties takeover,
            Map<String, Object> consumerSettings,
            MeterRegistry meters) {
        Map<String, Object> settings = PlacedContainers.settings(consumerSettings);
        ShortSession.addUsualTimeout(settings);
        settings.putIfAbsent(
                ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG,
                takeover.expectsTakeover() ? TAKEOVER_FETCH_MAX_WAIT_MS : FETCH_MAX_WAIT_MS);
        settings.put(ConsumerConfig.CLIENT_ID_CONFIG, group);
        settings.put(ConsumerConfig.GROUP_ID_CONFIG, group);
        settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, maxPollRecords);
        var consumers = new DefaultKafkaConsumerFactory<byte[], byte[]>(settings);
        consumers.addListener(new MicrometerConsumerListener<>(meters));
        return consumers;
    }
}
