package dev.paysaga.account.provider.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.sun.net.httpserver.HttpServer;
import dev.paysaga.account.provider.Hint;
import dev.paysaga.account.provider.InvalidCallback;
import dev.paysaga.account.provider.PaymentProvider;
import dev.paysaga.account.provider.ProviderFactory;
import dev.paysaga.account.provider.ProviderFailure;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.provider.domain.Snapshot.RefundStatus;
import dev.paysaga.account.provider.domain.Snapshot.Status;
import dev.paysaga.sandbox.Books;
import dev.paysaga.sandbox.CallbackMode;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.Permission;
import dev.paysaga.sandbox.Sandbox;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.sandbox.TestMethod;
import dev.paysaga.statements.Line;
import dev.paysaga.statements.Statement;
import dev.paysaga.statements.StatementReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The contract against the sandbox, and the cases that need its faults, clock and dashboard. */
class StripeSandboxTest extends StripeContract {
    @AutoClose
    private static final Sandbox SANDBOX = Sandbox.start();

    @AutoClose
    private static final StripeFactory FACTORY =
            new StripeFactory(new StripeProperties(SANDBOX.url() + "/v1/", Duration.ofSeconds(20)));

    private final SandboxAccount account = SANDBOX.account(UUID.randomUUID().toString());
    private final ProviderFactory.Credentials credentials =
            new ProviderFactory.Credentials(account.apiKey(), List.of(account.webhookSecret()));

    @Override
    protected ProviderFactory factory() {
        return FACTORY;
    }

    @Override
    protected ProviderFactory.Credentials credentials() {
        return credentials;
    }

    @Override
    protected void pay(String url) {
        assertThat(account.pay(url, TestCard.PAYS)).isTrue();
    }

    @Override
    protected void pay(Page page, Method method) throws Exception {
        assumeOffered(page, method == Method.IMMEDIATE ? "ideal" : "sepa_debit");
        TestMethod chosen = switch (method) {
            case IMMEDIATE -> TestMethod.IDEAL;
            case DEBIT, RETURNED_DEBIT -> TestMethod.DEBIT;
            case FAILING_DEBIT -> TestMethod.DEBIT_FAILS;
        };
        assertThat(account.pay(page.url(), chosen, "payer+1@example.com")).isTrue();
    }

    @Override
    protected void decide(Page page, Method method) {
        account.advance(Duration.ofDays(5));
        if (method == Method.RETURNED_DEBIT) {
            account.returnDebit(page.url());
        }
    }

    @Override
    URI api() {
        return SANDBOX.url();
    }

    @Override
    String limitedKey() {
        account.denyPermissions(Permission.CHECKOUT_SESSION_WRITE);
        return account.apiKey();
    }

    @Override
    protected Callback callbackOf(Runnable action) throws Exception {
        var received = new CompletableFuture<Callback>();
        HttpServer receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            var callback = new Callback(
                    Map.of("Stripe-Signature", exchange.getRequestHeaders().getFirst("Stripe-Signature")),
                    exchange.getRequestBody().readAllBytes());
            exchange.sendResponseHeaders(200, -1);
            received.complete(callback);
        });
        receiver.start();
        try {
            account.sendCallbacksTo(
                    URI.create("http://127.0.0.1:" + receiver.getAddress().getPort()));
            action.run();
            return received.get(1, TimeUnit.MINUTES);
        } finally {
            receiver.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # fault,             first send, refunded, second send,      refunded an hour later
            LOST_REQUEST,        unknown,    0,        accepted,         300
            LOST_RESPONSE,       unknown,    300,      accepted,         300
            BROKEN_RESPONSE,     unknown,    300,      accepted,         300
            LATE_EXECUTION,      unknown,    0,        accepted,         300
            SERVER_ERROR,        unknown,    0,        accepted,         300
            NOT_FOUND,           unknown,    0,        accepted,         300
            CONFLICT,            unknown,    0,        accepted,         300
            RATE_LIMIT,          unknown,    0,        accepted,         300
            STORED_500,          spent,      0,        spent,            0
            STORED_500_EXECUTED, spent,      0,        spent,            300
            REFUSAL,             refused,    0,        refusal replayed, 0
            UNSTORED_REFUSAL,    refused,    0,        accepted,         300
            """)
    void each_send_is_one_request_and_only_a_refusal_is_refused(
            SandboxFault fault, String first, long refunded, String second, long later) {
        var refund = new ProviderCall.Refund(UUID.randomUUID(), payment(captured(TestCard.PAYS)), 300, EUR, null);
        account.failNext(Operation.REFUND, fault, Duration.ofHours(1));

        assertThat(describe(provider().send(refund))).isEqualTo(first);
        assertThat(account.traffic().of(Operation.REFUND)).hasSize(1);
        assertThat(account.books().net(EUR)).isEqualTo(1000 - refunded);
        assertThat(describe(provider().send(refund))).isEqualTo(second);
        account.advance(Duration.ofHours(1));
        assertThat(account.books().net(EUR)).isEqualTo(1000 - later);
    }

    @Test
    void silence_ends_at_the_time_limit() throws IOException {
        account.failAlways(null, SandboxFault.SILENCE);
        try (var impatient =
                new StripeFactory(new StripeProperties(SANDBOX.url().toString(), Duration.ofMillis(100)))) {
            assertThat(describe(impatient.connect(credentials, () -> {}).send(start(1000, EUR))))
                    .isEqualTo("unknown");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "EUR,1000,1000",
        "JPY,500,500",
        "ISK,500,50000",
        "UGX,5000,500000",
        "MGA,500000,5000",
        "KWD,5120,5120",
        "HUF,20050,20050"
    })
    void amounts_are_converted_in_both_directions(String currency, long amount, long sent) throws Exception {
        Page page = open(start(amount, currency));
        String payment = hold(page);
        accepted(new ProviderCall.Capture(UUID.randomUUID(), payment, amount, currency));
        accepted(new ProviderCall.Refund(UUID.randomUUID(), payment, amount, currency, null));
        account.dispute(page.url(), sent);

        Books.Entry entry = account.books().payments().getFirst();
        Snapshot seen = snapshot(page, Status.CAPTURED);
        assertThat(List.of(entry.total(), entry.captured(), entry.refunded())).containsOnly(sent);
        assertThat(List.of(
                        seen.total(),
                        seen.captured(),
                        seen.refunds().getFirst().amount(),
                        seen.disputes().getFirst().withdrawn()))
                .containsOnly(amount);
    }

    @ParameterizedTest
    @CsvSource({"KWD,5124", "MGA,500001", "IQD,5000", "XAU,100", "EUR,0", "EUR,1000000000000", "ISK,9223372036854775807"
    })
    void an_amount_that_cannot_be_converted_is_never_sent(String currency, long amount) {
        assertThat(provider().send(start(amount, currency)))
                .hasFieldOrPropertyWithValue("code", Outcome.Refused.AMOUNT_NOT_SUPPORTED);
        assertThat(account.traffic().requests()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"EUR,10000,175", "JPY,10000,175", "ISK,1000000,150", "MGA,100,2600", "KWD,10000,170"})
    void api_report_and_bank_statement_agree_on_the_balance(String currency, long sent, long fee) throws Exception {
        Page page = open(start(10_000, currency));
        hold(page);
        account.capture(page.url(), sent);
        account.payOut(currency, sent / 2);
        account.reversePayout(currency);
        account.payOut(currency, sent / 5);
        account.chargeFee(currency, sent / 10);
        account.chargeFee("CHF", 1);

        List<Line> lines = provider()
                .transactions(currency, Instant.EPOCH.atZone(ZoneOffset.UTC), null)
                .lines()
                .reversed();

        assertThat(lines)
                .extracting(Line::kind, Line::gross, Line::fee)
                .containsExactly(
                        tuple(Line.Kind.CHARGE, 10_000L, fee),
                        tuple(Line.Kind.PAYOUT, -5000L, 0L),
                        tuple(Line.Kind.PAYOUT_REVERSAL, 5000L, 0L),
                        tuple(Line.Kind.PAYOUT, -2000L, 0L),
                        tuple(Line.Kind.FEE, -1000L, 0L));
        assertThat(provider().balance(currency)).isEqualTo(7000 - fee);
        assertThat(StatementReader.read(account.itemizedReport().getBytes(UTF_8), null)
                        .getFirst()
                        .lines())
                .isEqualTo(lines);
        assertThat(StatementReader.read(account.bankStatement(currency).getBytes(UTF_8), null))
                .extracting(Statement::closing, Statement::balanced)
                .containsExactly(tuple(2000L, true));
    }

    @Test
    void every_supported_amount_survives_the_round_trip() {
        var random = new Random(1);
        for (java.util.Currency currency : java.util.Currency.getAvailableCurrencies()) {
            String code = currency.getCurrencyCode();
            for (int shift = 1; shift < Long.SIZE; shift++) {
                long amount = (random.nextLong() >>> shift) * (shift % 2 == 0 ? 1 : 100);
                StripeAmounts.toStripe(amount, code)
                        .ifPresent(units -> assertThat(StripeAmounts.fromStripe(units, code))
                                .as(code)
                                .hasValue(amount));
            }
        }
    }

    @Test
    void a_decline_leaves_the_page_open_and_a_hold_expires_after_seven_days() {
        Page page = open(start(1000, EUR));
        assertThat(account.pay(page.url(), TestCard.DECLINED)).isFalse();
        assertThat(snapshot(page, Status.OPEN).declineCode()).isEqualTo("insufficient_funds");
        assertThat(account.pay(page.url(), TestCard.THREE_D_SECURE)).isTrue();
        account.advance(Duration.ofDays(6));
        assertThat(snapshot(page, Status.HELD).declineCode()).isNull();
        account.advance(Duration.ofDays(1));
        assertThat(snapshot(page, Status.CLOSED).expired()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"SLOW_REFUND,PENDING,SUCCEEDED", "FAILING_REFUND,SUCCEEDED,FAILED"})
    void a_dashboard_refund_has_no_call_and_can_change_later(TestCard card, RefundStatus first, RefundStatus later) {
        Page page = captured(card);
        account.refund(page.url(), 250);
        assertThat(snapshot(page, Status.CAPTURED).refunds())
                .extracting(Snapshot.Refund::callId, Snapshot.Refund::status)
                .containsExactly(tuple(null, first));
        account.advance(Duration.ofMinutes(1));
        assertThat(snapshot(page, Status.CAPTURED).refunds())
                .extracting(Snapshot.Refund::status)
                .containsExactly(later);
    }

    @ParameterizedTest
    @CsvSource({"PAYS", "SLOW_REFUND"})
    void a_refund_that_staff_cancel_has_failed_at_the_merchants_request(TestCard card) throws ProviderFailure {
        Page page = captured(card);
        accepted(new ProviderCall.Refund(UUID.randomUUID(), payment(page), 300, EUR, null));
        int changesBefore = changes(Instant.EPOCH).size();

        account.cancelRefund(page.url());

        String reversal = account.books().transactions().getLast().id();
        assertThat(changes(Instant.EPOCH)).hasSize(changesBefore + 1);
        assertThat(snapshot(page, Status.CAPTURED).refunds())
                .extracting(
                        Snapshot.Refund::status,
                        Snapshot.Refund::failureReason,
                        Snapshot.Refund::failureBalanceTransaction)
                .containsExactly(tuple(RefundStatus.FAILED, "merchant_request", reversal));
    }

    @Test
    void a_dashboard_refund_as_large_as_the_uncaptured_rest_is_a_refund() throws Exception {
        Page page = open(start(1000, EUR));
        hold(page);
        account.capture(page.url(), 700);
        account.refund(page.url(), 300);
        assertThat(snapshot(page, Status.CAPTURED).refunds()).hasSize(1);
    }

    @Test
    void disputes_report_their_transactions_without_the_fee() {
        Page page = captured(TestCard.DISPUTED);
        account.dispute(page.url(), 1100);
        account.closeDispute(page.url(), true);
        assertThat(snapshot(page, Status.CAPTURED).disputes())
                .extracting(Snapshot.Dispute::open, Snapshot.Dispute::withdrawn)
                .containsExactly(tuple(false, 0L), tuple(true, 1100L));
    }

    @Test
    void an_inquiry_reads_all_pages_or_fails() throws ProviderFailure {
        Page page = captured(TestCard.PAYS);
        IntStream.range(0, 101).forEach(number -> account.refund(page.url(), number == 0 ? 2 : 1));

        assertThat(snapshot(page, Status.CAPTURED).refunds())
                .hasSize(101)
                .first()
                .returns(2L, Snapshot.Refund::amount);
        assertThat(changes(Instant.EPOCH)).hasSize(104).doesNotHaveDuplicates();
        account.dispute(page.url(), 100);
        for (Operation part : List.of(Operation.INQUIRE, Operation.LIST_REFUNDS, Operation.LIST_DISPUTES)) {
            account.failNext(part, SandboxFault.BROKEN_RESPONSE);
            assertThatThrownBy(() -> provider().inquire(page.reference()))
                    .hasFieldOrPropertyWithValue("kind", ProviderFailure.Kind.UNAVAILABLE);
        }
    }

    @Test
    void a_callback_of_an_old_api_version_names_its_order() throws Exception {
        ProviderCall.Start start = start(1000, EUR);
        account.callbacks(CallbackMode.OLD_VERSION);
        Callback callback = callbackOf(() -> account.pay(open(start).url(), TestCard.DECLINED));
        assertThat(provider().verify(callback.headers()::get, callback.body()))
                .extracting(Hint::orderId)
                .containsExactly(start.orderId());
    }

    @Test
    void a_thin_event_names_its_object() throws Exception {
        Page page = open(start(1000, EUR));
        account.callbacks(CallbackMode.THIN);
        Callback callback = callbackOf(() -> account.expirePage(page.url()));
        assertThat(provider().verify(callback.headers()::get, callback.body()))
                .extracting(Hint::references)
                .containsExactly(Set.of(page.reference()));
    }

    @Test
    void the_payment_carries_the_order_number() throws Exception {
        Page page = open(new ProviderCall.Start(
                UUID.randomUUID(),
                UUID.randomUUID(),
                1000,
                EUR,
                "Order T-2001",
                "https://shop.example/done",
                false,
                null,
                null,
                null,
                null,
                null));
        hold(page);

        JsonNode session = session(page);

        assertThat(session.at("/payment_intent/description").asString()).isEqualTo("Order T-2001");
        assertThat(session.findValuesAsString("paysaga_order_no")).containsExactly("T-2001", "T-2001");
    }

    @Test
    void stripe_replaces_its_placeholder_in_the_return_url() throws Exception {
        Page page = open(new ProviderCall.Start(
                UUID.randomUUID(),
                UUID.randomUUID(),
                1000,
                EUR,
                "Order 1",
                "https://shop.example/?a=%7Bb%7D&id=%7BCHECKOUT_SESSION_ID%7D",
                false,
                null,
                null,
                null,
                null,
                null));

        assertThat(request(page.url(), "card=4242424242424242").headers().firstValue("Location"))
                .hasValue("https://shop.example/?a=%7Bb%7D&id=" + page.reference());
    }

    @Test
    void an_order_takes_one_request_from_each_of_four_endpoints() throws Exception {
        var endpoints = new ArrayList<String>();
        PaymentProvider provider = FACTORY.connectPerEndpoint(credentials, endpoints::add);

        String page = ((Outcome.Accepted) provider.send(start(1000, EUR))).reference();
        pay(page);
        Snapshot held = provider.inquire(page, null);
        provider.send(
                new ProviderCall.Capture(UUID.randomUUID(), held.references().payment(), 1000, EUR));

        assertThat(provider.inquire(page, held).captured()).isEqualTo(1000);
        assertThat(endpoints)
                .containsExactly(
                        "POST /v1/checkout/sessions",
                        "GET /v1/checkout/sessions/{id}",
                        "POST /v1/payment_intents/{id}/capture",
                        "GET /v1/payment_intents/{id}");
    }

    @ParameterizedTest
    @CsvSource({"EUR", "ISK", "MGA"})
    void an_earlier_snapshot_does_not_change_the_result(String currency) throws Exception {
        Page page = open(start(10_000, currency));
        account.pay(page.url(), TestCard.DECLINED, "first@example.com");
        Snapshot declined = snapshot(page, Status.OPEN);
        assertThat(declined.payer()).isNull();
        assertThat(after(declined, Status.OPEN)).isEqualTo(declined);

        account.pay(page.url(), TestCard.THREE_D_SECURE, "second@example.com");
        Snapshot held = after(declined, Status.HELD);
        account.advance(Duration.ofDays(7));

        Snapshot expired = after(held, Status.CLOSED);
        assertThat(expired.expired()).isTrue();
        assertThat(expired.payer()).isEqualTo(new Snapshot.Payer("card", "visa", "3220", "second@example.com"));
        assertThat(expired.toString()).doesNotContain("example.com", "visa");
        Page other = open(start(1000, EUR));
        assertThat(provider().inquire(other.reference(), held).status()).isEqualTo(Status.OPEN);
    }

    @Test
    void a_debit_outlasts_its_page_and_is_returned_in_full_after_a_partial_refund() throws Exception {
        Page page = open(anyMethod(1000, EUR));
        account.pay(page.url(), TestMethod.DEBIT);
        account.advance(Duration.ofDays(4));
        Snapshot processing = snapshot(page, Status.PROCESSING);
        var early = new ProviderCall.Refund(
                UUID.randomUUID(), processing.references().payment(), 300, EUR, null);
        assertThat(describe(provider().send(early))).isEqualTo("refused");

        account.succeedDebit(page.url());
        accepted(new ProviderCall.Refund(UUID.randomUUID(), early.paymentRef(), 300, EUR, null));
        account.returnDebit(page.url());

        Snapshot returned = after(processing, Status.CAPTURED);
        assertThat(returned.payer()).isEqualTo(new Snapshot.Payer("sepa_debit", null, "3204", null));
        assertThat(returned.disputes())
                .extracting(Snapshot.Dispute::open, Snapshot.Dispute::dueBy, Snapshot.Dispute::withdrawn)
                .containsExactly(tuple(false, null, 1000L));
        assertThat(account.books().net(EUR)).isEqualTo(-300);
    }

    @Test
    void a_method_without_refunds_refuses_them() {
        Page page = open(anyMethod(1000, EUR));
        account.pay(page.url(), TestMethod.IDEAL_NO_REFUND);

        assertThat(snapshot(page, Status.CAPTURED).payer()).isEqualTo(new Snapshot.Payer("ideal", "ing", "5264", null));
        assertThat(provider().send(new ProviderCall.Refund(UUID.randomUUID(), payment(page), 1000, EUR, null)))
                .hasFieldOrPropertyWithValue("code", "charge_not_refundable");
    }

    @Test
    void each_step_of_a_debit_is_a_change_that_causes_an_inquiry() throws Exception {
        Page page = open(anyMethod(1000, EUR));
        account.pay(page.url(), TestMethod.DEBIT);
        account.failDebit(page.url());

        assertThat(changes(Instant.EPOCH).reversed())
                .extracting(Hint::reached)
                .containsExactly(null, Status.HELD, null, null);
        assertThat(Status.PROCESSING.progress()).isLessThan(Status.HELD.progress());
    }

    @ParameterizedTest
    @CsvSource({
        "de,de",
        "de-AT,de",
        "PT_br,pt-BR",
        "pt-PT,pt",
        "es-419,es-419",
        "zh-Hant,zh-TW",
        "zh-Hant-HK,zh-HK",
        "zh-Hans-CN,zh",
        "no,nb",
        "id,id",
        "he,",
        "und,",
        ","
    })
    void a_page_has_the_nearest_language_that_stripe_offers(String tag, String expected) throws Exception {
        Page page = open(new ProviderCall.Start(
                UUID.randomUUID(),
                UUID.randomUUID(),
                1000,
                EUR,
                "Order 1",
                "https://shop.example/done",
                false,
                "https://shop.example/panier-thé",
                tag,
                null,
                null,
                null));

        assertThat(session(page).required("locale").asString(null)).isEqualTo(expected);
        assertThat(request(page.url(), null).body()).contains("href=\"https://shop.example/panier-th%C3%A9\"");
    }

    /** As after an upgrade between two sends. */
    @Test
    void the_key_of_a_page_is_spent_if_it_was_used_with_other_parameters() {
        ProviderCall.Start first = start(1000, EUR);
        open(first);
        var changed = new ProviderCall.Start(
                first.id(),
                first.orderId(),
                1000,
                EUR,
                "Order 2",
                first.returnUrl(),
                false,
                null,
                null,
                null,
                null,
                null);
        assertThat(describe(provider().send(changed))).isEqualTo("spent");
    }

    @Test
    void a_review_outlasts_the_capture_and_both_of_its_events_are_changes() throws ProviderFailure {
        Page page = captured(TestCard.REVIEWED);

        Snapshot.Review review = provider().inquire(page.reference()).review();
        assertThat(review).extracting(Snapshot.Review::status).isEqualTo(Snapshot.ReviewStatus.OPEN);

        account.approveReview(page.reference());
        assertThat(provider().inquire(page.reference()).review()).isNull();
        assertThat(provider().changes(Instant.EPOCH, null).hints())
                .filteredOn(hint -> hint.references().contains(review.id()))
                .hasSize(2);
    }

    @Test
    void a_403_names_the_missing_permission() {
        Page page = captured(TestCard.DISPUTED);
        var refund = new ProviderCall.Refund(UUID.randomUUID(), payment(page), 300, EUR, null);
        account.denyPermissions(Permission.DISPUTE_READ, Permission.CHARGE_WRITE);

        assertThatThrownBy(() -> provider().inquire(page.reference()))
                .hasFieldOrPropertyWithValue("kind", ProviderFailure.Kind.KEY_REJECTED)
                .hasMessageContaining("403 missing permission dispute_read");
        assertThat(provider().send(refund).trace())
                .extracting(Outcome.Trace::status, Outcome.Trace::detail)
                .containsExactly(403, "missing permission charge_write");
    }

    @Test
    void old_or_malformed_callbacks_are_invalid_and_other_event_types_give_no_hint() throws InvalidCallback {
        String event = "{\"id\": \"evt_1\", \"type\": \"customer.created\"}";
        assertThat(provider().verify(name -> account.sign(event, Instant.now()), event.getBytes(UTF_8)))
                .isEmpty();
        for (String header : Arrays.asList(
                null,
                "",
                "t",
                "t=x,v1=0",
                "t=1,v1",
                account.sign(event, Instant.now().minusSeconds(301)))) {
            assertThatThrownBy(() -> provider().verify(name -> header, event.getBytes(UTF_8)))
                    .as("%s", header)
                    .isInstanceOf(InvalidCallback.class);
        }
        for (String body : List.of("", "{", "[]", "null", "{\"id\": 1}")) {
            assertThatThrownBy(() -> provider().verify(name -> account.sign(body, Instant.now()), body.getBytes(UTF_8)))
                    .hasMessageContaining("not a Stripe event");
        }
    }

    private Page captured(TestCard card) {
        Page page = open(start(1000, EUR));
        account.pay(page.url(), card);
        account.capture(page.url(), 1000);
        return page;
    }

    private String payment(Page page) {
        return snapshot(page, Status.CAPTURED).references().payment();
    }

    private static String describe(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Accepted accepted -> "accepted";
            case Outcome.Refused refused -> refused.replayed() ? "refusal replayed" : "refused";
            case Outcome.Unknown unknown -> unknown.keySpent() ? "spent" : "unknown";
        };
    }
}
