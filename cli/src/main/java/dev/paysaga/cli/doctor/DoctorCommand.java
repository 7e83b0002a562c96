package dev.paysaga.cli.doctor;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.nio.file.Path;
import java.time.Duration;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "doctor", description = "Checks the installation and says what to repair. Exits with 1 on a failure.")
public final class DoctorCommand extends PaysagaCommand {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(25);

    /** For the end of an installation. */
    @Option(names = "--tls-only", hidden = true)
    private boolean tlsOnly;

    @Override
    public Integer call() throws InterruptedException {
        PaymentSystem system = system();
        if (!system.ports().onServer() && system.alive().isEmpty()) {
            throw new StackFailure("Nothing is running. Start it with: "
                    + (system.ports().inContainer() ? "docker compose up" : Layout.command("up")));
        }
        Path state = Layout.here().state();
        Report report = tlsOnly
                ? Checks.startTls(system, System.getenv(), state)
                : Checks.start(system, System.getenv(), state);
        return report.print(TIME_LIMIT, Terminal.OUT);
    }
}
