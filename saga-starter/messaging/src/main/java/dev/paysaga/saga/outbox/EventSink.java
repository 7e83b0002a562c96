package dev.paysaga.saga.outbox;

import java.util.Map;

/** Receives the events of an {@link EventPublisher} that has no outbox. */
@FunctionalInterface
public interface EventSink {
    /** Called in the publisher's transaction, if the application has transactions. */
    void accept(String topic, String key, Object event, Map<String, String> headers);
}
