package dev.paysaga.account.payment;

import dev.paysaga.account.payment.domain.policy.LostNumber;

/** What wallet payments need to know about the card payments that a restore has lost. The cards feature implements it. */
public interface LostOrders {

    /** Whether the provider is known to hold, process or have captured a lost payment with this order number. */
    boolean isPaid(String merchantId, String orderNo);

    /** What the lost payments with this reference mean for a new one. Takes a statement. */
    LostNumber ofReference(String merchantId, String reference);
}
