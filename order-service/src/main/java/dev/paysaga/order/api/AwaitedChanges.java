package dev.paysaga.order.api;

import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.domain.RefundStatus;
import dev.paysaga.order.store.OrderQueries;
import dev.paysaga.order.store.StoredOrder;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Waits for the outcome of a cancellation, capture, refund or payment in another way that was accepted. */
@Component
final class AwaitedChanges {

    private static final Pattern PATH = Pattern.compile("/v1/orders/[^/]+/(cancel|captures|refunds|paid-another-way)");

    private final OrderOutcomeWaiter waiter;
    private final OrderQueries queries;

    AwaitedChanges(OrderOutcomeWaiter waiter, OrderQueries queries) {
        this.waiter = waiter;
        this.queries = queries;
    }

    static boolean covers(String path) {
        return PATH.matcher(path).matches();
    }

    /**
     * @param accepted the body of the 202, which may be a replay
     * @return the same view in its present state; empty if a failover has lost it
     */
    Optional<?> await(String path, JsonNode accepted, Duration atMost) {
        UUID orderId = UUID.fromString(accepted.path("orderId").asString());
        Matcher change = PATH.matcher(path);
        return switch (change.matches() ? change.group(1) : "") {
            // A processing payment takes days.
            case "cancel" ->
                await(
                                orderId,
                                atMost,
                                order -> order.status() == OrderStatus.CANCELING
                                        && !order.card().processing())
                        .map(OrderView::of);
            case "captures" ->
                await(
                                orderId,
                                atMost,
                                order -> order.status() == OrderStatus.CAPTURING
                                        || order.status() == OrderStatus.CONFIRMED)
                        .map(OrderView::of);
            case "paid-another-way" ->
                await(orderId, atMost, order -> order.reason() == null).map(OrderView::of);
            case "refunds" -> awaitRefund(orderId, accepted.path("refundNo").asString(), atMost);
            default -> throw new IllegalArgumentException(path + " changes no order");
        };
    }

    private Optional<RefundView> awaitRefund(UUID orderId, String refundNo, Duration atMost) {
        Predicate<StoredOrder> requested =
                order -> queries.refund(orderId, refundNo, order.terms().merchantId())
                        .filter(stored -> stored.refund().status() == RefundStatus.REQUESTED)
                        .isPresent();
        return await(orderId, atMost, requested)
                .flatMap(
                        order -> queries.refund(orderId, refundNo, order.terms().merchantId()))
                .map(RefundView::of);
    }

    private Optional<StoredOrder> await(UUID orderId, Duration atMost, Predicate<StoredOrder> inProgress) {
        long end = System.nanoTime() + atMost.toNanos();
        Optional<StoredOrder> order = queries.find(orderId);
        while (order.filter(inProgress).isPresent()
                && waiter.awaitChange(
                        orderId, order.orElseThrow().version(), Duration.ofNanos(end - System.nanoTime()))) {
            order = queries.find(orderId);
        }
        return order;
    }
}
