package dev.paysaga.console.order;

import dev.paysaga.console.client.OpsToken;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.page.Query;
import dev.paysaga.console.recording.OrderIndex;
import dev.paysaga.saga.PeriodicTask;
import java.time.Duration;
import java.util.function.Supplier;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** Adds the orders to the index that it has no events of: those from before the console, and those that release 0.5.0 has deleted. */
@Component
record OrderBackfill(OrderIndex index, ServiceClient services) {

    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final int PAGES_PER_RUN = 20;

    @Bean
    PeriodicTask orderBackfillTask(OpsToken token) {
        return PeriodicTask.polling("order-backfill", PAUSE, () -> run(token));
    }

    /** While order-service is unavailable, the list says that it is incomplete. */
    void run(Supplier<String> token) {
        for (int pages = 0; pages < PAGES_PER_RUN && services.services().contains("order"); pages++) {
            OrderIndex.Backfill progress = index.backfill();
            OrderSummary.Page page = progress.complete()
                    ? null
                    : services.getSlowly(
                                    "order",
                                    "v1/order-summaries" + new Query().with("after", progress.before()),
                                    OrderSummary.Page.class,
                                    token.get())
                            .value();
            if (page == null) {
                return;
            }
            index.fill(
                    progress, page.orders().stream().map(OrderSummary::listed).toList());
        }
    }
}
