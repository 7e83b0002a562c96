package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.SagaProperties;
import dev.paysaga.wire.internal.BoundedPolls;
import dev.paysaga.wire.internal.MergedRecords;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.BatchInterceptor;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;
import org.springframework.kafka.listener.ContainerProperties;

/** Makes listener containers whose consumers read only where their {@link LaneProgress} puts them. */
final class PlacedContainers {

    /** With Kafka's five minutes, a producer could write to a new partition for that long before it is read. */
    private static final String METADATA_MAX_AGE_MS = "5000";

    /** Runs on the consumer's thread, after its partitions have been placed. */
    interface BeforePoll {
        void run(Consumer<?, ?> consumer);
    }

    private PlacedContainers() {}

    /** The application's settings, with those that such a consumer needs. */
    static Map<String, Object> settings(Map<String, Object> ofApplication) {
        Map<String, Object> settings = MergedRecords.strict(ofApplication);
        settings.putIfAbsent(ConsumerConfig.METADATA_MAX_AGE_CONFIG, METADATA_MAX_AGE_MS);
        // With Kafka 5's default protocol (KIP-1274), a takeover waits for the broker's session of 45 s.
        settings.putIfAbsent(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic");
        return settings;
    }

    /**
     * @param consumers with the {@link #settings}
     * @param endsWithRestart whether the container's owner restarts it after this failure of a poll, which is then not logged
     */
    static ConcurrentMessageListenerContainer<byte[], byte[]> of(
            ConsumerFactory<byte[], byte[]> consumers,
            ContainerProperties properties,
            LaneProgress progress,
            BeforePoll beforePoll,
            SagaProperties.Consumer backOff,
            Predicate<Exception> endsWithRestart) {
        consumers.addPostProcessor(consumer -> BoundedPolls.of(consumer, consumers.getConfigurationProperties()));
        properties.setConsumerRebalanceListener(progress);
        var container = new ConcurrentMessageListenerContainer<>(consumers, properties);
        var retry = new BlockingRetry(backOff.firstBackOff(), backOff.maxBackOff(), progress, endsWithRestart);
        container.setCommonErrorHandler(retry);
        container.setBatchInterceptor(new BatchInterceptor<>() {
            /** Spring calls this before each poll. */
            @Override
            public void setupThreadState(Consumer<?, ?> consumer) {
                progress.beforePoll(consumer);
                beforePoll.run(consumer);
            }

            @Override
            public ConsumerRecords<byte[], byte[]> intercept(
                    ConsumerRecords<byte[], byte[]> records, Consumer<byte[], byte[]> consumer) {
                return records;
            }

            @Override
            public void success(ConsumerRecords<byte[], byte[]> records, Consumer<byte[], byte[]> consumer) {
                retry.clearThreadState();
            }
        });
        return container;
    }
}
