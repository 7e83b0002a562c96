package dev.paysaga.account.provider.domain;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A request that changes a payment at the provider. Every send of one {@link #id()} must have the same parameters. */
public sealed interface ProviderCall {
    /** The idempotency key. */
    UUID id();

    /**
     * Creates the page on which the payer authorizes the amount.
     *
     * @param description names the order at the provider, and on the page unless there is a purchase
     * @param anyMethod whether the page offers every method that the merchant has enabled, or only cards. Those that cannot be held
     *     are captured without a call
     * @param cancelUrl where a payer goes who turns back; null for {@code returnUrl}
     * @param locale a BCP 47 tag; null, or one that the provider lacks, for the browser's language
     * @param tag the id of Paysaga's provider account, to be stored with the page and listed with it
     * @param purchase what the page shows next to the amount
     * @param orderReference the order's reference, to be stored and listed like the tag
     */
    record Start(
            UUID id,
            UUID orderId,
            long amount,
            String currency,
            String description,
            String returnUrl,
            boolean anyMethod,
            @Nullable String cancelUrl,
            @Nullable String locale,
            @Nullable UUID tag,
            @Nullable String purchase,
            @Nullable String orderReference)
            implements ProviderCall {
        private static final String ORDER = "Order ";

        public static String describe(String orderNo) {
            return ORDER + orderNo;
        }

        /** The merchant's number of the order. Payments store it only as part of their description. */
        public String orderNo() {
            return description.startsWith(ORDER) ? description.substring(ORDER.length()) : description;
        }
    }

    /**
     * Takes all or part of the held amount and releases the rest.
     *
     * @param paymentRef {@link Snapshot.References#payment()}
     */
    record Capture(UUID id, String paymentRef, long amount, String currency) implements ProviderCall {}

    /**
     * Closes a page that has not been paid.
     *
     * @param pageRef the reference with which {@link Start} was accepted
     */
    record Close(UUID id, String pageRef) implements ProviderCall {}

    /** Releases the held amount. */
    record VoidHold(UUID id, String paymentRef) implements ProviderCall {}

    /**
     * Returns captured money. Snapshots show {@code id} as {@link Snapshot.Refund#callId()}.
     *
     * @param refundNo for the provider to store, so that a refund which a restore has lost gets its number back
     */
    record Refund(
            UUID id,
            String paymentRef,
            long amount,
            String currency,
            @Nullable String refundNo) implements ProviderCall {}
}
