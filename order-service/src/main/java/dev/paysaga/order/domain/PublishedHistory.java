package dev.paysaga.order.domain;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.paysaga.events.CaptureRequested;
import dev.paysaga.events.OrderAuthorized;
import dev.paysaga.events.OrderBalanceChanged;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderCaptureFailed;
import dev.paysaga.events.OrderClosed;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderDisputed;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.OrderProcessing;
import dev.paysaga.events.OrderQueued;
import dev.paysaga.events.OrderRefundFailed;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.events.OrderReviewed;
import dev.paysaga.events.PageClosureRequested;
import dev.paysaga.events.RefundRequested;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * Derives an order's state from its own published events. A database that was restored from a backup does not have them, but
 * other services have acted on them, so they stay true.
 *
 * <pre>
 * event               no such order  CREATED, STOCK_RESERVED  CONFIRMED  paid (1)       CANCELING  CANCELED
 * OrderPlaced         CREATED        -                        -          -              -          -
 * OrderConfirmed      - (2)          CONFIRMED                -          -              - (3)      - (3)
 * OrderPaid           - (2)          PAID                     PAID       -              - (3)      - (3)
 * OrderCanceled       - (2)          CANCELING                - (3)      - (3)          -          -
 * OrderClosed         - (2)          CANCELED                 - (3)      - (3)          CANCELED   -
 * RefundRequested     - (2)          PAID, then as there      as before  REFUNDING (4)  - (3)      - (3)
 *
 * event               no such refund  REQUESTED, SUSPENDED  COMPLETED, FAILED
 * OrderRefunded       - (2)           COMPLETED             -
 * OrderRefundFailed   - (2)           FAILED                -
 * </pre>
 *
 * <ol>
 *   <li>PAID, REFUNDING, PARTIALLY_REFUNDED, REFUNDED.
 *   <li>An earlier event is not applied yet, or is no longer in its topic.
 *   <li>It contradicts the stored state, which stays. A work order reports it.
 *   <li>Unless the refund is known, or exceeds what can still be refunded: then the outcome of an earlier refund is not applied yet.
 * </ol>
 *
 * <p>A card order also follows OrderProcessing, OrderAuthorized, CaptureRequested and OrderCaptureFailed, which share a topic with
 * OrderConfirmed. Its RefundRequested waits for OrderConfirmed, which has the captured amount. Its payment page returns with PaymentActionRequired, which
 * is consumed again. OrderReviewed and OrderDisputed restore its {@link Risk}.
 *
 * <p>An order with a reference can begin with OrderQueued. OrderPlaced then starts it, and PageClosureRequested marks it as replaced.
 */
public final class PublishedHistory {

    private PublishedHistory() {}

    /** The order as it was placed; empty without its OrderQueued or OrderPlaced. */
    public static Optional<Decision> placed(List<SpecificRecord> published) {
        return first(OrderQueued.class, published)
                .map(event -> References.queue(
                        event.getOrderId(),
                        terms(event),
                        Attempt.behind(event.getWaitsFor(), Boolean.TRUE.equals(event.getAnotherWay()))))
                .or(() -> first(OrderPlaced.class, published)
                        .map(event -> Reactions.place(event.getOrderId(), terms(event, published))));
    }

    private static <T> Optional<T> first(Class<T> type, List<SpecificRecord> published) {
        return published.stream().filter(type::isInstance).map(type::cast).findFirst();
    }

    /** A published order whose number was given to another one meanwhile. It gets a number of its own, so that it can be undone. */
    public static Decision asDuplicate(Order placed) {
        Terms terms = placed.terms().with("duplicate-" + placed.orderId(), null);
        return placed.attempt().waitsFor() != null
                ? References.queue(placed.orderId(), terms, placed.attempt())
                : Reactions.place(placed.orderId(), terms);
    }

    /** Cancels such a duplicate, unless it is confirmed or being captured. */
    public static Decision undo(Order duplicate) {
        return duplicate.status() == OrderStatus.PROCESSING
                ? Reactions.startCanceling(duplicate, Reactions.TIMED_OUT, null)
                : Reactions.timeOut(duplicate);
    }

    /**
     * Leaves a reference to one of two orders: a recovered one, and a newer one that was placed while the database lacked that order or
     * its last steps. The order that has the payer's money continues, and otherwise the newer one.
     *
     * @param published the lost events of the recovered order. If it was confirmed, it has the money, even if it was canceled since
     * @return the decision about the other order, without events if both have money; empty if they do not compete
     */
    public static Optional<Decision> undoRival(Order recovered, List<SpecificRecord> published, Order rival) {
        boolean contradicted = recovered.status().isCanceling()
                && first(OrderConfirmed.class, published).isPresent();
        boolean waitsItsTurn =
                rival.isQueued() && recovered.orderId().equals(rival.attempt().waitsFor());
        if (!References.competes(rival) || (!contradicted && (waitsItsTurn || !References.competes(recovered)))) {
            return Optional.empty();
        }
        if (!contradicted && !References.hasMoney(recovered)) {
            return Optional.of(Reactions.startCanceling(recovered, Cancellation.REPLACED, null));
        }
        return Optional.of(
                rival.isQueued() || Reactions.cancel(rival) instanceof Outcome.Accepted
                        ? References.alreadyPaid(rival.isQueued() ? rival.waitingFor(recovered.orderId()) : rival)
                        : Decision.withoutEvents(rival));
    }

    /**
     * Replaces a card order that another one is queued behind. Until it has a payment page, no event of its own shows that it was replaced.
     * This is safe even if its own events are restored later, because account-service closes only an unpaid page.
     *
     * @param orders those with its reference
     */
    public static Optional<References.Step> replaceAgain(Order earlier, List<Order> orders) {
        boolean awaited = orders.stream()
                .anyMatch(order -> order.isQueued()
                        && earlier.orderId().equals(order.attempt().waitsFor()));
        return awaited && earlier.terms().isCard() && !earlier.isQueued()
                ? References.replace(earlier)
                : Optional.empty();
    }

    /** Whether a request repeats this order if that was restored: an unpaid order comes back without its notifyUrl. */
    public static boolean lacksOnlyNotifyUrl(Order stored, Terms requested) {
        return requested.notifyUrl() != null && stored.terms().sameAs(requested.with(requested.outTradeNo(), null));
    }

    /** The order after one of its own events; the same order if the event adds nothing. */
    public static Order after(SpecificRecord published, Order now) {
        if (now.isQueued() && !(published instanceof OrderCanceled || published instanceof OrderClosed)) {
            return published instanceof OrderPlaced ? References.start(now).order() : now;
        }
        return switch (published) {
            case OrderPlaced e -> now.attempt().waitsFor() == null ? now : now.with(Attempt.NONE);
            case PageClosureRequested e -> closureRequested(e, now);
            case OrderAuthorized e ->
                now.status().awaitsFunds()
                        ? now.progressed(OrderStatus.AUTHORIZED, CardProgress.authorized(e.getCaptureBefore()))
                        : now;
            case OrderProcessing e -> now.processing(now.card().instructions());
            case CaptureRequested e -> captureRequested(e, now);
            case OrderCaptureFailed e ->
                now.card().open(e.getCaptureNo()).isPresent()
                        ? now.progressed(OrderStatus.AUTHORIZED, now.card().failed(e.getReason()))
                        : now;
            case OrderConfirmed e -> confirmed(e.getAmount(), now);
            case OrderPaid e -> paid(confirmed(e.getAmount(), now));
            case OrderCanceled e -> canceled(e.getReason(), now);
            case OrderClosed e -> closed(canceled(e.getReason(), now));
            case OrderBalanceChanged e -> OtherPayments.withReason(e.getReason(), now);
            case RefundRequested e -> refundRequested(e, paidBeforeRefund(now), now);
            case OrderRefunded e -> refunded(e, now);
            case OrderRefundFailed e -> refundFailed(e, now);
            case OrderReviewed e ->
                now.with(now.risk()
                        .with(new Risk.Review(e.getReviewId(), e.getStatus(), e.getReason(), e.getVersion())));
            case OrderDisputed e -> now.with(now.risk().with(dispute(e)));
            default -> now;
        };
    }

    /** Whether this event cannot be true of the order, after all of its published events were applied. */
    public static boolean contradicts(SpecificRecord published, Order now) {
        return switch (published) {
            case OrderConfirmed e -> now.status().isCanceling();
            case CaptureRequested e ->
                !now.status().isCanceling()
                        && now.card()
                                .capture(e.getCaptureNo())
                                .filter(capture -> capture.lines().equals(e.getLines()))
                                .isEmpty();
            case OrderCanceled e -> !now.status().isCanceling();
            case RefundRequested e ->
                now.refund(e.getRefundNo())
                        .filter(refund -> refund.amount() == e.getAmount())
                        .isEmpty();
            default -> false;
        };
    }

    /** The OrderPlaced of a wallet order lacks the address for webhooks; the events that lead to a webhook have it. */
    private static Terms terms(OrderPlaced event, List<SpecificRecord> published) {
        return new Terms(
                event.getMerchantId(),
                event.getOutTradeNo(),
                event.getPayerAccountId(),
                event.getCurrency(),
                event.getAmount(),
                event.getLines(),
                published.stream()
                        .map(PublishedHistory::notifyUrl)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null),
                CardTerms.of(event.getPayment()),
                requireNonNullElse(event.getMetadata(), Map.of()),
                event.getReference());
    }

    private static Terms terms(OrderQueued event) {
        return new Terms(
                event.getMerchantId(),
                event.getOutTradeNo(),
                event.getPayerAccountId(),
                event.getCurrency(),
                event.getAmount(),
                event.getLines(),
                event.getNotifyUrl(),
                CardTerms.of(event.getPayment()),
                requireNonNullElse(event.getMetadata(), Map.of()),
                event.getReference());
    }

    private static @Nullable String notifyUrl(SpecificRecord published) {
        return switch (published) {
            case OrderPlaced e -> e.getNotifyUrl();
            case OrderPaid e -> e.getNotifyUrl();
            case OrderClosed e -> e.getNotifyUrl();
            case OrderRefunded e -> e.getNotifyUrl();
            case OrderRefundFailed e -> e.getNotifyUrl();
            default -> null;
        };
    }

    private static Risk.Dispute dispute(OrderDisputed event) {
        return new Risk.Dispute(
                event.getDisputeId(),
                event.getStatus(),
                Risk.isOpen(event.getOpen(), event.getStatus()),
                event.getAmount(),
                event.getWithdrawn(),
                event.getDueBy(),
                event.getVersion());
    }

    private static Order closureRequested(PageClosureRequested event, Order now) {
        Attempt next =
                Boolean.TRUE.equals(event.getExpired()) || now.attempt().expired() ? Attempt.EXPIRED : Attempt.REPLACED;
        return next.equals(now.attempt()) ? now : now.with(next);
    }

    private static Order captureRequested(CaptureRequested event, Order now) {
        boolean isNext = now.status().isUndecided()
                && now.card().open().isEmpty()
                && now.card().capture(event.getCaptureNo()).isEmpty();
        return isNext
                ? now.progressed(OrderStatus.CAPTURING, now.card().capturing(event.getCaptureNo(), event.getLines()))
                : now;
    }

    /** @param captured the amount, without which a card order stays as it is */
    private static Order confirmed(@Nullable Long captured, Order now) {
        if (!now.status().isUndecided()) {
            return now;
        }
        if (!now.terms().isCard()) {
            return now.confirmed();
        }
        return captured == null ? now : now.captured(captured);
    }

    /** Only a paid order accepts a refund. */
    static Order paidBeforeRefund(Order now) {
        return paid(confirmed(null, now));
    }

    private static Order paid(Order now) {
        return now.status() == OrderStatus.CONFIRMED ? both(Ack.STOCK_COMMITTED, Ack.PAYMENT_CAPTURED, now) : now;
    }

    private static Order canceled(String reason, Order now) {
        return now.status().isUndecided() ? now.canceling(reason) : OtherPayments.withReason(reason, now);
    }

    private static Order closed(Order now) {
        return now.status() == OrderStatus.CANCELING ? both(Ack.STOCK_RELEASED, Ack.PAYMENT_VOIDED, now) : now;
    }

    private static Order both(Ack one, Ack other, Order now) {
        Order next = now.acks().contains(one) ? now : now.acknowledged(one);
        return next.acks().contains(other) ? next : next.acknowledged(other);
    }

    private static Order refundRequested(RefundRequested event, Order paid, Order now) {
        boolean isNew = paid.status().isPaid()
                && paid.refund(event.getRefundNo()).isEmpty()
                && event.getAmount() <= (paid.terms().isCard() ? paid.charged() : paid.refundable());
        return isNew
                ? paid.with(Refund.requested(
                        RefundTerms.of(event),
                        event.getMostReturned(),
                        Boolean.TRUE.equals(event.getByOperator()),
                        Boolean.TRUE.equals(event.getRestockHeld())))
                : now;
    }

    private static Order refunded(OrderRefunded event, Order now) {
        Refund refund = now.refund(event.getRefundNo()).orElse(null);
        if (refund == null) {
            return now.status().isPaid() && RefundReactions.isOutside(event.getRefundNo(), now)
                    ? now.with(Refund.reported(event.getRefundNo(), event.getAmount(), RefundStatus.COMPLETED, null))
                    : now;
        }
        if (now.terms().isCard() && refund.status() == RefundStatus.FAILED && !refund.reversed()) {
            // Its later failure was applied first.
            return now.with(refund.reverse(requireNonNull(refund.failure())));
        }
        return refund.status().isOpen()
                ? now.with(refund.become(RefundStatus.COMPLETED, null).restocking(event.getRestocked()))
                : now;
    }

    private static Order refundFailed(OrderRefundFailed event, Order now) {
        Refund refund = now.refund(event.getRefundNo()).orElse(null);
        if (refund == null) {
            return now;
        }
        if (now.terms().isCard() && refund.status() == RefundStatus.COMPLETED) {
            return now.with(refund.reverse(event.getReason())
                    .because(event.getProviderReason())
                    .restocking(event.getRestocked()));
        }
        return refund.status().isOpen()
                ? now.with(refund.become(RefundStatus.FAILED, event.getReason())
                        .because(event.getProviderReason())
                        .restocking(event.getRestocked()))
                : now;
    }
}
