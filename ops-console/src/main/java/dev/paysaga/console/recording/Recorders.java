package dev.paysaga.console.recording;

import dev.paysaga.saga.inbox.kafka.IdlePartitions;
import dev.paysaga.saga.inbox.kafka.RecordingConsumers;
import dev.paysaga.saga.recovery.TopicReader;
import dev.paysaga.wire.internal.RecordSizes;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.springframework.context.event.EventListener;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.event.ListenerContainerPartitionIdleEvent;
import org.springframework.kafka.listener.BatchMessageListener;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.ContainerProperties.AckMode;
import org.springframework.stereotype.Component;

/** Makes the consumers that write topics into the console's database. */
@Component
public class Recorders {

    /** Without this a container stops permanently when Kafka rejects its login or an ACL is missing. */
    private static final Duration AUTHORIZATION_RETRY = Duration.ofSeconds(5);

    /** One second of events at 700 orders per second. */
    private static final int MAX_POLL_RECORDS = 5_000;

    /**
     * The pause after a poll that was not full. No order waits for the console, so it does not follow the {@code Pacer}'s rule: its short
     * pauses at low load would double the console's CPU time.
     */
    private static final Duration BETWEEN_POLLS = Duration.ofMillis(100);

    /** Not with each poll, which would wait for the broker. After a crash, records are read again and change nothing. */
    private static final Duration COMMIT_INTERVAL = Duration.ofMillis(500);

    /** As for the lanes of a service: an idle consumer fetches less often than by default. */
    private static final int FETCH_MAX_WAIT_MS = 1_750;

    /** An idle consumer commits its last offsets after this time. */
    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);

    private final Map<String, IdlePartitions> idle = new ConcurrentHashMap<>();
    private final List<Recorder> recorders = new CopyOnWriteArrayList<>();

    private final RecordingConsumers containers;
    private final OtherSenders otherSenders;

    Recorders(RecordingConsumers containers, OtherSenders otherSenders) {
        this.otherSenders = otherSenders;
        this.containers = containers;
    }

    private record Recorder(
            Map<String, Object> settings, Collection<String> topics, BatchMessageListener<byte[], byte[]> action) {}

    /** Records all events from this time on again. The consumer groups stay where they are. */
    public void readAgain(Instant since) {
        for (Recorder recorder : recorders) {
            try (var reader = new TopicReader(recorder.settings())) {
                reader.read(recorder.topics(), since, poll -> recorder.action().onMessage(otherSenders.screen(poll)));
            }
        }
    }

    /**
     * Commits the position behind a transaction marker at the end of a partition. Otherwise reconciliation would wait for an
     * offset that no record has.
     */
    @EventListener
    void commitPosition(ListenerContainerPartitionIdleEvent event) {
        IdlePartitions ofGroup = idle.get(event.getConsumer().groupMetadata().groupId());
        if (ofGroup != null) {
            ofGroup.commit(event);
        }
    }

    /**
     * A consumer that starts with the earliest record, and skips none.
     *
     * @param topicReplaced is called with a topic that uses its offsets again
     */
    ConcurrentMessageListenerContainer<byte[], byte[]> container(
            ConsumerFactory<?, ?> consumers,
            String group,
            Collection<String> topics,
            BatchMessageListener<byte[], byte[]> action,
            Consumer<String> topicReplaced) {
        Map<String, Object> settings = new HashMap<>(consumers.getConfigurationProperties());
        settings.putIfAbsent(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, FETCH_MAX_WAIT_MS);
        settings.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, MAX_POLL_RECORDS);
        recorders.add(new Recorder(settings, topics, action));
        var properties = new ContainerProperties(topics.toArray(String[]::new));
        properties.setGroupId(group);
        properties.setAckMode(AckMode.TIME);
        properties.setAckTime(COMMIT_INTERVAL.toMillis());
        properties.setPollTimeout(POLL_TIMEOUT.toMillis());
        properties.setMissingTopicsFatal(false);
        properties.setAuthExceptionRetryInterval(AUTHORIZATION_RETRY);
        idle.computeIfAbsent(group, any -> new IdlePartitions()).watch(properties, poll -> {
            action.onMessage(otherSenders.screen(poll));
            if (poll.size() < MAX_POLL_RECORDS
                    && poll.stream().mapToLong(RecordSizes::of).sum() < RecordSizes.LARGEST) {
                LockSupport.parkNanos(BETWEEN_POLLS.toNanos());
            }
        });
        var container = containers.container(settings, properties, topicReplaced);
        container.setBeanName(group);
        return container;
    }
}
