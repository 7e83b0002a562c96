package dev.paysaga.reconciliation;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.TopicPartition;

/** The events in the topics. */
public interface EventLog {

    /** The current end offsets and committed offsets. */
    Progress progress();

    /**
     * All events of a window that have been published by now. One that was published again may occur once for each position.
     * {@link PublishedEvent#PUBLIC_TOPICS} are left out: no rule covers them, and their ids can put any number into one window.
     */
    Collection<PublishedEvent> read(Window window);

    /**
     * As {@link #read(Window)}, but a log that lags behind the topics need not catch up if it already has these events.
     *
     * @param expected all events that the statements mention. Any other event has had no effect on them
     */
    default Collection<PublishedEvent> read(Window window, Set<UUID> expected) {
        return read(window);
    }

    /**
     * End offsets and committed offsets at one moment.
     *
     * @param ends the offset after the last record, by partition
     * @param done the committed offsets, by consumer group and partition
     */
    record Progress(Map<TopicPartition, Long> ends, Map<String, Map<TopicPartition, Long>> done) {

        /** Whether the event was already in its topic. */
        boolean contained(PublishedEvent event) {
            return event.offset() < ends.getOrDefault(event.partition(), 0L);
        }

        /** Whether the group had committed it. */
        boolean hadHandled(String group, PublishedEvent event) {
            return event.offset() < done.getOrDefault(group, Map.of()).getOrDefault(event.partition(), 0L);
        }
    }
}
