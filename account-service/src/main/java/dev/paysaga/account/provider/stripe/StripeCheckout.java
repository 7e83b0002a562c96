package dev.paysaga.account.provider.stripe;

import com.stripe.StripeClient;
import com.stripe.exception.IdempotencyException;
import com.stripe.exception.InvalidRequestException;
import com.stripe.exception.StripeException;
import com.stripe.model.checkout.Session;
import com.stripe.net.RequestOptions;
import com.stripe.param.checkout.SessionCreateParams;
import com.stripe.param.checkout.SessionCreateParams.LineItem;
import com.stripe.param.checkout.SessionCreateParams.PaymentIntentData;
import dev.paysaga.account.provider.domain.ProviderCall;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the Checkout Session of one call.
 *
 * @param units the total in Stripe's units
 * @param tag null to send none
 * @param lead the reference, with which the descriptions begin; null for only the order's number
 */
record StripeCheckout(
        StripeClient stripe,
        ProviderCall.Start start,
        long units,
        @Nullable UUID tag,
        @Nullable String lead) {
    /** The methods whose options take a {@code capture_method}. A method that is missing here is captured at once, which is safe. */
    private static final List<String> HOLDABLE =
            List.of(("affirm afterpay_clearpay alma amazon_pay billie card cashapp kakao_pay klarna kr_card"
                            + " link mobilepay naver_pay payco paypal revolut_pay samsung_pay satispay")
                    .split(" "));

    private static final List<String> CARD = List.of("card");
    private static final String MANAGED_PAYMENTS = "managed_payments";
    private static final String METHOD_OPTIONS = "payment_method_options";

    Session create(RequestOptions key) throws StripeException {
        try {
            return create(key, true, start.anyMethod() ? HOLDABLE : CARD);
        } catch (IdempotencyException e) {
            if (lead != null) {
                // Release 0.5.0 has sent this call with other descriptions.
                return new StripeCheckout(stripe, start, units, tag, null).create(key);
            }
            if (tag == null) {
                throw e;
            }
            // Release 0.4.0 has sent this call without a tag, and Stripe replays only the same parameters.
            return new StripeCheckout(stripe, start, units, null, null).create(key);
        }
    }

    /**
     * Repeats the request without either of two unconfirmed parts if Stripe refuses it.
     * One is the opt-out of Managed Payments, which is on by default for some accounts, and documented only for later API versions.
     * Stripe stores no such validation error under the key. The other is the options of methods that the account may lack; that
     * refusal might be stored, so its repetition has a key of its own.
     */
    private Session create(RequestOptions key, boolean optOut, List<String> held) throws StripeException {
        SessionCreateParams.Builder session = session(held);
        if (optOut) {
            session.putExtraParam(MANAGED_PAYMENTS, Map.of("enabled", false));
        }
        try {
            return stripe.v1().checkout().sessions().create(session.build(), key);
        } catch (InvalidRequestException e) {
            String param = String.valueOf(e.getParam());
            if (optOut && "parameter_unknown".equals(e.getCode()) && param.startsWith(MANAGED_PAYMENTS)) {
                return create(key, false, held);
            }
            if (!held.equals(CARD) && param.startsWith(METHOD_OPTIONS)) {
                return create(
                        RequestOptions.builder()
                                .setIdempotencyKey(start.id() + "-card")
                                .build(),
                        optOut,
                        CARD);
            }
            throw e;
        }
    }

    /** Sets no {@code expires_at}: it must be at least 30 minutes ahead, so that a later send of the same call could fail. */
    private SessionCreateParams.Builder session(List<String> held) {
        String orderId = start.orderId().toString();
        Map<String, String> metadata =
                new TreeMap<>(Map.of(StripeMetadata.ORDER_ID, orderId, StripeMetadata.ORDER_NO, start.orderNo()));
        if (start.orderReference() instanceof String reference) {
            metadata.put(StripeMetadata.REFERENCE, reference);
        }
        SessionCreateParams.Builder session = SessionCreateParams.builder();
        if (tag != null) {
            session.putMetadata(StripeMetadata.ACCOUNT, tag.toString());
        }
        PaymentIntentData.Builder intent = PaymentIntentData.builder();
        if (start.anyMethod()) {
            // A manual capture of the whole payment would hide every method that cannot be held.
            var options = new TreeMap<String, Object>();
            held.forEach(method -> options.put(method, Map.of("capture_method", "manual")));
            session.putExtraParam(METHOD_OPTIONS, options);
            metadata.put(StripeMetadata.METHOD, StripeMetadata.ANY_METHOD);
        } else {
            session.addPaymentMethodType(SessionCreateParams.PaymentMethodType.CARD);
            intent.setCaptureMethod(PaymentIntentData.CaptureMethod.MANUAL);
        }
        LineItem.PriceData price = LineItem.PriceData.builder()
                .setCurrency(start.currency().toLowerCase(Locale.ROOT))
                .setUnitAmount(units)
                .setProductData(LineItem.PriceData.ProductData.builder()
                        .setName(Objects.requireNonNullElse(
                                start.purchase(),
                                lead == null ? start.description() : ProviderCall.Start.describe(lead)))
                        .build())
                .build();
        return session.setMode(SessionCreateParams.Mode.PAYMENT)
                .addLineItem(
                        LineItem.builder().setQuantity(1L).setPriceData(price).build())
                .setAdaptivePricing(SessionCreateParams.AdaptivePricing.builder()
                        .setEnabled(false)
                        .build())
                .setPaymentIntentData(intent.setDescription(
                                lead == null ? start.description() : lead + " (" + start.description() + ")")
                        .putAllMetadata(metadata)
                        .build())
                .setClientReferenceId(orderId)
                .putAllMetadata(metadata)
                .setLocale(start.locale() == null ? null : locale(start.locale()))
                .setSuccessUrl(url(start.returnUrl()))
                .setCancelUrl(url(Objects.requireNonNullElse(start.cancelUrl(), start.returnUrl())));
    }

    /** Stripe replaces its placeholder only if the braces are not encoded. */
    private static String url(String url) {
        return URI.create(url).toASCIIString().replace("%7BCHECKOUT_SESSION_ID%7D", "{CHECKOUT_SESSION_ID}");
    }

    /** Null lets the browser decide. Stripe's {@code zh} is simplified Chinese, and its only Norwegian is {@code nb}. */
    private static SessionCreateParams.@Nullable Locale locale(String tag) {
        Locale wanted = Locale.forLanguageTag(tag.strip().replace('_', '-'));
        String language = wanted.getLanguage().replaceFirst("^n[on]$", "nb");
        return Stream.of(
                        language + "-" + wanted.getCountry(), wanted.getScript().equals("Hant") ? "zh-TW" : language)
                .flatMap(name -> Stream.of(SessionCreateParams.Locale.values())
                        .filter(each -> each.getValue().equals(name)))
                .findFirst()
                .orElse(null);
    }
}
