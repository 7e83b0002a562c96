package dev.paysaga.account.settlement.domain;

/** Why an import, its reversal or a manual match is refused. The message is for the operator, and contains no bank text. */
public final class Refusal extends RuntimeException {
    public enum Reason {
        MALFORMED,
        NO_STATEMENT,
        STATEMENT_UNBALANCED,
        CLOSING_BALANCE_NEEDED,
        STATEMENT_GAP,
        STATEMENT_AMBIGUOUS,
        LINE_DIFFERS,
        SUMS_DIFFER,
        NOT_MATCHABLE,
        ALREADY_MATCHED,
        ALREADY_REVERSED,
        LATER_IMPORT
    }

    private final Reason reason;
    private final long gap;

    Refusal(Reason reason, String message) {
        this(reason, message, 0);
    }

    Refusal(Reason reason, String message, long gap) {
        super(message, null, false, false);
        this.reason = reason;
        this.gap = gap;
    }

    /** Runs a step, and starts its refusal with the name of the file, unless that is empty. */
    public static void naming(String file, Runnable step) {
        try {
            step.run();
        } catch (Refusal refusal) {
            throw refusal.in(file);
        }
    }

    Refusal in(String file) {
        return file.isEmpty() ? this : new Refusal(reason, file + ": " + getMessage(), gap);
    }

    public Reason reason() {
        return reason;
    }

    /** For STATEMENT_GAP: the closing balance less the sum of all known lines. */
    public long gap() {
        return gap;
    }
}
