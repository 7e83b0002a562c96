package dev.paysaga.saga.outbox.internal;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The BEFORE_COMMIT listeners of a handler's transaction, which run after the handler has returned. */
public final class BeforeCommitListeners {

    private BeforeCommitListeners() {}

    /** The variable has the value while they run. */
    public static <T> void runWith(ThreadLocal<@Nullable T> variable, T value) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public int getOrder() {
                return HIGHEST_PRECEDENCE;
            }

            @Override
            public void beforeCommit(boolean readOnly) {
                variable.set(value);
            }

            @Override
            public void beforeCompletion() {
                variable.remove();
            }
        });
    }
}
