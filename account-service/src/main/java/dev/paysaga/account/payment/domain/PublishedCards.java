package dev.paysaga.account.payment.domain;

import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.payment.domain.Payment.Status;
import dev.paysaga.account.payment.domain.debts.RefundPurpose;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.CaptureFailed;
import dev.paysaga.events.PaymentActionRequired;
import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.PaymentDisputed;
import dev.paysaga.events.PaymentProcessing;
import dev.paysaga.events.PaymentReviewed;
import dev.paysaga.events.PaymentVoided;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RefundFacts;
import dev.paysaga.events.RefundFailed;
import dev.paysaga.events.RefundReported;
import dev.paysaga.events.StockReserved;
import dev.paysaga.events.WorkOrderOpened;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.saga.ImpossibleTransition;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * Restores what was published about a card payment, for {@link PublishedDecisions}. The next inquiry restores its postings, and the
 * events that are processed again restore its open calls, with the same keys.
 */
final class PublishedCards {

    private PublishedCards() {}

    /**
     * @param reserved the request for the payment; null if the database has processed it
     * @param named the work order that the lost decision has resolved, if any
     */
    static Decision restore(
            SpecificRecord published,
            @Nullable StockReserved reserved,
            @Nullable AccountWorkOrder named,
            PublishedDecisions lost,
            Payment payment,
            PaymentAccounts accounts) {
        CardChange change = begin(published, reserved, payment, accounts);
        switch (published) {
            case PaymentActionRequired e
            when change.card().page() == null -> {
                change.open(new Card.Page(e.getProviderRef(), e.getUrl()));
                change.restore(Status.AUTHORIZING);
            }
            case PaymentProcessing e -> {
                change.add(Card.Fact.PROCESSING);
                // The order of this event and PaymentDeclined is lost, since they are in different topics.
                change.restore(change.isUndecided() ? Status.PROCESSING : change.status());
            }
            case PaymentAuthorized e
            when change.status() == Status.CREATED || change.isUndecided() -> change.restore(Status.AUTHORIZED);
            case CaptureFailed e -> captureFailed(e, change);
            case PaymentDeclined e
            when !change.isUnwanted() -> {
                change.close(CardCall.Kind.START, false);
                change.close(CardCall.Kind.CAPTURE, false);
                Status ended = change.isHeld() ? Status.REVERSED : Status.FAILED;
                change.restore(ended);
                change.decline(ended, e.getReason());
            }
            case PaymentCaptured e -> captured(e.getAmount(), change);
            case PaymentBalanceChanged e
            when change.card().published().version() < e.getVersion() -> {
                balance(e, change);
                return PublishedCardWorkOrders.paidOutByBalance(e, lost, change);
            }
            case PaymentVoided e -> {
                UnwantedCards.cancel(change);
                change.add(Card.Fact.VOIDED);
            }
            case RefundCompleted e ->
                completed(
                        PaymentRefund.pending(
                                e.getRefundNo(),
                                e.getAmount(),
                                e.getRestock(),
                                Boolean.TRUE.equals(e.getRestockHeld())),
                        change);
            case RefundReported e ->
                completed(PaymentRefund.pending(e.getRefundNo(), e.getAmount(), List.of()), change);
            case RefundFailed e -> {
                PaymentRefund refund = Objects.requireNonNullElse(
                        change.refund(e.getRefundNo()),
                        PaymentRefund.pending(e.getRefundNo(), e.getAmount(), List.of()));
                if (refund.status() != PaymentRefund.Status.FAILED) {
                    CardRefunds.markFailed(refund, e.getReason(), change);
                }
            }
            case PaymentDisputed e
            when !(change.card().dispute(e.getDisputeId()) instanceof Card.Dispute known
                    && known.version() > e.getVersion()) ->
                change.put(new Card.Dispute(
                        e.getDisputeId(),
                        e.getStatus(),
                        e.getAmount(),
                        e.getWithdrawn(),
                        e.getDueBy(),
                        e.getVersion(),
                        e.getOpen()));
            case PaymentReviewed e
            when !(change.card().review() instanceof Card.FraudReview known && known.version() >= e.getVersion()) ->
                change.put(new Card.FraudReview(
                        e.getReviewId(), Snapshot.ReviewStatus.valueOf(e.getStatus()), e.getReason(), e.getVersion()));
            case WorkOrderOpened e when e.getAmount() != null -> suspended(e, change);
            case WorkOrderOpened e -> PublishedCardWorkOrders.opened(e, lost.received(), change);
            case WorkOrderResolved e -> PublishedCardWorkOrders.resolved(e, named, lost, change);
            default -> {}
        }
        return change.silentDecision();
    }

    private static CardChange begin(
            SpecificRecord published, @Nullable StockReserved reserved, Payment payment, PaymentAccounts accounts) {
        if (payment.card() != null) {
            return CardChange.restoring(payment, accounts);
        }
        if (reserved != null && payment.status() == Status.UNSEEN) {
            if (published instanceof PaymentActionRequired page && accounts.merchant() != null) {
                return CardReactions.create(reserved, UUID.fromString(page.getProviderAccountId()), accounts);
            }
            if (published instanceof PaymentDeclined
                    || published instanceof PaymentVoided
                    || reserved.getAmount() == 0) {
                return CardReactions.create(reserved, null, accounts);
            }
        }
        throw new ImpossibleTransition(payment, published.getSchema().getName());
    }

    private static void captured(long amount, CardChange change) {
        change.restore(Status.CAPTURED);
        change.capture(amount);
        change.close(CardCall.Kind.CAPTURE, true);
    }

    /** Only an unwanted payment publishes what was taken. That may be the only trace of its capture, or of its cancellation. */
    private static void balance(PaymentBalanceChanged event, CardChange change) {
        if (event.getTaken() > 0) {
            if (change.captured() == 0) {
                captured(event.getTaken(), change);
            }
            if (!change.isUnwanted()) {
                UnwantedCards.cancel(change);
            }
        }
        change.put(Card.Published.of(event));
        change.put(change.card().promises().with(event.getPromised(), event.getUnintended()));
        if (event.getRefunds() instanceof List<RefundFacts> refunds) {
            change.put(change.card()
                    .purposes()
                    .with(refunds.stream().map(RefundPurpose::of).toList()));
        }
        event.getPendingRefunds().stream()
                .filter(pending -> change.refund(pending.getRefundNo()) == null)
                .forEach(pending ->
                        change.put(PaymentRefund.pending(pending.getRefundNo(), pending.getAmount(), List.of())));
    }

    private static void captureFailed(CaptureFailed event, CardChange change) {
        Optional<CardCall> known = change.call(CardCall.Kind.CAPTURE, event.getCaptureNo());
        if (known.filter(CardCall::open).isPresent()) {
            change.restore(Status.AUTHORIZED);
        }
        CardCall call =
                known.orElseGet(() -> change.plan(CardCall.Kind.CAPTURE, event.getCaptureNo(), 0, Instant.EPOCH));
        change.put(call.answered(CardCall.State.REFUSED, false, event.getReason(), call.trace())
                .closed(false));
    }

    private static void completed(PaymentRefund refund, CardChange change) {
        if (Objects.requireNonNullElse(change.refund(refund.refundNo()), refund).status()
                == PaymentRefund.Status.PENDING) {
            change.put(refund.decided(PaymentRefund.Status.COMPLETED, null));
            CardRefunds.closeCall(refund.refundNo(), true, change);
        }
    }

    /** An operator may have paid this money out already, so it must be neither credited nor refunded a second time. */
    private static void suspended(WorkOrderOpened event, CardChange change) {
        UUID orderId = event.getOrderId();
        long amount = Objects.requireNonNull(event.getAmount());
        var capture = AccountWorkOrder.Kind.CAPTURE_SUSPENDED;
        UUID nextRefund = AccountWorkOrder.idOf(
                AccountWorkOrder.Kind.REFUND_SUSPENDED, orderId, UnwantedCards.nextSuspension(change));
        if (event.getKind().equals(capture.name()) && !change.has(Card.Fact.CAPTURE_SUSPENDED)) {
            change.add(Card.Fact.CAPTURE_SUSPENDED);
            change.put(new AccountWorkOrder(
                    event.getWorkOrderId(),
                    capture,
                    orderId,
                    event.getMerchantId(),
                    null,
                    event.getCurrency(),
                    amount,
                    event.getDetail(),
                    null,
                    PaymentWorkOrders.subject(change.before(), amount, null)));
        } else if (event.getWorkOrderId().equals(nextRefund)) {
            suspendRefund(amount, change);
        }
    }

    static void suspendRefund(long amount, CardChange change) {
        PaymentRefund cancel = change.refund(UnwantedCards.CANCEL);
        if (cancel != null
                && change.call(CardCall.Kind.REFUND, UnwantedCards.CANCEL)
                        .filter(CardCall::open)
                        .isPresent()) {
            CardRefunds.markFailed(cancel, Reasons.PROVIDER_REFUSED, change);
        }
        UnwantedCards.suspend(amount, change);
    }
}
