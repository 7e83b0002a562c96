package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.jdbc.RoundTrip.RowsAreMissing;
import java.sql.SQLException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLState;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionStatus;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.DispatcherServlet;

/**
 * Runs the controller in one transaction that also stores its response, so that
 * an effect never exists without its response. The response decides about both:
 *
 * <pre>
 * response                                         effect        response     key
 * below 400                                        committed     stored       kept
 * below 400, but the transaction was rolled back   rolled back   500          released
 * 4xx, decided and returned                        committed     stored       kept
 * 4xx, decided and thrown                          rolled back   stored       kept
 * 400, 401, 403, 405, 406, 413, 415, 429           rolled back   not stored   released
 * a form with binding errors, nothing saved        rolled back   not stored   released
 * a form with binding errors, something saved      committed     stored       kept
 * 5xx, or an unhandled exception                   rolled back   not stored   released
 * any, but another request has taken over          rolled back   409          of the other
 * </pre>
 */
record RequestTransaction(KeyStore keys, KeyConnections connections, PlatformTransactionManager transactions)
        implements Execution {

    static final boolean HAS_HIBERNATE = ClassUtils.isPresent(
                    "org.hibernate.Session", RequestTransaction.class.getClassLoader())
            && ClassUtils.isPresent(
                    "org.springframework.orm.jpa.JpaTransactionManager", RequestTransaction.class.getClassLoader());

    @Override
    public Attempt begin(SynchronousRequest request, BufferedResponse buffered, IdempotencyKey key, UUID token) {
        TransactionStatus effect = transactions.getTransaction(JoinedTransactions.ofRequest());
        JpaWrites writes;
        try {
            // In an outer transaction, such as a test's, JPA also saves every change without a key.
            writes = HAS_HIBERNATE && effect.isNewTransaction() ? JpaWrites.watch(transactions) : null;
        } catch (Throwable failure) {
            transactions.rollback(effect);
            throw failure;
        }
        ControllerOutcome.register(request, effect, buffered, entity -> writes != null && writes.hasSaved(entity));
        var joined = new JoinedTransactions();
        return failed -> {
            try (joined) {
                boolean undone =
                        effect.isRollbackOnly() || request.getAttribute(DispatcherServlet.EXCEPTION_ATTRIBUTE) != null;
                if (failed
                        || !Execution.isDecided(buffered)
                        || (ControllerOutcome.refusedForm(request)
                                && (undone || !hasSaved(request, effect, joined, writes)))) {
                    return Outcome.NOT_STORED;
                }
                return undone
                        ? storeRefusal(effect, buffered, key, token)
                        : commit(effect, joined, buffered, key, token);
            } finally {
                if (!effect.isCompleted()) {
                    transactions.rollback(effect);
                }
            }
        };
    }

    private Outcome commit(
            TransactionStatus effect,
            JoinedTransactions joined,
            BufferedResponse buffered,
            IdempotencyKey key,
            UUID token) {
        try {
            if (joined.anyWasSerializable()) {
                keys.avoidTableScans();
            }
            keys.complete(key, token, buffered.stored());
            transactions.commit(effect);
            return Outcome.STORED;
        } catch (RowsAreMissing overtaken) {
            return Outcome.FENCED;
        } catch (DataAccessException e) {
            if (effect.isCompleted() || !followsCaughtSqlError(e)) {
                throw e;
            }
            return storeRefusal(effect, buffered, key, token);
        }
    }

    /** Whether a controller that has refused a form has stored something all the same, such as a draft. Drops the refused input. */
    private boolean hasSaved(
            SynchronousRequest request,
            TransactionStatus effect,
            JoinedTransactions joined,
            @Nullable JpaWrites writes) {
        if (!effect.isNewTransaction()
                || (writes != null
                        && !writes.dropUnsaved(ControllerOutcome.boundEntities(request), joined.anyWasReadWrite()))) {
            return false;
        }
        try {
            return keys.transactionHasWritten();
        } catch (DataAccessException e) {
            if (followsCaughtSqlError(e)) {
                return false;
            }
            throw e;
        }
    }

    /** PostgreSQL refuses every statement of a transaction after an error, even if the controller has caught it. */
    private static boolean followsCaughtSqlError(DataAccessException e) {
        return e.getCause() instanceof SQLException cause
                && PSQLState.IN_FAILED_SQL_TRANSACTION.getState().equals(cause.getSQLState());
    }

    /** A refusal can be stored without an effect, a success cannot. */
    private Outcome storeRefusal(TransactionStatus effect, BufferedResponse buffered, IdempotencyKey key, UUID token) {
        transactions.rollback(effect);
        if (buffered.getStatus() < 400) {
            throw new IllegalStateException(
                    "The response had the status " + buffered.getStatus() + ", but its transaction was rolled back");
        }
        try {
            connections.update(own -> own.complete(key, token, buffered.stored()));
            return Outcome.STORED;
        } catch (RowsAreMissing overtaken) {
            return Outcome.FENCED;
        }
    }
}
