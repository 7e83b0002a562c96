package dev.paysaga.account.payment.domain;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.events.Amounts;
import dev.paysaga.events.PaymentBalance;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.PendingRefund;
import dev.paysaga.events.RefundKind;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the work orders of a card payment, and its order, in step with its {@link PaymentBalance}. At most one work order is open about a
 * debt. If the amount changes, a new one replaces it, so that no decision or proposal applies to an amount that its operator did not see.
 */
final class Debts {

    private Debts() {}

    /** The last step of {@link CardChange#decision}. */
    static void follow(CardChange change) {
        if (change.captured() > 0) {
            UnwantedCards.followSuspense(change);
            report(change);
            publish(change);
        }
    }

    /** Call it before a refund fails: its amount stays owed. An operator's unsent refund may be meant for the same debt, so it does not add. */
    static void keepPromise(PaymentRefund failing, CardChange change) {
        if (change.isUnwanted()) {
            return;
        }
        Card.Promises last = change.card().promises();
        long unsent = change.openCalls().stream()
                .filter(call -> last.limits().containsKey(call.number())
                        && !call.number().equals(failing.refundNo()))
                .mapToLong(CardCall::amount)
                .sum();
        PaymentBalance balance = change.balance();
        long granted = balance.returning() - balance.chargedBack() - last.unintended() - unsent;
        change.put(last.with(Math.max(last.promised(), granted), Math.max(0, last.unintended() - failing.amount())));
    }

    /** Call it before adding a refund that executes after it was given up. Only what is still owed counts as intended. */
    static void noteUnintended(long amount, CardChange change) {
        if (!change.isUnwanted()) {
            Card.Promises last = change.card().promises();
            PaymentBalance balance = change.balance();
            long owed = balance.granted() - (balance.returning() - balance.chargedBack() - last.unintended());
            change.put(last.with(last.promised(), last.unintended() + Math.max(0, amount - Math.max(0, owed))));
        }
    }

    private static void report(CardChange change) {
        PaymentBalance balance = change.balance();
        // What a canceled order owes is refunded, or else in suspense.
        long owed = balance.canceled() ? Math.min(0, balance.unsettled()) : balance.unsettled();
        Kind kind = kind(owed, balance);
        Card.Debt last = last(change);
        change.remove(Card.Fact.REPAID_TWICE);
        change.put(last);
        if (owed == last.owedToPayer() && kind == last.kind()) {
            return;
        }
        if (last.open()) {
            change.put(workOrder(last, change.payment())
                    .settled(owed == 0 ? "nothing is owed any more" : "the amount has changed"));
        }
        var next = new Card.Debt(last.number() + (owed == 0 ? 0 : 1), kind, owed, owed != 0);
        change.put(next);
        if (next.open()) {
            change.put(workOrder(next, change.payment()));
        }
    }

    private static @Nullable Kind kind(long owed, PaymentBalance balance) {
        if (owed >= 0) {
            return owed == 0 ? null : Kind.REFUND_OWED;
        }
        return balance.returned() > balance.taken() || balance.unintended() > 0 ? Kind.REPAID_TWICE : Kind.CHARGED_BACK;
    }

    /** The work order of release 0.4.0 counts as number 0. */
    static Card.Debt last(CardChange change) {
        return change.has(Card.Fact.REPAID_TWICE) && change.card().debt().number() == 0
                ? new Card.Debt(0, Kind.REPAID_TWICE, change.before().balance().unsettled(), true)
                : change.card().debt();
    }

    /** It goes first, so that the order's next webhook has the new balance. */
    private static void publish(CardChange change) {
        PaymentBalance balance = change.balance();
        Card.Published last = change.card().published();
        var event = new PaymentBalanceChanged(
                change.before().orderId(),
                change.before().merchantId(),
                change.terms().currency(),
                balance.canceled() ? balance.taken() : 0,
                balance.canceled() ? balance.refunded() : 0,
                balance.paidElsewhere(),
                balance.promised(),
                balance.unintended(),
                CardRefunds.pendingUnrequested(change).stream()
                        .map(refund -> new PendingRefund(refund.refundNo(), refund.amount()))
                        .toList(),
                last.version() + 1);
        Card.Published next = Card.Published.of(event);
        if (!last.covers(next)) {
            change.put(next);
            change.publishFirst(event);
        }
    }

    /** An operator accepts the open debt as it is. A failed refund is then no longer owed. */
    static void writeOff(CardChange change) {
        if (close(change).owedToPayer() > 0) {
            change.put(change.card().promises().with(0, change.card().promises().unintended()));
        }
    }

    /** An operator pays the open debt in another way. As for a canceled order, the money passes through suspense. */
    static void paidElsewhere(CardChange change) {
        Card.Debt debt = close(change);
        PaymentRefund paid = PaymentRefund.pending(
                        RefundKind.PAID_ELSEWHERE.number(String.valueOf(debt.number())), debt.owedToPayer(), List.of())
                .paidOut();
        String currency = change.terms().currency();
        change.put(paid);
        change.post(PaymentTransfers.ofRefund(
                Transfer.Kind.SUSPEND, change.before(), paid, change.merchantAccount(), Account.suspense(currency)));
        change.post(PaymentTransfers.ofRefund(
                Transfer.Kind.PAY_OUT, change.before(), paid, Account.suspense(currency), Account.external(currency)));
    }

    static Card.Debt close(CardChange change) {
        Card.Debt debt = last(change);
        change.remove(Card.Fact.REPAID_TWICE);
        change.put(debt.closed());
        return debt;
    }

    /** The open work order about a debt; null if there is none. */
    static @Nullable AccountWorkOrder open(CardChange change) {
        Card.Debt debt = last(change);
        return debt.open() ? workOrder(debt, change.payment()) : null;
    }

    static AccountWorkOrder workOrder(Card.Debt debt, Payment payment) {
        Kind kind = Objects.requireNonNull(debt.kind());
        long amount = Math.abs(debt.owedToPayer());
        String currency = payment.requireTerms().currency();
        PaymentBalance balance = payment.balance();
        String advice = kind == Kind.REFUND_OWED
                ? "A refund failed, so " + Amounts.format(amount, currency)
                        + " is still owed to the payer. Refund it again, or choose PAY_OUT"
                        + " and, once that is accepted, pay it in another way. WRITE_OFF records that it is no longer owed."
                : "The payer owes " + Amounts.format(amount, currency)
                        + ". Have the merchant contest the dispute or reclaim the money"
                        + " from the payer. WRITE_OFF closes this work order and posts nothing.";
        return CardWorkOrders.withoutMoney(
                kind,
                payment,
                debt.number() == 0 ? "" : String.valueOf(debt.number()),
                PaymentWorkOrders.subject(payment, amount, null),
                "The payer of " + payment.requireCard().description() + " (" + payment.orderId() + ") paid "
                        + Amounts.format(balance.taken(), currency) + ", and got back "
                        + Amounts.format(balance.returned() - balance.chargedBack(), currency) + " as refunds and "
                        + Amounts.format(balance.chargedBack(), currency) + " through a dispute or returned debit. "
                        + advice);
    }
}
