package dev.paysaga.sandbox;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The parameters and results of each operation. */
record Endpoints(Account account, URI publicUrl) {
    private static final List<String> EXPANSIONS =
            List.of("payment_intent", "payment_intent.latest_charge", "payment_intent.latest_charge.refunds");

    /** Both lists are from the reference of "Create a Checkout Session". */
    private static final String HOLDABLE =
            "affirm|afterpay_clearpay|alma|amazon_pay|billie|card|cashapp|kakao_pay|klarna|kr_card"
                    + "|link|mobilepay|naver_pay|payco|paypal|revolut_pay|samsung_pay|satispay|scalapay|sunbit";

    private static final String LOCALES =
            "auto|bg|cs|da|de|el|en|en-GB|es|es-419|et|fi|fil|fr|fr-CA|hr|hu|id|it|ja|ko|lt|lv|ms|mt"
                    + "|nb|nl|pl|pt|pt-BR|ro|ru|sk|sl|sv|th|tr|vi|zh|zh-HK|zh-TW";

    /** Validates now and executes later, because Stripe does not store validation errors under the idempotency key. */
    Supplier<ObjectNode> prepare(Operation operation, String id, Form form) {
        if (operation.writes() && !id.isEmpty() && !id.contains(account.token)) {
            throw ApiError.missing(id);
        }
        var lifecycle = new Lifecycle(account);
        Supplier<ObjectNode> action = switch (operation) {
            case IDENTIFY ->
                () -> Json.object()
                        .put("id", account.id())
                        .put("object", "account")
                        .put("charges_enabled", !account.settings().setupIncomplete());
            case START -> {
                Payment.Terms terms = terms(form);
                yield () -> StripeJson.session(lifecycle.start(terms), publicUrl, 0);
            }
            case INQUIRE -> {
                boolean intent = id.startsWith("pi_");
                int depth = depth(form.map("expand").values().stream()
                        .map(path -> intent ? "payment_intent." + path : path)
                        .toList());
                yield () -> intent
                        ? StripeJson.intent(account.intent(id), publicUrl, depth - 1)
                        : StripeJson.session(account.session(id), publicUrl, depth);
            }
            case CLOSE -> () -> StripeJson.session(lifecycle.expire(account.session(id)), publicUrl, 0);
            case CAPTURE -> {
                Long amount = form.optionalNumber("amount_to_capture");
                yield () -> StripeJson.intent(lifecycle.capture(account.intent(id), amount), publicUrl, 0);
            }
            case VOID -> () -> StripeJson.intent(lifecycle.cancel(account.intent(id)), publicUrl, 0);
            case REFUND -> {
                String intent = form.required("payment_intent");
                Long amount = form.optionalNumber("amount");
                Map<String, String> metadata = form.map("metadata");
                yield () -> StripeJson.refunds(lifecycle.refund(account.intent(intent), amount, metadata))
                        .findFirst()
                        .orElseThrow();
            }
            case LIST_CHARGES -> list(form, Endpoints::charges);
            case LIST_REFUNDS -> list(form, StripeJson::refunds);
            case LIST_DISPUTES -> list(form, StripeJson::disputes);
            case READ_REFUND -> () -> find(id, StripeJson::refunds);
            case READ_DISPUTE -> () -> find(id, StripeJson::disputes);
            case READ_REVIEW -> () -> StripeJson.review(account.review(id));
            case READ_TRANSACTION -> () -> StripeJson.transaction(account.balance.get(id));
            case LIST_TRANSACTIONS -> transactions(form);
            case READ_BALANCE -> () -> account.balance.json(account.now());
            case LIST_EVENTS -> events(form);
            case LIST_PAGES -> sessions(form);
            case LIST_ENDPOINTS -> {
                int limit = limit(form);
                yield () -> StripeJson.list(
                        account.settings().endpoints().reversed().stream().map(WebhookEndpoint::json), limit);
            }
            case CREATE_ENDPOINT -> {
                WebhookEndpoint endpoint = WebhookEndpoint.of(form);
                yield () -> endpoint.addTo(account);
            }
            case DELETE_ENDPOINT -> () -> WebhookEndpoint.delete(account, id);
        };
        form.refuseOthers();
        return action;
    }

    private Payment.Terms terms(Form form) {
        form.expect("mode", "payment");
        boolean anyMethod = anyMethod(form);
        checkAccount(form);
        String locale = form.optional("locale");
        ApiError.check(locale == null || locale.matches(LOCALES), "locale must be one of " + LOCALES);
        form.expect("adaptive_pricing[enabled]", "false");
        form.expect("line_items[0][quantity]", "1");
        String cancelUrl = form.optional("cancel_url");
        return new Payment.Terms(
                account.token + Account.newToken(),
                account.now(),
                form.number("line_items[0][price_data][unit_amount]"),
                form.required("line_items[0][price_data][currency]").toUpperCase(Locale.ROOT),
                form.required("line_items[0][price_data][product_data][name]"),
                url(form.required("success_url")),
                cancelUrl == null ? null : url(cancelUrl),
                form.optional("client_reference_id"),
                form.map("metadata"),
                form.map("payment_intent_data[metadata]"),
                form.optional("payment_intent_data[description]"),
                anyMethod,
                locale);
    }

    /** Cards are always held. The options of methods that the sandbox does not offer have no effect. */
    private static boolean anyMethod(Form form) {
        if (form.has("payment_method_types[0]")) {
            form.expect("payment_method_types[0]", "card");
            form.expect("payment_intent_data[capture_method]", "manual");
            return false;
        }
        for (String method : HOLDABLE.split("\\|")) {
            String option = "payment_method_options[" + method + "][capture_method]";
            if (method.equals("card") || form.has(option)) {
                form.expect(option, "manual");
            }
        }
        return true;
    }

    /** Stripe explains both refusals only in the message, without a code. */
    private void checkAccount(Form form) {
        String managed = requireNonNullElse(
                form.optional("managed_payments[enabled]"),
                String.valueOf(account.settings().managedPayments()));
        ApiError.check(
                managed.equals("false"),
                "Managed Payments does not take payment_method_types. Send managed_payments[enabled]=false.");
        ApiError.check(
                !account.settings().setupIncomplete(), "Checkout needs a business name. Set one in the dashboard.");
    }

    private static Stream<ObjectNode> charges(Payment payment) {
        return payment.attempt() != null
                        && StripeJson.intent(payment, null, 1).get("latest_charge") instanceof ObjectNode charge
                ? Stream.of(charge)
                : Stream.of();
    }

    private static String url(String text) {
        if (!text.matches("(?i)https?://\\p{Graph}+")) {
            throw new ApiError(400, "url_invalid", "A return URL must be an HTTP URL in ASCII.");
        }
        return text;
    }

    private static int depth(Collection<String> expand) {
        ApiError.check(EXPANSIONS.containsAll(expand), "The sandbox expands only " + EXPANSIONS);
        return expand.stream().mapToInt(EXPANSIONS::indexOf).max().orElse(-1) + 1;
    }

    private ObjectNode find(String id, Function<Payment, Stream<ObjectNode>> items) {
        return account.newestFirst()
                .flatMap(items)
                .filter(item -> item.path("id").asText().equals(id))
                .findFirst()
                .orElseThrow(() -> ApiError.missing(id));
    }

    private Supplier<ObjectNode> list(Form form, Function<Payment, Stream<ObjectNode>> items) {
        String intent = form.optional("payment_intent");
        String after = form.optional("starting_after");
        int limit = limit(form);
        return () -> {
            Stream<ObjectNode> all =
                    intent == null ? account.newestFirst().flatMap(items) : items.apply(account.intent(intent));
            return StripeJson.list(
                    after == null
                            ? all
                            : all.dropWhile(item -> !item.path("id").asText().equals(after))
                                    .skip(1),
                    limit);
        };
    }

    private Supplier<ObjectNode> sessions(Form form) {
        long from = form.number("created[gte]");
        long until = form.number("created[lte]");
        String after = form.optional("starting_after");
        int limit = limit(form);
        return () -> StripeJson.list(
                account.newestFirst()
                        .dropWhile(each -> after != null && !each.sessionId().equals(after))
                        .skip(after == null ? 0 : 1)
                        .filter(each ->
                                each.terms().created() >= from && each.terms().created() <= until)
                        .map(each -> StripeJson.session(each, publicUrl, 0)),
                limit);
    }

    private Supplier<ObjectNode> transactions(Form form) {
        long since = requireNonNullElse(form.optionalNumber("created[gte]"), 0L);
        String currency = form.optional("currency");
        String after = form.optional("starting_after");
        int limit = limit(form);
        return () -> StripeJson.list(
                account.balance
                        .newestFirst(after)
                        .filter(each -> each.created() >= since
                                && (currency == null || currency.equalsIgnoreCase(each.currency())))
                        .map(StripeJson::transaction),
                limit);
    }

    private Supplier<ObjectNode> events(Form form) {
        long since =
                Math.max(requireNonNullElse(form.optionalNumber("created[gte]"), 0L), account.now() - 30 * Payment.DAY);
        Set<String> types = Set.copyOf(form.map("types").values());
        ApiError.check(types.size() <= 20, "types takes at most 20 names");
        String after = form.optional("starting_after");
        String prefix = "evt_" + account.token;
        if (after != null && !after.matches(prefix + "[0-9]{1,9}")) {
            throw ApiError.missing(after);
        }
        int end = after == null ? Integer.MAX_VALUE : Integer.parseInt(after.substring(prefix.length()));
        int limit = limit(form);
        return () -> StripeJson.list(
                account.events().subList(0, Math.min(end, account.events().size())).reversed().stream()
                        .takeWhile(event -> event.change().at() >= since)
                        .filter(event -> types.isEmpty() || types.contains(event.type()))
                        .map(event -> StripeJson.event(account, event)),
                limit);
    }

    private static int limit(Form form) {
        long limit = requireNonNullElse(form.optionalNumber("limit"), (long) StripeJson.DEFAULT_PAGE);
        ApiError.check(limit >= 1 && limit <= 100, "limit must be from 1 to 100");
        return (int) limit;
    }
}
