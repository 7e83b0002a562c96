package dev.paysaga.order.domain;

import dev.paysaga.saga.Coded;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The states of an order, with their codes in the database. A code is never changed or used again. */
public enum OrderStatus implements Coded {
    /** There is no order. Never stored; the first entry of an order's history starts from it. */
    UNSEEN(0),
    /** Placed; waits for stock and funds. */
    CREATED(10),
    /** The stock is reserved; waits for funds. */
    STOCK_RESERVED(20),
    /** CHECKOUT only: the payer has completed the page, and the provider has not decided. No deadline cancels it. */
    PROCESSING(22),
    /** Cards with manual capture: the funds are held; waits for the merchant to capture or cancel. */
    AUTHORIZED(25),
    /** Cards: waits for the outcome of a capture, and cannot be canceled meanwhile. */
    CAPTURING(27),
    /** The pivot: stock and funds are promised. The order will be completed and can no longer be canceled. */
    CONFIRMED(30),
    /** The money is captured and the stock committed; no refund is open, and none was completed. */
    PAID(40),
    /** Will not be completed; waits until its stock and its money are released. */
    CANCELING(50),
    /** Neither money nor stock is held for the order any more. */
    CANCELED(51),
    /** Paid, and a refund is requested or suspended. */
    REFUNDING(60),
    /** Paid, no refund is open, and a part of the money went back. */
    PARTIALLY_REFUNDED(61),
    /** Paid, no refund is open, and all of the money went back. */
    REFUNDED(62);

    private static final Map<OrderStatus, Set<OrderStatus>> MAY_BECOME = Map.of(
            CREATED, Set.of(STOCK_RESERVED, CONFIRMED, CANCELING),
            STOCK_RESERVED, Set.of(CONFIRMED, CANCELING),
            CONFIRMED, Set.of(PAID),
            PAID, Set.of(REFUNDING),
            CANCELING, Set.of(CANCELED),
            REFUNDING, Set.of(PAID, PARTIALLY_REFUNDED, REFUNDED),
            PARTIALLY_REFUNDED, Set.of(REFUNDING));

    /** In addition. A card's refunds can be made outside Paysaga, and can fail after they were completed. */
    private static final Map<OrderStatus, Set<OrderStatus>> CARD_MAY_BECOME = Map.of(
            CREATED,
            Set.of(PROCESSING, AUTHORIZED, CAPTURING),
            STOCK_RESERVED,
            Set.of(PROCESSING, AUTHORIZED, CAPTURING),
            PROCESSING,
            Set.of(CAPTURING, CONFIRMED, CANCELING),
            AUTHORIZED,
            Set.of(CAPTURING, CONFIRMED, CANCELING),
            CAPTURING,
            Set.of(AUTHORIZED, CONFIRMED, CANCELING),
            CONFIRMED,
            Set.of(REFUNDING, PARTIALLY_REFUNDED, REFUNDED),
            PAID,
            Set.of(PARTIALLY_REFUNDED, REFUNDED),
            PARTIALLY_REFUNDED,
            Set.of(PAID, REFUNDED),
            // A pending outside refund can be reported before the failure that has made room for it.
            REFUNDED,
            Set.of(PAID, PARTIALLY_REFUNDED, REFUNDING));

    private static final Set<OrderStatus> UNDECIDED = all(OrderStatus::isUndecided);
    private static final Set<OrderStatus> WAITING = all(OrderStatus::isWaiting);
    private static final Set<OrderStatus> SETTLED = all(status -> status != UNSEEN && !status.isWaiting());

    private final int code;

    OrderStatus(int code) {
        this.code = code;
    }

    @Override
    public int code() {
        return code;
    }

    /** The states in which an order is neither confirmed nor canceled yet. */
    public static Set<OrderStatus> undecided() {
        return UNDECIDED;
    }

    /** The states that an order has to leave: it waits for another service. */
    public static Set<OrderStatus> waiting() {
        return WAITING;
    }

    /** The states in which an order waits for nothing. */
    public static Set<OrderStatus> settled() {
        return SETTLED;
    }

    /** Whether the order is neither confirmed nor canceled yet. */
    public boolean isUndecided() {
        return awaitsFunds() || isCardOnly();
    }

    /** Whether the payer has not paid yet, as far as the order knows. */
    boolean awaitsFunds() {
        return this == CREATED || this == STOCK_RESERVED;
    }

    /** Whether only card orders reach this state. */
    public boolean isCardOnly() {
        return this == PROCESSING || this == AUTHORIZED || this == CAPTURING;
    }

    /** Whether the order is past the pivot. */
    public boolean isConfirmed() {
        return this == CONFIRMED || isPaid();
    }

    /** Whether refunds can be requested: money was captured and stock committed. */
    public boolean isPaid() {
        return this == PAID || this == REFUNDING || this == PARTIALLY_REFUNDED || this == REFUNDED;
    }

    /** Whether the order is canceled, or about to be. */
    public boolean isCanceling() {
        return this == CANCELING || this == CANCELED;
    }

    boolean mayBecome(OrderStatus next, boolean card) {
        return MAY_BECOME.getOrDefault(this, Set.of()).contains(next)
                || (card && CARD_MAY_BECOME.getOrDefault(this, Set.of()).contains(next));
    }

    /** Names every state, so that the compiler asks about a new one. */
    private boolean isWaiting() {
        return switch (this) {
            case CREATED, STOCK_RESERVED, PROCESSING, AUTHORIZED, CAPTURING, CONFIRMED, CANCELING, REFUNDING -> true;
            case UNSEEN, PAID, CANCELED, PARTIALLY_REFUNDED, REFUNDED -> false;
        };
    }

    private static Set<OrderStatus> all(Predicate<OrderStatus> condition) {
        return Arrays.stream(values()).filter(condition).collect(Collectors.toUnmodifiableSet());
    }
}
