package dev.paysaga.cli.finance;

import dev.paysaga.cli.command.PaysagaCommand;
import picocli.CommandLine.Command;

@Command(
        name = "statements",
        description = "Reads and imports bank and provider statements, and reverses imports.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            StatementsReadCommand.class,
            StatementsImportCommand.class,
            StatementsFetchCommand.class,
            StatementsImportsCommand.class,
            StatementsReverseCommand.class
        })
public final class StatementsCommand extends PaysagaCommand {

    @Override
    public Integer call() {
        throw usageError("Missing command, for example: statements read FILE");
    }
}
