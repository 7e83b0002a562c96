package dev.paysaga.account.provider.stripe;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Paysaga's keys in the metadata of Stripe's objects. */
final class StripeMetadata {
    static final String ORDER_ID = "paysaga_order_id";
    static final String ORDER_NO = "paysaga_order_no";
    static final String REFERENCE = "paysaga_reference";
    static final String ACCOUNT = "paysaga_account";
    static final String CALL_ID = "paysaga_call_id";
    static final String REFUND_NO = "paysaga_refund_no";
    static final String METHOD = "paysaga_method";
    static final String ANY_METHOD = "CHECKOUT";

    private StripeMetadata() {}

    /** Null for other text, because dashboard users can edit metadata. */
    static @Nullable UUID id(@Nullable String value) {
        try {
            return value == null || value.isEmpty() ? null : UUID.fromString(value);
        } catch (IllegalArgumentException edited) {
            return null;
        }
    }
}
