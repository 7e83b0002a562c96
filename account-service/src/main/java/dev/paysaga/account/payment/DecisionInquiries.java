package dev.paysaga.account.payment;

import dev.paysaga.account.payment.domain.WorkOrderReactions;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.events.ResolveWorkOrder;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Has a card payment inquired about before an operator's decision relies on its balance. A refund in the dashboard then counts even if its
 * callback is late. If the provider does not respond, the decision uses the known facts, and a later inquiry reports any excess.
 */
@Component
final class DecisionInquiries {

    /** Less than the console waits for a response. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(4);

    private static final Duration POLL = Duration.ofMillis(20);

    private final JdbcClient jdbc;
    private final CardStore cards;
    private final TransactionTemplate ownTransaction;

    DecisionInquiries(JdbcClient jdbc, CardStore cards, PlatformTransactionManager transactions) {
        this.jdbc = jdbc;
        this.cards = cards;
        this.ownTransaction = new TransactionTemplate(transactions);
        ownTransaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    }

    /** Call it before locking any payment, or the worker cannot commit. */
    void await(List<ResolveWorkOrder> commands) {
        UUID[] orders = commands.stream().flatMap(this::cardOrder).toArray(UUID[]::new);
        if (orders.length == 0) {
            return;
        }
        ownTransaction.executeWithoutResult(status -> jdbc.sql(CardStore.DUE_NOW
                        + ", hints = hints + 1, retries = 0 where order_id = any(?) returning provider_account_id")
                .param(orders)
                .query((row, number) -> row.getObject(1, UUID.class))
                .set()
                .forEach(cards::wake));
        long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
        while (isDue(orders) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    private Stream<UUID> cardOrder(ResolveWorkOrder command) {
        String[] kinds = Stream.of(Kind.values())
                .filter(kind -> WorkOrderReactions.needsInquiry(command.getAction(), kind))
                .map(Kind::name)
                .toArray(String[]::new);
        return kinds.length == 0
                ? Stream.empty()
                : jdbc
                        .sql("""
                        select order_id from work_orders join card_payments on order_id = aggregate_id
                        where id = ? and status = 'OPEN' and kind = any(?) and inquire_first is not null
                        """)
                        .param(command.getWorkOrderId())
                        .param(kinds)
                        .query((row, number) -> row.getObject(1, UUID.class))
                        .optional()
                        .stream();
    }

    /** A turn that began before the hint leaves its payment due. */
    private boolean isDue(UUID[] orders) {
        return jdbc.sql(
                        "select exists (select from card_payments where order_id = any(?) and due_at <= clock_timestamp())")
                .param(orders)
                .query(Boolean.class)
                .single();
    }
}
