package dev.paysaga.chaos.bench;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.PaymentSystem;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "backlog",
        description =
                "Shows whether the console and webhooks keep up with a sustained load, and the CPU time and disk space per order.")
final class BenchBacklogCommand extends PaysagaCommand {

    @Option(names = "--rate", description = "Orders per second; full speed by default.")
    private @Nullable Integer rate;

    @Option(names = "--seconds", defaultValue = "180", description = "Duration of the load (${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--webhook-rate",
            defaultValue = "5000",
            description = "ratePerSecond of the merchant's only endpoint (${DEFAULT-VALUE}).")
    private int webhookRate;

    @Override
    public Integer call() throws Exception {
        if (seconds < 1 || webhookRate < 1 || (rate != null && rate < 1)) {
            throw usageError("--rate, --seconds and --webhook-rate must be 1 or more");
        }
        PaymentSystem system = system();
        var bench = new BacklogBench(system, BenchCommand.target(system), Terminal.OUT::println);
        return bench.run(rate, Duration.ofSeconds(seconds), webhookRate) ? 0 : 1;
    }
}
