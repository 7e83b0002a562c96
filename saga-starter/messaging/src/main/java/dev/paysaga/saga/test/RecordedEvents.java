package dev.paysaga.saga.test;

import dev.paysaga.saga.inbox.DirectDelivery;
import dev.paysaga.saga.outbox.EventSink;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The events that the application has published during the current test method. Inject it into a Spring test in which the library
 * is off: a slice, a test on H2, or one with {@code saga.enabled=false}.
 *
 * <p>An event is listed at once, so that a test with a transaction of its own sees it. A rollback removes it.
 */
public final class RecordedEvents implements EventSink {
    private final List<Published> events = new CopyOnWriteArrayList<>();
    private final DirectDelivery delivery;

    /** @param event the record or Avro event */
    public record Published(String topic, String key, Object event) {}

    RecordedEvents(DirectDelivery delivery) {
        this.delivery = delivery;
    }

    /** In the order of publishing. */
    public List<Published> all() {
        return List.copyOf(events);
    }

    public <T> List<T> ofType(Class<T> type) {
        return events.stream()
                .map(Published::event)
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    /**
     * Calls the {@code @EventHandler} for this topic and type with a copy that is read from JSON. It runs on this thread, in the
     * test's transaction or a new one. There is no inbox and no retry, so its exception reaches the test.
     *
     * @throws IllegalStateException if the context has no such handler, or if it is invalid
     */
    public void deliver(String topic, Object key, Object event) {
        delivery.deliver(topic, key.toString(), event);
    }

    public void clear() {
        events.clear();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // another transaction may have published an equal event
    public void accept(String topic, String key, Object event) {
        var published = new Published(topic, key, event);
        events.add(published);
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    if (status != STATUS_COMMITTED) {
                        events.removeIf(any -> any == published);
                    }
                }
            });
        }
    }
}
