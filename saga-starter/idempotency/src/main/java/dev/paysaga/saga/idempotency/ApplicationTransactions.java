package dev.paysaga.saga.idempotency;

import dev.paysaga.saga.jdbc.RoundTrip.RowsAreMissing;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Leaves transactions to the application. The request's first commit that writes also stores
 * {@link StoredResponse#ALREADY_EXECUTED}, or fails if a retry has taken over. From then on, the key can be neither released nor
 * taken over, and the real response replaces the stored one.
 *
 * <pre>
 * committed   response                                               a retry
 * something   below 500                                              gets it
 * something   5xx, an unhandled exception, or none after a crash     gets already-executed
 * nothing     decided                                                gets it
 * nothing     not decided, a form with errors, 5xx, or none          runs
 * </pre>
 */
record ApplicationTransactions(KeyStore store, KeyStore.Access access, KeyConnections keys) implements Execution {

    private static final Logger log = LoggerFactory.getLogger(ApplicationTransactions.class);

    @Override
    public Attempt begin(SynchronousRequest request, BufferedResponse response, IdempotencyKey key, UUID token) {
        var commit = new FirstCommit(transaction -> store.markExecuted(transaction, access, key, token));
        return failed -> {
            commit.close();
            if (commit.wasRefused()) {
                return Outcome.FENCED;
            }
            if (commit.hasHappened()) {
                // A stored 503 would ask for one retry after another.
                boolean lost = failed || response.getStatus() >= 500;
                replaceMark(key, token, lost ? StoredResponse.ALREADY_EXECUTED : response.stored());
                return Outcome.STORED;
            }
            return failed || !Execution.isDecided(response) || ControllerOutcome.refusedForm(request)
                    ? Outcome.NOT_STORED
                    : complete(key, token, response.stored());
        };
    }

    private Outcome complete(IdempotencyKey key, UUID token, StoredResponse response) {
        try {
            keys.update(own -> own.complete(key, token, response));
        } catch (RowsAreMissing overtaken) {
            return Outcome.FENCED;
        } catch (DataAccessException e) {
            log.warn("The response to a request that wrote nothing is sent, but could not be stored: {}", e.toString());
        }
        return Outcome.STORED;
    }

    private void replaceMark(IdempotencyKey key, UUID token, StoredResponse response) {
        try {
            keys.update(own -> own.replaceMark(key, token, response));
        } catch (DataAccessException e) {
            log.warn("A response is sent, but could not be stored, so a retry gets already-executed: {}", e.toString());
        }
    }
}
