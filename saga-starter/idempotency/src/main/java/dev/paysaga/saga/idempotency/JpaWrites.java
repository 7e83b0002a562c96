package dev.paysaga.saga.idempotency;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.aopalliance.intercept.MethodInterceptor;
import org.hibernate.Session;
import org.hibernate.SessionEventListener;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Records which entities a controller saves explicitly in a {@link RequestTransaction}. JPA would also store every entity that was merely
 * changed, such as one that a form is bound to. If the controller refuses the form, its saves must be committed without that input.
 */
final class JpaWrites implements TransactionSynchronization {

    private static final Set<String> WRITES = Set.of("persist", "merge", "remove", "flush");

    private final EntityManagerFactory factory;
    private final EntityManagerHolder holder;
    private final Session session;
    private final Set<Object> saved = Collections.newSetFromMap(new IdentityHashMap<>());
    private final FlushesOfQueries queries = new FlushesOfQueries();
    private boolean askedToWrite;

    private JpaWrites(EntityManagerFactory factory, EntityManagerHolder holder, Session session) {
        this.factory = factory;
        this.holder = holder;
        this.session = session;
    }

    /** Call this in the request's new transaction. Null unless that is Hibernate's. */
    static @Nullable JpaWrites watch(PlatformTransactionManager transactions) {
        if (transactions instanceof JpaTransactionManager jpa
                && jpa.getEntityManagerFactory() instanceof EntityManagerFactory factory
                && TransactionSynchronizationManager.isSynchronizationActive()
                && TransactionSynchronizationManager.getResource(factory) instanceof EntityManagerHolder holder
                && holder.getEntityManager().getDelegate() instanceof Session session) {
            var writes = new JpaWrites(factory, holder, session);
            session.addEventListeners(writes.queries);
            TransactionSynchronizationManager.registerSynchronization(writes);
            writes.bind(new ActiveHolder(writes.watched()));
            return writes;
        }
        return null;
    }

    boolean hasSaved(Object entity) {
        return saved.contains(entity);
    }

    /**
     * Leaves in the transaction what the controller has asked to store.
     *
     * @param forms the entities that forms are bound to
     * @param inTransaction whether the controller has used a read-write transaction, which saves without being asked
     * @return false if that is impossible, because a query has flushed unsaved changes
     */
    boolean dropUnsaved(List<Object> forms, boolean inTransaction) {
        if (!askedToWrite && !inTransaction) {
            session.clear();
            return !queries.haveWritten;
        }
        forms.stream()
                .filter(form -> !hasSaved(form) && session.contains(form))
                .forEach(form -> session.setReadOnly(form, true));
        session.flush();
        return true;
    }

    @Override
    public void beforeCompletion() {
        bind(holder);
    }

    private EntityManager watched() {
        var proxy = new ProxyFactory(holder.getEntityManager());
        proxy.addAdvice((MethodInterceptor) call -> {
            if (WRITES.contains(call.getMethod().getName())) {
                askedToWrite = true;
                Collections.addAll(saved, call.getArguments());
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

    private static final class FlushesOfQueries implements SessionEventListener {
        private boolean flushing;
        private boolean haveWritten;

        @Override
        public void partialFlushStart() {
            flushing = true;
        }

        @Override
        public void partialFlushEnd(int entities, int collections) {
            flushing = false;
        }

        @Override
        public void jdbcPrepareStatementStart() {
            haveWritten |= flushing;
        }
    }
}
