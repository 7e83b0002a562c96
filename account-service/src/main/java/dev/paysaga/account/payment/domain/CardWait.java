package dev.paysaga.account.payment.domain;

import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.ResolveWorkOrder;
import java.util.List;
import org.apache.avro.specific.SpecificRecord;

/** What a card payment waits for, and so when to inquire about it without a hint. */
public enum CardWait {
    /** The outcome of a call, or a response that fits: soon, with backoff. */
    PROVIDER,
    PAYER,
    /** The decision about a processing payment, which no call can hasten: less often with age. */
    DECISION,
    /** Something that takes days: a capture request, a pending refund, a review, a dispute. */
    IDLE,
    NOTHING;

    public static CardWait of(Payment payment) {
        Card card = payment.requireCard();
        if (awaitsDecision(payment)) {
            return DECISION;
        }
        boolean canceling = card.has(Card.Fact.CANCELED) && !card.has(Card.Fact.VOIDED);
        if (card.has(Card.Fact.MISMATCH_WRITTEN_OFF) && card.openCalls().isEmpty() && !canceling) {
            return IDLE;
        }
        if (card.has(Card.Fact.MISMATCH) || !card.openCalls().isEmpty()) {
            return PROVIDER;
        }
        if (card.page() == null) {
            return NOTHING;
        }
        var change = new CardChange(payment, PaymentAccounts.NONE);
        if (change.isUnwanted() && !UnwantedCards.isUndone(change) && !change.hasPendingRefund()
                || CardRefunds.hasUnreported(change)) {
            return PROVIDER;
        }
        if (payment.status() == Payment.Status.AUTHORIZING) {
            return PAYER;
        }
        Snapshot last = card.snapshot();
        boolean incomplete = last != null
                && last.captured() > 0
                && (last.references().balanceTransaction() == null || card.hasOpenDispute() || card.hasOpenReview());
        return payment.status() == Payment.Status.AUTHORIZED || change.hasPendingRefund() || incomplete
                ? IDLE
                : NOTHING;
    }

    /** Whether only an operator or the provider can end the wait, so that frequent inquiries would gain nothing. */
    public static boolean awaitsOperator(Payment payment) {
        Card card = payment.requireCard();
        List<CardCall> open = card.openCalls();
        return card.has(Card.Fact.MISMATCH)
                || !open.isEmpty()
                        && open.stream().allMatch(call -> call.reported() || CardCalls.waitsForAnswer(call, payment));
    }

    /** Whether to inquire right after this event. A cancellation brings back the work order of an overdue payment. */
    public boolean inquiresAfter(SpecificRecord event) {
        return this == PROVIDER
                || event instanceof ResolveWorkOrder
                || this == DECISION && event instanceof OrderCanceled;
    }

    /** Also if it is unwanted or overdue. An open call can only be a capture, whose outcome the decision shows. */
    private static boolean awaitsDecision(Payment payment) {
        Card card = payment.requireCard();
        boolean processing = payment.status() == Payment.Status.PROCESSING
                || card.captured() == 0
                        && card.snapshot() instanceof Snapshot last
                        && last.status() == Snapshot.Status.PROCESSING;
        return processing
                && card.openCalls().stream()
                        .allMatch(call ->
                                call.state() == CardCall.State.ACCEPTED || call.state() == CardCall.State.REFUSED);
    }
}
