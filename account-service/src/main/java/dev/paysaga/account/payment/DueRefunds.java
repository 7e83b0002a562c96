package dev.paysaga.account.payment;

import dev.paysaga.account.payment.PaymentStore.DueRefund;
import dev.paysaga.account.payment.domain.Decision;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.RefundReactions;
import dev.paysaga.account.payment.domain.policy.AttemptPolicy;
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

/** Tries refused refunds again when their next attempt is due. */
@Component
public final class DueRefunds {

    private static final Cause REFUND_DUE = Cause.of("RefundDue", Actor.job("refund-attempts"));

    private final PaymentStore store;
    private final PaymentBatches payments;
    private final Outbox outbox;
    private final AccountMetrics metrics;
    private final AccountProperties properties;
    private final TransactionOperations transaction;

    DueRefunds(
            PaymentStore store,
            PaymentBatches payments,
            Outbox outbox,
            AccountMetrics metrics,
            AccountProperties properties,
            TransactionOperations transaction) {
        this.store = store;
        this.payments = payments;
        this.outbox = outbox;
        this.metrics = metrics;
        this.properties = properties;
        this.transaction = transaction;
    }

    /**
     * Tries due refunds in one transaction.
     *
     * @param limit of refunds
     * @return how many were tried; more may be due if it is the limit
     */
    public int retry(int limit) {
        return transaction.execute(status -> {
            List<DueRefund> due = store.lockDueRefunds(limit);
            if (!due.isEmpty()) {
                retry(due);
            }
            return due.size();
        });
    }

    private void retry(List<DueRefund> due) {
        LockedPayments locked = payments.lock(
                due.stream().map(refund -> LockRequest.of(refund.orderId())).toList());
        var announcements = new ArrayList<Announcement>();
        for (DueRefund refund : due) {
            Payment payment = locked.payment(refund.orderId());
            UUID cause = EventIds.derive(
                    refund.orderId(), "account", "RefundAttempt/" + refund.refundNo(), refund.attempts());
            Decision decision = RefundReactions.retry(
                    refund.refundNo(),
                    payment,
                    locked.accounts(payment),
                    new AttemptPolicy(locked.now(), properties.refundPauses()));
            locked.record(cause, REFUND_DUE, payment, decision);
            announcements.add(Announcement.of(cause, decision.events()));
        }
        payments.save(locked);
        outbox.appendAll(announcements);
        metrics.countAfterCommit(locked);
    }
}
