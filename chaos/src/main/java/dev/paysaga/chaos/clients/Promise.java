package dev.paysaga.chaos.clients;

import java.time.Instant;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** A statement in an answer to a client. It must stay true. */
public sealed interface Promise {

    /** When the client received the answer. */
    Instant at();

    /**
     * The content of an order.
     *
     * @param amount in minor units
     */
    record Terms(
            String merchant, String outTradeNo, String payer, String currency, String sku, long quantity, long amount) {

        /** A card order has no payer account. */
        public boolean byCard() {
            return payer.isEmpty();
        }

        Terms byCardInstead() {
            return new Terms(merchant, outTradeNo, "", currency, sku, quantity, amount);
        }

        /** The merchant and its order number. */
        public String key() {
            return merchant + "/" + outTradeNo;
        }
    }

    /** The order exists. */
    record Accepted(Instant at, String orderId, Terms terms) implements Promise {}

    /** The broker has acknowledged a request for this order, perhaps several times. */
    record Requested(Instant at, Terms terms) implements Promise {}

    /**
     * The broker has acknowledged a cancellation or a refund. No failover may lose it.
     *
     * @param refund what must come of it; null for a cancellation, which may be refused as too late
     */
    record Change(
            Instant at,
            String orderId,
            SpecificRecord request,
            @Nullable Refund refund) implements Promise {}

    /** The order was refused, because its number belongs to another order. */
    record Conflict(Instant at, Terms refused) implements Promise {}

    /** The status of an order. A paid order is never canceled later, and a canceled one is never paid. */
    record Outcome(Instant at, String orderId, String status, String reason) implements Promise {}

    /** The order will be canceled, or can no longer be canceled if not accepted. */
    record Cancel(Instant at, String orderId, boolean accepted) implements Promise {}

    /**
     * The refund exists, or does not exist if refused.
     *
     * @param amount in minor units
     * @param restock units to restock
     * @param refused the slug of the problem; empty if accepted
     */
    record Refund(Instant at, String orderId, String refundNo, long amount, long restock, String refused)
            implements Promise {}

    /** The wallet exists. */
    record Wallet(Instant at, String merchant, String account) implements Promise {}

    /** The deposit was posted once. */
    record Deposit(Instant at, String merchant, String account, String depositNo, long amount) implements Promise {}

    /** The receipt was posted once. */
    record Receipt(Instant at, String merchant, String sku, String receiptNo, long quantity) implements Promise {}

    /** The account is BLOCKED or CLOSED, and stays so. */
    record Status(Instant at, String merchant, String account, String status) implements Promise {}
}
