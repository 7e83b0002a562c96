package dev.paysaga.statements;

import java.time.LocalDate;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The booked lines of one account in one currency. Amounts are minor units; positive is the account holder's gain.
 *
 * @param account as the file writes it; null for CSV
 * @param closingDate the date of the closing balance
 * @param skipped the rows and entries that became no line, in file order
 */
public record Statement(
        Format format,
        @Nullable String account,
        String currency,
        @Nullable Long opening,
        @Nullable Long closing,
        @Nullable LocalDate closingDate,
        List<SkippedRow> skipped,
        List<Line> lines,
        Page page) {

    /**
     * Banks split a long statement into pages, each with intermediate balances.
     *
     * @param follows whether it opens with an intermediate balance
     * @param continues whether it closes with one
     */
    public record Page(boolean follows, boolean continues) {
        public static final Page ONLY = new Page(false, false);
    }

    public enum Format {
        CAMT_053,
        MT940,
        STRIPE_CSV,
        MAPPED_CSV,
        /** An intraday report. The statement of its day repeats its lines. */
        CAMT_052
    }

    public Statement {
        skipped = List.copyOf(skipped);
        lines = List.copyOf(lines);
    }

    /** A statement of one page, without skipped rows. */
    public Statement(
            Format format,
            @Nullable String account,
            String currency,
            @Nullable Long opening,
            @Nullable Long closing,
            @Nullable LocalDate closingDate,
            List<Line> lines) {
        this(format, account, currency, opening, closing, closingDate, List.of(), lines, Page.ONLY);
    }

    /** Whether this is the page after another one. */
    public boolean follows(Statement previous) {
        return page.follows()
                && previous.page.continues()
                && format == previous.format
                && currency.equals(previous.currency)
                && Objects.equals(account, previous.account)
                && Objects.equals(opening, previous.closing);
    }

    public long sum() {
        return lines.stream().mapToLong(Line::amount).reduce(0, Math::addExact);
    }

    /** Whether the opening balance plus all lines equals the closing balance; null without both balances. */
    public @Nullable Boolean balanced() {
        if (opening == null || closing == null) {
            return null;
        }
        return Math.addExact(opening, sum()) == closing;
    }
}
