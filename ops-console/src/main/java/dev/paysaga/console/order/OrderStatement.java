package dev.paysaga.console.order;

import dev.paysaga.console.client.Reply;
import dev.paysaga.reconciliation.OrderEvent;
import dev.paysaga.reconciliation.PublishedEvent;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What all services have stored about one order.
 *
 * @param parts the complete responses
 * @param missing services that did not answer, with the reason
 * @param published the order's events that the console has recorded
 */
public record OrderStatement(
        UUID orderId, List<Reply<OrderRows>> parts, List<Reply<?>> missing, List<PublishedEvent> published) {

    /** The section that says whether there are work orders or parked events about the order. */
    public static final String DECISIONS = "decisions";

    private <T> Stream<T> rows(String service, Function<OrderRows, List<T>> section) {
        return parts.stream()
                .filter(part -> part.service().equals(service))
                .flatMap(part -> section.apply(Objects.requireNonNull(part.value())).stream());
    }

    /** Null if order-service does not know the order, or is unavailable. */
    public @Nullable OrderItem item() {
        return rows("order", OrderRows::orders)
                .findFirst()
                .map(order -> new OrderItem(order, refunds()))
                .orElse(null);
    }

    public List<OrderRows.Refund> refunds() {
        return rows("order", OrderRows::refunds).toList();
    }

    public List<OrderRows.Reservation> reservations() {
        return rows("inventory", OrderRows::reservations).toList();
    }

    public List<CardPaymentItem> cardPayments() {
        return rows("account", OrderRows::cardPayments).toList();
    }

    /** The order's transfers, oldest first. Within one transaction a hold precedes its capture or void. */
    public List<OrderRows.Transfer> transfers() {
        return rows("account", OrderRows::transfers)
                .sorted(Comparator.comparing(OrderRows.Transfer::createdAt)
                        .thenComparing(row -> !row.kind().equals("HOLD")))
                .toList();
    }

    /** Oldest first. */
    public List<OrderRows.Notification> notifications() {
        return Stream.concat(
                        rows("notification", OrderRows::notifications),
                        rows("notification", OrderRows::cardNotifications))
                .sorted(Comparator.comparing(OrderRows.Notification::recordedAt))
                .toList();
    }

    /** The calls to the provider, in the order in which they were first sent. */
    public List<CardPaymentItem.Call> calls() {
        return rows("account", OrderRows::providerCalls)
                .sorted(Comparator.comparing(call -> Objects.requireNonNullElse(call.firstSentAt(), Instant.MAX)))
                .toList();
    }

    boolean hasOpenCall() {
        return calls().stream().anyMatch(CardPaymentItem.Call::open);
    }

    /** Whether to ask a service for its work orders or parked events about the order. */
    boolean mayHave(String service, Predicate<OrderRows.Decisions> what) {
        return missing.stream().noneMatch(reply -> reply.service().equals(service))
                && rows(service, OrderRows::decisions).allMatch(what);
    }

    /** The recorded events and those in the services' outboxes, by time. */
    public List<OrderEvent> events() {
        List<String> services = parts.stream().map(Reply::service).distinct().toList();
        var handled = new HashMap<UUID, Map<String, Instant>>();
        services.stream()
                .flatMap(service -> rows(service, OrderRows::inbox))
                .forEach(row -> handled.computeIfAbsent(row.eventId(), any -> new HashMap<>())
                        .put(row.consumer(), row.receivedAt()));
        var events = new TreeMap<UUID, OrderEvent>();
        for (PublishedEvent event : published) {
            Map<String, Instant> by = handled.getOrDefault(event.id(), Map.of());
            events.put(
                    event.id(),
                    new OrderEvent(event.id(), event.topic(), event.type(), event.service(), event.time(), true, by));
        }
        for (String service : services) {
            rows(service, OrderRows::outbox)
                    .filter(row -> orderId.toString().equals(row.key()))
                    .forEach(row -> {
                        Map<String, Instant> by = handled.getOrDefault(row.id(), Map.of());
                        // A service tells only every now and then how far its relay is. What others have handled is
                        // published.
                        boolean sent = row.relayed() || !by.isEmpty();
                        events.putIfAbsent(
                                row.id(),
                                new OrderEvent(row.id(), row.topic(), row.type(), service, row.createdAt(), sent, by));
                    });
        }
        return events.values().stream().sorted(OrderEvent.BY_TIME).toList();
    }
}
