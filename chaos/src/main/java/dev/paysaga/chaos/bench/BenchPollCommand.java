package dev.paysaga.chaos.bench;

import dev.paysaga.chaos.bench.yardstick.Pollers;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.PaymentSystem;
import java.io.IOException;
import java.io.OutputStream;
import java.sql.SQLException;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Started by {@code dev.paysaga.chaos.bench.Comparison}, which reads its output. */
@Command(
        name = "poll-outboxes",
        hidden = true,
        description = "Relays all outboxes by polling instead of the services' relays, until the standard input ends.")
final class BenchPollCommand extends PaysagaCommand {

    @Option(
            names = "--interval",
            defaultValue = "20",
            description = "Milliseconds between two polls of an empty outbox (${DEFAULT-VALUE}).")
    private int interval;

    @Override
    public Integer call() throws SQLException, IOException, InterruptedException {
        PaymentSystem system = system();
        Pollers.run(
                system.databases(),
                system.bootstrapServers(),
                Duration.ofMillis(interval),
                () -> Terminal.OUT.println("relaying"),
                () -> System.in.transferTo(OutputStream.nullOutputStream()));
        return 0;
    }
}
