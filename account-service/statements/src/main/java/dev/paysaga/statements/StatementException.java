package dev.paysaga.statements;

import java.util.Locale;

/** A refused file or mapping. The message names reason, position and cause. It can quote the file, so do not log it. */
public final class StatementException extends RuntimeException {

    /** Ends the advice for a wrong charset. Most bytes are valid in every code page, so only a person can notice a wrong one. */
    public static final String CHARSET_EXAMPLES =
            ", such as windows-1252 (Western Europe), windows-1250 (Central Europe) or UTF-8. Then check the names, because a wrong charset can garble them.";

    public enum Reason {
        UNKNOWN_FORMAT,
        MALFORMED,
        WRONG_CHARSET,
        MAPPING_NEEDED,
        MIXED_CURRENCIES;

        public String code() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private final Reason reason;
    private final String position;
    private final String explanation;

    StatementException(Reason reason, String position, String cause) {
        super(BankText.clean(reason.code() + ": " + position + ": " + cause));
        this.reason = reason;
        this.position = position;
        this.explanation = BankText.clean(cause);
    }

    /** @param file empty if it has no name */
    StatementException in(String file) {
        return file.isEmpty() ? this : new StatementException(reason, file + ", " + position, explanation);
    }

    /** The message without the reason's code. */
    public String detail() {
        return position + ": " + explanation;
    }

    String explanation() {
        return explanation;
    }

    static StatementException malformed(String position, String cause) {
        return new StatementException(Reason.MALFORMED, position, cause);
    }

    public Reason reason() {
        return reason;
    }
}
