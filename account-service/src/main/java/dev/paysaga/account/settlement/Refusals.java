package dev.paysaga.account.settlement;

import dev.paysaga.account.settlement.domain.Refusal;
import dev.paysaga.saga.web.Problem;
import dev.paysaga.statements.StatementException;
import java.util.Locale;
import org.springframework.http.HttpStatus;

/** The HTTP problems for refused statements and matches. */
public final class Refusals {
    private Refusals() {}

    public static Problem problem(Refusal refusal) {
        HttpStatus status = switch (refusal.reason()) {
            case STATEMENT_GAP, STATEMENT_AMBIGUOUS, LINE_DIFFERS, ALREADY_MATCHED, ALREADY_REVERSED, LATER_IMPORT ->
                HttpStatus.CONFLICT;
            default -> HttpStatus.UNPROCESSABLE_CONTENT;
        };
        Problem problem = Problem.of(
                status,
                refusal.reason().name().toLowerCase(Locale.ROOT).replace('_', '-'),
                String.valueOf(refusal.getMessage()));
        return refusal.gap() == 0 ? problem : problem.with("gap", refusal.gap());
    }

    public static Problem problem(StatementException unreadable) {
        String advice = unreadable.reason() == StatementException.Reason.WRONG_CHARSET
                ? ". Set the source's charset to that of its files" + StatementException.CHARSET_EXAMPLES
                : "";
        return Problem.of(
                HttpStatus.UNPROCESSABLE_CONTENT, unreadable.reason().code(), unreadable.getMessage() + advice);
    }
}
