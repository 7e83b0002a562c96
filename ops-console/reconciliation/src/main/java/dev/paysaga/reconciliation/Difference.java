package dev.paysaga.reconciliation;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A disagreement between statements or events. Rule and subject identify it: found again, it has the same.
 *
 * @param rule the rule that is broken, for example {@code order-without-its-capture}
 * @param subject an order id, an order id and a refund, an event id, an account, a product or a currency
 * @param detail what was found and what was expected
 * @param id the order or event concerned; null for an account, a product or a currency
 * @param merchantId null if it is not known
 * @param currency ISO 4217 code; null if there is no amount, or it counts units
 * @param amount found minus expected, in minor units or units of stock; null if no quantity is wrong
 */
public record Difference(
        String rule,
        String subject,
        String detail,
        @Nullable UUID id,
        @Nullable String merchantId,
        @Nullable String currency,
        @Nullable Long amount) {

    /** A difference without order, merchant and amount. */
    public Difference(String rule, String subject, String detail) {
        this(rule, subject, detail, null, null, null, null);
    }

    /** When the saga concerned began; null if there is none: then only a reconciliation of everything finds it again. */
    public @Nullable Instant since() {
        return id == null ? null : Window.time(id);
    }

    /** One line, although the detail can quote a record's key. */
    @Override
    public String toString() {
        return (rule + "  " + subject + ": " + detail).replaceAll("\\R", " ");
    }
}
