package dev.paysaga.cli.finance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.statements.StatementException;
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

    @Option(names = "--skipped", description = "List all skipped rows, not only the first.")
    private boolean skipped;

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
                : balance("--closing", closing, settings.path("currency").asText());
        // The service refuses a bank's file by itself. It stores a provider's, because one period can take several
        // reports.
        boolean canDiffer = settings.path("type").asText().equals("PROVIDER")
                && (balance != null || settings.hasNonNull("mapping"));
        if (canDiffer && !dryRun && !acceptDifference) {
            ImportText.difference(upload(ledger, content, balance, true)).ifPresent(difference -> {
                throw new StackFailure(
                        "Nothing was stored. " + difference + " To store the file anyway, add --accept-difference.");
            });
        }
        JsonNode result = upload(ledger, content, balance, dryRun);
        if (json) {
            out.println(result.toPrettyString());
        } else {
            ImportText.print(result, out);
            ImportText.printSkipped(result, skipped, out);
        }
        return 0;
    }

    private JsonNode upload(
            LedgerClient ledger, List<Map.Entry<String, byte[]>> content, @Nullable Long balance, boolean preview) {
        try {
            return ledger.importFiles(source, content, balance, date, preview, skipped);
        } catch (StackFailure e) {
            throw String.valueOf(e.getMessage()).contains(StatementException.Reason.WRONG_CHARSET.code() + ":")
                    ? new StackFailure(e.getMessage() + " Use: sources change " + source + " --charset NAME", e)
                    : e;
        }
    }
}
