package dev.paysaga.statements;

import java.time.LocalDate;
import java.time.Month;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Dates in CSV cells. {@code DateTimeFormatter} knows one spelling of each month, but banks also write Sept, June or Dez. */
final class CsvDates {

    private static final int MAX_LENGTH = 100;
    private static final Pattern WORD = Pattern.compile("(\\p{L}+)\\.?");

    /** Loaded only for a file that needs it. No name means different months in these languages. */
    private static final class Months {
        static final Map<String, Month> BY_NAME = new HashMap<>(Map.of("sept", Month.SEPTEMBER, "mrz", Month.MARCH));

        static {
            for (String language : List.of("en", "de", "es", "fr", "it", "nl", "pt")) {
                for (TextStyle style : List.of(TextStyle.FULL, TextStyle.SHORT, TextStyle.SHORT_STANDALONE)) {
                    for (Month month : Month.values()) {
                        BY_NAME.put(BankText.key(month.getDisplayName(style, Locale.of(language))), month);
                    }
                }
            }
        }
    }

    private CsvDates() {}

    static LocalDate parse(Value cell, CsvMapping mapping) {
        try {
            return cell.date(mapping.dateFormat, mapping.datePattern);
        } catch (StatementException asWritten) {
            if (mapping.datePattern.contains("MMM") && cell.text().length() <= MAX_LENGTH) {
                // A point after the name is either part of it, or of the pattern.
                for (String point : List.of("", ".")) {
                    try {
                        return inEnglish(cell, mapping, point).date(mapping.dateFormat, mapping.datePattern);
                    } catch (StatementException other) {
                        asWritten.addSuppressed(other);
                    }
                }
            }
            throw asWritten;
        }
    }

    private static Value inEnglish(Value cell, CsvMapping mapping, String point) {
        TextStyle style = mapping.datePattern.contains("MMMM") ? TextStyle.FULL : TextStyle.SHORT;
        String text = WORD.matcher(cell.text())
                .replaceAll(word -> Months.BY_NAME.get(BankText.key(word.group(1))) instanceof Month month
                        ? month.getDisplayName(style, Locale.ENGLISH) + point
                        : word.group());
        return new Value(text, cell.position());
    }
}
