package dev.paysaga.account.suspense;

import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The statement lines behind work orders of kind LINE_SUSPENDED. Settlement implements it; calls join the caller's transaction. */
public interface SuspendedLines {

    /**
     * Why moving the line's money to or from the account could post it twice; empty if it cannot.
     *
     * @param note the operator's, which can name an invoice
     */
    Optional<String> objection(AccountWorkOrder line, String account, @Nullable String note);

    /** Records that an operator has paid the line out of suspense. */
    void resolve(UUID lineId);

    /**
     * Returns true if an operator assigned a line with this deposit or withdrawal number to the account. Ignores amounts.
     *
     * @param gain positive for a deposit, negative for a withdrawal
     */
    boolean wasAssigned(String account, String number, long gain);
}
