package dev.paysaga.cli.finance;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "fetch", description = "Imports a provider's transactions by its API now. This also runs every hour.")
final class StatementsFetchCommand extends LedgerCommand {

    @Option(names = "--source", required = true, paramLabel = "NAME", description = "See: sources list")
    private String source = "";

    @Override
    public Integer call() {
        ImportText.print(ledger().fetch(source), out);
        return 0;
    }
}
