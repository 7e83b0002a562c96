package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.embedded.Stack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sample shop and its seeded merchant, on the real services. */
@OnSharedStack
class ShopIT {
    private final Stack stack = SharedStack.PAYSAGA.stack();
    private final Merchant acme = new Services(stack).merchant("acme");
    private final ShopVisitor visitor = new ShopVisitor(stack);

    @Test
    void repeated_forms_order_once_and_refund_once() {
        long before = wallet();
        String basket = visitor.newBasket();

        List<String> pages = fourTimesAtOnce(() -> visitor.checkOut(basket, "wallet"));

        String page = pages.getFirst();
        assertThat(pages).containsOnly(page);
        visitor.awaitText(page, "order.paid");
        assertThat(visitor.checkOut(basket, "provider")).isEqualTo(page);
        visitor.awaitText(page, "Thank you");
        assertThat(wallet()).isEqualTo(before - 600);

        String refund = visitor.refundForm(page);
        assertThat(fourTimesAtOnce(() -> visitor.submit("/refund", refund))).containsOnly(page);

        visitor.awaitText(page, "order.refunded");
        assertThat(visitor.submit("/refund", refund)).isEqualTo(page);
        assertThat(wallet()).isEqualTo(before);
    }

    @Test
    void no_shop_stops_it_and_the_next_up_seeds_nothing_twice_and_prints_the_addresses() {
        long money = wallet();
        long tea = acme.stock("tea").number("onHand");
        assertThat(SharedStack.PAYSAGA.succeed("up", "--no-shop")).doesNotContain("Sample shop");
        assertThat(stack.alive()).doesNotContain(Stack.SHOP);

        String output = SharedStack.PAYSAGA.succeed("up");

        assertThat(wallet()).isPositive().isEqualTo(money);
        assertThat(acme.stock("tea").number("onHand")).isPositive().isEqualTo(tea);
        assertThat(output)
                .contains(stack.ports().url("shop") + "/console")
                .contains(stack.ports().url("order") + "/docs");
    }

    @Test
    void publish_reports_a_canceled_order_with_its_reason(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("orders.json"), """
                {"merchantId": "acme", "outTradeNo": "K 1+ü", "payerAccountId": "wallet-1", "currency": "EUR",
                 "lines": [{"sku": "cocoa", "quantity": 1, "unitPrice": 300}]}
                """);

        CommandLine.Result publish = SharedStack.PAYSAGA.run("publish", "order.requests", file.toString());

        assertThat(publish.output()).contains("is CANCELED: UNKNOWN_SKU", "cocoa", "accepted: 1 CANCELED.");
        assertThat(publish.code()).isEqualTo(1);
    }

    private long wallet() {
        return acme.account("wallet-1").number("posted");
    }

    private static List<String> fourTimesAtOnce(Supplier<String> click) {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return Stream.generate(() -> CompletableFuture.supplyAsync(click, threads)).limit(4).toList().stream()
                    .map(CompletableFuture::join)
                    .toList();
        }
    }
}
