package dev.paysaga.cli.finance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.events.Amounts;
import java.util.Map;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "reverse", description = "Removes the lines of a wrong import, and takes back their postings.")
final class StatementsReverseCommand extends LedgerCommand {

    @Parameters(paramLabel = "IMPORT", description = "Its id. See: statements imports")
    private UUID importId = new UUID(0, 0);

    @Option(names = "--source", required = true, paramLabel = "NAME", description = "See: sources list")
    private String source = "";

    @Option(names = "--note", required = true, paramLabel = "TEXT", description = "The reason, for the record.")
    private String note = "";

    @Option(names = "--dry-run", description = "Show what would be reversed.")
    private boolean dryRun;

    @Override
    public Integer call() {
        Answer response = ledger().post(
                        LedgerClient.source(source) + "/imports/" + importId + "/reversal",
                        Map.of("note", note, "dryRun", dryRun));
        JsonNode result = LedgerClient.accepted(response);
        boolean proposed = response.status() == 202;
        long lines = result.path("lines").asLong();
        out.printf(
                "%s %d %s (%s) of %s.%n",
                dryRun || proposed ? "Would reverse" : "Reversed",
                lines,
                lines == 1 ? "line" : "lines",
                Amounts.format(
                        result.path("amount").asLong(), result.path("currency").asText()),
                result.path("source").asText());
        if (result.path("reopenedLines").asLong() > 0) {
            out.println("Lines of other imports to be matched again: " + result.path("reopenedLines"));
        }
        if (result.path("workOrders").asLong() > 0) {
            out.println(
                    "Work orders for money that was assigned to a wallet or a merchant: " + result.path("workOrders"));
        }
        if (proposed) {
            printApproval("The reversal", "account", response);
        }
        return 0;
    }
}
