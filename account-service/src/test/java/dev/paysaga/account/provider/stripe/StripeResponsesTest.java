package dev.paysaga.account.provider.stripe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.annotations.SerializedName;
import com.stripe.param.checkout.SessionCreateParams;
import com.sun.net.httpserver.HttpServer;
import dev.paysaga.account.provider.PaymentProvider;
import dev.paysaga.account.provider.PaymentProviderContract;
import dev.paysaga.account.provider.ProviderFactory;
import dev.paysaga.account.provider.ProviderFailure;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.statements.Details;
import dev.paysaga.statements.Line;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Responses that the sandbox never gives. */
class StripeResponsesTest {
    private static final String SESSION = """
            {"id": "cs_1", "currency": "eur", "amount_total": 1000, "status": "%s", "payment_intent": {
              "id": "pi_1", "object": "payment_intent", "status": "%s", "currency": "eur", "amount_capturable": 1000, "amount_received": 1000,
              "latest_charge": {"id": "ch_1", "object": "charge", "created": 1, "refunds": {"has_more": false, "data": [
                {"id": "re_1", "object": "refund", "amount": 300, "currency": "eur", "status": "canceled", "metadata": {"paysaga_call_id": "edited"}}]}}}}""";
    private static final String DISPUTES = """
            {"has_more": false, "data": [{"id": "du_1", "object": "dispute", "amount": 900, "currency": "eur", "status": "won", "evidence_details": {"due_by": 0},
              "balance_transactions": [{"id": "txn_2", "amount": 1070, "currency": "usd"}, {"id": "txn_1", "amount": -1050, "currency": "usd"}]}]}""";

    private static final String PAGE = "{\"id\": \"cs_1\", \"url\": \"https://pay.example\", \"expires_at\": 1}";

    private static final Map<String, String> OTHER_PATHS = new ConcurrentHashMap<>();

    private static final String UNKNOWN_PARAMETER = """
            {"error": {"type": "invalid_request_error", "code": "parameter_unknown", "param": "%s"}}""";

    private static HttpServer server;
    private static StripeFactory factory;
    private static volatile int status;
    private static volatile String body;
    private static volatile String lastForm;
    private static volatile String lastKey;

    /** A request with this parameter is refused. */
    private static volatile String unknown = "";

    /** The parameters with which the key was first used; empty if it is new. */
    private static volatile Set<String> firstParameters = Set.of();

    @BeforeAll
    static void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            try (exchange) {
                String form =
                        URLDecoder.decode(new String(exchange.getRequestBody().readAllBytes(), UTF_8), UTF_8);
                lastForm = form;
                lastKey = exchange.getRequestHeaders().getFirst("Idempotency-Key");
                if (!unknown.isEmpty() && form.contains(unknown)) {
                    exchange.sendResponseHeaders(400, 0);
                    exchange.getResponseBody()
                            .write(UNKNOWN_PARAMETER.formatted(unknown).getBytes(UTF_8));
                    return;
                }
                if (!firstParameters.isEmpty() && !firstParameters.equals(Set.of(form.split("&")))) {
                    exchange.sendResponseHeaders(400, 0);
                    exchange.getResponseBody().write("{\"error\": {\"type\": \"idempotency_error\"}}".getBytes(UTF_8));
                    return;
                }
                exchange.sendResponseHeaders(status, 0);
                exchange.getResponseBody()
                        .write(OTHER_PATHS
                                .getOrDefault(exchange.getRequestURI().getPath(), body)
                                .getBytes(UTF_8));
            }
        });
        server.start();
        factory = new StripeFactory(
                new StripeProperties("http://127.0.0.1:" + server.getAddress().getPort(), Duration.ofSeconds(20)));
    }

    @AfterAll
    static void stop() throws IOException {
        factory.close();
        server.stop(0);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | <html>private</html>
            400 | {"error": {"type": "idempotency_error", "message": "private"}}
            400 | {"error": {"type": "invalid_request_error", "code": "rate_limit"}}
            400 | {"error": "private text"}
            402 | {}
            403 | {"error": {"type": "invalid_request_error", "message": "private"}}
            502 | ''
            200 | ''
            200 | {}
            200 | ["private"]
            """)
    void an_unexpected_response_is_unknown_and_is_not_quoted(int code, String text) {
        PaymentProvider provider = responding(code, text);
        assertThat(provider.send(new ProviderCall.Capture(UUID.randomUUID(), "pi_1", 1000, "EUR")))
                .hasFieldOrPropertyWithValue("keySpent", false)
                .asString()
                .doesNotContain("private");
        assertThatThrownBy(() -> provider.inquire("cs_1"))
                .isInstanceOf(ProviderFailure.class)
                .hasMessageNotContaining("private");
        assertThatThrownBy(() -> provider.balance("EUR")).isInstanceOf(ProviderFailure.class);
        assertThatThrownBy(() -> provider.transactions("EUR", Instant.EPOCH.atZone(ZoneOffset.UTC), null))
                .isInstanceOf(ProviderFailure.class);
        assertThatThrownBy(() -> provider.changes(Instant.EPOCH, null)).isInstanceOf(ProviderFailure.class);
    }

    @ParameterizedTest
    @CsvSource({
        "expired,requires_action,OPEN",
        "complete,processing,OPEN",
        "expired,requires_capture,HELD",
        "expired,succeeded,CAPTURED",
        "expired,requires_payment_method,CLOSED",
        "complete,requires_payment_method,CLOSED"
    })
    void a_payment_is_closed_only_if_no_attempt_can_succeed(String session, String intent, Snapshot.Status expected)
            throws ProviderFailure {
        assertThat(responding(200, SESSION.formatted(session, intent))
                        .inquire("cs_1")
                        .status())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "complete,paused",
        "succeeded,paused",
        "canceled,paused",
        "cs_1,cs_2",
        "amount_received,other",
        "payment_intent,other",
        "300,-300",
        "eur,usd"
    })
    void an_unknown_status_or_a_missing_field_is_not_understood(String text, String replacement) {
        PaymentProvider provider =
                responding(200, SESSION.formatted("complete", "succeeded").replaceFirst(text, replacement));
        assertThatThrownBy(() -> provider.inquire("cs_1"))
                .hasFieldOrPropertyWithValue("kind", ProviderFailure.Kind.NOT_UNDERSTOOD);
    }

    @Test
    void a_dispute_settled_in_another_currency_moves_the_disputed_amount() throws ProviderFailure {
        assertThat(responding(200, SESSION.formatted("complete", "succeeded"))
                        .inquire("cs_1")
                        .disputes())
                .containsExactly(new Snapshot.Dispute(
                        "du_1",
                        900,
                        "won",
                        false,
                        null,
                        List.of(
                                new Snapshot.BalanceTransaction("txn_1", -900),
                                new Snapshot.BalanceTransaction("txn_2", 900))));
    }

    @ParameterizedTest
    @CsvSource({"sk_live_1,live_key_requires_https", "pk_test_1,not_a_secret_key", "sk_test_ 1,invalid_api_key"})
    void an_unsuitable_key_is_not_sent(String key, String cause) {
        responding(200, "{\"id\": \"acct_1\"}");
        assertThatThrownBy(connect(key)::identify)
                .hasFieldOrPropertyWithValue("kind", ProviderFailure.Kind.KEY_REJECTED)
                .hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource({"1070,0", "1069,0", "357,600"})
    void a_converted_reinstatement_can_be_partial(long dollars, long stillWithdrawn) throws ProviderFailure {
        PaymentProvider provider = responding(200, SESSION.formatted("complete", "succeeded"));
        String lost = DISPUTES.replace("won", "lost");
        OTHER_PATHS.put(
                "/v1/disputes",
                lost.replace("1070", dollars + ", \"exchange_rate\": 1.18889")
                        .replace("1050", "1050, \"exchange_rate\": 1.16667"));
        assertThat(provider.inquire("cs_1").disputes().getFirst().withdrawn()).isEqualTo(stillWithdrawn);
    }

    /** @param settled pence, each with an optional exchange rate, one day apart */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lost | -850 -9                        | -1000 -11
            lost | -850@0.85 -9@0.85              | -1000 -11
            lost | -850 7                         | -1000 8
            won  | -850 7                         | -1000 8
            won  | -850 830                       | -1000 1000
            under_review | -1356 1330 | -1000 1000
            lost | -850 425                       | -1000 500
            won  | -850 -9 840                    | -1000 -11 1011
            won  | -850@0.85 7 833@0.84           | -1000 8 992
            won  | -850 840 7                     | -1000 1000 8
            lost | -850@0.85 840@0.84 -870@0.87   | -1000 1000 -1000
            lost | -200000 -1                     | -1000 -1
            """)
    void a_converted_dispute_counts_in_full_once_and_its_adjustments_in_proportion(
            String verdict, String settled, String posted) throws ProviderFailure {
        var transactions = new ArrayList<String>();
        for (String each : settled.split(" ")) {
            transactions.add("{\"id\": \"txn_%1$d\", \"created\": %1$d, \"currency\": \"gbp\", \"amount\": %2$s}"
                    .formatted(transactions.size() * 86_400, each.replace("@", ", \"exchange_rate\": ")));
        }
        PaymentProvider provider = responding(200, SESSION.formatted("complete", "succeeded"));
        OTHER_PATHS.put("/v1/disputes", """
                {"has_more": false, "data": [{"id": "du_1", "object": "dispute", "amount": 1000, "currency": "eur", "status": "%s",
                  "balance_transactions": %s}]}""".formatted(verdict, transactions.reversed()));

        assertThat(provider.inquire("cs_1").disputes().getFirst().transactions())
                .extracting(each -> String.valueOf(each.amount()))
                .containsExactly(posted.split(" "));
    }

    @Test
    void a_converted_amount_that_an_earlier_inquiry_has_shown_never_changes() throws ProviderFailure {
        PaymentProvider provider = responding(200, SESSION.formatted("complete", "succeeded"));
        String disputes = """
                {"has_more": false, "data": [{"id": "du_1", "object": "dispute", "amount": 1000, "currency": "eur", "status": "won",
                  "balance_transactions": [{"id": "txn_1", "created": 1, "currency": "gbp", "amount": -850},
                                           {"id": "txn_2", "created": 2, "currency": "gbp", "amount": %d}]}]}""";
        OTHER_PATHS.put("/v1/disputes", disputes.formatted(850));
        Snapshot inFull = provider.inquire("cs_1");
        OTHER_PATHS.put("/v1/disputes", disputes.formatted(600));
        JsonNode intent = JsonMapper.shared()
                .readTree(SESSION.formatted("complete", "succeeded"))
                .path("payment_intent");
        OTHER_PATHS.put("/v1/payment_intents/" + inFull.references().payment(), intent.toString());

        assertThat(provider.inquire("cs_1").disputes().getFirst().withdrawn()).isPositive();
        assertThat(provider.inquire("cs_1", inFull).disputes().getFirst().withdrawn())
                .isZero();
    }

    @Test
    void a_lost_dispute_without_a_withdrawal_takes_no_more_than_refunds_have_left() throws ProviderFailure {
        PaymentProvider provider = responding(
                200,
                SESSION.formatted("complete", "succeeded")
                        .replace("canceled", "succeeded")
                        .replace("\"created\": 1,", "\"created\": 1, \"balance_transaction\": \"txn_0\","));
        OTHER_PATHS.put("/v1/balance_transactions/txn_0", "{\"amount\": 0}");
        OTHER_PATHS.put("/v1/disputes", """
                {"has_more": false, "data": [{"id": "du_1", "object": "dispute", "amount": 1000, "currency": "eur", "status": "lost",
                  "balance_transactions": []}]}""");

        assertThat(provider.inquire("cs_1").disputes().getFirst().withdrawn()).isEqualTo(700);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # in Stripe's balance | status       | balance transactions                           | withdrawn
            0                     | lost         |                                                | 900
            0                     | lost         | {"id": "txn_1", "amount": 0, "currency": "eur"} | 900
            0                     | under_review |                                                | 0
            1000                  | lost         |                                                | 0
            """)
    void a_lost_dispute_counts_although_its_money_was_never_at_stripe_until_it_is_won(
            long atStripe, String verdict, @Nullable String transactions, long withdrawn) throws ProviderFailure {
        String session = SESSION.formatted("complete", "succeeded")
                .replace("\"created\": 1,", "\"created\": 1, \"balance_transaction\": \"txn_0\",");
        PaymentProvider provider = responding(200, session);
        String disputes = """
                {"has_more": false, "data": [{"id": "du_1", "object": "dispute", "amount": 900, "currency": "eur", "status": "%s",
                  "balance_transactions": [%s]}]}""";
        OTHER_PATHS.put("/v1/balance_transactions/txn_0", "{\"amount\": " + atStripe + "}");
        OTHER_PATHS.put("/v1/disputes", disputes.formatted(verdict, transactions == null ? "" : transactions));
        OTHER_PATHS.put(
                "/v1/payment_intents/pi_1",
                JsonMapper.shared().readTree(session).path("payment_intent").toString());
        Snapshot first = provider.inquire("cs_1");

        assertThat(first.disputes().getFirst().withdrawn()).isEqualTo(withdrawn);
        assertThat(provider.inquire("cs_1", first).disputes()).isEqualTo(first.disputes());
        OTHER_PATHS.put("/v1/disputes", disputes.formatted("won", ""));
        Snapshot.Dispute won = provider.inquire("cs_1", first).disputes().getFirst();
        assertThat(won.withdrawn()).isZero();
        assertThat(won.transactions()).containsAll(first.disputes().getFirst().transactions());
    }

    @Test
    void the_rest_of_a_partial_capture_is_no_refund() throws ProviderFailure {
        OTHER_PATHS.put("/v1/balance_transactions/txn_3", "{\"reporting_category\": \"partial_capture_reversal\"}");
        String session = SESSION.formatted("complete", "succeeded")
                .replace("received\": 1000", "received\": 700")
                .replace("canceled", "succeeded\", \"balance_transaction\": \"txn_3");
        assertThat(responding(200, session).inquire("cs_1").refunds()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"600,OPEN", "7200,CLOSED"})
    void an_unfinished_challenge_ends_an_hour_after_its_page(long secondsAgo, Snapshot.Status expected)
            throws ProviderFailure {
        String session = "{\"expires_at\": " + (Instant.now().getEpochSecond() - secondsAgo) + ","
                + SESSION.formatted("expired", "requires_action").substring(1);
        assertThat(responding(200, session).inquire("cs_1").status()).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"amount_too_small,amount_not_supported", "amount_too_large,amount_too_large"})
    void only_a_refund_that_is_too_small_can_never_have_executed(String code, String expected) {
        PaymentProvider provider =
                responding(400, "{\"error\": {\"type\": \"invalid_request_error\", \"code\": \"" + code + "\"}}");
        assertThat(provider.send(new ProviderCall.Refund(UUID.randomUUID(), "pi_1", 1, "EUR", null)))
                .hasFieldOrPropertyWithValue("code", expected);
    }

    @Test
    void a_balance_transaction_of_any_category_is_a_line_without_its_description() throws ProviderFailure {
        String list = """
                {"has_more": true, "data": [
                  {"id": "txn_2", "created": 86399, "currency": "eur", "amount": 10, "fee": 1, "net": 9, "reporting_category": "new", "description": "private"},
                  {"id": "txn_1", "balance_type": "issuing"}]}""";
        var since = Instant.EPOCH.atZone(ZoneOffset.ofHours(1));
        var line = new Line(
                LocalDate.of(1970, 1, 2),
                9,
                1,
                "txn_2",
                Line.Kind.OTHER,
                "new",
                new Details(null, null, null, null),
                List.of());

        assertThat(responding(200, list).transactions("EUR", since, null))
                .isEqualTo(new PaymentProvider.LinePage(List.of(line), "txn_1"));
        for (String wrong : List.of(list.replace("eur", "usd"), list.replace(": 10", ": 11"))) {
            assertThatThrownBy(() -> responding(200, wrong).transactions("EUR", since, null))
                    .hasMessageContaining("inconsistent");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            403 | {"error": {"type": "invalid_request_error"}}                       | KEY_REJECTED | connected_account_read, checkout_session_write
            400 | {"error": {"type": "invalid_request_error", "code": "rate_limit"}} | UNAVAILABLE  | rate_limit
            404 | <html>                                                             | UNAVAILABLE  | 404
            """)
    void a_key_is_accepted_only_on_evidence(int code, String text, ProviderFailure.Kind kind, String cause) {
        PaymentProvider provider = responding(code, text);
        OTHER_PATHS.clear();
        assertThatThrownBy(provider::identify)
                .hasFieldOrPropertyWithValue("kind", kind)
                .hasMessageContaining(cause);
    }

    @Test
    void a_refused_page_is_explained_in_one_short_line_without_keys() {
        PaymentProvider provider = responding(400, """
                {"error": {"type": "invalid_request_error", "param": "line_items[0]",
                           "message": "Not with rk_live_51a***Xyz\\nor whsec_1. %s"}}""".formatted("a".repeat(1000)));

        assertThat(provider.send(PaymentProviderContract.start(1000, "EUR"))
                        .trace()
                        .detail())
                .startsWith("invalid_request_error, param line_items[0]: Not with [key] or [key]. aaa")
                .hasSizeLessThan(600);
        assertThat(provider.send(new ProviderCall.Close(UUID.randomUUID(), "cs_1"))
                        .trace()
                        .detail())
                .isEqualTo("invalid_request_error, param line_items[0]");
    }

    @ParameterizedTest
    @CsvSource({
        "true,,OPEN",
        "false,approved,APPROVED",
        "false,acknowledged,APPROVED",
        "false,refunded_as_fraud,REJECTED",
        "false,new_reason,REJECTED"
    })
    void a_review_that_the_payment_still_names_can_be_closed(
            boolean open, String reason, Snapshot.ReviewStatus expected) throws ProviderFailure {
        OTHER_PATHS.put(
                "/v1/reviews/prv_1",
                "{\"id\": \"prv_1\", \"open\": %s, \"closed_reason\": %s}"
                        .formatted(open, open ? null : '"' + reason + '"'));
        String session = SESSION.formatted("complete", "succeeded\", \"review\": \"prv_1");

        assertThat(responding(200, session).inquire("cs_1").review())
                .isEqualTo(new Snapshot.Review("prv_1", expected, reason));
    }

    @Test
    void a_pending_refund_has_its_reason() throws ProviderFailure {
        String session = SESSION.formatted("complete", "succeeded")
                .replace("canceled", "pending\", \"pending_reason\": \"insufficient_funds");

        assertThat(responding(200, session).inquire("cs_1").refunds())
                .extracting(Snapshot.Refund::pendingReason)
                .containsExactly("insufficient_funds");
    }

    @Test
    void no_page_is_created_without_the_opt_out_of_managed_payments() {
        PaymentProvider provider = responding(200, PAGE);
        unknown = "managed_payments";

        assertThat(provider.send(PaymentProviderContract.start(1000, "EUR"))).isInstanceOf(Outcome.Refused.class);
    }

    /** That release left the opt-out out if its API version refused it. */
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void a_page_that_0_8_0_has_requested_is_replayed_under_its_key(boolean anyMethod, boolean optOut) {
        var id = new UUID(0, 1);
        var sent = new HashSet<>(List.of("""
                adaptive_pricing[enabled]=false&cancel_url=https://shop.example/&client_reference_id=ID&locale=de\
                &line_items[0][price_data][currency]=eur&line_items[0][price_data][product_data][name]=Order R-7\
                &line_items[0][price_data][unit_amount]=1000&line_items[0][quantity]=1&metadata[paysaga_account]=ID\
                &mode=payment&payment_intent_data[description]=R-7 (Order 1)&success_url=https://shop.example/""".replace("ID", id.toString()).split("&")));
        for (String metadata : List.of("metadata[paysaga_", "payment_intent_data[metadata][paysaga_")) {
            sent.addAll(List.of(metadata + "order_id]=" + id, metadata + "order_no]=1", metadata + "reference]=R-7"));
            if (anyMethod) {
                sent.add(metadata + "method]=CHECKOUT");
            }
        }
        if (anyMethod) {
            Stream.of(
                            ("affirm afterpay_clearpay alma amazon_pay billie card cashapp kakao_pay klarna kr_card link mobilepay"
                                            + " naver_pay payco paypal revolut_pay samsung_pay satispay")
                                    .split(" "))
                    .forEach(method -> sent.add("payment_method_options[" + method + "][capture_method]=manual"));
        } else {
            sent.addAll(List.of("payment_method_types[0]=card", "payment_intent_data[capture_method]=manual"));
        }
        if (optOut) {
            sent.add("managed_payments[enabled]=false");
        }
        PaymentProvider provider = responding(200, PAGE);
        firstParameters = sent;

        assertThat(provider.send(new ProviderCall.Start(
                        id,
                        id,
                        1000,
                        "EUR",
                        "Order 1",
                        "https://shop.example/",
                        anyMethod,
                        null,
                        "de",
                        id,
                        null,
                        "R-7")))
                .isInstanceOf(Outcome.Accepted.class);
        assertThat(lastKey).isEqualTo(id.toString());
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # session, intent,                 a page for any method, for cards
            open,     processing,              OPEN,       OPEN
            open,     requires_action,         OPEN,       OPEN
            open,     requires_payment_method, OPEN,       OPEN
            complete, processing,              PROCESSING, OPEN
            complete, requires_action,         PROCESSING, OPEN
            complete, requires_confirmation,   PROCESSING, OPEN
            complete, requires_payment_method, CLOSED,     CLOSED
            complete, canceled,                CLOSED,     CLOSED
            expired,  processing,              PROCESSING, OPEN
            expired,  requires_action,         OPEN,       OPEN
            expired,  succeeded,               CAPTURED,   CAPTURED
            """)
    void only_a_page_for_any_method_that_cannot_be_paid_again_is_processing(
            String session, String intent, Snapshot.Status anyMethod, Snapshot.Status cards) throws ProviderFailure {
        assertThat(responding(200, anyMethod(session, intent)).inquire("cs_1").status())
                .isEqualTo(anyMethod);
        assertThat(responding(200, SESSION.formatted(session, intent))
                        .inquire("cs_1")
                        .status())
                .isEqualTo(cards);
    }

    private static String anyMethod(String session, String intent) {
        return "{\"metadata\": {\"paysaga_method\": \"CHECKOUT\"},"
                + SESSION.formatted(session, intent).substring(1);
    }

    @Test
    void a_voucher_without_a_charge_stays_processing_also_if_its_metadata_is_deleted() throws ProviderFailure {
        PaymentProvider provider =
                responding(200, anyMethod("complete", "requires_action").replace("latest_charge", "other"));
        Snapshot issued = provider.inquire("cs_1");
        OTHER_PATHS.put(
                "/v1/payment_intents/pi_1", "{\"id\": \"pi_1\", \"status\": \"requires_action\", \"metadata\": {}}");

        assertThat(issued.status()).isEqualTo(Snapshot.Status.PROCESSING);
        assertThat(provider.inquire("cs_1", issued)).isEqualTo(issued);

        OTHER_PATHS.put("/v1/payment_intents/pi_1", "{\"id\": \"pi_2\", \"status\": \"canceled\"}");
        assertThatThrownBy(() -> provider.inquire("cs_1", issued)).hasMessageContaining("another payment id");
    }

    @ParameterizedTest
    @CsvSource({"requires_action,SUCCEEDED", "pending,SUCCEEDED", "failed,FAILED"})
    void a_refund_that_the_payers_bank_returns_counts_until_it_fails(String reported, Snapshot.RefundStatus shown)
            throws ProviderFailure {
        String session = SESSION.formatted("complete", "succeeded");
        Snapshot refunded =
                responding(200, session.replace("canceled", "succeeded")).inquire("cs_1");
        String intent = session.substring(session.indexOf('{', 1), session.length() - 1);
        OTHER_PATHS.put("/v1/payment_intents/pi_1", intent.replace("canceled", reported));

        assertThat(responding(200, session).inquire("cs_1", refunded).refunds())
                .extracting(Snapshot.Refund::status)
                .containsExactly(shown);
    }

    @Test
    void only_the_inquiry_that_finds_the_capture_trusts_that_a_charge_is_not_disputed() throws ProviderFailure {
        String session = SESSION.formatted("complete", "succeeded");
        String cleared = session.replace("\"created\"", "\"disputed\": false, \"created\"");
        OTHER_PATHS.put("/v1/payment_intents/pi_1", cleared.substring(cleared.indexOf('{', 1), cleared.length() - 1));

        Snapshot captured = responding(200, cleared).inquire("cs_1");

        assertThat(captured.disputes()).isEmpty();
        assertThat(responding(200, cleared).inquire("cs_1", captured).disputes())
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"type": "new_method", "new_method": {"a": 1}}                                   | new_method      |      |
            {"type": "us_bank_account", "us_bank_account": {"bank_name": "B", "last4": "6789"}} | us_bank_account | B    | 6789
            {"type": "card", "card": {"brand": "", "last4": "4242"}}                         | card            |      | 4242
            {}                                                                               |                 |      |
            null                                                                             |                 |      |
            """)
    void any_method_is_captured_and_shows_the_details_that_it_has(
            String details, String method, String brand, String last4) throws ProviderFailure {
        String session = anyMethod("complete", "succeeded")
                .replace("\"created\"", "\"payment_method_details\": " + details + ", \"created\"")
                .replace("\"amount_total\"", "\"customer_details\": {\"email\": \"a@example.com\"}, \"amount_total\"");

        assertThat(responding(200, session).inquire("cs_1"))
                .extracting(Snapshot::captured, Snapshot::payer)
                .containsExactly(1000L, new Snapshot.Payer(method, brand, last4, "a@example.com"));
    }

    /** A call that 0.3.0 planned is sent again under the same key. */
    @Test
    void a_card_page_without_options_has_the_parameters_of_earlier_releases() {
        responding(200, PAGE)
                .send(new ProviderCall.Start(
                        UUID.randomUUID(),
                        new UUID(0, 1),
                        1000,
                        "EUR",
                        "Order 1",
                        "https://shop.example/",
                        false,
                        null,
                        null,
                        null,
                        null,
                        null));

        assertThat(lastForm.replace(new UUID(0, 1).toString(), "ID").split("&"))
                .containsExactlyInAnyOrder(
                        "adaptive_pricing[enabled]=false",
                        "cancel_url=https://shop.example/",
                        "client_reference_id=ID",
                        "line_items[0][price_data][currency]=eur",
                        "line_items[0][price_data][product_data][name]=Order 1",
                        "line_items[0][price_data][unit_amount]=1000",
                        "line_items[0][quantity]=1",
                        "managed_payments[enabled]=false",
                        "metadata[paysaga_order_id]=ID",
                        "metadata[paysaga_order_no]=1",
                        "mode=payment",
                        "payment_intent_data[capture_method]=manual",
                        "payment_intent_data[description]=Order 1",
                        "payment_intent_data[metadata][paysaga_order_id]=ID",
                        "payment_intent_data[metadata][paysaga_order_no]=1",
                        "payment_method_types[0]=card",
                        "success_url=https://shop.example/");
    }

    @Test
    void every_method_that_the_library_can_hold_is_held() {
        responding(200, PAGE).send(PaymentProviderContract.anyMethod(1000, "EUR"));

        assertThat(lastForm.split("&"))
                .filteredOn(each -> each.contains("capture_method"))
                .containsExactlyInAnyOrderElementsOf(Stream.of(
                                SessionCreateParams.PaymentMethodOptions.class.getDeclaredFields())
                        .filter(method -> Stream.of(method.getType().getDeclaredFields())
                                .anyMatch(option -> option.getName().equals("captureMethod")))
                        .map(method -> "payment_method_options[%s][capture_method]=manual"
                                .formatted(method.getAnnotation(SerializedName.class)
                                        .value()))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"klarna,true", "card,false"})
    void only_cards_are_held_if_stripe_refuses_the_options_of_another_method(String method, boolean created) {
        PaymentProvider provider = responding(200, PAGE);
        unknown = "payment_method_options[" + method + "]";

        ProviderCall start = PaymentProviderContract.anyMethod(1000, "EUR");

        assertThat(provider.send(start)).isInstanceOf(created ? Outcome.Accepted.class : Outcome.Refused.class);
        assertThat(lastKey).isEqualTo(start.id() + "-card");
        assertThat(lastForm.split("&"))
                .filteredOn(each -> each.contains("capture_method"))
                .containsExactly("payment_method_options[card][capture_method]=manual");
    }

    @ParameterizedTest
    @CsvSource({
        "400, parameter_invalid, NOT_UNDERSTOOD",
        "400, lock_timeout, UNAVAILABLE",
        "401, api_key_expired, KEY_REJECTED",
        "500, unknown, UNAVAILABLE"
    })
    void one_unreadable_refund_is_told_from_a_failure_of_the_account(
            int code, String error, ProviderFailure.Kind kind) {
        PaymentProvider provider =
                responding(code, "{\"error\": {\"type\": \"invalid_request_error\", \"code\": \"" + error + "\"}}");

        assertThatThrownBy(() -> provider.paymentOf(Line.Kind.REFUND, "txn_1", "re_1"))
                .hasFieldOrPropertyWithValue("kind", kind);
    }

    @Test
    void cards_are_off_without_an_api_base() {
        var runner = new ApplicationContextRunner().withUserConfiguration(StripeFactory.class);
        runner.run(context -> assertThat(context).doesNotHaveBean(ProviderFactory.class));
        runner.withPropertyValues("account.stripe.api-base=")
                .run(context -> assertThat(context).doesNotHaveBean(ProviderFactory.class));
        runner.withPropertyValues("account.stripe.api-base=http://127.0.0.1")
                .run(context -> assertThat(context).hasSingleBean(ProviderFactory.class));
        runner.withPropertyValues("account.stripe.api-base=127.0.0.1")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("must be a URL"));
    }

    private static PaymentProvider responding(int code, String text) {
        status = code;
        body = text;
        unknown = "";
        firstParameters = Set.of();
        OTHER_PATHS.put("/v1/disputes", DISPUTES);
        return connect("sk_test_1");
    }

    private static PaymentProvider connect(String key) {
        return factory.connect(new ProviderFactory.Credentials(key, List.of()), () -> {});
    }
}
