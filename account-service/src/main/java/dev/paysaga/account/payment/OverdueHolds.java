package dev.paysaga.account.payment;

import dev.paysaga.account.payment.domain.Decision;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.Reactions;
import dev.paysaga.account.shared.AccountProperties;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.outbox.Announcement;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.state.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Opens a work order for each hold that was neither captured nor voided in time. */
@Component
public final class OverdueHolds {

    private static final Cause HOLD_OVERDUE = Cause.of("HoldOverdue", Actor.job("overdue-holds"));

    private final PaymentStore store;
    private final PaymentBatches payments;
    private final Outbox outbox;
    private final AccountProperties properties;
    private final TransactionOperations transaction;
    private final CardSettings cards;

    OverdueHolds(
            PaymentStore store,
            PaymentBatches payments,
            Outbox outbox,
            AccountProperties properties,
            TransactionOperations transaction,
            CardSettings cards) {
        this.store = store;
        this.payments = payments;
        this.outbox = outbox;
        this.properties = properties;
        this.transaction = transaction;
        this.cards = cards;
    }

    /**
     * Opens work orders in one transaction.
     *
     * @param limit of holds
     * @return how many holds were overdue; there may be more if it is the limit
     */
    public int openWorkOrders(int limit) {
        return transaction.execute(status -> {
            List<UUID> overdue = store.lockOverdueHolds(properties.holdOverdue(), cards.holdOverdue(), limit);
            if (!overdue.isEmpty()) {
                openWorkOrders(overdue);
            }
            return overdue.size();
        });
    }

    private void openWorkOrders(List<UUID> overdue) {
        LockedPayments locked =
                payments.lock(overdue.stream().map(LockRequest::of).toList());
        var announcements = new ArrayList<Announcement>();
        for (UUID orderId : overdue) {
            Payment payment = locked.payment(orderId);
            UUID cause = EventIds.derive(orderId, "account", "HoldOverdue", 0);
            Decision decision = Reactions.holdOverdue(payment, locked.accounts(payment));
            locked.record(cause, HOLD_OVERDUE, payment, decision);
            announcements.add(Announcement.of(cause, decision.events()));
        }
        payments.save(locked);
        store.markOverdue(overdue);
        outbox.appendAll(announcements);
    }
}
