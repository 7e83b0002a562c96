package dev.paysaga.simulation;

import dev.paysaga.events.PaymentSaga;
import dev.paysaga.order.domain.CardProgress;
import dev.paysaga.order.domain.Decision;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.domain.PublishedHistory;
import dev.paysaga.order.domain.References;
import dev.paysaga.order.domain.Refund;
import dev.paysaga.order.domain.RestoredOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** Restores orders from their published events, in the steps of order-service's OrderRecovery. Tests override a step to remove a safeguard. */
class RecoveryRules {

    /** @param orders by id, each with the events that the recovery publishes for it */
    record Result(List<Decision> orders, List<SpecificRecord> contradictions) {}

    RestoredOrder<SpecificRecord> follow(Order stored, List<SpecificRecord> published) {
        return RestoredOrder.of(stored, published, event -> event);
    }

    Optional<References.Step> replaceAgain(Order earlier, List<Order> orders) {
        return PublishedHistory.replaceAgain(earlier, orders);
    }

    /** Whether the service consumes this event again. */
    boolean rereads(Object event) {
        return true;
    }

    final Result restore(List<Order> standby, List<SpecificRecord> published) {
        var byId = new TreeMap<UUID, Decision>();
        var contradictions = new ArrayList<SpecificRecord>();
        standby.forEach(order -> byId.put(order.orderId(), new Decision(order, List.of())));
        published.stream().collect(Collectors.groupingBy(PaymentSaga::orderId)).forEach((orderId, events) -> {
            Decision stored = Optional.ofNullable(byId.get(orderId))
                    .or(() -> PublishedHistory.placed(events))
                    .orElseThrow();
            RestoredOrder<SpecificRecord> restored = follow(stored.order(), events);
            byId.put(orderId, new Decision(restored.order(), restored.unpublished()));
            contradictions.addAll(restored.contradictions());
        });
        List<Order> followed = byId.values().stream().map(Decision::order).toList();
        for (Order order : followed) {
            replaceAgain(order, followed).ifPresent(step -> byId.put(order.orderId(), step.decision()));
        }
        return new Result(List.copyOf(byId.values()), contradictions);
    }

    /** Null if both have the same orders. The sequence of an order's refunds may differ. */
    static @Nullable String difference(List<Order> lost, List<Order> recovered) {
        for (Order before : lost) {
            Order after = recovered.stream()
                    .filter(order -> order.orderId().equals(before.orderId()))
                    .findFirst()
                    .orElseThrow();
            List<Part> parts = parts(after);
            for (Part part : parts(before)) {
                if (!parts.contains(part)) {
                    return "the " + before.status() + " order has lost its " + part.name();
                }
            }
        }
        return null;
    }

    private record Part(String name, @Nullable Object value) {}

    private static List<Part> parts(Order order) {
        CardProgress card = order.card();
        return List.of(
                new Part("status", order.status()),
                new Part("terms", order.terms()),
                new Part("reason", order.reason()),
                new Part("answers", order.acks()),
                new Part(
                        "refunds",
                        order.refunds().stream()
                                .sorted(Comparator.comparing(Refund::refundNo))
                                .toList()),
                new Part("payment page", card.actionUrl()),
                new Part("captures", card.captures()),
                new Part("captured amount", card.capturedAmount()),
                new Part("processing payment", card.processing()),
                new Part("instructions", card.instructions()),
                // An automatic capture publishes no event with this time, and does not need it.
                new Part("time to capture", order.status() == OrderStatus.AUTHORIZED ? card.captureBefore() : null),
                new Part("risk", order.risk()),
                new Part("balance", order.facts()),
                new Part("place among the attempts", order.attempt()));
    }
}
