package dev.paysaga.account.payment.domain;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.wire.Operations.Subject;
import org.jspecify.annotations.Nullable;

/** The work orders that wallet and card payments both can get. */
final class PaymentWorkOrders {

    private PaymentWorkOrders() {}

    /** The captured amount of this payment is in suspense. */
    static AccountWorkOrder captureSuspended(Payment payment, Account merchant) {
        return about(
                Kind.CAPTURE_SUSPENDED,
                payment,
                null,
                payment.capturedAmount(),
                "The merchant's account " + merchant.accountId() + " refused the capture of order "
                        + payment.orderId() + " (" + merchant.refusal()
                        + "); its money is in suspense. RETRY credits the"
                        + " account once it is open, and PAY_OUT lets you pay the merchant manually afterwards.");
    }

    /** This refund is in suspense. */
    static AccountWorkOrder refundSuspended(Payment payment, PaymentRefund refund, String detail) {
        return about(Kind.REFUND_SUSPENDED, payment, refund.refundNo(), refund.amount(), detail);
    }

    /** The hold of this payment is overdue. */
    static AccountWorkOrder holdUndecided(Payment payment, String detail) {
        return about(Kind.HOLD_UNDECIDED, payment, null, 0, detail);
    }

    private static AccountWorkOrder about(
            Kind kind, Payment payment, @Nullable String refundNo, long suspended, String detail) {
        return new AccountWorkOrder(
                refundNo == null
                        ? AccountWorkOrder.idOf(kind, payment.orderId())
                        : AccountWorkOrder.idOf(kind, payment.orderId(), refundNo),
                kind,
                payment.orderId(),
                payment.merchantId(),
                refundNo,
                suspended == 0 ? null : payment.requireTerms().currency(),
                suspended,
                detail,
                null,
                subject(payment, suspended == 0 ? payment.requireTerms().amount() : suspended, null));
    }

    /** @param amount the one in question, in minor units */
    static Subject subject(Payment payment, long amount, @Nullable String cause) {
        Terms terms = payment.requireTerms();
        String orderNo =
                terms.orderNo() == null && payment.card() instanceof Card card ? card.orderNo() : terms.orderNo();
        String reference = payment.card() instanceof Card card && card.options() instanceof Card.Options options
                ? options.reference()
                : terms.reference();
        return new Subject(payment.orderId(), orderNo, terms.currency(), amount, cause, reference);
    }
}
