package dev.paysaga.reconciliation;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * An event of one order, and how far it has come.
 *
 * @param service that announced it, such as {@code order}
 * @param at when it was announced
 * @param isPublished whether it is in its topic; otherwise it waits in the outbox of its service
 * @param handledBy when other services handled it, by service
 */
public record OrderEvent(
        UUID id,
        String topic,
        String type,
        String service,
        Instant at,
        boolean isPublished,
        Map<String, Instant> handledBy) {

    /** In the order in which they were announced. */
    public static final Comparator<OrderEvent> BY_TIME =
            Comparator.comparing(OrderEvent::at).thenComparing(OrderEvent::id);

    public OrderEvent {
        handledBy = Map.copyOf(handledBy);
    }

    /** The services that must handle this event and have not yet. An order never waits for an alarm to operators. */
    public List<String> unhandledBy() {
        return ConsumerGroups.handling(topic, type).stream()
                .filter(group -> !ConsumerGroups.mayHaveSkipped(group, type))
                .map(ConsumerGroups::service)
                .filter(consumer -> !topic.equals("ops.events") && !handledBy.containsKey(consumer))
                .toList();
    }
}
