package dev.paysaga.simulation;

import dev.paysaga.order.domain.Order;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** How far order-service's database is in an {@link OrderFailover}. */
sealed interface Replication {

    /** Nothing is lost: before the standby falls behind, and after the recovery. */
    enum Complete implements Replication {
        IN_SYNC,
        RECOVERED
    }

    /** @param caused the type and position of each event that it has published. With the cause, they make up an event's id */
    record Consumed(UUID orderId, Object event, Set<String> caused) {

        /** Kafka keeps the order of events only for one key in one topic. */
        static String queue(UUID orderId, String topic) {
            return orderId + "/" + topic;
        }

        String queue() {
            return queue(orderId, ServiceRole.CATALOG.topicOf(event.getClass()));
        }
    }

    /**
     * @param standby the orders when it fell behind
     * @param published since then
     * @param consumed since then
     * @param stalled the topics that no longer get the committed events
     */
    record Lagging(List<Order> standby, List<SpecificRecord> published, List<Consumed> consumed, Set<String> stalled)
            implements Replication {

        Lagging publishing(List<?> events) {
            var all = new ArrayList<>(published);
            events.forEach(event -> all.add((SpecificRecord) event));
            return new Lagging(standby, List.copyOf(all), consumed, stalled);
        }

        Lagging consuming(Consumed event) {
            return new Lagging(standby, published, with(consumed, event), stalled);
        }

        Lagging stalling(String topic) {
            var all = new HashSet<>(stalled);
            all.add(topic);
            return new Lagging(standby, published, consumed, Set.copyOf(all));
        }

        boolean publishes(Object event) {
            return !stalled.contains(ServiceRole.CATALOG.topicOf(event.getClass()));
        }
    }

    /**
     * @param backlog the events to consume before requests and time-outs continue
     * @param expected the orders of the lost database; null if the result may differ, because of unpublished or new events
     */
    record CatchingUp(List<Consumed> backlog, @Nullable List<Order> expected) implements Replication {

        @Nullable
        Consumed first(String queue) {
            return backlog.stream()
                    .filter(event -> event.queue().equals(queue))
                    .findFirst()
                    .orElse(null);
        }

        CatchingUp without(Consumed event) {
            var rest = new ArrayList<>(backlog);
            rest.remove(event);
            return new CatchingUp(List.copyOf(rest), expected);
        }

        CatchingUp followedBy(Consumed event) {
            return new CatchingUp(with(backlog, event), null);
        }
    }

    /** The recovery has gone wrong, which an invariant reports. */
    record Failed(String reason) implements Replication {}

    /** The stable sort drops the order between queues, so that fewer worlds differ. */
    private static List<Consumed> with(List<Consumed> events, Consumed event) {
        var all = new ArrayList<>(events);
        all.add(event);
        all.sort(Comparator.comparing(consumed -> consumed.queue()));
        return List.copyOf(all);
    }
}
