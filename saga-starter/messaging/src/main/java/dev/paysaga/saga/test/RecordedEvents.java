package dev.paysaga.saga.test;

import dev.paysaga.saga.deadline.Deadline;
import dev.paysaga.saga.inbox.DirectDelivery;
import dev.paysaga.saga.outbox.EventSink;
import dev.paysaga.saga.test.RecordedDeadlines.Scheduled;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The events that the application has published or scheduled during the current test method. Inject it into a Spring test in which the library
 * is off: a slice, a test on H2, or one with {@code saga.enabled=false}.
 *
 * <p>An event is listed at once, so that a test with a transaction of its own sees it. A rollback removes it.
 */
public final class RecordedEvents implements EventSink {
    private final List<Published> events = new CopyOnWriteArrayList<>();
    private final DirectDelivery delivery;
    private final RecordedDeadlines deadlines;

    /**
     * @param event the record or Avro event
     * @param headers those that the application has set or inherited
     */
    public record Published(String topic, String key, Object event, Map<String, String> headers) {
        public Published(String topic, String key, Object event) {
            this(topic, key, event, Map.of());
        }
    }

    RecordedEvents(DirectDelivery delivery, RecordedDeadlines deadlines) {
        this.delivery = delivery;
        this.deadlines = deadlines;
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
        deliver(topic, key, event, Map.of());
    }

    /** As {@link #deliver(String, Object, Object)}, with headers that the publisher has set. */
    public void deliver(String topic, Object key, Object event, Map<String, String> headers) {
        delivery.deliver(topic, key.toString(), event, headers, () -> {});
    }

    /** Those that were neither canceled nor fired, in the order of scheduling. */
    public List<Deadline> deadlines() {
        return deadlines.pending().values().stream().map(Scheduled::deadline).toList();
    }

    /**
     * Removes a deadline, and {@linkplain #deliver(String, Object, Object) delivers} its event.
     *
     * @throws IllegalStateException if it is not scheduled
     */
    public void fire(String topic, Object key, String name) {
        String text = key.toString();
        Scheduled found = deadlines.pending().get(List.of(topic, text, name));
        if (found == null) {
            throw new IllegalStateException("The deadline " + name + " is not scheduled for the key " + key + " in "
                    + topic + ". These are: " + deadlines());
        }
        delivery.deliver(
                topic,
                text,
                found.event().source(),
                found.event().context(),
                () -> deadlines.remove(topic, text, name));
    }

    public void clear() {
        events.clear();
        deadlines.clear();
    }

    @Override
    public void accept(String topic, String key, Object event, Map<String, String> headers) {
        addUntilRollback(events, new Published(topic, key, event, headers));
    }

    @SuppressWarnings("ReferenceEquality") // another transaction may have added an equal element
    static <T> void addUntilRollback(List<T> list, T element) {
        list.add(element);
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int status) {
                    if (status != STATUS_COMMITTED) {
                        list.removeIf(any -> any == element);
                    }
                }
            });
        }
    }
}
