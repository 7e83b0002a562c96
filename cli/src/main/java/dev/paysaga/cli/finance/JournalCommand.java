package dev.paysaga.cli.finance;

import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "journal", description = "Exports the ledger for a period, with opening and closing balances.")
public final class JournalCommand extends ExportCommand {

    enum Format {
        HLEDGER,
        CSV
    }

    enum Dating {
        BOOKING,
        POSTING
    }

    @Option(
            names = "--by",
            paramLabel = "booking|posting",
            description =
                    "booking follows the dates of statements, to close a month; its default zone is the oldest source's."
                            + " Default: posting.")
    private @Nullable Dating by;

    @Option(names = "--format", paramLabel = "hledger|csv", description = "Default: hledger.")
    private Format format = Format.HLEDGER;

    @Override
    public Integer call() {
        if (by == Dating.BOOKING) {
            // Waits for the matching of lines that were just imported.
            ledger().proofOfCash(null);
            return export("v1/ledger/journal/by-booking-date?format=" + format);
        }
        if (by == null) {
            note("This journal is by posting date. For balances that agree with the statements, add --by booking.");
        }
        return export("v1/ledger/journal?format=" + format);
    }
}
