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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the Checkout Session of one call.
 *
 * @param units the total in Stripe's units
 */
record StripeCheckout(StripeClient stripe, ProviderCall.Start start, long units) {
    private static final List<String> HOLDABLE_IN_0_8_0 =
            List.of(("affirm afterpay_clearpay alma amazon_pay billie card cashapp kakao_pay klarna kr_card"
                            + " link mobilepay naver_pay payco paypal revolut_pay samsung_pay satispay")
                    .split(" "));

    /** The methods whose options take a {@code capture_method}. A method that is missing here is captured at once, which is safe. */
    private static final List<String> HOLDABLE = Stream.concat(
                    HOLDABLE_IN_0_8_0.stream(), Stream.of("scalapay", "sunbit"))
            .toList();

    private static final List<String> CARD = List.of("card");
    private static final String METHOD_OPTIONS = "payment_method_options";

    /**
     * The parameters that differ between releases.
     *
     * @param tag null to send none
     * @param lead the reference, with which the descriptions begin; null for only the order's number
     * @param optOut whether Managed Payments is turned off, which is on by default for some accounts
     */
    private record Form(@Nullable UUID tag, @Nullable String lead, List<String> held, boolean optOut) {}

    /** Stripe replays an outcome only for the same parameters, and an earlier release may have sent this call first. */
    Session create(RequestOptions key) throws StripeException {
        try {
            return create(
                    new Form(start.tag(), start.orderReference(), start.anyMethod() ? HOLDABLE : CARD, true), key);
        } catch (IdempotencyException used) {
            for (Form earlier : earlierForms()) {
                try {
                    return create(earlier, key);
                } catch (IdempotencyException | InvalidRequestException other) {
                    // Parameters can be validated before they are compared, so a refusal says nothing about the first
                    // send.
                    used.addSuppressed(other);
                }
            }
            throw used;
        }
    }

    /** Those of 0.8.0, 0.5.0 and 0.4.0. These releases left the opt-out out if their API version refused it. */
    private Set<Form> earlierForms() {
        var forms = new LinkedHashSet<Form>();
        List<String> held = start.anyMethod() ? HOLDABLE_IN_0_8_0 : CARD;
        for (boolean optOut : List.of(true, false)) {
            forms.add(new Form(start.tag(), start.orderReference(), held, optOut));
            forms.add(new Form(start.tag(), null, held, optOut));
            forms.add(new Form(null, null, held, optOut));
        }
        return forms;
    }

    /** Stripe may refuse the options of methods that the account lacks. That refusal might be stored, so the next request has its own key. */
    private Session create(Form form, RequestOptions key) throws StripeException {
        try {
            return stripe.v1().checkout().sessions().create(session(form).build(), key);
        } catch (InvalidRequestException e) {
            if (!form.held.equals(CARD) && String.valueOf(e.getParam()).startsWith(METHOD_OPTIONS)) {
                return create(
                        new Form(form.tag, form.lead, CARD, form.optOut),
                        RequestOptions.builder()
                                .setIdempotencyKey(start.id() + "-card")
                                .build());
            }
            throw e;
        }
    }

    /** Sets no {@code expires_at}: it must be at least 30 minutes ahead, so that a later send of the same call could fail. */
    private SessionCreateParams.Builder session(Form form) {
        String lead = form.lead;
        String orderId = start.orderId().toString();
        Map<String, String> metadata =
                new TreeMap<>(Map.of(StripeMetadata.ORDER_ID, orderId, StripeMetadata.ORDER_NO, start.orderNo()));
        if (start.orderReference() instanceof String reference) {
            metadata.put(StripeMetadata.REFERENCE, reference);
        }
        SessionCreateParams.Builder session = SessionCreateParams.builder();
        if (form.tag != null) {
            session.putMetadata(StripeMetadata.ACCOUNT, form.tag.toString());
        }
        if (form.optOut) {
            session.setManagedPayments(SessionCreateParams.ManagedPayments.builder()
                    .setEnabled(false)
                    .build());
        }
        PaymentIntentData.Builder intent = PaymentIntentData.builder();
        if (start.anyMethod()) {
            // A manual capture of the whole payment would hide every method that cannot be held.
            var options = new TreeMap<String, Object>();
            form.held.forEach(method -> options.put(method, Map.of("capture_method", "manual")));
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
