package dev.paysaga.cli.finance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.command.OptionFile;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.events.Amounts;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "sources",
        description = "Lists, creates and changes the bank and provider accounts whose statements are imported.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {SourcesCommand.ListAll.class, SourcesCommand.Create.class, SourcesCommand.Change.class})
public final class SourcesCommand extends PaysagaCommand {

    @Override
    public Integer call() {
        throw usageError("Missing command, for example: sources list");
    }

    private static void print(JsonNode source, PrintStream out) {
        var notes = new ArrayList<String>();
        source.path("accountNumbers").forEach(number -> notes.add(number.asText()));
        if (source.hasNonNull("providerAccountId")) {
            notes.add(source.path("providerAccountId").asText());
        }
        if (source.hasNonNull("paysTo")) {
            notes.add("pays to " + source.path("paysTo").asText());
        }
        if (source.hasNonNull("charset")) {
            notes.add(source.path("charset").asText());
        }
        source.path("unrelatedTexts").forEach(text -> notes.add("unrelated: " + text.asText()));
        if (source.path("retired").asBoolean()) {
            notes.add("retired");
        }
        out.printf(
                "%-20s %-8s opens on %s with %s  %s%n",
                source.path("name").asText(),
                source.path("type").asText(),
                source.path("startDate").asText(),
                Amounts.format(
                        source.path("openingBalance").asLong(),
                        source.path("currency").asText()),
                String.join(", ", notes));
    }

    @Command(name = "list", description = "Lists the sources.")
    static final class ListAll extends LedgerCommand {

        @Override
        public Integer call() {
            JsonNode sources = ledger().get(LedgerClient.SOURCES).path("sources");
            sources.forEach(source -> print(source, out));
            if (sources.isEmpty()) {
                out.println("No sources. Add one with: sources create");
            }
            return 0;
        }
    }

    /** The settings that can change. */
    abstract static class Settings extends LedgerCommand {

        @Parameters(paramLabel = "NAME", description = "The source's name, such as main.")
        String name = "";

        @Option(
                names = "--account-number",
                split = ",",
                paramLabel = "IBAN",
                description = "As in the bank's files. Can be repeated.")
        private @Nullable List<String> accountNumbers;

        @Option(
                names = "--opening",
                paramLabel = "N",
                description = "The balance at the beginning of the start date, with decimals: 1000.00.")
        private @Nullable String opening;

        @Option(names = "--mapping", paramLabel = "M", description = "A file with the column mapping of its CSV files.")
        private @Nullable Path mapping;

        @Option(
                names = "--charset",
                paramLabel = "NAME",
                description = "The charset of its files, such as windows-1252; '' removes it. Default: UTF-8.")
        private @Nullable String charset;

        @Option(
                names = "--pays-to",
                paramLabel = "NAME",
                description = "For a provider: the bank source that receives its payouts.")
        private @Nullable String paysTo;

        @Option(
                names = "--payout-text",
                paramLabel = "TEXT",
                description = "For a provider: a word in the bank's lines of its payouts, such as STRIPE.")
        private @Nullable String payoutText;

        @Option(
                names = "--unrelated",
                paramLabel = "TEXT",
                description = "A bank's debits with this text, such as Rent, or a provider's lines of this category,"
                        + " such as financing_paydown, need no decision. Can be repeated."
                        + " Replaces the earlier texts; '' removes them.")
        private @Nullable List<String> unrelatedTexts;

        /** Null members are the same as absent ones. */
        final Map<String, @Nullable Object> settings(String currency) {
            var body = new HashMap<String, @Nullable Object>();
            body.put("accountNumbers", accountNumbers);
            body.put("openingBalance", opening == null ? null : balance("--opening", opening, currency));
            body.put("mapping", mapping == null ? null : OptionFile.read("--mapping", mapping));
            body.put("paysTo", paysTo);
            body.put("payoutText", payoutText);
            body.put("unrelatedTexts", unrelatedTexts);
            if (charset != null) {
                body.put("charset", charset);
            }
            return body;
        }

        final int report(Answer response) {
            print(LedgerClient.accepted(response), out);
            if (response.status() == 202) {
                printApproval("The opening balance or a new text", "account", response);
            }
            return 0;
        }
    }

    @Command(name = "create", description = "Creates a source and posts its opening balance.")
    static final class Create extends Settings {

        enum Type {
            BANK,
            PROVIDER
        }

        @Option(names = "--type", paramLabel = "bank|provider", description = "Default: bank.")
        private Type type = Type.BANK;

        @Option(names = "--currency", required = true, paramLabel = "EUR", description = "An ISO 4217 code.")
        private String currency = "";

        @Option(
                names = "--start",
                required = true,
                paramLabel = "YYYY-MM-DD",
                description = "Nothing earlier is expected.")
        private LocalDate start = LocalDate.EPOCH;

        @Option(
                names = "--zone",
                paramLabel = "ZONE",
                description = "The time zone of its statements' dates. Default: UTC.")
        private @Nullable String zone;

        @Option(
                names = "--provider-account",
                paramLabel = "ID",
                description = "For Stripe: the id of the provider account.")
        private @Nullable UUID providerAccount;

        @Option(
                names = "--merchant",
                paramLabel = "ID",
                description = "Whose deposits it receives. Default: all merchants'.")
        private @Nullable String merchant;

        @Override
        public Integer call() {
            String code = currency.strip().toUpperCase(Locale.ROOT);
            Map<String, @Nullable Object> body = settings(code);
            body.putAll(Map.of("name", name, "type", type, "currency", code, "startDate", start.toString()));
            body.put("zone", zone);
            body.put("providerAccountId", providerAccount);
            body.put("merchantId", merchant);
            return report(ledger().post(LedgerClient.SOURCES, body));
        }
    }

    @Command(name = "change", description = "Changes or retires a source. Settings that are not given stay.")
    static final class Change extends Settings {

        @Option(names = "--retired", negatable = true, description = "No more statements are expected.")
        private @Nullable Boolean retired;

        @Override
        public Integer call() {
            LedgerClient ledger = ledger();
            String path = LedgerClient.source(name);
            Map<String, @Nullable Object> body =
                    settings(ledger.get(path).path("currency").asText());
            body.put("retired", retired);
            return report(ledger.post(path + "/changes", body));
        }
    }
}
