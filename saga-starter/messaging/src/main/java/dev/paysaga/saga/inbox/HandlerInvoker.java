package dev.paysaga.saga.inbox;

import dev.paysaga.saga.outbox.EventPublisher;
import dev.paysaga.saga.outbox.internal.ContextHeaders;
import dev.paysaga.wire.CloudEventHeaders;
import java.lang.reflect.UndeclaredThrowableException;
import java.sql.Connection;
import java.util.Objects;
import java.util.stream.Stream;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

/** Calls a handler method in the inbox's transaction, and fails unless that transaction can still commit. */
final class HandlerInvoker {
    private static final boolean JPA = Stream.of(
                    "org.springframework.orm.jpa.EntityManagerHolder", "jakarta.persistence.EntityManager")
            .allMatch(name -> ClassUtils.isPresent(name, HandlerInvoker.class.getClassLoader()));

    private final BeanFactory beans;
    private final EventPublisher publisher;
    private final JdbcOperations jdbc;
    private final SlowHandlers slow;
    private final HandlerGuard guard;
    private final HandlerIsolation isolation;
    private final TransactionTemplate transaction;

    /** Rolls back the event, also where its cause would otherwise count as a refusal without changes. */
    static final class HandlerFailed extends RuntimeException {
        HandlerFailed(HandlerMethod method, Throwable cause) {
            super(method + ": " + cause, cause);
        }

        /** What the method threw. */
        Throwable thrown() {
            return Objects.requireNonNull(getCause());
        }
    }

    HandlerInvoker(
            BeanFactory beans,
            EventPublisher publisher,
            JdbcOperations jdbc,
            PlatformTransactionManager transactions,
            SlowHandlers slow,
            HandlerGuard guard,
            HandlerIsolation isolation) {
        this.beans = beans;
        this.publisher = publisher;
        this.jdbc = jdbc;
        this.slow = slow;
        this.guard = guard;
        this.isolation = isolation;
        this.transaction = new TransactionTemplate(transactions);
        transaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_MANDATORY);
    }

    void invoke(HandlerMethod method, ReceivedEvent event) {
        if (JPA) {
            PersistenceContexts.clear();
        }
        try {
            transaction.executeWithoutResult(status -> {
                if (!guard.admits(event)) {
                    return;
                }
                ContextHeaders.inherit(event.headers());
                Connection connection =
                        jdbc.execute((ConnectionCallback<Connection>) DataSourceUtils::getTargetConnection);
                LockWatch.Listener onLock = isolation.onLock(method, connection);
                Runnable call = () -> LockWatch.during(() -> method.invoke(beans, event), onLock);
                publisher.causedBy(
                        event.id(),
                        event.headers().get(CloudEventHeaders.ID),
                        event.traceparent(),
                        () -> slow.invoke(method, event, connection, call));
                Assert.state(!status.isRollbackOnly(), "it returned, but its transaction is marked rollback-only");
                LockWatch.during(status::flush, onLock);
                requireNoSwallowedError();
                if (!TransactionSynchronizationManager.getSynchronizations().isEmpty()) {
                    LockWatch.beforeCommit(onLock);
                    checkAfterListeners();
                }
            });
        } catch (RuntimeException e) {
            Throwable thrown = e instanceof UndeclaredThrowableException checked ? checked.getUndeclaredThrowable() : e;
            throw new HandlerFailed(method, thrown);
        }
    }

    /** PostgreSQL would turn the commit into a silent rollback. The driver knows that without a round trip; a statement names the error. */
    private void requireNoSwallowedError() {
        TransactionState state = jdbc.execute((Connection connection) ->
                connection.unwrap(BaseConnection.class).getTransactionState());
        if (state != TransactionState.OPEN) {
            jdbc.execute("select 1");
        }
    }

    /** The same check after the BEFORE_COMMIT listeners of the method's application events. */
    private void checkAfterListeners() {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                requireNoSwallowedError();
            }
        });
    }

    /** Loaded only if JPA is present. */
    private static final class PersistenceContexts {
        /** With open-in-view, the transactions of a redrive share the request's persistence context, whose entities may be stale. */
        static void clear() {
            for (Object resource :
                    TransactionSynchronizationManager.getResourceMap().values()) {
                if (resource instanceof EntityManagerHolder holder) {
                    holder.getEntityManager().clear();
                }
            }
        }
    }
}
