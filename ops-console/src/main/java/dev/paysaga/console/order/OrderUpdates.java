package dev.paysaga.console.order;

import dev.paysaga.console.client.Operator;
import dev.paysaga.console.client.OpsToken;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.page.Query;
import dev.paysaga.console.recording.OrderIndex;
import dev.paysaga.console.recording.SeenOrder;
import dev.paysaga.console.recording.domain.OrderFigures;
import dev.paysaga.saga.PeriodicTask;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/**
 * Reads from order-service what the index cannot tell from events: the orders from before the console, and the state and amounts after
 * a refund, dispute or review.
 */
@Component
record OrderUpdates(OrderIndex index, ServiceClient services) {

    private static final String ORDER = "order";
    private static final int PAGES_PER_RUN = 20;

    /** The limit of order-service's search. */
    private static final int AT_ONCE = 100;

    @Bean
    PeriodicTask orderBackfillTask(OpsToken token) {
        return PeriodicTask.polling("order-backfill", Duration.ofSeconds(10), () -> backfill(token));
    }

    @Bean
    PeriodicTask orderUpdateTask(OpsToken token) {
        return PeriodicTask.polling("order-updates", Duration.ofSeconds(1), () -> update(token));
    }

    /** While order-service is unavailable, the list says that it is incomplete. */
    void backfill(Supplier<String> token) {
        for (int pages = 0; pages < PAGES_PER_RUN && services.services().contains(ORDER); pages++) {
            OrderIndex.Backfill progress = index.backfill();
            String path = "v1/order-summaries" + new Query().with("after", progress.before());
            OrderSummary.Page page = progress.complete()
                    ? null
                    : services.getSlowly(ORDER, path, OrderSummary.Page.class, token.get())
                            .value();
            if (page == null || !page.hasBalances()) {
                return;
            }
            index.fill(progress, page.listed());
        }
    }

    /** While order-service is unavailable, these orders stay due. */
    void update(Supplier<String> token) {
        for (int pages = 0; pages < PAGES_PER_RUN && services.services().contains(ORDER); pages++) {
            List<OrderIndex.Due> due = index.due(AT_ONCE);
            OrderSummary.Page page = due.isEmpty()
                    ? null
                    : read(due.stream().map(OrderIndex.Due::orderId).toList(), token.get())
                            .value();
            if (page == null || !page.hasBalances()) {
                return;
            }
            index.store(due, page.listed());
        }
    }

    /** @param missing order-service, if the figures of an order are unknown without it */
    record Current(List<SeenOrder> orders, List<Reply<?>> missing) {}

    /** These orders with their present figures, or with the stored ones while order-service is unavailable. */
    Current current(List<SeenOrder> orders) {
        List<UUID> ids = orders.stream()
                .filter(SeenOrder::needsReport)
                .map(SeenOrder::orderId)
                .toList();
        var figures = new HashMap<UUID, OrderFigures>();
        List<Reply<?>> failed = List.of();
        for (int from = 0; from < ids.size() && failed.isEmpty(); from += AT_ONCE) {
            Reply<OrderSummary.Page> reply = read(
                    ids.subList(from, Math.min(ids.size(), from + AT_ONCE)),
                    Operator.current().token());
            if (reply.value() instanceof OrderSummary.Page page && page.hasBalances()) {
                page.listed().forEach(order -> figures.put(order.orderId(), order.figures()));
            } else {
                failed = List.of(reply.value() == null ? reply : new Reply<>(ORDER, 0, null, "is being upgraded"));
            }
        }
        List<SeenOrder> current = orders.stream()
                .map(order -> figures.get(order.orderId()) instanceof OrderFigures read ? order.with(read) : order)
                .toList();
        return new Current(current, current.stream().allMatch(SeenOrder::hasAmounts) ? List.of() : failed);
    }

    private Reply<OrderSummary.Page> read(List<UUID> ids, String token) {
        return services.search(ORDER, "v1/order-searches", Map.of("orderIds", ids), OrderSummary.Page.class, token);
    }
}
