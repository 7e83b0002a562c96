package dev.paysaga.cli.finance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.events.Amounts;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The proof of cash for the terminal. */
public final class ProofText {

    private ProofText() {}

    public static void print(JsonNode proof, PrintStream out) {
        out.println("Proof of cash"
                + (proof.hasNonNull("date") ? " as of " + proof.path("date").asText() : ""));
        proof.path("sources")
                .forEach(source -> printSource(source, proof.path("cleared").asBoolean(), out));
        proof.path("currencies").forEach(currency -> printCurrency(currency, proof, out));
        out.println();
        long unmatched = proof.path("unmatchedLines").asLong();
        if (proof.path("sources").isEmpty()) {
            out.println("NOT PROVEN: there are no sources. See docs/finance/settlement.md.");
        } else if (!isCleared(proof)) {
            out.println("NOT PROVEN: see the lines marked with !");
        } else if (unmatched > 0 && undecided(proof) > 0) {
            out.println("PROVEN, WITH UNMATCHED LINES: the balances agree, but the ledger lacks these lines.");
        } else if (unmatched > 0 || !proof.path("proven").asBoolean()) {
            out.println("PROVEN: the balances agree, and nothing that was open on this day needs a decision.");
        } else {
            out.println("PROVEN: nothing is unproven, unexplained, suspended or overdue.");
        }
        printItems(
                "Unmatched lines: " + undecided(proof),
                proof,
                item -> item.path("type").asText().equals("LINE")
                        && !item.path("settledSince").asBoolean()
                        && !awaitsProvider(item, proof),
                out);
        printItems("Still pending at the provider:", proof, item -> awaitsProvider(item, proof), out);
        printItems("Settled since:", proof, item -> item.path("settledSince").asBoolean(), out);
        if (proof.hasNonNull("date")) {
            out.println(
                    proof.path("dateFinal").asBoolean()
                            ? "Final: every source's statements reach the end of this day."
                            : "NOT FINAL until the day is over, and every source's statements reach its end and add up.");
        }
    }

    static boolean isCleared(JsonNode proof) {
        return proof.path("cleared").asBoolean();
    }

    /** The number of lines that fail a strict proof. Without a date, those are all unmatched ones. */
    static long undecided(JsonNode proof) {
        return proof.required(proof.hasNonNull("date") ? "undecidedLines" : "unmatchedLines")
                .asLong();
    }

    private static boolean awaitsProvider(JsonNode item, JsonNode proof) {
        return proof.hasNonNull("date") && item.path("awaitsProvider").asBoolean();
    }

    private static void printItems(String heading, JsonNode proof, Predicate<JsonNode> listed, PrintStream out) {
        var rows = new ArrayList<String>();
        for (JsonNode sums : proof.path("currencies")) {
            for (JsonNode item : sums.path("openItems")) {
                if (listed.test(item)) {
                    rows.add("    %s %16s  %s: %s"
                            .formatted(
                                    item.path("date").asText(),
                                    Amounts.format(
                                            item.path("amount").asLong(),
                                            sums.path("currency").asText()),
                                    item.path(item.path("type").asText().equals("LINE") ? "source" : "kind")
                                            .asText(),
                                    plain(item, "counterparty", "reference", "text")));
                }
            }
        }
        if (!rows.isEmpty()) {
            out.println(heading);
            rows.forEach(out::println);
        }
    }

    /** A bank's text must not control the terminal, or pass for a line of the report. */
    static String plain(JsonNode owner, String... members) {
        return Stream.of(members)
                .filter(owner::hasNonNull)
                .map(member -> Terminal.plain(owner.path(member).asText()))
                .collect(Collectors.joining(" · "));
    }

    public static void printSource(JsonNode source, PrintStream out) {
        printSource(source, false, out);
    }

    private static void printSource(JsonNode source, boolean cleared, PrintStream out) {
        String status = source.path("status").asText();
        out.printf(
                "%n%s %s (%s): %s%n",
                mark(!status.equals("PROVEN")),
                source.path("source").asText(),
                source.path("type").asText(),
                status);
        row("Ledger balance", source, "ledger", out);
        rowUnlessZero("+ Lines not posted", source, "linesNotPosted", out);
        rowUnlessZero("- Transfers not stated", source, "transfersNotStated", out);
        rowUnlessZero("- Reserves", source, "reserves", out);
        if (source.hasNonNull("stated")) {
            row("Stated on " + source.path("statedOn").asText(), source, "stated", out);
            row("Unexplained", source, "unexplained", out);
        } else {
            out.println("    No statement has stated a balance yet.");
        }
        rowUnlessZero("Fees paid", source, "fees", out);
        rowUnlessZero("Payouts in transit", source, "inTransit", out);
        if (!cleared) {
            warn(
                    source,
                    "unprovenPayouts",
                    "was paid to a bank without a source. Create one, then run: " + Layout.command("sources change ")
                            + source.path("source").asText() + " --pays-to NAME --payout-text TEXT",
                    out);
        }
        if (source.path("statementMissing").asBoolean()) {
            out.println("!   A recent statement is missing.");
        }
        if (source.path("pendingLines").asLong() > 0) {
            out.println("!   Lines that matching has yet to process: " + source.path("pendingLines"));
        }
    }

    private static void printCurrency(JsonNode sums, JsonNode proof, PrintStream out) {
        String currency = sums.path("currency").asText();
        out.printf("%n  %s%n", currency);
        row("Cash, including transit", sums, "cash", out);
        row("- Owed to wallets and merchants", sums, "owed", out);
        row("- Suspense", sums, "suspense", out);
        rowUnlessZero("- Converted by providers", sums, "converted", out);
        row("= Surplus", sums, "surplus", out);
        if (sums.path("surplus").bigIntegerValue().signum() < 0) {
            out.println("    Fees, unproven payouts and deposits that no statement has confirmed lower the surplus.");
        }
        sums.path("missingSources").forEach(missing -> printMissing(missing, currency, out));
        if (!proof.path("sources").findValuesAsText("currency").contains(currency) && isZero(sums, "converted")) {
            warn(sums, "owed", "is owed in a currency without a source.", out);
        }
        if (!proof.path("cleared").asBoolean()) {
            warn(sums, "suspense", "is in suspense.", out);
        }
        JsonNode items = sums.path("openItems");
        if (!items.isEmpty()) {
            out.println("    Open items: " + sums.path("openCount")
                    + (sums.path("openCount").asLong() > items.size() ? ", of which these are the most urgent" : ""));
        }
        for (JsonNode item : items) {
            String status = item.path("status").asText();
            boolean settled = item.path("settledSince").asBoolean();
            out.printf(
                    "%s   %-9s %s %4d d %16s  %s %s %s%s%n",
                    mark(!status.equals("OPEN") && !settled),
                    status,
                    item.path("date").asText(),
                    item.path("ageDays").asInt(),
                    Amounts.format(item.path("amount").asLong(), currency),
                    item.path("type").asText().equals("LINE")
                            ? "line of " + item.path("source").asText()
                            : item.path("kind").asText(),
                    item.path("id").asText(),
                    plain(item, "reference"),
                    settled ? " (settled since)" : "");
        }
    }

    private static void printMissing(JsonNode missing, String currency, PrintStream out) {
        String id = missing.path("providerAccountId").asText();
        String name = ("stripe-" + id.substring(id.lastIndexOf('-') + 1) + "-" + currency).toLowerCase(Locale.ROOT);
        out.printf(
                "!   %s is at a provider account%s without a source. Create one, and fetch its transactions:%n",
                Amounts.format(missing.path("cash").bigIntegerValue(), currency),
                missing.hasNonNull("merchantId") ? " of merchant " + plain(missing, "merchantId") : "");
        out.printf(
                "      %s %s --type provider --currency %s --start %s --provider-account %s%n",
                Layout.command("sources create"),
                name,
                currency,
                missing.path("startDate").asText(),
                id);
        out.println("      " + Layout.command("statements fetch --source " + name));
        out.println("    If the provider converts " + currency
                + ", create and fetch the source of its settlement currency first.");
    }

    private static void warn(JsonNode owner, String member, String text, PrintStream out) {
        if (!isZero(owner, member)) {
            out.println("!   " + amount(owner, member) + " " + text);
        }
    }

    private static void rowUnlessZero(String label, JsonNode owner, String member, PrintStream out) {
        if (!isZero(owner, member)) {
            row(label, owner, member, out);
        }
    }

    private static void row(String label, JsonNode owner, String member, PrintStream out) {
        out.printf("    %-32s %20s%n", label, amount(owner, member));
    }

    private static boolean isZero(JsonNode owner, String member) {
        return owner.path(member).bigIntegerValue().signum() == 0;
    }

    private static String amount(JsonNode owner, String member) {
        return Amounts.format(
                owner.path(member).bigIntegerValue(), owner.path("currency").asText());
    }

    private static String mark(boolean needsAttention) {
        return needsAttention ? "!" : " ";
    }
}
