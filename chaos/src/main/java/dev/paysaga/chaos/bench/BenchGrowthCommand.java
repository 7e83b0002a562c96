package dev.paysaga.chaos.bench;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.cli.processes.embedded.Stack;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "growth",
        description =
                "Measures the running stack while its databases grow, with all orders for one product, and with more replicas. The settled orders stay.")
final class BenchGrowthCommand extends PaysagaCommand {

    @Option(
            names = "--sizes",
            split = ",",
            defaultValue = "10000,100000,1000000",
            description = "Settled orders in the databases, ascending (${DEFAULT-VALUE}).")
    private List<Long> sizes = List.of();

    @Option(
            names = "--replicas",
            split = ",",
            defaultValue = "1,2,4",
            description = "Replicas of each service, ascending (${DEFAULT-VALUE}).")
    private List<Integer> replicas = List.of();

    @Option(
            names = "--rate",
            defaultValue = "50",
            description = "Orders a second for the latencies (${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--seconds", defaultValue = "10", description = "How long this rate lasts (${DEFAULT-VALUE}).")
    private int seconds;

    @Option(names = "--orders", defaultValue = "2000", description = "Orders at full speed (${DEFAULT-VALUE}).")
    private int orders;

    @Option(names = "--clients", defaultValue = "64", description = "Clients at full speed (${DEFAULT-VALUE}).")
    private int clients;

    @Override
    public Integer call() {
        if (!isAscending(sizes)
                || !isAscending(replicas.stream().map(Integer::longValue).toList())) {
            throw usageError("--sizes and --replicas: numbers from 1, each larger than the one before");
        }
        if (replicas.getLast() > 12) {
            throw usageError("--replicas: 12 at most, as topics have 12 partitions");
        }
        requireSpace(sizes.getLast());
        Stack stack = stack();
        var plan = new Growth.Plan(sizes, replicas, rate, Duration.ofSeconds(seconds), orders, clients);
        return new Growth(stack, () -> BenchCommand.target(stack), plan, Terminal.OUT::println).run() ? 0 : 1;
    }

    private static boolean isAscending(List<Long> numbers) {
        long before = 0;
        for (long number : numbers) {
            if (number <= before) {
                return false;
            }
            before = number;
        }
        return !numbers.isEmpty();
    }

    /** @throws StackFailure if the disk is too small for so many settled orders */
    static void requireSpace(long orders) {
        long free = Layout.here().state().toFile().getUsableSpace();
        long needed = Growth.bytes(orders);
        if (free < needed) {
            throw new StackFailure("%,d settled orders need %,d MB of free disk space; there are %,d MB."
                    .formatted(orders, needed / 1_000_000, free / 1_000_000));
        }
    }
}
