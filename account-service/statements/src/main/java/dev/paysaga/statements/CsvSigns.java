package dev.paysaga.statements;

import dev.paysaga.statements.CsvMapping.Column;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The signs with which one file writes debits, credits and fees. The mapping states them, or the rows must show them. */
final class CsvSigns {

    /** @param side CREDIT or DEBIT if the cell has a direction word, as in {@code 4.90 DR} */
    record Marked(Value number, @Nullable Column side) {}

    /** A single letter before a number can be a currency. */
    private static final List<Pattern> WITH_WORD = List.of(
            Pattern.compile("(?<number>.*\\d(?:.*[^\\p{L}(])?)\\(?(?<word>\\p{L}++)\\.?\\)?"),
            Pattern.compile("(?<word>\\p{L}{2,}+)(?:\\.? |(?=\\d))(?<number>.*\\d.*)"));

    private final CsvMapping mapping;
    private final Map<Column, Integer> seen = new EnumMap<>(Column.class);
    private final Set<Column> withCreditWord = EnumSet.noneOf(Column.class);
    private final Map<Column, Value> firstUnmarked = new EnumMap<>(Column.class);
    private @Nullable Value firstFee;

    CsvSigns(CsvMapping mapping) {
        this.mapping = mapping;
    }

    Marked split(Value cell) {
        if (cell.text().length() <= Value.MAX_NUMBER_LENGTH) {
            for (Pattern pattern : WITH_WORD) {
                Matcher parts = pattern.matcher(cell.text());
                if (parts.matches()
                        && mapping.directions.get(BankText.key(parts.group("word"))) instanceof Column side) {
                    return new Marked(new Value(parts.group("number").strip(), cell.position()), side);
                }
            }
        }
        return new Marked(cell, null);
    }

    /** @return the account holder's gain, for an amount without a direction column */
    long amount(Marked cell, long written) {
        observeWord(Column.AMOUNT, cell, written);
        return cell.side == null
                ? mapping.signs.getOrDefault(Column.AMOUNT, 1) * written
                : gain(cell.side, cell, written);
    }

    long balance(Marked cell, long written) {
        observeWord(Column.BALANCE, cell, written);
        if (cell.side == Column.CREDIT && written < 0) {
            throw cell.number.malformed("is negative, but marked as a credit");
        }
        return cell.side == null
                ? mapping.signs.getOrDefault(Column.BALANCE, 1) * written
                : cell.side == Column.CREDIT ? written : -Math.abs(written);
    }

    private void observeWord(Column column, Marked cell, long written) {
        if (cell.side == Column.CREDIT) {
            withCreditWord.add(column);
        } else if (cell.side == null && written > 0) {
            firstUnmarked.putIfAbsent(column, cell.number);
        }
    }

    /** Call it after the last row. Card exports mark only their credits, so a plain number among those is probably a debit. */
    void refuseUnmarked() {
        firstUnmarked.forEach((column, cell) -> {
            if (withCreditWord.contains(column) && !mapping.signs.containsKey(column)) {
                throw cell.malformed("has no direction, but other rows are marked as credits; set signs."
                        + column.name().toLowerCase(Locale.ROOT)
                        + " in the mapping to negative if it is a debit, or else to positive");
            }
        });
    }

    /**
     * A column with both signs contains reversals, and only the mapping can tell which rows those are.
     *
     * @param side CREDIT or DEBIT
     * @return the account holder's gain
     */
    long gain(Column side, Marked cell, long written) {
        if (cell.side != null && cell.side != side && written != 0) {
            throw cell.number.malformed("is marked as both a credit and a debit");
        }
        Integer stated = mapping.signs.get(side);
        if (stated == null && written != 0) {
            observe(side, cell.number, written);
        }
        long amount = stated == null ? Math.abs(written) : stated * written;
        return side == Column.CREDIT ? amount : -amount;
    }

    /** @return the fee as a cost, if the three columns agree */
    long fee(long gross, long written, long net, Value netCell) {
        long cost = gross - net;
        Integer stated = mapping.signs.get(Column.FEE);
        if (stated == null ? Math.abs(cost) != Math.abs(written) : cost != stated * written) {
            throw netCell.malformed("is not gross less fee");
        }
        return cost;
    }

    /** @param ofSale whether the row is an incoming payment, whose fee is always a cost. Other rows can return a fee */
    void observeFee(Value cell, long written, boolean ofSale) {
        if (written != 0 && !mapping.signs.containsKey(Column.FEE)) {
            if (ofSale) {
                observe(Column.FEE, cell, written);
            }
            if (firstFee == null) {
                firstFee = cell;
            }
        }
    }

    /** Call it after the last row. */
    boolean costsAreNegative() {
        Integer sign = mapping.signs.getOrDefault(Column.FEE, seen.get(Column.FEE));
        if (sign == null && firstFee != null) {
            throw firstFee.malformed("can be a cost or a returned fee" + remedy(Column.FEE));
        }
        return sign != null && sign < 0;
    }

    private void observe(Column column, Value cell, long written) {
        if (seen.computeIfAbsent(column, any -> Long.signum(written)) != Long.signum(written)) {
            throw cell.malformed("has another sign than earlier rows" + remedy(column));
        }
    }

    private static String remedy(Column column) {
        String name = column.name().toLowerCase(Locale.ROOT);
        return "; set signs." + name + " in the mapping to the sign of an ordinary " + name + ": positive or negative";
    }
}
