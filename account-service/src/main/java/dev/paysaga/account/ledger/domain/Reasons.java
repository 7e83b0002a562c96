package dev.paysaga.account.ledger.domain;

/**
 * Codes of refusals. They are stored and sent in events, so they never change. Strings, because old readers of an Avro enum
 * fail at new constants.
 */
public final class Reasons {

    /** The account does not exist, belongs to another merchant, or has the wrong kind. */
    public static final String UNKNOWN_ACCOUNT = "UNKNOWN_ACCOUNT";

    /** The merchant has no account in the order's currency. */
    public static final String UNKNOWN_MERCHANT_ACCOUNT = "UNKNOWN_MERCHANT_ACCOUNT";

    public static final String ACCOUNT_BLOCKED = "ACCOUNT_BLOCKED";
    public static final String ACCOUNT_CLOSED = "ACCOUNT_CLOSED";

    /** The payer's account has another currency than the order. */
    public static final String CURRENCY_MISMATCH = "CURRENCY_MISMATCH";

    public static final String INSUFFICIENT_FUNDS = "INSUFFICIENT_FUNDS";

    /** The order was canceled before, so no money is held for it. */
    public static final String ORDER_CANCELED = "ORDER_CANCELED";

    /** All refunds together, also those being tried or in suspense, would exceed the captured amount. */
    public static final String REFUND_EXCEEDS_CAPTURED = "REFUND_EXCEEDS_CAPTURED";

    /** An operator returned the refund from suspense to the merchant. */
    public static final String RETURNED_TO_MERCHANT = "RETURNED_TO_MERCHANT";

    /** The wallet's balance would exceed 64 bits. */
    public static final String BALANCE_LIMIT = "BALANCE_LIMIT";

    /** An operator's posting has the amount zero, or one that cannot be negated. */
    public static final String INVALID_AMOUNT = "INVALID_AMOUNT";

    /** The merchant has no active provider account, or cards are off. */
    public static final String NO_PROVIDER_ACCOUNT = "NO_PROVIDER_ACCOUNT";

    /** The amount is outside the provider's limits, or would have to be rounded. */
    public static final String AMOUNT_NOT_SUPPORTED = "AMOUNT_NOT_SUPPORTED";

    /** The provider refused the page, the capture or the refund. */
    public static final String PROVIDER_REFUSED = "PROVIDER_REFUSED";

    /** The provider refused the refund, because the payer has disputed the charge. */
    public static final String CHARGE_DISPUTED = "CHARGE_DISPUTED";

    /** The payer has got money back that the operator who requested this refund did not know of. */
    public static final String REFUNDED_ELSEWHERE = "REFUNDED_ELSEWHERE";

    /** The order's number or reference has a payment that a restore has lost, and that is held, processing or captured. */
    public static final String ALREADY_PAID = "ALREADY_PAID";

    /** A restore may have lost a payment with the reference of this wallet order. */
    public static final String PAYMENT_UNDECIDED = "PAYMENT_UNDECIDED";

    /** The page was closed unpaid, because a newer order has the same reference. */
    public static final String REPLACED = "REPLACED";

    /** An operator ended a payment whose state at the provider did not fit. */
    public static final String PAYMENT_ABANDONED = "PAYMENT_ABANDONED";

    /** The payer completed the page, and the payment failed afterwards. */
    public static final String PAYMENT_FAILED = "PAYMENT_FAILED";

    /** The payment page expired unpaid. */
    public static final String PAYMENT_TIMED_OUT = "PAYMENT_TIMED_OUT";

    /** The hold on the card expired. */
    public static final String AUTHORIZATION_EXPIRED = "AUTHORIZATION_EXPIRED";

    /** The hold was released at the provider. */
    public static final String AUTHORIZATION_CANCELED = "AUTHORIZATION_CANCELED";

    /** An operator's command needs a current report from the provider, which has not responded. */
    public static final String PROVIDER_UNAVAILABLE = "PROVIDER_UNAVAILABLE";

    /** The same, if the report does not fit the payment. */
    public static final String PROVIDER_MISMATCH = "PROVIDER_MISMATCH";

    /** The account may already have a statement line's money. */
    public static final String MAY_POST_TWICE = "MAY_POST_TWICE";

    private Reasons() {}
}
