package dev.paysaga.reconciliation;

/** The statement of a service cannot be read, so nothing can be compared. */
public final class StatementUnavailable extends RuntimeException {

    StatementUnavailable(String message) {
        super(message);
    }

    StatementUnavailable(String message, Throwable cause) {
        super(message, cause);
    }
}
