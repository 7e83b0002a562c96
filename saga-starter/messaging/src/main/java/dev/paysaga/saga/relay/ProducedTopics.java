package dev.paysaga.saga.relay;

import dev.paysaga.wire.internal.TopicStates;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The topics that this service creates itself, {@code saga.produces}. The relay sends to them only after they exist. Otherwise a broker
 * with automatic topic creation would create them with its own number of partitions, and changing that later breaks the order of keys.
 * Requests of an admin client never create a topic.
 */
final class ProducedTopics {

    private static final Logger LOG = LoggerFactory.getLogger(ProducedTopics.class);

    private static final Duration RETRY_AFTER = Duration.ofMillis(200);

    private final Set<String> notFound = ConcurrentHashMap.newKeySet();
    private final Map<String, Object> kafka;

    /** @param kafka settings of a producer */
    ProducedTopics(Collection<String> topics, Map<String, Object> kafka) {
        this.notFound.addAll(topics);
        this.kafka = kafka;
    }

    /**
     * Waits without a limit until the topic exists, if this service creates it.
     *
     * @throws KafkaException if the relay ends meanwhile
     */
    void awaitCreated(String topic, CountDownLatch closed) {
        if (!notFound.contains(topic)) {
            return;
        }
        try (var states = new TopicStates(kafka)) {
            refresh(states);
            if (notFound.contains(topic)) {
                LOG.warn("The relay waits for topic {}, which this service has not created yet", topic);
            }
            while (notFound.contains(topic)) {
                if (closed.await(RETRY_AFTER.toMillis(), TimeUnit.MILLISECONDS)) {
                    throw new KafkaException("topic " + topic + " did not exist before the relay ended");
                }
                refresh(states);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new KafkaException("interrupted while waiting for topic " + topic, e);
        }
    }

    /** Looks up which topics exist, so that the first event need not wait for it. */
    void refresh() {
        if (notFound.isEmpty()) {
            return;
        }
        try (var states = new TopicStates(kafka)) {
            refresh(states);
        } catch (KafkaException e) {
            LOG.debug("Could not look up topics; the first event will do it", e);
        }
    }

    private void refresh(TopicStates states) {
        try {
            notFound.retainAll(states.missing(List.copyOf(notFound)));
        } catch (RetriableException e) {
            LOG.debug("Could not look up topics; this is retried", e);
        }
    }
}
