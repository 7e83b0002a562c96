package dev.paysaga.order.api;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.paysaga.events.LineKind;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.PaymentBalance;
import dev.paysaga.order.domain.Cancellation;
import dev.paysaga.order.domain.Capture;
import dev.paysaga.order.domain.CardProgress;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.domain.Risk;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.store.HistoryEntry;
import dev.paysaga.order.store.StoredOrder;
import dev.paysaga.saga.openapi.OneOf;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.state.Cause;
import dev.paysaga.saga.web.Addresses;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An order as its merchant sees it.
 *
 * @param status the name of its state
 * @param reason why it was canceled; null unless it was
 * @param detail the reason as a sentence that names what was missing; null unless it was canceled
 * @param amount total of the lines, in minor units of the currency
 * @param refundedAmount what went back to the payer, in minor units
 * @param lines one for each product and price
 * @param version grows with each change
 * @param payment null for a wallet order
 * @param nextAction null unless the payer can pay now, or has to follow instructions
 * @param capturedAmount what the payer was charged, in minor units; 0 until then, and for a canceled order
 * @param captureBefore when the card authorization expires; null if that is not known
 * @param atRisk whether a fraud review or a dispute speaks against shipping
 * @param review the provider's latest fraud review; null if there is none
 * @param payerBalance also of a canceled order
 * @param paidOrderId with the reason ALREADY_PAID, the order that has the payer's money
 * @param instructionsUrl the voucher or bank instructions of that order, while they can take money
 */
record OrderView(
        UUID orderId,
        String merchantId,
        String outTradeNo,
        @OneOf(value = OrderStatus.class, except = "UNSEEN") String status,
        @Nullable String reason,
        @Nullable String detail,
        String currency,
        long amount,
        long refundedAmount,
        List<Line> lines,
        Instant createdAt,
        Instant updatedAt,
        int version,
        Map<String, String> metadata,
        @Nullable CardTerms payment,
        @Nullable NextAction nextAction,
        long capturedAmount,
        @Nullable Instant captureBefore,
        List<CaptureView> captures,
        boolean atRisk,
        @Nullable ReviewView review,
        List<DisputeView> disputes,
        PayerBalance payerBalance,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String reference,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable UUID paidOrderId,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String instructionsUrl) {

    /** As {@link dev.paysaga.events.PayerBalance}. */
    record PayerBalance(long taken, long returned, long owedToPayer) {

        static PayerBalance of(StoredOrder order) {
            PaymentBalance balance = order.balance();
            return new PayerBalance(
                    balance.taken(), balance.returned(), order.siblings().owedToPayer(balance));
        }
    }

    record Line(
            String sku,
            long quantity,
            long unitPrice,
            String kind,
            @Nullable String description) {

        static Line of(OrderLine line) {
            return new Line(
                    line.getSku(),
                    line.getQuantity(),
                    line.getUnitPrice(),
                    requireNonNullElse(line.getKind(), LineKind.STOCKED.name()),
                    line.getDescription());
        }
    }

    /** An order that uses nothing new is shown as by release 0.3.0. */
    record CardTerms(
            String method,
            String returnUrl,
            String capture,
            @Nullable Long timeoutSeconds,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String cancelUrl,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String locale,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String description) {

        static @Nullable CardTerms of(Terms terms) {
            var p = terms.payment();
            return p == null
                    ? null
                    : new CardTerms(
                            p.method(),
                            p.returnUrl(),
                            p.capture(),
                            p.timeoutSeconds(),
                            p.cancelUrl(),
                            p.locale(),
                            p.description());
        }
    }

    /** Where to send the payer's browser. */
    record NextAction(@OneOf(Type.class) String type, String url, Instant expiresAt) {

        enum Type {
            /** The payment page. */
            REDIRECT,
            /** A voucher to pay, or a bank account to verify. */
            INSTRUCTIONS
        }

        static @Nullable NextAction of(StoredOrder order) {
            if (order.card().instructions() instanceof CardProgress.Instructions(String url, Instant expiresAt)) {
                return new NextAction(Type.INSTRUCTIONS.name(), url, expiresAt);
            }
            String url = order.card().actionUrl();
            Instant expiresAt = order.actionExpiresAt();
            return url == null || expiresAt == null ? null : new NextAction(Type.REDIRECT.name(), url, expiresAt);
        }
    }

    record CaptureView(
            String captureNo,
            @OneOf(Capture.Status.class) String status,
            long amount,
            List<Line> lines,
            @Nullable String failure) {

        static CaptureView of(Capture capture) {
            return new CaptureView(
                    capture.captureNo(),
                    capture.status().name(),
                    capture.amount(),
                    capture.lines().stream().map(Line::of).toList(),
                    capture.failure());
        }
    }

    /** @param reason the provider's term for why it was closed; null if it gives none */
    record ReviewView(
            String reviewId, String status, @Nullable String reason) {

        static @Nullable ReviewView of(Risk.@Nullable Review review) {
            return review == null ? null : new ReviewView(review.reviewId(), review.status(), review.reason());
        }
    }

    /** @param dueBy the deadline for evidence; null if there is none */
    record DisputeView(
            String disputeId,
            String status,
            boolean open,
            long amount,
            long withdrawn,
            @Nullable Instant dueBy) {

        static DisputeView of(Risk.Dispute dispute) {
            return new DisputeView(
                    dispute.disputeId(),
                    dispute.status(),
                    dispute.open(),
                    dispute.amount(),
                    dispute.withdrawn(),
                    dispute.dueBy());
        }
    }

    static OrderView of(StoredOrder order) {
        Terms terms = order.terms();
        @Nullable String reason = order.reason();
        @Nullable UUID paidOrderId = order.attempt().paidOrderId(reason);
        return new OrderView(
                order.orderId(),
                terms.merchantId(),
                terms.outTradeNo(),
                order.status().name(),
                reason,
                reason == null
                        ? null
                        : Cancellation.ofQueued(reason, order.attempt(), order.siblings()) instanceof String queued
                                ? queued
                                : Cancellation.describe(
                                        reason, order.shortSku(), terms.payerAccountId(), terms.currency()),
                terms.currency(),
                terms.amount(),
                order.refundedAmount(),
                terms.lines().stream().map(Line::of).toList(),
                order.createdAt(),
                order.updatedAt(),
                order.version(),
                terms.metadata(),
                CardTerms.of(terms),
                NextAction.of(order),
                order.capturedAmount(),
                order.card().captureBefore(),
                order.card().captures().stream().map(CaptureView::of).toList(),
                order.risk().atRisk(),
                ReviewView.of(order.risk().review()),
                order.risk().disputes().stream().map(DisputeView::of).toList(),
                PayerBalance.of(order),
                terms.reference(),
                paidOrderId,
                order.siblings().instructions() instanceof CardProgress.Instructions open ? open.url() : null);
    }

    /** The address of an order, for {@code Location}. */
    static URI location(UUID orderId) {
        return Addresses.of("/v1/orders/" + orderId);
    }

    /**
     * A page of orders, newest first.
     *
     * @param next the value of {@code after} for the next page; null if there is none
     */
    record Page(List<OrderView> orders, @Nullable UUID next) {}

    /** The changes of an order and its refunds, oldest first. */
    record History(UUID orderId, List<Entry> history) {}

    /**
     * One change.
     *
     * @param at by the database's clock
     * @param refundNo the changed refund; null for a change of the order itself
     * @param from the state before
     * @param to the state after; the same as before if only an answer was recorded
     * @param version the version after the change
     * @param eventId the event or request that led to it
     * @param eventType the type of that event or request, such as StockReserved or CancelOrder; null, like the three members
     *     below, for changes that are older than these members
     * @param causationId the event or request that the event answered; null for a request
     * @param actorKind MERCHANT, OPERATOR, SERVICE or JOB
     * @param actor the subject of the token, the source of the event or the name of the job; operators are named to operators
     *     only, otherwise it is null
     */
    record Entry(
            Instant at,
            @Nullable String refundNo,
            String from,
            String to,
            int version,
            UUID eventId,
            @Nullable String eventType,
            @Nullable UUID causationId,
            @Nullable String actorKind,
            @Nullable String actor) {

        /** @param toOperator whether the reader is an operator */
        static Entry of(HistoryEntry entry, boolean toOperator) {
            @Nullable Cause cause = entry.cause();
            @Nullable Actor actor = cause == null ? null : cause.actor();
            return new Entry(
                    entry.at(),
                    entry.refundNo(),
                    entry.from(),
                    entry.to(),
                    entry.version(),
                    entry.eventId(),
                    cause == null ? null : cause.type(),
                    cause == null ? null : cause.causationId(),
                    actor == null ? null : actor.kind().name(),
                    actor == null || actor.kind() == Actor.Kind.OPERATOR && !toOperator ? null : actor.name());
        }
    }
}
