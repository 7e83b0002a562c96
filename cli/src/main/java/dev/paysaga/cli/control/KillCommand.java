package dev.paysaga.cli.control;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.processes.StackFailure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "kill",
        description = "Sends SIGKILL to a process, to simulate a crash (for a database: the whole instance).")
public final class KillCommand extends PaysagaCommand {

    @Parameters(paramLabel = "NAME", description = "order, account#2, kafka, registry, order-db, ...")
    private String name = "";

    @Override
    public Integer call() {
        if (!system().kill(name)) {
            throw new StackFailure(name + " is not running.");
        }
        return 0;
    }
}
