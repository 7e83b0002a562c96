package dev.paysaga.chaos.bench;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "sustained",
        description = {
            "Finds the highest rate of wallet orders that is sustained for ten minutes: no refusal, no growing backlog, and p99 below 5 s.",
            "Warms up the stack, and lowers the rate of a burst by a tenth until a run succeeds. That can take an hour.",
            "For a server's compiler, start the stack with up --tuned, and add --warm-up 600."
        })
final class BenchSustainedCommand extends PaysagaCommand {

    @Option(names = "--seconds", defaultValue = "600", description = "How long a rate must hold (${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--orders",
            defaultValue = "2000",
            description = "Orders in each round of the warm-up, and in the burst (${DEFAULT-VALUE}).")
    private int orders;

    @Option(names = "--max-rate", description = "Try no higher rate than this, in orders per second.")
    private int maxRate = Integer.MAX_VALUE;

    @Option(
            names = "--warm-up",
            paramLabel = "SECONDS",
            description = "Warm up for at least this long, and print each round's rate.")
    private int warmUp;

    @Option(names = "--references", description = "Give each order a new reference, as a shop does.")
    private boolean references;

    @Override
    public Integer call() throws Exception {
        if (seconds < 1 || orders < 1 || maxRate < 1) {
            throw new StackFailure("--seconds, --orders and --max-rate must be at least 1.");
        }
        if (warmUp < 0) {
            throw new StackFailure("--warm-up cannot be negative.");
        }
        PaymentSystem system = system();
        var bench = new SustainedBench(
                system, BenchCommand.target(system).withReferences(references), Terminal.OUT::println);
        bench.keepBusy(Duration.ofSeconds(warmUp), orders);
        return bench.run(Duration.ofSeconds(seconds), orders, maxRate) ? 0 : 1;
    }
}
