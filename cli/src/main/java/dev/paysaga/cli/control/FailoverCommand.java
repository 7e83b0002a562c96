package dev.paysaga.cli.control;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "failover",
        description =
                "Kills a database's primary and deletes its files, promotes its standby, and starts a new standby.")
public final class FailoverCommand extends PaysagaCommand {

    @Parameters(paramLabel = "DATABASE", description = "order-db, account-db, ...")
    private String database = "";

    @Override
    public Integer call() {
        stack().failOver(database);
        Terminal.OUT.println("Promoted the standby of " + database + ". A new standby is replicating from it.");
        return 0;
    }
}
