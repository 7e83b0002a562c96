package dev.paysaga.cli.demo;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.ComposeCommands;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.Probe;
import java.io.PrintStream;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The end of {@code docker compose up}: two orders at the first start, the addresses, and what to try. */
final class Welcome {

    private static final String MERCHANT = "demo";
    private static final String WALLET = "alice";
    private static final String CURRENCY = "EUR";
    private static final long PRICE = 1_250;

    /** Enough for the first order only. */
    private static final long MONEY = 3 * PRICE;

    private static final Duration TIME_LIMIT = Duration.ofMinutes(2);
    private static final String ROW = "  %-20s %s%n";

    @Option(names = "--shop", required = true, paramLabel = "URL", description = "The shop's address for a browser.")
    private String shop = "";

    @Option(names = "--console", required = true, paramLabel = "URL", description = "That of the console.")
    private String console = "";

    @Option(names = "--api", required = true, paramLabel = "URL", description = "That of the merchant API.")
    private String api = "";

    void play(PaymentSystem system, Narration narration, PrintStream out) {
        // A start without the shop must not get demo data.
        boolean withShop = Probe.listens(
                system.ports().host("shop"), system.ports().of("shop").number());
        if (withShop) {
            try {
                var services = new Services(system);
                placeOnce(services, "DEMO-1", 2, "An order is paid", narration, out);
                placeOnce(services, "DEMO-2", 4, "Not enough money: the reserved stock is released", narration, out);
            } catch (IllegalStateException e) {
                out.println("==> Could not place the first orders: " + e.getMessage());
            }
            // In the totals of an outage, the canceled one would look like its victim.
            narration.omitEndedOrders();
        }
        out.printf("%n==> Paysaga is running. Each event appears here.%n");
        if (withShop) {
            out.printf(ROW, "Sample shop", shop);
            out.printf(ROW, "Console, signed in", shop + "/console");
        } else {
            out.printf(ROW, "Console", console);
        }
        out.printf(ROW, "Merchant API", api);
        out.printf(ROW, "API reference", api + "/docs");
        if (withShop) {
            out.print("""

                    ==> Buy something in the shop. Then try an outage, from a second terminal in this folder:
                      docker compose exec -d saga paysaga traffic --minutes 1   # two orders per second
                      docker compose kill account                               # the orders wait
                      docker compose start account                              # they complete
                      %sreconcile --wait 180      # nothing was lost
                    """.formatted(ComposeCommands.RUN));
        }
    }

    /** Every step is safe to repeat, so the next start completes an interrupted one. */
    private static void placeOnce(
            Services services, String number, int quantity, String title, Narration narration, PrintStream out) {
        Merchant merchant = services.merchant(MERCHANT);
        if (!services.get("order", "/v1/orders?outTradeNo=" + number, merchant.token())
                .body()
                .path("orders")
                .isEmpty()) {
            return;
        }
        merchant.openMerchantAccount("shop", CURRENCY);
        merchant.openWallet(WALLET, CURRENCY, MONEY);
        merchant.receive("tea", "first", 100);
        out.printf("%n==> %s%n", title);
        Answer order = merchant.place(Merchant.order(number, WALLET, CURRENCY, "tea", quantity, PRICE));
        if (!order.ok()) {
            throw new IllegalStateException("order-service responded with " + order);
        }
        if (!Await.holds(TIME_LIMIT, () -> narration.hasEnded(order.text("orderId")))) {
            out.printf("==> %s has not ended yet. To see why, run: %sdoctor%n", number, ComposeCommands.RUN);
        }
    }
}
