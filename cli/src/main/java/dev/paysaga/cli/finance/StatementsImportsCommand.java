package dev.paysaga.cli.finance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.LedgerClient;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "imports", description = "Lists a source's imported files, newest first.")
final class StatementsImportsCommand extends LedgerCommand {

    @Option(names = "--source", required = true, paramLabel = "NAME", description = "See: sources list")
    private String source = "";

    @Option(names = "--limit", paramLabel = "N", description = "Up to 1000. Default: 20.")
    private int limit = 20;

    @Override
    public Integer call() {
        JsonNode page = ledger().get(LedgerClient.source(source) + "/imports?limit=" + limit);
        for (JsonNode file : page.path("imports")) {
            out.printf(
                    "%s  %.19s UTC  new lines: %-6d SHA-256 %.12s  by %s%s%n",
                    file.path("importId").asText(),
                    file.path("importedAt").asText().replace('T', ' '),
                    file.path("newLines").asLong(),
                    file.path("sha256").asText(),
                    file.path("actor").asText(),
                    file.hasNonNull("reversedBy")
                            ? ", reversed by " + file.path("reversedBy").asText()
                            : "");
        }
        if (page.path("imports").isEmpty()) {
            out.println("No imported files.");
        } else if (page.path("hasMore").asBoolean()) {
            out.println("There are older ones. Raise --limit.");
        }
        return 0;
    }
}
