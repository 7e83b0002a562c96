package dev.paysaga.cli.finance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.events.Amounts;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "open-items",
        description = "Lists and matches the statement lines and transfers that are not matched.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {OpenItemsCommand.ListAll.class, OpenItemsCommand.Match.class})
public final class OpenItemsCommand extends PaysagaCommand {

    @Override
    public Integer call() {
        throw usageError("Missing command, for example: open-items list");
    }

    @Command(name = "list", description = "Lists the open items, the most urgent first.")
    static final class ListAll extends LedgerCommand {

        @Override
        public Integer call() {
            long open = 0;
            long shown = 0;
            for (JsonNode sums : ledger().proofOfCash(null).path("currencies")) {
                sums.path("openItems")
                        .forEach(item -> print(item, sums.path("currency").asText()));
                open += sums.path("openCount").asLong();
                shown += sums.path("openItems").size();
            }
            out.println("Open items: " + open + (shown < open ? ", of which these are the most urgent." : "."));
            return 0;
        }

        private void print(JsonNode item, String currency) {
            out.printf(
                    "%-8s %s  %s %18s  %-9s %s%n",
                    item.path("type").asText(),
                    item.path("id").asText(),
                    item.path("date").asText(),
                    Amounts.format(item.path("amount").asLong(), currency),
                    item.path("status").asText(),
                    item.path("source").asText(""));
            out.println("         " + ProofText.plain(item, "kind", "counterparty", "reference", "text"));
            if (item.hasNonNull("workOrderId")) {
                out.println("         Work order " + item.path("workOrderId").asText());
            }
        }
    }

    @Command(name = "match", description = "Matches lines and transfers whose sums are equal.")
    static final class Match extends LedgerCommand {

        @Option(names = "--line", split = ",", paramLabel = "ID", description = "Can be repeated.")
        private List<UUID> lines = List.of();

        @Option(names = "--transfer", split = ",", paramLabel = "ID", description = "Can be repeated.")
        private List<UUID> transfers = List.of();

        @Option(names = "--note", required = true, paramLabel = "TEXT", description = "The reason, for the record.")
        private String note = "";

        @Override
        public Integer call() {
            requirePerson();
            Answer response = ledger().post("v1/matches", Map.of("lines", lines, "transfers", transfers, "note", note));
            LedgerClient.accepted(response);
            String amount = Amounts.format(response.number("amount"), response.text("currency"));
            if (response.status() == 202) {
                printApproval("The match of " + amount, "account", response);
            } else {
                out.println("Matched " + amount + ".");
            }
            return 0;
        }
    }
}
