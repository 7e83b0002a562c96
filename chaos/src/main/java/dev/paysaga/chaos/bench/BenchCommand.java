package dev.paysaga.chaos.bench;

import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.cli.processes.embedded.Stack;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "bench",
        description = {
            "Measures the running stack: latencies at a fixed rate, throughput, CPU time and memory.",
            "Compares the throughput with one database, with two-phase commit over the four databases, and with polling relays, in turn."
        },
        subcommands = {
            BenchSustainedCommand.class,
            BenchCommand.StormCommand.class,
            BenchBacklogCommand.class,
            BenchCardsCommand.class,
            BenchSettlementCommand.class,
            BenchCurveCommand.class,
            BenchKeysCommand.class,
            BenchGrowthCommand.class,
            BenchFillCommand.class,
            BenchYardstickCommand.class,
            BenchPollCommand.class,
            BenchPagesCommand.class,
            BenchSearchCommand.class
        })
public final class BenchCommand extends PaysagaCommand {

    @Option(names = "--quick", description = "Run a shorter benchmark: about a third of the time.")
    private boolean quick;

    @Option(
            names = "--rate",
            defaultValue = "50",
            description = "Orders per second of the fixed-rate part (${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--seconds", description = "Duration of the fixed-rate part (30; with --quick 10).")
    private @Nullable Integer seconds;

    @Option(names = "--orders", description = "Orders at full speed in each pass (4000; with --quick 1000).")
    private @Nullable Integer orders;

    @Option(names = "--clients", defaultValue = "64", description = "Clients at full speed (${DEFAULT-VALUE}).")
    private int clients;

    @Option(names = "--passes", description = "Number of comparisons; the median is reported (5; with --quick 3).")
    private @Nullable Integer passes;

    @Option(names = "--references", description = "Give each order a new reference, as a shop does.")
    private boolean references;

    @Override
    public Integer call() throws SQLException {
        var plan = new Bench.Plan(
                rate,
                Duration.ofSeconds(or(seconds, 30, 10)),
                !quick,
                Duration.ofSeconds(quick ? 5 : 20),
                or(orders, 4000, 1000),
                clients,
                or(passes, 5, 3),
                Duration.ofSeconds(quick ? 5 : 10),
                Duration.ofSeconds(quick ? 10 : 60));
        PaymentSystem system = system();
        return new Bench(system, target(system).withReferences(references), Terminal.OUT::println).run(plan) ? 0 : 1;
    }

    private int or(@Nullable Integer chosen, int usual, int whenQuick) {
        return chosen != null ? chosen : quick ? whenQuick : usual;
    }

    static Target target(PaymentSystem system) {
        var services = new Services(system);

        List<URI> order = system.alive().stream()
                .filter(name -> name.equals("order") || name.startsWith("order#"))
                .sorted()
                .map(services::address)
                .toList();
        if (order.isEmpty()) {
            throw new StackFailure("order-service does not run. Start the stack with: " + Layout.command("up"));
        }
        return new Target(system, order, services, false);
    }

    @Command(
            name = "storm",
            description =
                    "Measures the latency of orders while thousands of refunds are processed, on the running stack.")
    static final class StormCommand extends PaysagaCommand {

        @Option(names = "--rate", defaultValue = "20", description = "Orders per second (${DEFAULT-VALUE}).")
        private int rate;

        @Option(
                names = "--refunds",
                defaultValue = "10000",
                description = "Refunds that wait when the measurement begins (${DEFAULT-VALUE}).")
        private int refunds;

        @Override
        public Integer call() {
            Stack stack = stack();
            return new StormBench(stack, target(stack), Terminal.OUT::println).run(rate, refunds) ? 0 : 1;
        }
    }
}
