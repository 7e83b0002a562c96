package dev.paysaga.order.domain.request;

import dev.paysaga.events.OrderPayment;
import dev.paysaga.events.WebhookAddress;
import dev.paysaga.order.domain.CardTerms;
import dev.paysaga.saga.openapi.Text;
import java.util.IllformedLocaleException;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The {@code payment} of an order, before validation. */
public record PaymentRequest(
        @Text(description = "CARD, or CHECKOUT for all methods that are enabled at the provider") @Nullable
        String method,

        @Text(
                maxLength = WebhookAddress.LONGEST,
                description = "Where the payer's browser returns; without cancelUrl, paid or not")
        @Nullable
        String returnUrl,

        @Text(description = "AUTOMATIC (the default) or, with CARD, MANUAL") @Nullable
        String capture,

        @Nullable Long timeoutSeconds,

        @Text(maxLength = WebhookAddress.LONGEST, description = "Where the browser goes if the payer turns back")
        @Nullable
        String cancelUrl,

        @Text(
                maxLength = PaymentRequest.LONGEST_LOCALE,
                description = "The language of the payment page, such as de or pt-BR")
        @Nullable
        String locale,

        @Text(
                maxLength = PaymentRequest.LONGEST_DESCRIPTION,
                description = "What the payment page shows instead of the order's number. Keep personal data out")
        @Nullable
        String description) {

    /** Stripe's limit for the name of a product. */
    private static final int LONGEST_DESCRIPTION = 250;

    /** RFC 5646, 4.4.1. */
    private static final int LONGEST_LOCALE = 35;

    private static final String RETURN_URL = "payment.returnUrl";

    static @Nullable PaymentRequest of(@Nullable OrderPayment payment) {
        return payment == null
                ? null
                : new PaymentRequest(
                        payment.getMethod(),
                        payment.getReturnUrl(),
                        payment.getCapture(),
                        payment.getTimeoutSeconds(),
                        payment.getCancelUrl(),
                        payment.getLocale(),
                        payment.getDescription());
    }

    CardTerms validate(Validator check) {
        long shortest = CardTerms.SHORTEST_TIMEOUT.toSeconds();
        long longest = CardTerms.LONGEST_TIMEOUT.toSeconds();
        if (timeoutSeconds != null && (timeoutSeconds < shortest || timeoutSeconds > longest)) {
            check.reject("payment.timeoutSeconds", "must be from " + shortest + " to " + longest);
        }
        if (CardTerms.CHECKOUT.equals(method) && CardTerms.MANUAL.equals(capture)) {
            check.reject(
                    "payment.capture",
                    "cannot be MANUAL with method CHECKOUT, because not every method can hold funds; use method CARD");
        }
        return new CardTerms(
                method == null
                        ? check.missing("payment.method", "")
                        : check.oneOf(List.of(CardTerms.CARD, CardTerms.CHECKOUT), "payment.method", method),
                returnUrl == null ? check.missing(RETURN_URL, "") : encoded(RETURN_URL, returnUrl, check),
                check.oneOf(List.of(CardTerms.AUTOMATIC, CardTerms.MANUAL), "payment.capture", capture),
                timeoutSeconds,
                cancelUrl == null ? null : encoded("payment.cancelUrl", cancelUrl, check),
                locale == null ? null : languageTag(locale, check),
                oneLine(check.freeText(LONGEST_DESCRIPTION, "payment.description", description)));
    }

    /** The page shows one line, and Stripe refuses an empty one. */
    private static @Nullable String oneLine(@Nullable String text) {
        String line = text == null ? "" : text.replaceAll("(?U)\\s+", " ").strip();
        return line.isEmpty() ? null : line;
    }

    /** In its normal form, so that de_de repeats de-DE. A language has two or three letters, although BCP 47 reserves longer ones. */
    private static String languageTag(String typed, Validator check) {
        if (typed.length() <= LONGEST_LOCALE) {
            try {
                Locale parsed = new Locale.Builder()
                        .setLanguageTag(typed.strip().replace('_', '-'))
                        .build();
                if (parsed.getLanguage().matches("[a-z]{2,3}")) {
                    return parsed.toLanguageTag();
                }
            } catch (IllformedLocaleException malformed) {
                // Rejected below.
            }
        }
        check.reject(
                "payment.locale", "must be one language tag, such as de or pt-BR; omit it for the browser's language");
        return typed;
    }

    /** The rules of webhook URLs, except that a browser can follow plain HTTP and a fragment. */
    private static String encoded(String field, String typed, Validator check) {
        String[] parts = typed.split("#", 2);
        try {
            var page = WebhookAddress.parse(parts[0], true);
            if (WebhookAddress.isMail(page)) {
                check.reject(field, "must begin with https://");
            }
            // A fragment allows the same characters as a query (RFC 3986, 3.5).
            String url = parts.length == 1
                    ? page.toString()
                    : page + "#"
                            + WebhookAddress.parse("https://a?" + parts[1], true)
                                    .getRawQuery();
            check.text(WebhookAddress.LONGEST, field, url);
            return url;
        } catch (IllegalArgumentException refused) {
            check.reject(field, String.valueOf(refused.getMessage()));
            return typed;
        }
    }
}
