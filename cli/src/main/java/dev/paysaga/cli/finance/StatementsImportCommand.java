package dev.paysaga.cli.finance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.events.Amounts;
import dev.paysaga.statements.StatementReader;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "import",
        description =
                "Stores the new lines of statements, all or none. Repeated and overlapping files add nothing twice.")
final class StatementsImportCommand extends LedgerCommand {

    @Parameters(
            paramLabel = "FILE",
            arity = "1..*",
            description = "camt, MT940, CSV or a ZIP of them, in any order. CSV is read by the source's mapping.")
    private List<Path> files = List.of();

    @Option(names = "--source", required = true, paramLabel = "NAME", description = "See: sources list")
    private String source = "";

    @Option(
            names = "--closing",
            paramLabel = "N",
            description = "The closing balance, if the file has none. Write it with decimals: 36.72.")
    private @Nullable String closing;

    @Option(names = "--date", paramLabel = "YYYY-MM-DD", description = "The date of --closing.")
    private @Nullable LocalDate date;

    @Option(
            names = "--accept-difference",
            description = "Store a provider's file although the lines do not lead to the closing balance.")
    private boolean acceptDifference;

    @Option(names = "--dry-run", description = "Show what would be stored.")
    private boolean dryRun;

    @Option(names = "--json", description = "Print JSON, with amounts in minor units.")
    private boolean json;

    @Override
    public Integer call() {
        if ((closing == null) != (date == null)) {
            throw usageError("--closing and --date go together");
        }
        var content = new ArrayList<Map.Entry<String, byte[]>>();
        int room = StatementReader.MAX_BYTES;
        for (Path file : files) {
            byte[] bytes = StatementsReadCommand.bytes(file, room);
            room -= bytes.length;
            if (room < 0) {
                throw new StackFailure("With " + file + ", the import is larger than 64 MB. Import a shorter period.");
            }
            content.add(Map.entry(file.toString(), bytes));
        }
        LedgerClient ledger = ledger();
        JsonNode settings = ledger.get(LedgerClient.source(source));
        Long balance = closing == null
                ? null
                : closingBalance(closing, settings.path("currency").asText());
        // The service refuses a bank's file by itself. It stores a provider's, because one period can take several
        // reports.
        boolean canDiffer = settings.path("type").asText().equals("PROVIDER")
                && (balance != null || settings.hasNonNull("mapping"));
        if (canDiffer && !dryRun && !acceptDifference) {
            ImportText.difference(ledger.importFiles(source, content, balance, date, true))
                    .ifPresent(difference -> {
                        throw new StackFailure("Nothing was stored. " + difference
                                + " To store the file anyway, add --accept-difference.");
                    });
        }
        JsonNode result = ledger.importFiles(source, content, balance, date, dryRun);
        if (json) {
            out.println(result.toPrettyString());
        } else {
            ImportText.print(result, out);
        }
        return 0;
    }

    /** Digits alone are minor units, as scripts for release 0.3.0 pass them. */
    private long closingBalance(String typed, String currency) {
        long balance = wholeNumber(typed).orElseGet(() -> amount("--closing", typed, currency));
        boolean ambiguous = wholeNumber(typed).isPresent()
                && Amounts.majorUnits(balance, currency).scale() > 0
                && balance != 0;
        note("Read --closing as " + Amounts.format(balance, currency)
                + (ambiguous ? ": a number without decimals counts in minor units." : "."));
        return balance;
    }
}
