package dev.paysaga.saga.idempotency;

import org.jspecify.annotations.Nullable;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * Tells {@link RequestEntities} about the transactions that join a request's. Spring reports these to subclasses only, not to
 * listeners or synchronizations.
 */
final class JoinReportingTransactions extends JoinedTransactions.Jpa {
    private static final long serialVersionUID = 1;

    JoinReportingTransactions(JpaTransactionManager settings) {
        super(settings);
    }

    @Override
    protected void prepareSynchronization(DefaultTransactionStatus status, TransactionDefinition definition) {
        super.prepareSynchronization(status, definition);
        RequestEntities entities = RequestEntities.current(obtainEntityManagerFactory());
        if (entities != null && definition.getPropagationBehavior() != TransactionDefinition.PROPAGATION_SUPPORTS) {
            entities.joined(status);
        }
    }

    @Override
    protected Object doSuspend(Object transaction) {
        RequestEntities entities = RequestEntities.current(obtainEntityManagerFactory());
        if (entities != null) {
            entities.enteringSeparate();
        }
        return super.doSuspend(transaction);
    }

    @Override
    protected void doResume(@Nullable Object transaction, Object suspendedResources) {
        super.doResume(transaction, suspendedResources);
        RequestEntities entities = RequestEntities.current(obtainEntityManagerFactory());
        if (entities != null) {
            entities.leftSeparate();
        }
    }

    @Override
    protected void prepareForCommit(DefaultTransactionStatus status) {
        RequestEntities entities = RequestEntities.current(obtainEntityManagerFactory());
        if (entities != null) {
            entities.committing(status);
        }
    }
}
