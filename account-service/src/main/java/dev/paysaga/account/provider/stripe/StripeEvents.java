package dev.paysaga.account.provider.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.stripe.exception.SignatureVerificationException;
import com.stripe.net.Webhook;
import dev.paysaga.account.provider.Hint;
import dev.paysaga.account.provider.InvalidCallback;
import dev.paysaga.account.provider.PaymentProvider;
import dev.paysaga.account.provider.domain.Snapshot;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Turns events into hints. An event can be in any API version, so only its ids are read, without the library's models. */
final class StripeEvents {
    /** The events after which a snapshot can differ. Stripe's filter takes at most 20. */
    static final List<String> TYPES = List.of(
            "checkout.session.async_payment_failed",
            "checkout.session.async_payment_succeeded",
            "checkout.session.completed",
            "checkout.session.expired",
            "payment_intent.amount_capturable_updated",
            "payment_intent.canceled",
            "payment_intent.payment_failed",
            "payment_intent.processing",
            "payment_intent.succeeded",
            "refund.created",
            "refund.failed",
            "refund.updated",
            "charge.dispute.closed",
            "charge.dispute.created",
            "charge.dispute.funds_reinstated",
            "charge.dispute.funds_withdrawn",
            "charge.dispute.updated",
            "review.closed",
            "review.opened");

    private static final Pattern ABOUT_A_PAYMENT =
            Pattern.compile("(checkout\\.session|payment_intent|refund|charge|review)\\..+");
    private static final Pattern ID = Pattern.compile("\\w{1,255}");

    /** Begins the type of a thin event, which has only the id of its object. */
    private static final String THIN = "v1.";

    private StripeEvents() {}

    static List<Hint> verify(@Nullable String signature, byte[] body, List<String> secrets) throws InvalidCallback {
        if (signature == null) {
            throw new InvalidCallback("The Stripe-Signature header is missing.");
        }
        String payload = new String(body, UTF_8);
        if (secrets.stream().noneMatch(secret -> isSigned(payload, signature, secret))) {
            throw new InvalidCallback("The signature does not match the registered webhook secret, or is older than "
                    + Webhook.DEFAULT_TOLERANCE + " s.");
        }
        try {
            return hint(JsonMapper.shared().readTree(payload)).stream().toList();
        } catch (JacksonException | IllegalArgumentException e) {
            throw new InvalidCallback("The body is not a Stripe event.");
        }
    }

    private static boolean isSigned(String payload, String signature, String secret) {
        try {
            return Webhook.Signature.verifyHeader(payload, signature, secret, Webhook.DEFAULT_TOLERANCE);
        } catch (SignatureVerificationException | NumberFormatException | IndexOutOfBoundsException e) {
            // The library throws the unchecked ones for headers such as "t=x" and "t".
            return false;
        }
    }

    static String listPath(Instant since, @Nullable String after) {
        return "/v1/events?limit=100&created[gte]=" + Math.max(0, since.getEpochSecond())
                + TYPES.stream().map(type -> "&types[]=" + type).collect(Collectors.joining())
                + (after == null ? "" : "&starting_after=" + URLEncoder.encode(after, UTF_8));
    }

    static PaymentProvider.HintPage page(String body) {
        JsonNode list = JsonMapper.shared().readTree(body);
        JsonNode events = list.required("data");
        return new PaymentProvider.HintPage(
                events.valueStream().flatMap(event -> hint(event).stream()).toList(),
                list.required("has_more").booleanValue() ? text(events.required(events.size() - 1), "id") : null);
    }

    private static Optional<Hint> hint(JsonNode event) {
        if (!ID.matcher(text(event, "id")).matches()) {
            throw new IllegalArgumentException("The event has no id");
        }
        boolean thin = text(event, "type").startsWith(THIN);
        String type = text(event, "type").substring(thin ? THIN.length() : 0);
        if (!ABOUT_A_PAYMENT.matcher(type).matches()) {
            return Optional.empty();
        }
        JsonNode object =
                thin ? event.path("related_object") : event.path("data").path("object");
        Set<String> references = Stream.of("id", "payment_intent", "charge")
                .map(field -> text(object, field))
                .filter(ID.asMatchPredicate())
                .collect(Collectors.toSet());
        return Optional.of(new Hint(
                text(event, "id"),
                references,
                StripeMetadata.id(text(object.path("metadata"), StripeMetadata.ORDER_ID)),
                reached(type),
                thin && reached(type) == null));
    }

    private static Snapshot.@Nullable Status reached(String type) {
        return switch (type) {
            case "checkout.session.completed", "payment_intent.amount_capturable_updated" -> Snapshot.Status.HELD;
            case "payment_intent.succeeded", "checkout.session.async_payment_succeeded" -> Snapshot.Status.CAPTURED;
            default -> null;
        };
    }

    private static String text(JsonNode object, String field) {
        return object.path(field).isString() ? object.path(field).stringValue() : "";
    }
}
