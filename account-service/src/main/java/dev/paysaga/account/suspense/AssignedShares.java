package dev.paysaga.account.suspense;

import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.LineShares;
import dev.paysaga.events.WorkOrderResolved;

/** What assigned lines pay of each reference. Settlement implements it; the caller's transaction holds the work order's lock. */
public interface AssignedShares {

    /** Makes the line's stated shares count, or else assumes some. */
    LineShares assign(AccountWorkOrder resolved, String account);

    /**
     * Stores published shares, unless later ones are stored.
     *
     * @throws ImpossibleTransition if they correct an assignment that is lost
     */
    void restore(WorkOrderResolved outcome, LineShares published);
}
