package dev.paysaga.sandbox;

import java.util.Locale;
import java.util.Set;

/** The permissions of a restricted API key, as Stripe's "Permissions reference" names them. */
public enum Permission {
    CONNECTED_ACCOUNT_READ,
    CHECKOUT_SESSION_READ,
    CHECKOUT_SESSION_WRITE,
    PAYMENT_INTENT_READ,
    PAYMENT_INTENT_WRITE,
    CHARGE_READ,
    CHARGE_WRITE,
    DISPUTE_READ,
    REVIEW_READ,
    BALANCE_READ,
    EVENT_READ,
    WEBHOOK_READ,
    WEBHOOK_WRITE;

    /** Write access implies read access, so a key that cannot read a resource cannot write it either. */
    void require(Set<Permission> missing) {
        if (missing.contains(this) || missing.contains(valueOf(name().replace("_WRITE", "_READ")))) {
            throw new ApiError(
                    403, null, "This endpoint needs the 'rak_" + name().toLowerCase(Locale.ROOT) + "' permission.");
        }
    }
}
