package dev.paysaga.chaos.bench;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.PaymentSystem;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "fill",
        description =
                "Adds settled orders of a new merchant, 3 to 33 days old, to the databases of the running stack. Reconciliation includes them.")
final class BenchFillCommand extends PaysagaCommand {

    @Option(names = "--orders", defaultValue = "100000", description = "How many (${DEFAULT-VALUE}).")
    private long orders;

    @Override
    public Integer call() {
        if (orders < 1) {
            throw usageError("--orders: a number from 1");
        }
        BenchGrowthCommand.requireSpace(orders);
        PaymentSystem system = system();
        long begin = System.nanoTime();
        new SettledOrders(
                        system.databases(),
                        Shop.open(BenchCommand.target(system)).merchant())
                .add(orders);
        Terminal.OUT.printf("%,d settled orders were added in %.0f s.%n", orders, (System.nanoTime() - begin) / 1e9);
        return 0;
    }
}
