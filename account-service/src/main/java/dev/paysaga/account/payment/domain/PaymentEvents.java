package dev.paysaga.account.payment.domain;

import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.events.CaptureFailed;
import dev.paysaga.events.PaymentActionRequired;
import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.PaymentDisputed;
import dev.paysaga.events.PaymentProcessing;
import dev.paysaga.events.PaymentReviewed;
import dev.paysaga.events.PaymentVoided;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RefundFailed;
import dev.paysaga.events.RefundReported;
import dev.paysaga.events.RefundSuspended;
import java.util.Objects;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** Creates the events that announce the state of a payment or refund. */
final class PaymentEvents {

    /** What a cancellation found. Sent by name. */
    enum VoidOutcome {
        /** The hold was voided. */
        VOIDED,
        /** The payment had been declined. */
        NOTHING_TO_UNDO,
        /** No hold was requested yet; the request will be declined. */
        REFUSED_IN_ADVANCE
    }

    private PaymentEvents() {}

    static PaymentAuthorized authorized(Payment payment) {
        Terms terms = payment.requireTerms();
        Snapshot last = payment.card() == null ? null : payment.requireCard().snapshot();
        return new PaymentAuthorized(
                payment.orderId(),
                payment.merchantId(),
                terms.currency(),
                terms.amount(),
                last == null ? null : last.captureBefore());
    }

    static PaymentCaptured captured(Payment payment) {
        return new PaymentCaptured(
                payment.orderId(), payment.merchantId(), payment.requireTerms().currency(), payment.capturedAmount());
    }

    static PaymentActionRequired actionRequired(Payment payment) {
        Terms terms = payment.requireTerms();
        Card card = payment.requireCard();
        Card.Page page = Objects.requireNonNull(card.page());
        return new PaymentActionRequired(
                payment.orderId(),
                payment.merchantId(),
                terms.currency(),
                terms.amount(),
                page.url(),
                String.valueOf(card.providerAccountId()),
                page.reference());
    }

    static PaymentProcessing processing(Payment payment) {
        Terms terms = payment.requireTerms();
        Snapshot.Instructions instructions = payment.requireCard().instructions();
        return new PaymentProcessing(
                payment.orderId(),
                payment.merchantId(),
                terms.currency(),
                terms.amount(),
                instructions == null ? null : instructions.url(),
                instructions == null ? null : instructions.expiresAt());
    }

    static CaptureFailed captureFailed(Payment payment, CardCall call) {
        return new CaptureFailed(
                payment.orderId(),
                payment.merchantId(),
                call.number(),
                Objects.requireNonNullElse(call.refusal(), Reasons.PROVIDER_REFUSED));
    }

    static RefundReported reported(PaymentRefund refund, Payment payment) {
        return new RefundReported(
                payment.orderId(),
                payment.merchantId(),
                refund.refundNo(),
                payment.requireTerms().currency(),
                refund.amount());
    }

    static PaymentDisputed disputed(Payment payment, Card.Dispute dispute) {
        return new PaymentDisputed(
                payment.orderId(),
                payment.merchantId(),
                dispute.disputeId(),
                dispute.status(),
                payment.requireTerms().currency(),
                dispute.amount(),
                dispute.withdrawn(),
                dispute.dueBy(),
                dispute.version(),
                dispute.open());
    }

    static PaymentReviewed reviewed(Payment payment, Card.FraudReview review) {
        return new PaymentReviewed(
                payment.orderId(),
                payment.merchantId(),
                review.reviewId(),
                review.status().name(),
                review.reason(),
                review.version());
    }

    static PaymentDeclined declined(Payment payment, String reason) {
        return new PaymentDeclined(payment.orderId(), payment.merchantId(), reason);
    }

    static PaymentVoided voided(Payment payment, VoidOutcome outcome) {
        return new PaymentVoided(payment.orderId(), payment.merchantId(), outcome.name());
    }

    /** The answer to a refund request, which a repeated request gets again. */
    static SpecificRecord answer(PaymentRefund refund, Payment payment) {
        return answer(refund, payment, null);
    }

    /** @param resolution the action with which staff have just resolved the refund's work order */
    static SpecificRecord answer(PaymentRefund refund, Payment payment, @Nullable String resolution) {
        var order = payment.orderId();
        String merchant = payment.merchantId();
        String currency = payment.requireTerms().currency();
        return switch (refund.status()) {
            case COMPLETED, PAID_OUT ->
                new RefundCompleted(
                        order,
                        merchant,
                        refund.refundNo(),
                        currency,
                        refund.amount(),
                        refund.restock(),
                        refund.restockHeld() ? Boolean.TRUE : null,
                        resolution);
            case FAILED, RETURNED ->
                new RefundFailed(
                        order,
                        merchant,
                        refund.refundNo(),
                        currency,
                        refund.amount(),
                        reason(refund),
                        payment.providerReason(refund));
            case SUSPENDED ->
                new RefundSuspended(order, merchant, refund.refundNo(), currency, refund.amount(), reason(refund));
            case TRYING, PENDING -> throw new IllegalStateException("a refund that is still being tried has no answer");
        };
    }

    private static String reason(PaymentRefund refund) {
        return Objects.requireNonNull(refund.reason(), "a refused refund has a reason");
    }
}
