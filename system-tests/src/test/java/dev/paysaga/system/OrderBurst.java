package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.processes.embedded.Stack;
import dev.paysaga.simulation.history.History;
import dev.paysaga.simulation.history.HistoryReplay;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;

/** Wallet orders at full speed, after which the stack's whole history is replayed against the services' decisions. */
final class OrderBurst {

    private static final Duration SETTLING = Duration.ofMinutes(6);
    private static final int CLIENTS = 16;

    private OrderBurst() {}

    /**
     * @param merchant whose wallet {@code alice} can pay 1.00 EUR for each order
     * @param faults runs while the orders are placed
     */
    static void assertSettledDespite(CommandLine paysaga, Merchant merchant, int orders, Runnable faults) {
        merchant.receive("tea", "more", orders);
        Set<String> orderIds = ConcurrentHashMap.newKeySet();
        try (ExecutorService clients = Executors.newFixedThreadPool(CLIENTS)) {
            List<CompletableFuture<Void>> placed = new ArrayList<>();
            for (int number = 1; number <= orders; number++) {
                String body = Merchant.order("F-" + number, "alice", "EUR", "tea", 1, 100);
                placed.add(CompletableFuture.runAsync(
                        () -> orderIds.add(merchant.place(body).text("orderId")), clients));
            }
            faults.run();
            placed.forEach(CompletableFuture::join);
        }

        Stack stack = paysaga.stack();
        assertThat(orderIds).hasSize(orders);
        assertThat(stack.inFlight().await(SETTLING)).matches(pending -> pending.none(), "no event is in flight");
        assertThat(paysaga.succeed("reconcile")).contains("the books balance: no difference");
        History history = RecordedHistory.of(stack);
        assertThat(history.transitions()).hasSizeGreaterThan(orders * 5);
        assertThat(HistoryReplay.deviations(history))
                .as("steps that differ from the decisions of the services")
                .isEmpty();
        orderIds.stream()
                .skip(ThreadLocalRandom.current().nextInt(orders - 20))
                .limit(20)
                .forEach(orderId ->
                        assertThat(merchant.order(orderId).text("status")).isIn(Merchant.TERMINAL));
    }
}
