package dev.paysaga.cli.finance;

import dev.paysaga.events.Amounts;
import dev.paysaga.statements.Details;
import dev.paysaga.statements.Line;
import dev.paysaga.statements.Statement;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Statements as tables for the terminal. The readers have already removed control characters from all text. */
final class StatementTable {

    private StatementTable() {}

    static void print(List<Statement> statements, PrintWriter out) {
        if (statements.isEmpty()) {
            out.println("The file has no entries.");
        }
        for (int i = 0; i < statements.size(); i++) {
            Statement statement = statements.get(i);
            if (i > 0) {
                out.println();
            }
            out.println("Statement " + (i + 1) + " of " + statements.size()
                    + (statement.account() == null ? "" : ", account " + statement.account()));
            printRows(statement, out);
            statement
                    .skipped()
                    .forEach(row -> out.println(
                            ImportText.skipped(row.position(), row.reason().name(), row.text())));
            out.println("Lines: " + statement.lines().size() + ", skipped: "
                    + statement.skipped().size() + ". " + verdict(statement));
        }
    }

    private static void printRows(Statement statement, PrintWriter out) {
        String currency = statement.currency();
        out.println(row("Date", "Net amount", "Fee", "Details"));
        out.println(row("Opening", amount(statement.opening(), currency), "", ""));
        for (Line line : statement.lines()) {
            String fee = line.fee() == 0 ? "" : amount(line.fee(), currency);
            out.println(row(
                    Objects.toString(line.bookingDate(), "no date"),
                    amount(line.amount(), currency),
                    fee,
                    describe(line.details(), line.category(), line.id())));
            for (Line.Part part : line.parts()) {
                out.println(row("", "", "", "including " + describe(part.details(), amount(part.amount(), currency))));
            }
        }
        out.println(row("Sum", amount(statement.sum(), currency), "", ""));
        out.println(row("Closing", amount(statement.closing(), currency), "", ""));
    }

    private static String verdict(Statement statement) {
        Long opening = statement.opening();
        Long closing = statement.closing();
        if (opening == null || closing == null) {
            return "Not checked: the file does not state both balances.";
        }
        long difference = closing - opening - statement.sum();
        return difference == 0
                ? "Balanced."
                : "NOT BALANCED: the closing balance differs by " + amount(difference, statement.currency()) + ".";
    }

    private static String describe(Details details, @Nullable String... leading) {
        var texts = new LinkedHashSet<@Nullable String>(Arrays.asList(leading));
        texts.add(details.counterparty());
        texts.add(details.reference());
        texts.add(details.text());
        return texts.stream().filter(Objects::nonNull).collect(Collectors.joining(" | "));
    }

    private static String amount(@Nullable Long minorUnits, String currency) {
        return minorUnits == null ? "not stated" : Amounts.format(minorUnits, currency);
    }

    private static String row(String date, String amount, String fee, String details) {
        return "%-10s %19s %13s  %s".formatted(date, amount, fee, details).stripTrailing();
    }
}
