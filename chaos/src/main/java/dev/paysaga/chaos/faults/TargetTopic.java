package dev.paysaga.chaos.faults;

import dev.paysaga.events.Topics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A topic that faults can hit.
 *
 * @param producer the service whose outbox fills it; null if clients write to it
 * @param consumer the service that a fault keeps from reading it. Other consumers keep running
 */
record TargetTopic(String name, @Nullable String producer, String consumer) {

    /** The order is part of each seed's schedule. */
    static final List<TargetTopic> ALL = List.of(
            new TargetTopic(Topics.ORDER_REQUESTS, null, "order"),
            new TargetTopic(Topics.ORDER_EVENTS, "order", "inventory"),
            new TargetTopic(Topics.ORDER_COMPENSATIONS, "order", "account"),
            new TargetTopic(Topics.INVENTORY_EVENTS, "inventory", "account"),
            new TargetTopic(Topics.INVENTORY_COMPENSATIONS, "inventory", "order"),
            new TargetTopic(Topics.ACCOUNT_EVENTS, "account", "order"),
            new TargetTopic(Topics.ACCOUNT_COMPENSATIONS, "account", "order"));

    static TargetTopic named(String name) {
        return ALL.stream()
                .filter(topic -> topic.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " is no target of faults"));
    }

    List<String> services() {
        return producer == null ? List.of(consumer) : List.of(producer, consumer);
    }
}
