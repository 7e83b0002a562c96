package dev.paysaga.account.cards;

import dev.paysaga.account.cards.LostPaymentStore.Check;
import dev.paysaga.account.cards.domain.LostPayment;
import dev.paysaga.account.payment.domain.policy.LostNumber;
import dev.paysaga.account.provider.Hint;
import dev.paysaga.account.provider.PaymentProvider;
import dev.paysaga.account.provider.ProviderFailure;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.saga.workorder.WorkOrders;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Inquires about the pages that a restore has lost, closes those that are still open, and opens a work order for each paid one. It moves
 * no money, because a page may belong to another installation.
 */
@Component
final class LostPayments {

    /** Key checks and listings get their turn in between. */
    private static final int CHECKS_PER_RUN = 100;

    private final LostPaymentStore store;
    private final ProviderAccountStore accounts;
    private final CardQueue queue;
    private final WorkOrders workOrders;
    private final WorkOrderAnnouncer announcer;
    private final TransactionOperations transaction;
    private final ProviderMetrics metrics;
    private final CardProperties properties;

    LostPayments(
            LostPaymentStore store,
            ProviderAccountStore accounts,
            CardQueue queue,
            WorkOrders workOrders,
            WorkOrderAnnouncer announcer,
            TransactionOperations transaction,
            ProviderMetrics metrics,
            CardProperties properties) {
        this.store = store;
        this.accounts = accounts;
        this.queue = queue;
        this.workOrders = workOrders;
        this.announcer = announcer;
        this.transaction = transaction;
        this.metrics = metrics;
        this.properties = properties;
    }

    /** Sends one request at a time, so that payments keep the other slots. */
    void checkDue(UUID account, PaymentProvider provider) {
        try {
            for (int i = 0;
                    i < CHECKS_PER_RUN
                            && store.claim(account, properties.retryPause(3)).orElse(null) instanceof Check check;
                    i++) {
                if (check.known()) {
                    adopted(account, check);
                } else if (!check.expected()) {
                    Snapshot shown = closeAndInquire(check, provider);
                    transaction.executeWithoutResult(status -> report(check, shown));
                }
            }
        } catch (ProviderFailure e) {
            accounts.recordError(account, "inquire: " + e.getMessage(), e.kind() == ProviderFailure.Kind.KEY_REJECTED);
            LockSupport.parkNanos(properties.firstRetry().toNanos());
        }
    }

    /** The payment may have missed its hints, which came before it had the page. */
    private void adopted(UUID account, Check check) {
        transaction.executeWithoutResult(status -> {
            store.delete(check);
            queue.hint(account, new Hint("restore/" + UUID.randomUUID(), Set.of(check.page()), null, null));
            if (check.workOrderId() != null) {
                announcer.settle(check.workOrderId(), "the order has taken up its payment");
            }
        });
    }

    /** Only the second inquiry tells whether the payer was faster. A page closes once, so each call can have a new key. */
    private @Nullable Snapshot closeAndInquire(Check check, PaymentProvider provider) throws ProviderFailure {
        Snapshot shown = inquire(check, provider);
        if (LostNumber.of(shown) != LostNumber.UNDECIDED) {
            return shown;
        }
        Outcome outcome = provider.send(new ProviderCall.Close(UUID.randomUUID(), check.page()));
        metrics.countProviderCall("close", outcome.getClass().getSimpleName().toLowerCase(Locale.ROOT));
        return inquire(check, provider);
    }

    private @Nullable Snapshot inquire(Check check, PaymentProvider provider) throws ProviderFailure {
        try {
            Snapshot shown = provider.inquire(check.page());
            metrics.countProviderCall("inquire", "accepted");
            return shown;
        } catch (ProviderFailure e) {
            metrics.countProviderCall("inquire", "failed");
            if (e.kind() == ProviderFailure.Kind.NOT_UNDERSTOOD) {
                return null;
            }
            throw e;
        }
    }

    private void report(Check check, @Nullable Snapshot shown) {
        LostNumber number = LostNumber.of(shown);
        boolean repeated = number == LostNumber.PAID && store.isRepeated(check);
        var lost = new LostPayment(check.page(), check.orderId(), check.orderNo(), shown, repeated);
        UUID before = check.workOrderId();
        UUID id = shown == null && before != null ? before : lost.isPaid() ? lost.workOrderId() : before;
        Duration pause = number == LostNumber.UNDECIDED
                ? properties.retryPause(5)
                : lost.isUndecided(before) ? properties.longestProcessingPause() : null;
        if (!store.checked(
                        check,
                        number,
                        pause,
                        shown == null ? null : shown.references().payment(),
                        id)
                || id == null) {
            return;
        }
        if (id.equals(before)) {
            workOrders.amend(id, lost.detail());
            workOrders.describe(Map.of(id, lost.subject()));
            return;
        }
        if (before != null) {
            announcer.settle(before, "work order " + id + " replaces it");
        }
        announcer.openAll(
                List.of(WorkOrder.about(
                        id, WorkOrderKind.PAYMENT_LOST.name(), check.orderId(), check.merchantId(), lost.detail())),
                Map.of(id, lost.subject()));
    }
}
