package dev.paysaga.saga.idempotency;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionSynchronizationUtils;
import org.springframework.util.ClassUtils;

/**
 * The callbacks of joined transactions that have ended. They have had their {@code beforeCommit} while their entities were managed,
 * and get the other calls from the request's transaction.
 */
final class JoinedCallbacks implements TransactionSynchronization {
    private final TransactionSynchronization ofRequest;
    private final List<TransactionSynchronization> prepared = new ArrayList<>();
    private @Nullable Class<?> customBeforeCommit;
    private boolean requestCommits;
    private boolean suspended;

    /** @param ofRequest stays registered */
    JoinedCallbacks(TransactionSynchronization ofRequest) {
        this.ofRequest = ofRequest;
    }

    /** As in a real commit, callbacks that are registered meanwhile get no {@code beforeCommit}. */
    void prepare(boolean readOnly, Runnable flush) {
        if (requestCommits
                || suspended) { // the registered callbacks are being called, or belong to another transaction
            flush.run();
            return;
        }
        for (TransactionSynchronization callback : registered()) {
            callback.beforeCommit(readOnly);
            Class<?> declaring = ClassUtils.getMethod(callback.getClass(), "beforeCommit", boolean.class)
                    .getDeclaringClass();
            if (!declaring.getName().startsWith("org.springframework.transaction.")) {
                customBeforeCommit = declaring;
            }
        }
        flush.run();
        prepared.addAll(registered());
        TransactionSynchronizationManager.clearSynchronization();
        TransactionSynchronizationManager.initSynchronization();
        register();
    }

    void register() {
        TransactionSynchronizationManager.registerSynchronization(ofRequest);
        TransactionSynchronizationManager.registerSynchronization(this);
    }

    /** Such a callback may be a buffer that registers once per transaction. It would never write what a later one adds. */
    Optional<Class<?>> customBeforeCommit() {
        return Optional.ofNullable(customBeforeCommit);
    }

    /** Also true in a transaction of another manager, from where the request's can still be joined. */
    boolean areSuspended() {
        return suspended;
    }

    private List<TransactionSynchronization> registered() {
        return TransactionSynchronizationManager.getSynchronizations().stream()
                .filter(callback -> !equals(callback) && !ofRequest.equals(callback))
                .toList();
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        requestCommits = true;
    }

    @Override
    public void suspend() {
        suspended = true;
        prepared.forEach(TransactionSynchronization::suspend);
    }

    @Override
    public void resume() {
        suspended = false;
        prepared.forEach(TransactionSynchronization::resume);
    }

    /** Each must release its resources, even if another throws. */
    @Override
    public void beforeCompletion() {
        for (TransactionSynchronization callback : prepared) {
            try {
                callback.beforeCompletion();
            } catch (RuntimeException e) {
                LoggerFactory.getLogger(getClass()).error("{} failed before the completion", callback, e);
            }
        }
    }

    @Override
    public void afterCommit() {
        TransactionSynchronizationUtils.invokeAfterCommit(prepared);
    }

    @Override
    public void afterCompletion(int status) {
        TransactionSynchronizationUtils.invokeAfterCompletion(prepared, status);
    }
}
