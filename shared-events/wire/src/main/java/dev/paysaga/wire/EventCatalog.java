package dev.paysaga.wire;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;

/** The events of a system, with their schemas, topics and keys. */
public interface EventCatalog {

    /**
     * The topic, key and headers of this event.
     *
     * @throws IllegalArgumentException if the event is not in this catalog
     */
    EventRoute route(SpecificRecord event);

    /** The schemas of all events that may be published to this topic. */
    Collection<Schema> schemasOf(String topic);

    /** The schemas of all topics. Without them, a record's {@code ce_type} is compared only with the events of its own topic. */
    default Collection<Schema> allSchemas() {
        return List.of();
    }

    /**
     * Whether systems other than the topic's owner may publish there. Their event ids are unique only together with their source, and
     * can equal ids of this catalog's own events. Their clocks can be wrong, so the broker sets the time of the records.
     */
    default boolean isOpen(String topic) {
        return false;
    }

    /** The {@code ce_source} of the one service that publishes to this topic; empty if there is no such service. */
    default Optional<String> senderOf(String topic) {
        return Optional.empty();
    }

    /**
     * Advice for a producer that has written to the topic of {@linkplain #senderOf another sender}: a sentence without its period.
     *
     * @param type the simple name of its event; empty if that is unknown
     */
    default Optional<String> requestInsteadOf(String type) {
        return Optional.empty();
    }

    /** The topic of a type of event. Only lists of handlers need this method. */
    default String topicOf(Class<?> type) {
        throw new UnsupportedOperationException(
                getClass().getName() + " must implement topicOf for a list of handlers");
    }

    /** Whether a list of handlers consumes this topic in the lane of compensations. */
    default boolean isCompensating(String topic) {
        return false;
    }

    /** The events for parked events and work orders. */
    default Operations operations() {
        return Operations.NONE;
    }
}
