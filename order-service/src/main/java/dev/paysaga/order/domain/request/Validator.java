package dev.paysaga.order.domain.request;

import static java.util.Objects.requireNonNullElse;

import dev.paysaga.events.WebhookAddress;
import dev.paysaga.saga.Names;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Checks the fields of a request and collects all violations, so that the client gets them in one answer. Each check returns
 * the value it was given, or a placeholder for a missing one. After any violation the values are not used.
 */
final class Validator {

    /** The same as in a token's claim. Keys of messages and accounts begin with it, so it holds no separator. */
    private static final Pattern MERCHANT_ID = Pattern.compile("[A-Za-z0-9._-]{1," + Names.LONGEST + "}");

    /** Unicode's replacement character: stands for bytes that could not be decoded. */
    private static final char REPLACEMENT = '\uFFFD';

    /** A hundred lines of so many units stay far below the range of a long. */
    private static final long MOST_UNITS = 1_000_000_000;

    /** Without the ISO 4217 codes of precious metals and tests, which have no minor unit. */
    private static final Set<String> CURRENCIES = Currency.getAvailableCurrencies().stream()
            .filter(currency -> currency.getDefaultFractionDigits() >= 0)
            .map(Currency::getCurrencyCode)
            .collect(Collectors.toUnmodifiableSet());

    private final List<Violation> violations = new ArrayList<>();

    String merchantId(String field, @Nullable String value) {
        if (value == null) {
            return missing(field, "");
        }
        if (!MERCHANT_ID.matcher(value).matches()) {
            reject(field, "must be 1 to " + Names.LONGEST + " characters of A-Z, a-z, 0-9, '.', '_' and '-'");
        }
        return value;
    }

    /** The merchant's own number of a new order or refund; returned in its normal form, which is stored. */
    String number(String field, @Nullable String value) {
        String refusal = Names.refusal(value);
        if (value == null || refusal != null) {
            reject(field, String.valueOf(refusal));
            return "";
        }
        if (value.indexOf(REPLACEMENT) >= 0) {
            reject(field, "must not contain U+FFFD, which stands for characters that could not be decoded");
        }
        return Names.normalized(value);
    }

    /** The name of an account or a product, returned as it was sent: the service that owns it looks it up. */
    String reference(String field, @Nullable String value) {
        if (value == null) {
            return missing(field, "");
        }
        String reference = Names.reference(value);
        if (reference == null) {
            reject(field, String.valueOf(Names.refusal(value)));
            return value;
        }
        return reference;
    }

    /**
     * Shortens the number of a rejected order to the length of a name, and replaces NUL, which PostgreSQL does not store. A
     * changed number contains U+FFFD, which no valid number has, so it cannot be the number of another order.
     */
    static String shorten(String given) {
        String text = given.replace('\0', REPLACEMENT);
        return text.codePointCount(0, text.length()) <= Names.LONGEST
                ? text
                : text.substring(0, text.offsetByCodePoints(0, Names.LONGEST - 1)) + REPLACEMENT;
    }

    UUID uuid(String field, String value) {
        if (!value.matches("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}")) {
            reject(field, "must be a UUID");
            return new UUID(0, 0);
        }
        return UUID.fromString(value);
    }

    String currency(String field, @Nullable String value) {
        if (value == null) {
            return missing(field, "");
        }
        if (!CURRENCIES.contains(value)) {
            reject(field, "must be an ISO 4217 currency code, such as EUR");
        }
        return value;
    }

    long atLeast(long least, String field, @Nullable Long value) {
        if (value == null) {
            return missing(field, least);
        }
        if (value < least) {
            reject(field, "must be at least " + least);
        }
        return value;
    }

    long units(String field, @Nullable Long value) {
        if (value == null) {
            return missing(field, 1L);
        }
        if (value < 1 || value > MOST_UNITS) {
            reject(field, "must be from 1 to " + MOST_UNITS);
        }
        return value;
    }

    /** Optional. */
    @Nullable
    String text(int longest, String field, @Nullable String value) {
        if (value != null && value.codePointCount(0, value.length()) > longest) {
            reject(field, "must be at most " + longest + " characters long");
        }
        return value;
    }

    /** Optional. Returned as it was sent, so that a repeated order equals the stored one. */
    @Nullable
    String url(String field, @Nullable String value, boolean insecure) {
        if (value != null) {
            String refusal = WebhookAddress.refusal(value, insecure).orElse(null);
            if (refusal != null) {
                reject(field, refusal);
            } else if (WebhookAddress.isMail(WebhookAddress.parse(value, insecure))) {
                reject(field, "must begin with https://");
            }
        }
        return value;
    }

    /** Optional. Text that is stored and returned unchanged. */
    @Nullable
    String freeText(int longest, String field, @Nullable String value) {
        if (value != null) {
            value.codePoints()
                    .filter(c -> Character.getType(c) == Character.SURROGATE
                            || (c < ' ' && c != '\t' && c != '\n' && c != '\r'))
                    .findFirst()
                    .ifPresent(c -> reject(field, "must not contain U+%04X".formatted(c)));
        }
        return text(longest, field, value);
    }

    /** Optional: the first of the values is the default. */
    String oneOf(List<String> values, String field, @Nullable String value) {
        if (value != null && !values.contains(value)) {
            reject(field, (values.size() == 1 ? "must be " : "must be one of ") + String.join(", ", values));
        }
        return requireNonNullElse(value, values.getFirst());
    }

    /** The entries, if their number is from {@code least} to {@code most}; otherwise none, so that they are not checked. */
    <T extends @Nullable Object> List<T> entries(int least, int most, String field, @Nullable List<T> values) {
        if (values == null) {
            return missing(field, List.of());
        }
        if (values.size() < least || values.size() > most) {
            reject(field, "must have from " + least + " to " + most + " entries, and has " + values.size());
            return List.of();
        }
        return values;
    }

    <T> T missing(String field, T instead) {
        reject(field, "is required");
        return instead;
    }

    void reject(String field, String message) {
        violations.add(new Violation(field, message));
    }

    /** Adds the violations of a part that was validated alone. */
    void include(Validation<?> part) {
        if (part instanceof Validation.Invalid<?> invalid) {
            violations.addAll(invalid.violations());
        }
    }

    boolean failed() {
        return !violations.isEmpty();
    }

    <T> Validation<T> invalid() {
        return new Validation.Invalid<>(violations);
    }
}
