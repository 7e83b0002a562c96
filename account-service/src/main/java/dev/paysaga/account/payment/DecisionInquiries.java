package dev.paysaga.account.payment;

import dev.paysaga.account.payment.domain.WorkOrderReactions;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.events.ResolveWorkOrder;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
 * callback is late. {@link WorkOrderReactions} refuses the decision if no inquiry succeeds.
 */
@Component
final class DecisionInquiries {

    /** Less than the console waits for a response. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(4);

    private static final Duration POLL = Duration.ofMillis(20);

    /** A turn that began before the last hint leaves its payment due. */
    private static final String TURNS_ENDED = """
            select order_id, inquired_hints = hints from card_payments
            where order_id = any(?) and (inquired_hints = hints or due_at is null or due_at > clock_timestamp())
            """;

    private final JdbcClient jdbc;
    private final CardStore cards;
    private final TransactionTemplate ownTransaction;

    DecisionInquiries(JdbcClient jdbc, CardStore cards, PlatformTransactionManager transactions) {
        this.jdbc = jdbc;
        this.cards = cards;
        this.ownTransaction = new TransactionTemplate(transactions);
        ownTransaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
    }

    /**
     * Call it before locking any payment, or the worker cannot commit.
     *
     * @return the orders whose inquiry began after this call, and has succeeded
     */
    Set<UUID> await(List<ResolveWorkOrder> commands) {
        UUID[] orders = commands.stream().flatMap(this::cardOrder).distinct().toArray(UUID[]::new);
        if (orders.length == 0) {
            return Set.of();
        }
        ownTransaction.executeWithoutResult(status -> jdbc.sql(CardStore.DUE_NOW
                        + ", hints = hints + 1, retries = 0 where order_id = any(?) returning provider_account_id")
                .param(orders)
                .query((row, number) -> row.getObject(1, UUID.class))
                .set()
                .forEach(cards::wake));
        long deadline = System.nanoTime() + LONGEST_WAIT.toNanos();
        var waiting = new HashSet<>(List.of(orders));
        var inquired = new HashSet<UUID>();
        while (!waiting.isEmpty() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL.toNanos());
            jdbc.sql(TURNS_ENDED).param(waiting.toArray(UUID[]::new)).query(row -> {
                UUID order = row.getObject(1, UUID.class);
                waiting.remove(order);
                if (row.getBoolean(2)) {
                    inquired.add(order);
                }
            });
        }
        return inquired;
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
}
