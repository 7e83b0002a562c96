package dev.paysaga.cli.control;

import dev.paysaga.cli.command.PaysagaCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "lag",
        description = "Cuts replication to a database's standby. With a synchronous standby, commits then wait.")
public final class LagCommand extends PaysagaCommand {

    @Parameters(paramLabel = "DATABASE", description = "order-db, account-db, ...")
    private String database = "";

    @Option(names = "--end", description = "Resume replication, and wait until the standby has caught up.")
    private boolean end;

    @Override
    public Integer call() {
        if (end) {
            stack().endLag(database);
        } else {
            stack().lag(database);
        }
        return 0;
    }
}
