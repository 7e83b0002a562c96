package dev.paysaga.chaos.bench;

import dev.paysaga.chaos.bench.yardstick.Yardstick;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "yardstick",
        description =
                "Measures the business writes of an order without events, behind order-service's HTTP front and on the databases of the stack. Needs no service: ./paysaga up --servers-only")
final class BenchYardstickCommand extends PaysagaCommand {

    @Parameters(index = "0", description = "${COMPLETION-CANDIDATES}")
    private Yardstick yardstick = Yardstick.ONE_DATABASE;

    @Option(names = "--clients", defaultValue = "8", description = "Concurrent clients (${DEFAULT-VALUE}).")
    private int clients;

    @Option(names = "--warm-up", defaultValue = "5", description = "Seconds before the measurement (${DEFAULT-VALUE}).")
    private int warmUp;

    @Option(names = "--seconds", defaultValue = "10", description = "Seconds of the measurement (${DEFAULT-VALUE}).")
    private int seconds;

    @Override
    public Integer call() throws SQLException {
        RunningYardstick.Result result;
        try (var running = new RunningYardstick(yardstick, system())) {
            running.load(Duration.ofSeconds(warmUp), clients);
            Terminal.OUT.println("measuring for " + seconds + " s");
            result = running.load(Duration.ofSeconds(seconds), clients);
            running.verify();
        }
        Terminal.OUT.println(String.format(
                Locale.ROOT,
                "%d orders in %.3f s: %.0f orders/s",
                result.orders(),
                result.time().toNanos() / 1e9,
                result.perSecond()));
        return 0;
    }
}
