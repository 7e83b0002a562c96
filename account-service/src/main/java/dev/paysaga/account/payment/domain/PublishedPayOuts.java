package dev.paysaga.account.payment.domain;

import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.account.suspense.domain.ResolutionAction;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.WorkOrderOpened;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.events.WorkOrderSubject;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Restores what staff have paid to the payer of a card order. Such a decision publishes a balance and a resolution, to different topics,
 * so Kafka may have either one alone. No inquiry shows that money, and the payer would get it again if it were forgotten.
 */
final class PublishedPayOuts {

    private static final String PAY_OUT = ResolutionAction.PAY_OUT.name();

    private PublishedPayOuts() {}

    /** @return the resolution, which is still to be published; null if the balance shows no new payment, or has its resolution */
    static @Nullable WorkOrderResolved fromBalance(
            PaymentBalanceChanged event, PublishedDecisions lost, CardChange change) {
        long paid = event.getPaidElsewhere() - change.balance().paidElsewhere();
        if (paid <= 0
                || lost.published(WorkOrderResolved.class)
                        .anyMatch(resolved -> resolved.getAction().equals(PAY_OUT))) {
            return null;
        }
        String actor = lost.resolution().map(ResolveWorkOrder::getActor).orElse("account");
        AccountWorkOrder resolved = (change.isUnwanted() ? fromSuspense(paid, actor, change) : ofDebt(paid, change))
                .resolved(new AccountWorkOrder.Resolution(PAY_OUT, actor, "restored from the payment's balance"));
        change.put(resolved);
        return resolved.resolvedEvent();
    }

    /** Kafka may also lack the opening of the work order. */
    private static AccountWorkOrder fromSuspense(long paid, String actor, CardChange change) {
        if (suspended(change).isEmpty()) {
            PublishedCards.suspendRefund(paid, change);
        }
        PaymentRefund refund = suspended(change).orElseThrow();
        if (refund.amount() != paid) {
            UnwantedCards.replaceSuspended(paid, change);
            refund = suspended(change).orElseThrow();
        }
        UnwantedCards.release(refund, ResolutionAction.PAY_OUT, actor, change);
        return CardWorkOrders.refundSuspended(change.before(), refund);
    }

    private static Optional<PaymentRefund> suspended(CardChange change) {
        return change.refunds().stream()
                .filter(refund -> refund.status() == PaymentRefund.Status.SUSPENDED)
                .findFirst();
    }

    private static AccountWorkOrder ofDebt(long paid, CardChange change) {
        if (Debts.open(change) == null) {
            change.put(new Card.Debt(Debts.last(change).number() + 1, Kind.REFUND_OWED, paid, true));
        }
        AccountWorkOrder workOrder = Objects.requireNonNull(Debts.open(change));
        Debts.postPayOut(paid, change);
        return workOrder;
    }

    /**
     * Posts the payment for the open debt, which may have covered only one of its refunds.
     *
     * @throws ImpossibleTransition if nothing tells how much was paid
     */
    static void fromResolution(WorkOrderResolved event, PublishedDecisions lost, CardChange change) {
        if (lost.published(PaymentBalanceChanged.class).findFirst().orElse(null)
                instanceof PaymentBalanceChanged after) {
            Debts.postPayOut(after.getPaidElsewhere() - change.balance().paidElsewhere(), change);
            return;
        }
        long debt = Debts.last(change).owedToPayer();
        Map<String, Long> owed = change.debts().owed();
        Optional<Long> paidPart = lost.published(WorkOrderOpened.class)
                .filter(rest -> rest.getKind().equals(Kind.REFUND_OWED.name()))
                .findFirst()
                .map(WorkOrderOpened::getSubject)
                .map(WorkOrderSubject::getAmount)
                .map(rest -> debt - rest);
        if (lost.cause() instanceof ResolveWorkOrder command
                && debt == change.balance().unsettled()) {
            Debts.payOut(CardWorkOrders.chosenRefund(command), change);
        } else if (paidPart.isPresent()) {
            payPart(paidPart.get(), owed, change);
        } else if (owed.size() > 1) {
            throw new ImpossibleTransition("a debt of several refunds, of which staff may have paid only one", event);
        } else {
            Debts.postPayOut(debt, change);
        }
    }

    /** Of two refunds with that amount, either leaves the same debt. */
    private static void payPart(long paid, Map<String, Long> owed, CardChange change) {
        owed.entrySet().stream()
                .filter(part -> part.getValue() == paid)
                .findFirst()
                .ifPresentOrElse(part -> Debts.payOut(part.getKey(), change), () -> Debts.postPayOut(paid, change));
    }
}
