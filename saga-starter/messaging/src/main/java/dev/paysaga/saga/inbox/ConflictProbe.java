package dev.paysaga.saga.inbox;

import org.jspecify.annotations.Nullable;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Transactions that tell a real conflict from a mistake that is reported as one, such as saving a new JPA entity with a generated id
 * already set. They see one snapshot, in which PostgreSQL reports each concurrent change as a serialization failure. So an optimistic
 * locking failure there has another cause.
 *
 * <p>They never commit, because the work was not written for this isolation level.
 */
record ConflictProbe(JdbcOperations jdbc, TransactionOperations transaction) implements TransactionOperations {

    /** The work would have committed. */
    static final class Passed extends ConcurrencyFailureException {

        Passed() {
            super("it conflicts with concurrent transactions");
        }
    }

    /** Fails at once, without calling the work, if the transaction has begun with a query, as that of a catch-up does. */
    @Override
    public <T extends @Nullable Object> T execute(TransactionCallback<T> work) {
        return transaction.execute(status -> {
            jdbc.execute("set transaction isolation level repeatable read");
            T result = work.doInTransaction(status);
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    status.flush();
                    throw new Passed();
                }
            });
            return result;
        });
    }
}
