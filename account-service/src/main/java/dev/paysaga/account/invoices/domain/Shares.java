package dev.paysaga.account.invoices.domain;

import dev.paysaga.events.Amounts;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What one statement line pays of each reference.
 *
 * @param amounts in minor units, with the line's sign. They total at most the line
 */
public record Shares(Basis basis, Map<String, Long> amounts) {

    public static final int MOST = 100;

    public enum Basis {
        /** An operator has entered them. */
        STATED,
        /** The note or the bank's text left one choice. */
        ASSUMED,
        /** The line may have paid something else. Its shares count toward the reference's sums, but never cause another line to be refused. */
        DOUBTFUL
    }

    public Shares {
        amounts = Collections.unmodifiableMap(new TreeMap<>(amounts));
    }

    /** For money that takes the line back. */
    public Shares negated() {
        var negated = new TreeMap<>(amounts);
        negated.replaceAll((reference, amount) -> -amount);
        return new Shares(basis, negated);
    }

    /** Whether each has the sign of this line, and together they do not exceed it. */
    public boolean fit(long line) {
        long left = line;
        for (long amount : amounts.values()) {
            boolean sameSign = amount != 0 && Long.signum(amount) == Long.signum(line);
            // Unsigned, because Long.MIN_VALUE has no absolute value.
            if (!sameSign || Long.compareUnsigned(Math.abs(amount), Math.abs(left)) > 0) {
                return false;
            }
            left -= amount;
        }
        return true;
    }

    /** For the reference column of a report: the reference alone if it has the whole transfer, and null without a share. */
    public static @Nullable String label(Map<String, Long> amounts, long transfer, String currency) {
        return amounts.isEmpty()
                ? null
                : amounts.entrySet().stream()
                        .map(share -> share.getKey()
                                + (Math.abs(share.getValue()) == transfer
                                        ? ""
                                        : " ("
                                                + Amounts.majorUnits(share.getValue(), currency)
                                                        .toPlainString() + ")"))
                        .collect(Collectors.joining(" + "));
    }
}
