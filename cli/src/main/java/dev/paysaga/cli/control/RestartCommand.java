package dev.paysaga.cli.control;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.restart.GracefulRestart;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "restart", description = "Kills a process, or stops it gracefully, and starts it again.")
public final class RestartCommand extends PaysagaCommand {

    @Parameters(paramLabel = "NAME", description = "order, account#2, kafka, registry, order-db, ...")
    private String name = "";

    @Option(
            names = "--gracefully",
            description =
                    "SIGTERM instead of SIGKILL: the process finishes its work and hands over the relay, as in a rolling update.")
    private boolean gracefully;

    @Override
    public Integer call() {
        PaymentSystem system = system();
        if (gracefully && GracefulRestart.isFor(name) && system.isHealthy(name)) {
            Terminal.OUT.println(GracefulRestart.of(system, name));
        } else {
            if (gracefully) {
                system.stop(name);
            } else {
                system.kill(name);
            }
            system.start(name);
        }
        return 0;
    }
}
