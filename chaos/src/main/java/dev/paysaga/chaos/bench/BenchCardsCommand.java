package dev.paysaga.chaos.bench;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "cards",
        description =
                "Measures card orders against a slow sandbox, and idle CPU time with waiting payments, which stay in the running stack.")
final class BenchCardsCommand extends PaysagaCommand {

    @Option(names = "--rate", defaultValue = "20", description = "Orders per second (${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--seconds", defaultValue = "30", description = "Duration of the load (${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--latency",
            defaultValue = "300",
            description = "Milliseconds per provider request (${DEFAULT-VALUE}).")
    private int latency;

    @Option(
            names = "--waiting",
            defaultValue = "10000",
            description = "Waiting payments; 0 skips this part (${DEFAULT-VALUE}).")
    private int waiting;

    @Option(names = "--idle", defaultValue = "20", description = "Seconds of each idle measurement (${DEFAULT-VALUE}).")
    private int idle;

    @Option(
            names = "--merchants",
            defaultValue = "10",
            description = "Merchants that share the orders (${DEFAULT-VALUE}).")
    private int merchants;

    @Option(
            names = "--checkout",
            description =
                    "Use the method CHECKOUT. The waiting payments are then processing debits instead of authorizations.")
    private boolean checkout;

    @Override
    public Integer call() throws SQLException {
        if (rate < 1 || merchants < 1 || seconds < 1 || idle < 1 || waiting < 0 || latency < 0 || latency > 10_000) {
            throw usageError(
                    "--rate, --merchants, --seconds and --idle must be positive, --waiting at least 0, --latency from 0 to 10000");
        }
        PaymentSystem system = system();
        if (!system.alive().containsAll(List.of("order", "inventory", "account", "sandbox"))) {
            throw new StackFailure(
                    "The services and the sandbox must be running. Start them with: " + Layout.command("up"));
        }
        try (var load = new CardLoad(system, merchants, checkout)) {
            var bench = new CardsBench(system, load, Terminal.OUT);
            return bench.run(rate, seconds, Duration.ofMillis(latency), waiting, Duration.ofSeconds(idle)) ? 0 : 1;
        }
    }
}
