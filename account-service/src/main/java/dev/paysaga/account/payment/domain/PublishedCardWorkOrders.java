package dev.paysaga.account.payment.domain;

import dev.paysaga.account.payment.domain.debts.RefundPurpose;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.account.suspense.domain.ResolutionAction;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.RefundKind;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.WorkOrderOpened;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.events.WorkOrderSubject;
import dev.paysaga.saga.ImpossibleTransition;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** Restores the work orders of card payments, so that they still close automatically or can be resolved, and their payouts. */
final class PublishedCardWorkOrders {

    private PublishedCardWorkOrders() {}

    /** @param received the order's events that the database has not processed */
    static void opened(WorkOrderOpened event, Collection<SpecificRecord> received, CardChange change) {
        if (event.getWorkOrderId().equals(mismatchId(change.card().mismatches() + 1, change))) {
            change.put(CardWorkOrders.mismatch(change.before(), change.beginMismatch(), "", null)
                    .described(event));
        } else if (event.getKind().equals(Kind.REFUND_UNKNOWN.name())) {
            refundUnknown(event, received, change);
        } else if (event.getKind().equals(Kind.REFUND_UNCLEAR.name())) {
            change.put(change.card().purposes().asking(event.getWorkOrderId()));
            change.put(workOrder(event.getWorkOrderId(), Kind.REFUND_UNCLEAR, "", change)
                    .described(event));
        } else {
            Stream.of(Kind.REFUND_OWED, Kind.CHARGED_BACK, Kind.REPAID_TWICE)
                    .filter(kind -> kind.name().equals(event.getKind()))
                    .forEach(kind -> debt(event, kind, change));
        }
    }

    private static void debt(WorkOrderOpened event, Kind kind, CardChange change) {
        Card.Debt last = Debts.last(change);
        if (event.getSubject() instanceof WorkOrderSubject subject && subject.getAmount() instanceof Long amount) {
            var next = new Card.Debt(last.number() + 1, kind, kind == Kind.REFUND_OWED ? amount : -amount, true);
            AccountWorkOrder workOrder = Debts.workOrder(next, change.before());
            if (workOrder.id().equals(event.getWorkOrderId())) {
                change.put(next);
                change.put(workOrder.described(event));
            }
        } else if (last.equals(Card.Debt.NONE)) {
            change.add(Card.Fact.REPAID_TWICE); // published by release 0.4.0
            change.put(workOrder(event.getWorkOrderId(), kind, event.getDetail(), change));
        }
    }

    /** @param named the work order that the lost decision has resolved, as the database has it */
    static void resolved(
            WorkOrderResolved event, @Nullable AccountWorkOrder named, PublishedDecisions lost, CardChange change) {
        UUID id = event.getWorkOrderId();
        ResolutionAction action = ResolutionAction.of(event.getAction());
        boolean returned = action == ResolutionAction.RETURN;
        var resolution = new AccountWorkOrder.Resolution(event.getAction(), event.getActor(), null);
        if (id.equals(mismatchId(change.card().mismatches(), change))) {
            // An operator's acceptance is not restored: it would turn refunds whose requests are still to be processed
            // into outside refunds. If the state still does not fit, the next inquiry opens another work order.
            if (!change.has(Card.Fact.MISMATCH_WRITTEN_OFF) && change.has(Card.Fact.MISMATCH)) {
                change.remove(Card.Fact.MISMATCH);
                change.put(workOrder(id, Kind.PROVIDER_MISMATCH, "", change).resolved(resolution));
                // What the operator ended of a captured payment has events of its own.
                if (returned && change.captured() == 0) {
                    CardWorkOrders.abandon(change);
                }
            }
        } else if (Debts.open(change) instanceof AccountWorkOrder debt && id.equals(debt.id())) {
            change.put(debt.resolved(resolution));
            if (action == ResolutionAction.PAY_OUT) {
                paidOutByResolution(event, lost, change);
            } else {
                Debts.close(change); // PaymentBalanceChanged restores what a WRITE_OFF has changed
            }
        } else if (named != null && id.equals(named.id()) && overtaken(named, change) instanceof Card.Debt earlier) {
            Card.Debt later = Debts.last(change);
            change.put(earlier);
            resolved(event, null, lost, change);
            change.put(later);
        } else if (id.equals(change.card().purposes().asked())) {
            change.put(change.card().purposes().answered()); // PaymentBalanceChanged restores the answer
            change.put(workOrder(id, Kind.REFUND_UNCLEAR, "", change).resolved(resolution));
        } else if (suspended(id, change) instanceof PaymentRefund refund) {
            change.put(CardWorkOrders.refundSuspended(change.before(), refund).resolved(resolution));
            UnwantedCards.release(refund, action, event.getActor(), change);
        } else if (isRefundUnknown(id, change)) {
            change.put(workOrder(id, Kind.REFUND_UNKNOWN, "", change).resolved(resolution));
            if (returned) {
                CardWorkOrders.giveUp(id, change);
            }
        }
    }

    /** The debt of an open work order whose successor was restored first, because its transaction began first. */
    private static Card.@Nullable Debt overtaken(AccountWorkOrder workOrder, CardChange change) {
        int number = Debts.last(change).number() - 1;
        UUID id = AccountWorkOrder.idOf(Kind.REFUND_OWED, change.before().orderId(), String.valueOf(number));
        if (workOrder.isOpen()
                && workOrder.id().equals(id)
                && workOrder.subject() != null
                && workOrder.subject().amount() instanceof Long owed) {
            return new Card.Debt(number, Kind.REFUND_OWED, owed, true);
        }
        return null;
    }

    /**
     * Of the balance and the resolution of a PAY_OUT, only one may have been published. No inquiry shows that
     * money, and the payer would get it again if it were forgotten.
     *
     * @return the end of the change; it announces the resolution if that was not published
     */
    static Decision paidOutByBalance(PaymentBalanceChanged event, PublishedDecisions lost, CardChange change) {
        long paid = event.getPaidElsewhere() - change.balance().paidElsewhere();
        if (paid <= 0) {
            return change.silentDecision();
        }
        String actor = lost.resolution().map(ResolveWorkOrder::getActor).orElse(UnwantedCards.SELF);
        AccountWorkOrder workOrder =
                change.isUnwanted() ? fromSuspense(paid, actor, lost, change) : ofDebt(paid, change);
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

    /** The opening of the work order, or its replacement, may be unpublished too. */
    private static AccountWorkOrder fromSuspense(long paid, String actor, PublishedDecisions lost, CardChange change) {
        if (UnwantedCards.suspended(change) == 0) {
            PublishedCards.suspendRefund(paid, change);
        } else if (suspensions(paid, change).isEmpty()) {
            UnwantedCards.replaceSuspended(paid, change);
        }
        // A later decision, whose balance can be restored first, resolves those that were not paid.
        PaymentRefund resolved = lost.resolution()
                .map(command -> suspended(command.getWorkOrderId(), change))
                .orElse(null);
        boolean paysIt = lost.resolution()
                .filter(command -> ResolutionAction.of(command.getAction()) == ResolutionAction.PAY_OUT)
                .isPresent();
        List<PaymentRefund> fitting = suspensions(paid, change);
        PaymentRefund refund = fitting.stream()
                .filter(suspension -> suspension.equals(resolved) == paysIt)
                .findFirst()
                .orElseGet(fitting::getFirst);
        UnwantedCards.release(refund, ResolutionAction.PAY_OUT, actor, change);
        return CardWorkOrders.refundSuspended(change.before(), refund);
    }

    /** Release 0.4.0 could leave several open. */
    private static List<PaymentRefund> suspensions(long amount, CardChange change) {
        return change.refunds().stream()
                .filter(refund -> refund.status() == PaymentRefund.Status.SUSPENDED && refund.amount() == amount)
                .toList();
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
    private static void paidOutByResolution(WorkOrderResolved event, PublishedDecisions lost, CardChange change) {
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
        // Otherwise the failure of a refund is unpublished too.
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

    private static void refundUnknown(WorkOrderOpened event, Collection<SpecificRecord> received, CardChange change) {
        UUID id = event.getWorkOrderId();
        for (SpecificRecord other : received) {
            if (other instanceof RefundRequested request
                    && id.equals(refundUnknownId(request.getRefundNo(), change))
                    && change.refund(request.getRefundNo()) == null) {
                change.put(PaymentRefund.pending(request));
                change.put(change.card().promises().withLimit(request.getRefundNo(), request.getMostReturned()));
                // Its key is spent, so any time long ago will do.
                change.put(change.plan(CardCall.Kind.REFUND, request.getRefundNo(), request.getAmount(), Instant.EPOCH)
                        .sent(Instant.EPOCH));
            }
        }
        for (CardCall call : change.openCalls()) {
            if (call.kind() == CardCall.Kind.REFUND
                    && call.state() != CardCall.State.REFUSED
                    && id.equals(refundUnknownId(call.number(), change))) {
                Instant sentAt = call.hasWaited() ? Instant.EPOCH : call.plannedAt();
                change.put((call.sends() == 0 ? call.sent(sentAt) : call).withWorkOrder());
            }
        }
        change.put(workOrder(id, Kind.REFUND_UNKNOWN, "", change).described(event));
    }

    private static @Nullable PaymentRefund suspended(UUID workOrder, CardChange change) {
        return change.refunds().stream()
                .filter(refund -> refund.status() == PaymentRefund.Status.SUSPENDED
                        && CardWorkOrders.refundSuspended(change.before(), refund)
                                .id()
                                .equals(workOrder))
                .findFirst()
                .orElse(null);
    }

    private static boolean isRefundUnknown(UUID id, CardChange change) {
        return id.equals(refundUnknownId(UnwantedCards.CANCEL, change))
                || change.refunds().stream().anyMatch(refund -> id.equals(refundUnknownId(refund.refundNo(), change)));
    }

    private static UUID mismatchId(int number, CardChange change) {
        return AccountWorkOrder.idOf(Kind.PROVIDER_MISMATCH, change.before().orderId(), String.valueOf(number));
    }

    private static UUID refundUnknownId(String refundNo, CardChange change) {
        return AccountWorkOrder.idOf(Kind.REFUND_UNKNOWN, change.before().orderId(), refundNo);
    }

    private static AccountWorkOrder workOrder(UUID id, Kind kind, String detail, CardChange change) {
        return new AccountWorkOrder(
                id, kind, change.before().orderId(), change.before().merchantId(), null, null, 0, detail, null);
    }
}
