package dev.paysaga.account.payment.domain;

import dev.paysaga.account.payment.domain.debts.RefundPurpose;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.account.suspense.domain.ResolutionAction;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.RefundKind;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.WorkOrderOpened;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.events.WorkOrderSubject;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;

/**
 * Restores what staff have paid to the payer of a card order. Such a decision publishes a balance and a resolution, to different topics,
 * so Kafka may have either one alone. No inquiry shows that money, and the payer would get it again if it were forgotten.
 */
final class PublishedPayOuts {

    private PublishedPayOuts() {}

    /** Ends the change. The decision announces the resolution if Kafka lacks it. */
    static Decision fromBalance(PaymentBalanceChanged event, PublishedDecisions lost, CardChange change) {
        long paid = event.getPaidElsewhere() - change.balance().paidElsewhere();
        if (paid <= 0) {
            return change.silentDecision();
        }
        String actor = lost.resolution().map(ResolveWorkOrder::getActor).orElse("account");
        AccountWorkOrder workOrder = change.isUnwanted() ? fromSuspense(paid, actor, change) : ofDebt(paid, change);
        change.put(workOrder.resolved(new AccountWorkOrder.Resolution(ResolutionAction.PAY_OUT.name(), actor, null)));
        Decision decision = change.silentDecision();
        // The balance of a later decision can be restored first. Events would make its cause count as processed.
        if (lost.published(WorkOrderResolved.class).findAny().isPresent()
                || lost.cause() != null && !(lost.cause() instanceof ResolveWorkOrder)) {
            return decision;
        }
        return decision.announcing(Stream.<SpecificRecord>concat(
                        Stream.of(event),
                        decision.workOrders().stream()
                                .filter(changed -> !changed.isOpen())
                                .map(AccountWorkOrder::resolvedEvent))
                .toList());
    }

    /** Kafka may also lack the opening of the work order, or its replacement. */
    private static AccountWorkOrder fromSuspense(long paid, String actor, CardChange change) {
        if (UnwantedCards.suspended(change) == 0) {
            PublishedCards.suspendRefund(paid, change);
        } else if (suspension(paid, change).isEmpty()) {
            UnwantedCards.replaceSuspended(paid, change);
        }
        PaymentRefund refund = suspension(paid, change).orElseThrow();
        UnwantedCards.release(refund, ResolutionAction.PAY_OUT, actor, change);
        return CardWorkOrders.refundSuspended(change.before(), refund);
    }

    /** Release 0.4.0 could leave several open. */
    private static Optional<PaymentRefund> suspension(long amount, CardChange change) {
        return change.refunds().stream()
                .filter(refund -> refund.status() == PaymentRefund.Status.SUSPENDED && refund.amount() == amount)
                .findFirst();
    }

    /** Likewise for a debt, whose number the payment has. Release 0.5.0 published no numbers. */
    private static AccountWorkOrder ofDebt(long paid, CardChange change) {
        Card.Debt last = Debts.last(change);
        String prefix = RefundKind.PAID_ELSEWHERE.number("");
        int number = change.card().purposes().refunds().stream()
                .map(RefundPurpose::refundNo)
                .filter(refundNo -> refundNo.startsWith(prefix) && change.refund(refundNo) == null)
                .map(refundNo -> Integer.valueOf(refundNo.substring(prefix.length())))
                .findFirst()
                .orElse(last.open() ? last.number() : last.number() + 1);
        if (number > last.number() && Debts.open(change) instanceof AccountWorkOrder replaced) {
            change.put(replaced.settled("the amount has changed"));
        }
        var debt = new Card.Debt(number, Kind.REFUND_OWED, paid, true);
        change.put(debt);
        Debts.postPayOut(paid, change);
        if (number < last.number()) {
            change.put(last); // a later decision was restored first
        }
        return Debts.workOrder(debt, change.before());
    }

    /** Posts the payment for the open debt. If it covered only one refund, the next work order has the rest. */
    static void fromResolution(WorkOrderResolved event, PublishedDecisions lost, CardChange change) {
        if (lost.published(PaymentBalanceChanged.class).findFirst().orElse(null)
                instanceof PaymentBalanceChanged after) {
            long paid = after.getPaidElsewhere() - change.balance().paidElsewhere();
            if (paid > 0) {
                Debts.postPayOut(paid, change);
            } else {
                Debts.close(change);
            }
            return;
        }
        long debt = Debts.last(change).owedToPayer();
        // Otherwise Kafka also lacks the failure of a refund.
        boolean explained = !change.isUnwanted() && debt == change.balance().unsettled();
        Map<String, Long> owed = explained ? change.debts().owed() : Map.of();
        long rest = lost.published(WorkOrderOpened.class)
                .filter(next -> next.getKind().equals(Kind.REFUND_OWED.name()))
                .findFirst()
                .map(WorkOrderOpened::getSubject)
                .map(WorkOrderSubject::getAmount)
                .orElse(0L);
        if (explained && lost.cause() instanceof ResolveWorkOrder command) {
            Debts.payOut(CardWorkOrders.chosenRefund(command), change);
        } else if (rest >= debt) {
            throw new ImpossibleTransition("a debt that has not become smaller", event);
        } else {
            List<String> fitting = owed.keySet().stream()
                    .filter(refundNo -> Objects.equals(owed.get(refundNo), debt - rest))
                    .toList();
            if (fitting.size() == 1) {
                Debts.payOut(fitting.getFirst(), change);
            } else {
                Debts.payOutUnclear(debt - rest, change);
            }
        }
    }
}
