package dev.paysaga.console.recording;

import dev.paysaga.events.PaymentSaga;
import dev.paysaga.reconciliation.PublishedEvent;
import dev.paysaga.saga.AccessCheck;
import java.util.List;
import java.util.Objects;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.listener.ConcurrentMessageListenerContainer;

/**
 * Consumes every topic and records its events. It reads headers only, so events with undecodable payloads are recorded, too, and
 * none has to be parked. Records without an event id are skipped.
 */
@Configuration(proxyBeanMethods = false)
class EventRecorder {

    @Bean
    static ConcurrentMessageListenerContainer<byte[], byte[]> eventRecorderContainer(
            Recorders recorders, ConsumerFactory<?, ?> consumers, EventStore store) {
        return recorders.container(
                consumers,
                EventStore.CONSUMER_GROUP,
                PaymentSaga.topics(),
                records -> store.insert(records.stream()
                        .map(PublishedEvent::of)
                        .filter(Objects::nonNull)
                        .toList()),
                store::forgetOffsets);
    }

    /** The starter checks only its own consumers. {@link OrderRecorder} reads some of the same topics. */
    @Bean
    static AccessCheck recorderAccess(ConsumerFactory<?, ?> consumers) {
        return AccessCheck.ofConsumers(
                consumers.getConfigurationProperties(),
                PaymentSaga.topics(),
                List.of(EventStore.CONSUMER_GROUP, OrderRecorder.GROUP));
    }
}
