package dev.paysaga.chaos.bench;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.PaymentSystem;
import java.sql.SQLException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "pages",
        description = "Measures each page of the web console beside orders and recorded events, on the running stack.")
final class BenchPagesCommand extends PaysagaCommand {

    @Option(names = "--rate", defaultValue = "50", description = "Orders a second (${DEFAULT-VALUE}).")
    private int rate;

    @Option(names = "--seconds", defaultValue = "120", description = "How long it measures (${DEFAULT-VALUE}).")
    private int seconds;

    @Option(
            names = "--events",
            defaultValue = "1000000",
            description = "Events that the console has recorded (${DEFAULT-VALUE}).")
    private int events;

    @Override
    public Integer call() throws SQLException {
        PaymentSystem system = system();
        var bench = new PagesBench(system, BenchCommand.target(system), Terminal.OUT::println);
        return bench.run(rate, Duration.ofSeconds(seconds), events) ? 0 : 1;
    }
}
