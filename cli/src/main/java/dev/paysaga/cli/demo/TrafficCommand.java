package dev.paysaga.cli.demo;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.StackFailure;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "traffic",
        description = "Places two wallet orders per second for a few minutes, so that you can watch an outage.")
public final class TrafficCommand extends PaysagaCommand {

    private static final Duration PAUSE = Duration.ofMillis(500);
    private static final int LONGEST_MINUTES = 60;
    private static final String CURRENCY = "EUR";
    private static final long PRICE = 450;
    private static final int LARGEST_QUANTITY = 4;

    @Option(
            names = "--merchant",
            paramLabel = "M",
            description = "A merchant that does not exist yet; a new name by default.")
    private String merchant = "traffic-" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);

    @Option(names = "--minutes", defaultValue = "5", paramLabel = "N", description = "From 1 to 60; 5 by default.")
    private int minutes;

    @Override
    public Integer call() throws InterruptedException {
        if (minutes < 1 || minutes > LONGEST_MINUTES) {
            throw usageError("--minutes must be from 1 to " + LONGEST_MINUTES);
        }
        try {
            Terminal.OUT.printf("Placing orders for %s. Press Ctrl-C to stop.%n", merchant);
            Terminal.OUT.printf("Placed %d orders.%n", place(Duration.ofMinutes(minutes)));
            return 0;
        } catch (IllegalStateException e) {
            throw new StackFailure("Cannot place orders: " + e.getMessage(), e);
        }
    }

    /** One order at a time, so that an outage of order-service is not followed by a burst. */
    private long place(Duration duration) throws InterruptedException {
        long end = System.nanoTime() + duration.toNanos();
        long most = duration.dividedBy(PAUSE);
        Merchant shop = new Services(system()).merchant(merchant);
        shop.openMerchantAccount("shop", CURRENCY);
        shop.openWallet("alice", CURRENCY, most * LARGEST_QUANTITY * PRICE);
        shop.receive("tea", "first", most * LARGEST_QUANTITY);
        long placed = 0;
        while (placed < most && System.nanoTime() - end < 0) {
            long next = System.nanoTime() + PAUSE.toNanos();
            placed++;
            Answer response = shop.place(
                    Merchant.order("T-" + placed, "alice", CURRENCY, "tea", 1 + placed % LARGEST_QUANTITY, PRICE));
            if (!response.ok()) {
                throw new StackFailure("order-service refused an order: " + response);
            }
            TimeUnit.NANOSECONDS.sleep(next - System.nanoTime());
        }
        return placed;
    }
}
