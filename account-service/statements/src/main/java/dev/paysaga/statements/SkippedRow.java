package dev.paysaga.statements;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A row or entry of a file that became no line.
 *
 * @param position such as {@code row 3}
 * @param text the beginning of its values. Payers choose them, so HTML and CSV output must escape it
 */
public record SkippedRow(String position, Reason reason, String text) {

    private static final int MAX_VALUES = 12;
    private static final int MAX_VALUE_LENGTH = 40;
    private static final int MAX_TEXT_LENGTH = 160;

    /** In the order in which they deserve attention. */
    public enum Reason {
        /** It is pending, or has no booking date. */
        NOT_BOOKED,
        /** It has a number in a column of amounts, but is above the header, or left out by {@code skip} or {@code skipLast}. */
        OUTSIDE_TABLE,
        /** By the mapping's {@code only}. */
        FILTERED_OUT,
        /** It is older than the source's start date. */
        BEFORE_START,
        NO_AMOUNT
    }

    /** Shortens each value, so that a long text does not hide the amount after it. */
    public static SkippedRow of(String position, Reason reason, Stream<String> values) {
        String text = values.filter(value -> !value.isEmpty())
                .limit(MAX_VALUES)
                .map(value -> BankText.shorten(value, MAX_VALUE_LENGTH))
                .collect(Collectors.joining(" | "));
        return new SkippedRow(position, reason, BankText.clean(BankText.shorten(text, MAX_TEXT_LENGTH)));
    }
}
