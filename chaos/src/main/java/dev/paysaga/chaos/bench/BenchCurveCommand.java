package dev.paysaga.chaos.bench;

import dev.paysaga.chaos.bench.ProcessorTime.Used;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "curve",
        description =
                "Measures the latency from POST to PAID at several fixed rates, from the lowest until the p99 reaches 5 s.")
final class BenchCurveCommand extends PaysagaCommand {

    @Option(
            names = "--rates",
            split = ",",
            defaultValue = "10,25,50,100,200,300",
            description = "Orders per second of each step (${DEFAULT-VALUE}).")
    private List<Integer> rates = List.of();

    @Option(names = "--seconds", defaultValue = "20", description = "Duration of each step (${DEFAULT-VALUE}).")
    private int seconds;

    @Override
    public Integer call() {
        if (seconds < 1 || rates.stream().anyMatch(rate -> rate < 1)) {
            throw new StackFailure("--rates and --seconds must be at least 1.");
        }
        PaymentSystem system = system();
        Target target = BenchCommand.target(system);
        boolean paid = true;
        try (var arrivals = new Arrivals(system.bootstrapServers())) {
            Shop shop = Shop.open(target);
            Terminal.OUT.println("orders/s   p50 ms   p99 ms   CPU ms per order   memory MiB");
            for (int rate : new TreeSet<>(rates)) {
                ProcessorTime before = ProcessorTime.now(system);
                Measurement measurement =
                        Measurement.atRate(shop, rate, Duration.ofSeconds(seconds), arrivals, Terminal.OUT::println);
                Used used = ProcessorTime.now(system).since(before);
                Histogram latency = measurement.postToPaid();
                Terminal.OUT.println(String.format(
                        Locale.ROOT,
                        "%8d %8.0f %8.0f %18.1f %12d",
                        rate,
                        latency.getValueAtPercentile(50) / 1e3,
                        latency.getValueAtPercentile(99) / 1e3,
                        Used.millisOf(used.total(), measurement.orders()),
                        target.memory().values().stream().reduce(0L, Long::sum) >> 20));
                paid &= measurement.complete();
                if (latency.getValueAtPercentile(99) * 1000 >= SustainedRun.LATENCY.toNanos()) {
                    Terminal.OUT.println("The stack does not keep up with this rate, so no higher one is tried.");
                    break;
                }
            }
        }
        return paid ? 0 : 1;
    }
}
