package dev.paysaga.saga.deadline;

import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.outbox.EventPublisher;
import dev.paysaga.saga.outbox.PreparedEvent;
import java.time.Duration;
import java.util.function.BiPredicate;
import org.springframework.context.ApplicationContext;
import org.springframework.util.Assert;

/**
 * Schedules events for this application's own {@code @EventHandler} methods, in the caller's transaction. Topic, key and name
 * identify a deadline.
 *
 * <p>A deadline takes effect once, in order with the other events of its topic and key. It fires only when all events from before
 * its time have been handled, and none with its key is parked. After an outage or a restart its time counts again, up to
 * {@code saga.deadlines.max-grace}.
 */
public final class Deadlines {
    private static final int LONGEST_NAME = 100;
    private static final Duration LONGEST_WAIT = Duration.ofDays(36_500);

    private final EventPublisher publisher;
    private final DeadlineStore store;
    private final BiPredicate<String, String> hasHandler;

    /** @param hasHandler takes a topic and an event type */
    Deadlines(EventPublisher publisher, DeadlineStore store, BiPredicate<String, String> hasHandler) {
        this.publisher = publisher;
        this.store = store;
        this.hasHandler = hasHandler;
    }

    /** Deadlines that never fire by themselves. They need no handler, because a slice test may lack its class. */
    public static Deadlines withoutOutbox(ApplicationContext context, DeadlineStore store) {
        return new Deadlines(
                EventPublisher.withoutOutbox(context, (topic, key, event, headers) -> {}),
                store,
                (topic, type) -> true);
    }

    /**
     * Schedules an event. If the deadline exists, it is moved, and its earlier event takes no effect.
     *
     * @param topic one of {@code saga.produces}
     * @param key a string, number or UUID; use the key of the awaited events
     * @param after counted from now; zero or less means as soon as possible
     * @throws IllegalStateException outside a transaction
     * @throws IllegalArgumentException if the event could not be published, or this application has no handler for it
     */
    public void schedule(String topic, Object key, String name, Duration after, Record event) {
        Assert.isTrue(after.compareTo(LONGEST_WAIT) <= 0, "A deadline can be at most 36,500 days ahead");
        var deadline = new Deadline(topic, checked(topic, key, name), name, after.isNegative() ? Duration.ZERO : after);
        PreparedEvent prepared = publisher.prepare(topic, key, event);
        Assert.isTrue(
                hasHandler.test(topic, prepared.type()),
                () -> "A deadline needs an @EventHandler in this application, and none takes " + prepared.type()
                        + " from " + topic);
        store.put(deadline, prepared);
    }

    /**
     * Cancels a deadline, also one that is due. If its handler is running, this waits for the outcome.
     *
     * @return false if there is no such deadline, or it has taken effect
     * @throws IllegalStateException outside a transaction
     */
    public boolean cancel(String topic, Object key, String name) {
        return store.remove(topic, checked(topic, key, name), name);
    }

    /** Returns the key as text. */
    private String checked(String topic, Object key, String name) {
        String text = publisher.check(topic, key);
        Assert.isTrue(
                StorableText.key(text).equals(text), "The key of a deadline must be text of at most 500 characters");
        Assert.isTrue(
                !name.isBlank()
                        && name.length() <= LONGEST_NAME
                        && StorableText.of(name).equals(name),
                "The name of a deadline must be text of 1 to 100 characters");
        return text;
    }
}
