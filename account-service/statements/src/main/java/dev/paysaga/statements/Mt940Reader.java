package dev.paysaga.statements;

import dev.paysaga.statements.StatementException.Reason;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Splits MT940 into statements and entries. SWIFT libraries expect one enveloped message, which few bank exports are. */
final class Mt940Reader {

    private static final Pattern TAG = Pattern.compile(" *+:(\\d\\d[A-Z]?):(.*)", Pattern.DOTALL);
    private static final Pattern COUNTED = Pattern.compile(" *+:(?:61|62[FM]):");

    /** Old German exports omit the closing balance's currency. The message trailer can follow on the same line. */
    private static final Pattern BALANCE =
            Pattern.compile("([CD])(\\d{6})([A-Z]{3})? *+(\\d++([,.]\\d*+)?) *+(?:-|-?}.*)?");

    private record Balance(long amount, Currency currency, LocalDate date, boolean intermediate, boolean possiblyCut) {}

    private final Mt940Lines text;
    private final Quota quota;
    private final List<Statement> statements = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();
    private final List<String> entry = new ArrayList<>();
    private String entryPosition = "";
    private int entryCharacters;
    private boolean started;
    private @Nullable String account;
    private @Nullable Balance opening;

    private Mt940Reader(Mt940Lines text, Quota quota) {
        this.text = text;
        this.quota = quota;
    }

    static List<Statement> read(TextFile file, Quota quota) throws IOException {
        try (var text = new Mt940Lines(file)) {
            return new Mt940Reader(text, quota).readAll();
        }
    }

    /** Counts statements and entries without reading them. */
    static void count(TextFile file, Quota quota) throws IOException {
        try (var text = new Mt940Lines(file)) {
            while (!text.ended()) {
                if (COUNTED.matcher(text.next()).lookingAt()) {
                    quota.count(0, text.position());
                }
            }
        }
    }

    private List<Statement> readAll() throws IOException {
        String line = "";
        while (!text.ended()) {
            line = text.next();
            if (opening != null) {
                readBody(line, opening);
            } else {
                readHeader(line);
            }
        }
        if (started || statements.isEmpty() || line.matches(":\\d{0,2}")) {
            throw malformed("the file is truncated: a statement has no closing balance (:62F:)");
        }
        return List.copyOf(statements);
    }

    private void readHeader(String line) {
        int block = line.indexOf("{4:");
        started |= block >= 0;
        Matcher tag = TAG.matcher(block < 0 ? line : line.substring(block + 3));
        if (!tag.matches()) {
            return;
        }
        switch (tag.group(1)) {
            case "20" -> {
                started = true;
                account = null;
            }
            case "25", "25P" -> {
                started = true;
                account = BankText.orNull(tag.group(2));
            }
            case "60F", "60M" -> {
                started = true;
                opening = balance(tag, null);
            }
            case "34F" ->
                throw new StatementException(
                        Reason.UNKNOWN_FORMAT, position(), "MT942 is an interim report; export MT940");
            case "61", "62F", "62M" ->
                throw malformed(":" + tag.group(1) + ": has no opening balance (:60F:) before it");
            default -> {}
        }
    }

    /** Between the balances even {@code :20:} is text, because a time such as 16:20:05 can wrap there. */
    private void readBody(String line, Balance opened) {
        Matcher tag = TAG.matcher(line);
        switch (tag.matches() ? tag.group(1) : "") {
            case "60F", "60M" -> throw malformed("the previous statement has no closing balance (:62F:)");
            case "61" -> {
                finishEntry(opened.currency);
                entryPosition = position();
                entryCharacters = line.length();
                entry.add(tag.group(2));
            }
            case "62F", "62M" -> {
                finishEntry(opened.currency);
                finishStatement(opened, balance(tag, opened.currency));
                if (line.contains("{4:")) {
                    readHeader(line);
                }
            }
            default -> {
                if (!entry.isEmpty() && !line.isBlank()) {
                    entryCharacters += line.length();
                    text.checkLength(entryCharacters);
                    entry.add(line);
                }
            }
        }
    }

    private void finishEntry(Currency currency) {
        if (!entry.isEmpty()) {
            Line line = Mt940Entry.parse(entry, currency, entryPosition);
            quota.count(line, position());
            lines.add(line);
            entry.clear();
        }
    }

    private void finishStatement(Balance opened, Balance closing) {
        quota.count(0, position());
        quota.countText(position(), account);
        var statement = new Statement(
                Statement.Format.MT940,
                account,
                opened.currency.getCurrencyCode(),
                opened.amount,
                closing.amount,
                closing.date,
                List.of(),
                lines,
                new Statement.Page(opened.intermediate, closing.intermediate));
        if (closing.possiblyCut && Boolean.FALSE.equals(statement.balanced())) {
            throw malformed("the closing balance is truncated");
        }
        statements.add(statement);
        lines.clear();
        opening = null;
        started = false;
    }

    private Balance balance(Matcher tag, @Nullable Currency expected) {
        var value = new Value(tag.group(2).strip(), position());
        Matcher parts = BALANCE.matcher(value.text());
        if (!parts.matches()) {
            throw value.malformed("is not a balance like C251231EUR1249,35");
        }
        Currency currency =
                parts.group(3) == null ? expected : new Value(parts.group(3), position()).currency(expected);
        if (currency == null) {
            throw value.malformed("has no currency");
        }
        int decimals = currency.getDefaultFractionDigits();
        long amount = Mt940Entry.amount(value, parts.group(4), currency);
        boolean possiblyCut =
                parts.group(5) == null || (text.ended() && parts.group(5).length() <= decimals);
        return new Balance(
                parts.group(1).equals("D") ? -amount : amount,
                currency,
                Mt940Entry.date(parts.group(2), position()),
                tag.group(1).endsWith("M"),
                possiblyCut);
    }

    private String position() {
        return text.position();
    }

    private StatementException malformed(String cause) {
        return StatementException.malformed(position(), cause);
    }
}
