package dev.paysaga.saga.idempotency;

import static java.util.Objects.requireNonNull;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.TransactionRequiredException;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.hibernate.FlushMode;
import org.hibernate.LockMode;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.TransactionException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Makes JPA save in a request's transaction what it would save without it.
 *
 * <p>Only the application's own read-write transactions flush. A change outside them reaches the next one with open-in-view, and is
 * discarded otherwise. The request's own commit flushes nothing.
 */
final class RequestEntities implements TransactionSynchronization {
    private static final Set<String> WRITES = Set.of("persist", "merge", "remove", "flush");

    private final EntityManagerFactory factory;
    private final BooleanSupplier openInView;
    private final EntityManagerHolder holder;
    private final Session session;
    private final FlushMode flushMode;
    private final JoinedCallbacks callbacks = new JoinedCallbacks(this);

    /** The application's latest transaction that would have been a new one. */
    private @Nullable TransactionStatus outermost;

    private boolean viewIsOpen;

    /** The open {@code REQUIRES_NEW} and {@code NOT_SUPPORTED} scopes, which have other entity managers. */
    private int separateDepth;

    private RequestEntities(EntityManagerFactory factory, BooleanSupplier openInView) {
        this.factory = factory;
        this.openInView = openInView;
        holder = (EntityManagerHolder) requireNonNull(TransactionSynchronizationManager.getResource(factory));
        session = holder.getEntityManager().unwrap(Session.class);
        flushMode = session.getHibernateFlushMode();
        viewIsOpen = openInView.getAsBoolean();
    }

    /** @param openInView whether entities would, at that moment, stay managed between transactions */
    static void begin(EntityManagerFactory factory, BooleanSupplier openInView) {
        var entities = new RequestEntities(factory, openInView);
        entities.callbacks.register();
        TransactionSynchronizationManager.bindResource(RequestEntities.class, entities);
        entities.bind(new ActiveHolder(entities.watched()));
        entities.leaveTransaction();
    }

    static @Nullable RequestEntities current(EntityManagerFactory factory) {
        return TransactionSynchronizationManager.getResource(RequestEntities.class) instanceof RequestEntities entities
                        && entities.factory.equals(factory)
                ? entities
                : null;
    }

    void joined(TransactionStatus transaction) {
        if (separateDepth > 0 || inTransaction()) {
            return;
        }
        if (!transaction.isReadOnly()) {
            callbacks.customBeforeCommit().ifPresent(callback -> {
                throw refusal("it began another transaction after the beforeCommit of " + callback.getName()
                        + ". Make the controller method @Transactional");
            });
        }
        detachAsWithoutKey(true);
        outermost = transaction;
        session.setHibernateFlushMode(transaction.isReadOnly() ? FlushMode.MANUAL : flushMode);
        TransactionSynchronizationManager.setActualTransactionActive(true);
    }

    void committing(TransactionStatus transaction) {
        if (!transaction.equals(outermost) || transaction.isRollbackOnly()) {
            return;
        }
        try {
            callbacks.prepare(transaction.isReadOnly(), () -> {
                if (session.getHibernateFlushMode() != FlushMode.MANUAL) {
                    transaction.flush();
                }
            });
        } catch (TransactionException e) { // the only type for which Spring does not do this
            session.getTransaction().setRollbackOnly();
            throw e;
        }
        leaveTransaction();
    }

    /**
     * With open-in-view and no key, a {@code REQUIRES_NEW} method shares the request's entities. Here it may or may not save copies of
     * them, so discarding their changes could lose them, and a flush could double them.
     */
    private void refuseChangesBesideSeparateTransaction() {
        if (viewIsOpen && !inTransaction() && !session.getTransaction().getRollbackOnly() && session.isDirty()) {
            throw refusal("an entity had unsaved changes beside a REQUIRES_NEW or NOT_SUPPORTED method. Use REQUIRED");
        }
    }

    void enteringSeparate() {
        refuseChangesBesideSeparateTransaction();
        separateDepth++;
    }

    void leftSeparate() {
        separateDepth--;
        try {
            refuseChangesBesideSeparateTransaction();
        } catch (RuntimeException e) { // Spring would drop the synchronizations
            LoggerFactory.getLogger(getClass()).error("The request's transaction cannot continue", e);
        }
    }

    @Override
    public void beforeCompletion() {
        if (TransactionSynchronizationManager.unbindResourceIfPossible(RequestEntities.class) != null) {
            TransactionSynchronizationManager.setActualTransactionActive(true);
            bind(holder);
        }
    }

    /** If a callback throws a {@link TransactionException}, Spring skips both {@code beforeCompletion} and the rollback. */
    @Override
    public void afterCompletion(int status) {
        beforeCompletion();
        session.setHibernateFlushMode(flushMode);
        if (session.getTransaction().isActive()) {
            session.getTransaction().rollback();
        }
    }

    private boolean inTransaction() {
        return outermost != null && !outermost.isCompleted();
    }

    private void leaveTransaction() {
        session.setHibernateFlushMode(FlushMode.MANUAL);
        if (!callbacks.areSuspended()) {
            TransactionSynchronizationManager.setActualTransactionActive(false);
        }
    }

    private IllegalStateException refusal(String causeAndAdvice) {
        session.getTransaction().setRollbackOnly();
        return new IllegalStateException("A request with an Idempotency-Key was rolled back: " + causeAndAdvice
                + ", or list the route in saga.idempotency.excluded-paths");
    }

    /** Open-in-view begins with an empty persistence context. Without it, each transaction or query does. */
    private void detachAsWithoutKey(boolean transactionOrQuery) {
        boolean wasOpen = viewIsOpen;
        viewIsOpen = openInView.getAsBoolean();
        if (viewIsOpen ? !wasOpen : transactionOrQuery) {
            enforceOptimisticLocks();
            session.clear();
            session.setDefaultReadOnly(false);
        }
    }

    /** Hibernate checks these locks at the commit, and skips detached entities. */
    private void enforceOptimisticLocks() {
        if (session.getStatistics().getEntityCount() == 0) {
            return; // getManagedEntities would throw
        }
        for (Object entity : session.getManagedEntities()) {
            switch (session.contains(entity) ? session.getCurrentLockMode(entity) : LockMode.NONE) {
                case OPTIMISTIC -> session.lock(entity, LockMode.PESSIMISTIC_READ);
                case OPTIMISTIC_FORCE_INCREMENT -> session.lock(entity, LockMode.PESSIMISTIC_FORCE_INCREMENT);
                default -> {}
            }
        }
    }

    /** A write outside the application's transactions would be lost, so it fails as it does without a key. */
    private EntityManager watched() {
        var proxy = new ProxyFactory(holder.getEntityManager());
        proxy.addAdvice((MethodInterceptor) call -> {
            String method = call.getMethod().getName();
            if (!inTransaction()) {
                if (WRITES.contains(method)) {
                    throw new TransactionRequiredException("Call " + method + " in a @Transactional method");
                }
                detachAsWithoutKey(method.equals("find") || method.endsWith("Query"));
            }
            if (method.equals("clear")) {
                enforceOptimisticLocks();
            }
            return call.proceed();
        });
        return (EntityManager) proxy.getProxy();
    }

    private void bind(EntityManagerHolder replacement) {
        TransactionSynchronizationManager.unbindResource(factory);
        TransactionSynchronizationManager.bindResource(factory, replacement);
    }

    static final class ActiveHolder extends EntityManagerHolder {
        ActiveHolder(EntityManager entities) {
            super(entities);
            setTransactionActive(true);
            setSynchronizedWithTransaction(true);
        }
    }
}
