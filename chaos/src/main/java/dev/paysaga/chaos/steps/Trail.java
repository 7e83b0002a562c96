package dev.paysaga.chaos.steps;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.reconciliation.ConsumerGroups;
import dev.paysaga.reconciliation.Difference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/** The events of some orders, oldest first, as the outboxes and inboxes show them. */
record Trail(List<Event> events, List<Receipt> receipts) {

    /** @param at when its transaction began */
    record Event(String id, String orderId, String service, String topic, String type, Instant at) {

        /** The consumer groups that must handle it. */
        List<String> groups() {
            return ConsumerGroups.handling(topic, type);
        }
    }

    /** A row of an inbox. */
    record Receipt(String eventId, String service, Instant at) {}

    static Trail read(Sessions sessions, List<String> orders) {
        var events = new ArrayList<Event>();
        var receipts = new ArrayList<Receipt>();
        for (String service : Databases.SERVICES) {
            events.addAll(sessions.list(
                    service,
                    "select id, aggregate_id, topic, event_type, created_at from outbox where aggregate_id = any(?::text[]) and tx >= (select tx from chaos_steps.reached where id = 0) order by seq",
                    row -> new Event(
                            row.getString(1),
                            row.getString(2),
                            service,
                            row.getString(3),
                            row.getString(4),
                            row.getTimestamp(5).toInstant()),
                    Sessions.array(orders.stream())));
        }
        events.sort(Comparator.comparing(Event::at));
        for (String service : Databases.SERVICES) {
            receipts.addAll(sessions.list(
                    service,
                    "select event_id, received_at from inbox where consumer = ? and event_id = any(?::uuid[])",
                    row -> new Receipt(
                            row.getString(1), service, row.getTimestamp(2).toInstant()),
                    service,
                    Sessions.array(events.stream().map(Event::id))));
        }
        return new Trail(events, receipts);
    }

    /** Waits, up to a limit, until no service has work for these orders. */
    static Trail awaitRest(Sessions sessions, List<String> orders) {
        Await.holds(Duration.ofSeconds(20), () -> {
            Trail before = read(sessions, orders);
            return before.isHandled()
                    && sessions.texts(
                                    "account",
                                    "select order_id from card_payments where order_id = any(?::uuid[]) and (due_at <= now() or turn is not null)",
                                    Sessions.array(orders.stream()))
                            .isEmpty()
                    && before.events.equals(read(sessions, orders).events);
        });
        return read(sessions, orders);
    }

    static String serviceOf(String group) {
        return group.substring(0, group.indexOf('.'));
    }

    /** The services that have yet to handle this event. */
    List<String> awaited(Event event) {
        return event.groups().stream()
                .map(Trail::serviceOf)
                .filter(service -> receipts.stream()
                        .noneMatch(receipt -> receipt.eventId().equals(event.id())
                                && receipt.service().equals(service)))
                .toList();
    }

    boolean isHandled() {
        return events.stream().allMatch(event -> awaited(event).isEmpty());
    }

    /** Whether the transaction that wrote this event has handled another one. */
    boolean isReaction(Event event) {
        return receipts.stream()
                .anyMatch(receipt -> receipt.service().equals(event.service())
                        && receipt.at().equals(event.at()));
    }

    /** An event's id is derived from its cause. So an id occurs twice if the cause was handled twice, even if that has changed nothing else. */
    List<Difference> differences(Predicate<Event> inKafka) {
        var found = new ArrayList<Difference>();
        var ids = new HashSet<String>();
        for (Event event : events) {
            String name = event.type() + " " + event.id();
            if (!ids.add(event.id())) {
                found.add(new Difference(
                        "handled-twice", event.orderId(), event.service() + " has written " + name + " again"));
            } else if (!inKafka.test(event)) {
                found.add(new Difference("event-lost", event.orderId(), "Kafka lacks " + name));
            } else if (!awaited(event).isEmpty()) {
                found.add(new Difference(
                        "event-lost",
                        event.orderId(),
                        name + " is not in the inbox of " + String.join(" and ", awaited(event))));
            }
        }
        return found;
    }
}
