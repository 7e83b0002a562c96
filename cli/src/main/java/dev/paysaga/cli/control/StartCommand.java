package dev.paysaga.cli.control;

import dev.paysaga.cli.command.PaysagaCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "start", description = "Starts a process and waits until it is ready.")
public final class StartCommand extends PaysagaCommand {

    @Parameters(paramLabel = "NAME", description = "order, account#2, kafka, registry, order-db, ...")
    private String name = "";

    @Override
    public Integer call() {
        system().start(name);
        return 0;
    }
}
