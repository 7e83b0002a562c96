package dev.paysaga.order.domain;

import static java.util.Objects.requireNonNullElse;

import dev.paysaga.events.OrderLine;
import dev.paysaga.events.PaymentBalance;
import dev.paysaga.events.RestockLine;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One order, with its refunds.
 *
 * @param orderId also the id of the saga
 * @param terms its content
 * @param status its state
 * @param reason why it is canceled; null unless it is
 * @param acks the answers received so far
 * @param refunds in the order of their requests; empty until the order is paid, except for outside refunds of a card
 * @param version number of transitions so far
 * @param shortSku the product that was out of stock or unknown; null unless the order is canceled for it
 * @param card the progress of its card payment
 * @param risk the fraud review and disputes of its card payment
 * @param facts what else decides the balance of its card payment
 * @param attempt its place among the orders with its reference
 */
public record Order(
        UUID orderId,
        Terms terms,
        OrderStatus status,
        @Nullable String reason,
        Set<Ack> acks,
        List<Refund> refunds,
        int version,
        @Nullable String shortSku,
        CardProgress card,
        Risk risk,
        BalanceFacts facts,
        Attempt attempt) {

    private static final Set<Ack> COMPLETED = Set.of(Ack.STOCK_COMMITTED, Ack.PAYMENT_CAPTURED);
    private static final Set<Ack> UNDONE = Set.of(Ack.STOCK_RELEASED, Ack.PAYMENT_VOIDED);

    /** @throws IllegalArgumentException if the parts contradict each other */
    public Order {
        acks = Set.copyOf(acks);
        refunds = List.copyOf(refunds);
        boolean acksFit = switch (status) {
            case UNSEEN -> false;
            case CREATED, STOCK_RESERVED, PROCESSING, AUTHORIZED, CAPTURING -> acks.isEmpty();
            case CONFIRMED -> COMPLETED.containsAll(acks) && !acks.equals(COMPLETED);
            case PAID, REFUNDING, PARTIALLY_REFUNDED, REFUNDED -> acks.equals(COMPLETED);
            case CANCELING -> UNDONE.containsAll(acks) && !acks.equals(UNDONE);
            case CANCELED -> acks.equals(UNDONE);
        };
        // An outside refund of a card can overlap an open one, so only requests are limited there.
        boolean refundsFit = status.isPaid()
                ? status == derived(charged(terms, card), refunds)
                        && (terms.isCard() || claimed(refunds) <= terms.amount())
                : refunds.isEmpty() || card.capturedAmount() != null;
        boolean cardFits = terms.isCard()
                ? card.fits(status, terms.amount())
                : card.equals(CardProgress.NONE) && risk.equals(Risk.NONE) && !status.isCardOnly();
        boolean reasonFits = (reason != null) == status.isCanceling() && (shortSku == null || reason != null);
        boolean attemptFits = attempt.waitsFor() == null || status == OrderStatus.CREATED || status.isCanceling();
        if (!acksFit || !refundsFit || !reasonFits || !cardFits || !attemptFits || version < 1) {
            throw new IllegalArgumentException("order " + orderId + " cannot be " + status + " with reason " + reason
                    + ", answers " + acks + ", refunds " + refunds + ", in version " + version);
        }
    }

    /** An order that neither waits for another nor is replaced. */
    public Order(
            UUID orderId,
            Terms terms,
            OrderStatus status,
            @Nullable String reason,
            Set<Ack> acks,
            List<Refund> refunds,
            int version,
            @Nullable String shortSku,
            CardProgress card,
            Risk risk,
            BalanceFacts facts) {
        this(orderId, terms, status, reason, acks, refunds, version, shortSku, card, risk, facts, Attempt.NONE);
    }

    /** An order without card progress that is not canceled for a missing product. */
    public Order(
            UUID orderId,
            Terms terms,
            OrderStatus status,
            @Nullable String reason,
            Set<Ack> acks,
            List<Refund> refunds,
            int version) {
        this(
                orderId,
                terms,
                status,
                reason,
                acks,
                refunds,
                version,
                null,
                CardProgress.NONE,
                Risk.NONE,
                BalanceFacts.NONE);
    }

    static Order placed(UUID orderId, Terms terms) {
        return new Order(orderId, terms, OrderStatus.CREATED, null, Set.of(), List.of(), 1);
    }

    static Order queued(UUID orderId, Terms terms, Attempt attempt) {
        return placed(orderId, terms).with(attempt, 1);
    }

    /** Whether the order waits for an earlier one with its reference, and has not published OrderPlaced. */
    public boolean isQueued() {
        return status == OrderStatus.CREATED && attempt.waitsFor() != null;
    }

    /** What the payer is charged, in minor units: the total, unless a card was captured in part. */
    public long charged() {
        return charged(terms, card);
    }

    /** The lines that are sold: all of them, unless a capture selected some. */
    public List<OrderLine> soldLines() {
        return card.completed().map(Capture::lines).orElse(terms.lines());
    }

    /** What the completed refunds paid back, in minor units. */
    public long refundedAmount() {
        return refunds.stream()
                .filter(refund -> refund.status() == RefundStatus.COMPLETED)
                .mapToLong(Refund::amount)
                .reduce(0, Math::addExact);
    }

    public Optional<Refund> refund(String refundNo) {
        return refunds.stream()
                .filter(refund -> refund.refundNo().equals(refundNo))
                .findFirst();
    }

    public String merchantId() {
        return terms.merchantId();
    }

    /** Whether the order waits for another service. A refund that is suspended, or needs an answer, waits for a person instead. */
    public boolean isWaiting() {
        return switch (status) {
            case CREATED, STOCK_RESERVED, PROCESSING, AUTHORIZED, CAPTURING, CONFIRMED, CANCELING -> true;
            case REFUNDING ->
                refunds.stream()
                        .anyMatch(
                                refund -> refund.status() == RefundStatus.REQUESTED && !facts.waits(refund.refundNo()));
            case UNSEEN, PAID, CANCELED, PARTIALLY_REFUNDED, REFUNDED -> false;
        };
    }

    /** Who owes what. */
    public PaymentBalance balance() {
        long captured =
                requireNonNullElse(card.capturedAmount(), acks.contains(Ack.PAYMENT_CAPTURED) ? terms.amount() : 0L);
        return facts.balance(status, captured, refundedAmount(), claimed(refunds) - refundedAmount(), risk);
    }

    /** What can still be refunded, in minor units; the amounts of open refunds are claimed. */
    long refundable() {
        return balance().refundable();
    }

    /** The units by product that a refund may name. They include those of failed refunds, which a retry may repeat. */
    Map<String, Long> restockable() {
        var left = new HashMap<>(Terms.units(soldLines()));
        refunds.stream()
                .flatMap(refund -> ReturnedUnits.claimed(refund).stream())
                .forEach(line -> left.merge(line.getSku(), -line.getQuantity(), Math::addExact));
        return left;
    }

    boolean canRestock(List<RestockLine> lines) {
        Map<String, Long> left = restockable();
        return lines.stream().allMatch(line -> line.getQuantity() <= left.getOrDefault(line.getSku(), 0L));
    }

    Order reserved() {
        return become(OrderStatus.STOCK_RESERVED, reason, acks, refunds);
    }

    Order confirmed() {
        return become(OrderStatus.CONFIRMED, reason, acks, refunds);
    }

    /** A step of a card payment before its capture. */
    Order progressed(OrderStatus next, CardProgress progress) {
        return become(next, reason, acks, refunds, progress);
    }

    /**
     * The order once its payment is known to be processing; the same order if that is known already, or no longer true.
     *
     * @param instructions null if the payer has nothing to do
     */
    Order processing(CardProgress.@Nullable Instructions instructions) {
        if (status.awaitsFunds() || status == OrderStatus.PROCESSING) {
            CardProgress next = card.withProcessing(true).with(instructions);
            return next.equals(card) ? this : progressed(OrderStatus.PROCESSING, next);
        }
        boolean undecided = status == OrderStatus.CANCELING
                && !acks.contains(Ack.PAYMENT_VOIDED)
                && !CardProgress.PAYMENT_FAILED.equals(reason);
        return undecided && !card.processing() ? progressed(status, card.withProcessing(true)) : this;
    }

    /** The pivot of a card order. */
    Order captured(long amount) {
        return become(OrderStatus.CONFIRMED, reason, Set.of(Ack.PAYMENT_CAPTURED), refunds, card.captured(amount));
    }

    /** @param missing the product that was out of stock or unknown; null for other reasons */
    Order canceling(String why, @Nullable String missing) {
        Order next = become(OrderStatus.CANCELING, why, acks, refunds, card.failed(why));
        return new Order(
                orderId,
                terms,
                next.status,
                why,
                acks,
                refunds,
                next.version,
                missing,
                next.card,
                risk,
                facts,
                attempt);
    }

    /** A canceled order with another reason. */
    Order canceledFor(String why) {
        return become(status, why, acks, refunds);
    }

    /** Records an answer; the second of a pair takes the order to PAID or CANCELED. */
    Order acknowledged(Ack ack) {
        var all = EnumSet.of(ack);
        all.addAll(acks);
        OrderStatus next = all.equals(COMPLETED)
                ? derived(charged(), refunds)
                : all.equals(UNDONE) ? OrderStatus.CANCELED : status;
        return become(next, reason, all, refunds, ack == Ack.PAYMENT_VOIDED ? card.withProcessing(false) : card);
    }

    /** Adds a refund, or replaces the one of the same number. */
    Order with(Refund changed) {
        var all = new ArrayList<>(refunds);
        all.replaceAll(refund -> refund.refundNo().equals(changed.refundNo()) ? changed : refund);
        if (refund(changed.refundNo()).isEmpty()) {
            all.add(changed);
        }
        return become(status.isPaid() ? derived(charged(), all) : status, reason, acks, all);
    }

    /** The same order if nothing has changed. */
    Order with(Risk next) {
        return next.equals(risk)
                ? this
                : new Order(
                        orderId,
                        terms,
                        status,
                        reason,
                        acks,
                        refunds,
                        version + 1,
                        shortSku,
                        card,
                        next,
                        facts,
                        attempt);
    }

    Order with(BalanceFacts next) {
        return new Order(
                orderId, terms, status, reason, acks, refunds, version + 1, shortSku, card, risk, next, attempt);
    }

    Order with(Attempt next) {
        return with(next, version + 1);
    }

    private Order with(Attempt next, int inVersion) {
        return new Order(orderId, terms, status, reason, acks, refunds, inVersion, shortSku, card, risk, facts, next);
    }

    /** The same order in its next version, for a change that only its history shows. */
    Order nextVersion() {
        return become(status, reason, acks, refunds);
    }

    private Order become(OrderStatus next, @Nullable String why, Set<Ack> answers, List<Refund> asked) {
        return become(next, why, answers, asked, card);
    }

    private Order become(
            OrderStatus next, @Nullable String why, Set<Ack> answers, List<Refund> asked, CardProgress progress) {
        if (next != status && !status.mayBecome(next, terms.isCard())) {
            throw new IllegalStateException("order " + orderId + " is " + status + " and cannot become " + next);
        }
        return new Order(
                orderId, terms, next, why, answers, asked, version + 1, shortSku, progress, risk, facts, attempt);
    }

    private static long charged(Terms terms, CardProgress card) {
        return requireNonNullElse(card.capturedAmount(), terms.amount());
    }

    private static OrderStatus derived(long charged, List<Refund> refunds) {
        if (refunds.stream().anyMatch(refund -> refund.status().isOpen())) {
            return OrderStatus.REFUNDING;
        }
        long back = claimed(refunds);
        return back == 0 ? OrderStatus.PAID : back < charged ? OrderStatus.PARTIALLY_REFUNDED : OrderStatus.REFUNDED;
    }

    private static long claimed(List<Refund> refunds) {
        return refunds.stream()
                .filter(refund -> refund.status().isClaimed())
                .mapToLong(Refund::amount)
                .reduce(0, Math::addExact);
    }
}
