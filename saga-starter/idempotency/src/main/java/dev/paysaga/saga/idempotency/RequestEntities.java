package dev.paysaga.saga.idempotency;

import static java.util.Objects.requireNonNull;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.TransactionRequiredException;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.hibernate.FlushMode;
import org.hibernate.event.spi.EventSource;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Makes JPA save in a request's transaction what it would save without it.
 *
 * <p>Only the application's own read-write transactions flush. A change outside them reaches the next one with open-in-view, and is
 * discarded otherwise. Where discarding could also lose a wanted change, the request fails instead.
 */
final class RequestEntities implements TransactionSynchronization {
    private static final Set<String> WRITES = Set.of("persist", "merge", "remove", "flush");

    private final EntityManagerFactory factory;
    private final BooleanSupplier openInView;
    private final EntityManagerHolder holder;
    private final EventSource session;
    private final FlushMode flushMode;

    /** The application's latest transaction that would have been a new one. */
    private @Nullable TransactionStatus outermost;

    private boolean neededAtCommit;
    private boolean flushIsOwed;
    private boolean ended;

    private RequestEntities(EntityManagerFactory factory, BooleanSupplier openInView) {
        this.factory = factory;
        this.openInView = openInView;
        holder = (EntityManagerHolder) requireNonNull(TransactionSynchronizationManager.getResource(factory));
        session = holder.getEntityManager().unwrap(EventSource.class);
        flushMode = session.getHibernateFlushMode();
    }

    /** @param openInView whether entities would, at that moment, stay managed between transactions */
    static void begin(EntityManagerFactory factory, BooleanSupplier openInView) {
        var entities = new RequestEntities(factory, openInView);
        TransactionSynchronizationManager.registerSynchronization(entities);
        TransactionSynchronizationManager.bindResource(RequestEntities.class, entities);
        entities.bind(new ActiveHolder(entities.watched()));
        entities.session.setHibernateFlushMode(FlushMode.MANUAL);
    }

    static @Nullable RequestEntities current(EntityManagerFactory factory) {
        return TransactionSynchronizationManager.getResource(RequestEntities.class) instanceof RequestEntities entities
                        && entities.factory.equals(factory)
                ? entities
                : null;
    }

    void joined(TransactionStatus transaction) {
        if (!inTransaction()) {
            detachUnlessOpenInView();
            outermost = transaction;
            session.setHibernateFlushMode(transaction.isReadOnly() ? FlushMode.MANUAL : flushMode);
        }
    }

    void committing(TransactionStatus transaction) {
        if (transaction.equals(outermost)) {
            if (session.getHibernateFlushMode() != FlushMode.MANUAL && !transaction.isRollbackOnly()) {
                transaction.flush();
                flushIsOwed = false;
            }
            session.setHibernateFlushMode(FlushMode.MANUAL);
        }
    }

    @Override
    public void suspend() {
        TransactionSynchronizationManager.unbindResourceIfPossible(RequestEntities.class);
    }

    /** With open-in-view and no key, a {@code REQUIRES_NEW} method would have saved the request's entities. */
    @Override
    public void resume() {
        if (!ended) {
            TransactionSynchronizationManager.bindResource(RequestEntities.class, this);
            flushIsOwed = flushIsOwed || (!inTransaction() && openInView.getAsBoolean() && session.isDirty());
        }
    }

    /** The application's callbacks come later, so that their changes are saved. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        if (!flushIsOwed && session.isDirty()) {
            detach();
        }
        end();
    }

    @Override
    public void beforeCompletion() {
        end();
    }

    private void end() {
        if (!ended) {
            ended = true;
            TransactionSynchronizationManager.unbindResource(RequestEntities.class);
            bind(holder);
            session.setHibernateFlushMode(flushMode);
        }
    }

    private boolean inTransaction() {
        return outermost != null && !outermost.isCompleted();
    }

    private void detachUnlessOpenInView() {
        if (!openInView.getAsBoolean()) {
            detach();
        }
    }

    /** Transactional event listeners and optimistic locks work on managed entities at the commit, and would miss detached ones. */
    private void detach() {
        neededAtCommit = neededAtCommit
                || session.getActionQueue().hasBeforeTransactionActions()
                || TransactionSynchronizationManager.getSynchronizations().stream()
                        .anyMatch(callback -> !callback.getClass().getName().startsWith("dev.paysaga.saga."));
        if (!neededAtCommit) {
            session.clear();
        } else if (session.isDirty()) {
            session.getTransaction().setRollbackOnly();
            throw new IllegalStateException("A request with an Idempotency-Key was rolled back: it changed an entity"
                    + " outside a transaction, while a listener or lock waited for the commit. Change it in a"
                    + " transaction, change a copy, or list the route in saga.idempotency.excluded-paths");
        }
    }

    /** Outside a transaction, Spring refuses writes, and gives each query an empty persistence context. */
    private EntityManager watched() {
        var proxy = new ProxyFactory(holder.getEntityManager());
        proxy.addAdvice((MethodInterceptor) call -> {
            String method = call.getMethod().getName();
            if (!inTransaction()) {
                if (WRITES.contains(method)) {
                    throw new TransactionRequiredException("Call " + method + " in a @Transactional method");
                }
                if (method.equals("find") || method.endsWith("Query")) {
                    detachUnlessOpenInView();
                }
            }
            return call.proceed();
        });
        return (EntityManager) proxy.getProxy();
    }

    private void bind(EntityManagerHolder replacement) {
        TransactionSynchronizationManager.unbindResource(factory);
        TransactionSynchronizationManager.bindResource(factory, replacement);
    }

    private static final class ActiveHolder extends EntityManagerHolder {
        ActiveHolder(EntityManager entities) {
            super(entities);
            setTransactionActive(true);
            setSynchronizedWithTransaction(true);
        }
    }
}
