package dev.paysaga.cli.finance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.events.Amounts;
import java.io.PrintStream;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of an import for the terminal. The readers have already removed control characters from all text. */
public final class ImportText {

    private static final int FIRST_SKIPPED = 10;

    private ImportText() {}

    public static void print(JsonNode result, PrintStream out) {
        String currency = result.path("currency").asText();
        boolean dryRun = result.path("dryRun").asBoolean();
        if (dryRun) {
            result.path("preview")
                    .forEach(line -> out.printf(
                            "%s %18s  %s%n",
                            line.path("bookingDate").asText(),
                            Amounts.format(line.path("amount").asLong(), currency),
                            Stream.of("counterparty", "reference", "text")
                                    .filter(line::hasNonNull)
                                    .map(member -> line.path(member).asText())
                                    .distinct()
                                    .collect(Collectors.joining(" | "))));
        }
        out.println(summary(result));
        JsonNode last = result.path("statements").path(result.path("statements").size() - 1);
        if (last.hasNonNull("closing")) {
            out.println(
                    "Closing balance: " + Amounts.format(last.path("closing").asLong(), currency)
                            + (last.hasNonNull("closingDate")
                                    ? " on " + last.path("closingDate").asText()
                                    : ""));
        }
        difference(result).ifPresent(difference -> out.println("Warning: " + difference));
        result.path("otherAccounts")
                .forEach(other -> out.println("Skipped a statement of another account: " + other.asText()));
        result.path("skippedFiles").forEach(file -> out.println("Skipped " + file.asText()));
        if (result.path("knownFile").asBoolean()) {
            out.println("This file was imported before.");
        }
        if (dryRun) {
            out.println("Dry run: nothing was stored.");
        } else if (result.hasNonNull("importId") && result.path("newLines").asLong() > 0) {
            out.println("Import id: " + result.path("importId").asText());
        }
    }

    static void printSkipped(JsonNode result, boolean all, PrintStream out) {
        JsonNode rows = result.path("skippedRows");
        int shown = all ? rows.size() : Math.min(rows.size(), FIRST_SKIPPED);
        for (int i = 0; i < shown; i++) {
            JsonNode row = rows.get(i);
            out.println(skipped(
                    row.path("position").asText(),
                    row.path("reason").asText(),
                    row.path("text").asText()));
        }
        if (shown < rows.size()) {
            out.println(
                    "Skipped " + (result.path("skippedLines").asInt() - shown) + " more. To list all, add --skipped.");
        }
    }

    static String skipped(String position, String reason, String text) {
        return "Skipped " + position + " (" + reason.toLowerCase(Locale.ROOT).replace('_', ' ') + "): " + text;
    }

    /** How a provider's lines contradict the closing balance; empty if they do not. */
    public static Optional<String> difference(JsonNode result) {
        long gap = result.path("closingGap").asLong();
        return gap == 0
                ? Optional.empty()
                : Optional.of("The closing balance is "
                        + Amounts.format(Math.abs(gap), result.path("currency").asText())
                        + (gap < 0 ? " below" : " above")
                        + " the opening balance plus all lines. Check the balance and the mapping's signs, and whether another"
                        + " report of the period is missing.");
    }

    public static String summary(JsonNode result) {
        long lines = result.path("newLines").asLong();
        return "%s: %d new %s (%s), %d known, %d skipped"
                .formatted(
                        result.path("source").asText(),
                        lines,
                        lines == 1 ? "line" : "lines",
                        Amounts.format(
                                result.path("newAmount").asLong(),
                                result.path("currency").asText()),
                        result.path("knownLines").asLong(),
                        result.path("skippedLines").asLong());
    }
}
