package dev.paysaga.order.domain;

/** Why a request is refused. The names are part of the API: problem types and the reasons of OrderRejected. */
public enum Refusal {
    /** The merchant has an order with this number and other content. */
    OUT_TRADE_NO_CONFLICT,
    /** The order is past the pivot, or is being captured. */
    ORDER_NOT_CANCELABLE,
    /** The order is not AUTHORIZED, or has reached the highest number of captures. */
    ORDER_NOT_CAPTURABLE,
    /** The order has a capture with this number and other content. */
    CAPTURE_NO_CONFLICT,
    /** The lines were not ordered, or their total cannot be captured. */
    CAPTURE_LINES_INVALID,
    /** The order is not paid. */
    ORDER_NOT_REFUNDABLE,
    /** The order has a refund with this number and other content. */
    REFUND_NO_CONFLICT,
    /** More has gone back to the payer, or is pending, than the request says; or what it replaces may have been made good. */
    ORDER_CHANGED,
    /** It replaces a refund that has not failed, or more than that refund's amount. */
    REFUND_NOT_REPLACEABLE,
    /** Together with all refunds that are open or completed, it exceeds the captured amount. */
    REFUND_EXCEEDS_CAPTURED,
    /** Together with all units that came back or may still come back, it exceeds the committed units. */
    RESTOCK_EXCEEDS_COMMITTED,
    /** The order has reached the highest number of refunds, failed ones included. */
    TOO_MANY_REFUNDS,
    /** Only an order with a reference can be paid in another way. */
    NO_REFERENCE,
    /** An order with the reference has the payer's money. */
    ALREADY_PAID,
    /** The reference has no mark to remove. */
    NOT_MARKED,
    /** The mark still waits for a payment page to close. */
    MARK_PENDING
}
