package dev.paysaga.order.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.PaymentVoided;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.StockCommitted;
import dev.paysaga.events.StockRejected;
import dev.paysaga.events.StockReleased;
import dev.paysaga.order.OrderTestBase;
import dev.paysaga.testkit.TestTokens;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code Prefer: wait=N}: requests that wait for the outcome of their order. */
class PreferWaitIT extends OrderTestBase {

    @Test
    void a_waiting_request_is_answered_with_the_outcome() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var confirmed = threads.submit(() -> waiting("T-1"));
            var declined = threads.submit(() -> waiting("T-2"));
            await(() -> exists("T-1") && exists("T-2"));
            poll(
                    new PaymentAuthorized(idOf("T-1"), merchant, "EUR", 600L),
                    new StockRejected(idOf("T-2"), merchant, "OUT_OF_STOCK", "tea"));

            assertThat(confirmed.get().statusCode()).isEqualTo(201);
            assertThat(confirmed.get().headers().firstValue("Preference-Applied"))
                    .contains("wait=30");
            assertThat(confirmed.get().headers().firstValue("Location")).contains("/v1/orders/" + idOf("T-1"));
            assertThat(json(confirmed.get()).get("status").asString()).isEqualTo("CONFIRMED");
            assertThat(declined.get().headers().allValues("Location")).containsExactly("/v1/orders/" + idOf("T-2"));
            assertThat(declined.get().headers().allValues("Content-Type")).containsExactly("application/problem+json");
            assertThat(problem(declined.get())).isEqualTo("409 out-of-stock");
            assertThat(json(declined.get()).get("orderId").asString())
                    .isEqualTo(idOf("T-2").toString());
            assertThat(json(declined.get()).get("reason").asString()).isEqualTo("OUT_OF_STOCK");
        }
    }

    @ParameterizedTest(name = "{0}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            UNKNOWN_SKU     | 409 out-of-stock     | There is no product tea: the merchant has never received any of it.
            OUT_OF_STOCK    | 409 out-of-stock     | There is not enough stock of tea.
            UNKNOWN_ACCOUNT | 402 payment-declined | The payment was declined. There is no wallet wallet-1.
            """)
    void the_answer_names_what_is_missing(String reason, String problem, String detail) throws Exception {
        UUID id = place();
        poll(
                problem.startsWith("402")
                        ? new PaymentDeclined(id, merchant, reason)
                        : new StockRejected(id, merchant, reason, "tea"));

        var answer = waiting("T-1");

        assertThat(problem(answer)).isEqualTo(problem);
        assertThat(json(answer).get("detail").asString())
                .startsWith(detail)
                .contains("final outcome of order T-1")
                .endsWith("use a new outTradeNo.");
        assertThat(post("/v1/orders", TWO_TEAS.replace("wallet-1", "wallet-2")).body())
                .contains("which was canceled", "use a new outTradeNo");
        assertThat(json(get("/v1/orders/" + id)).get("detail").asString())
                .isEqualTo(detail.replace("The payment was declined. ", ""));
        assertThat(store.lock(id).find(id).orElseThrow().shortSku())
                .isEqualTo(problem.startsWith("402") ? null : "tea");
    }

    @Test
    void a_short_wait_does_not_delay_a_longer_one_for_the_same_order() throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var patient = threads.submit(() -> waiting("T-1"));
            await(() -> exists("T-1"));
            var hasty = send(
                    "POST",
                    "/v1/orders",
                    TWO_TEAS,
                    TestTokens.token(merchant, "orders:write"),
                    Map.of("Prefer", "wait=1"));
            assertThat(hasty.statusCode()).isEqualTo(202);

            poll(new PaymentAuthorized(idOf("T-1"), merchant, "EUR", 600L));

            // Far less than the 30 s it would wait.
            assertThat(patient.get(20, TimeUnit.SECONDS).statusCode()).isEqualTo(201);
        }
    }

    @Test
    void a_wait_that_ends_without_an_outcome_is_answered_with_202() throws Exception {
        var answer = send(
                "POST", "/v1/orders", TWO_TEAS, TestTokens.token(merchant, "orders:write"), Map.of("Prefer", "wait=0"));

        assertThat(answer.statusCode()).isEqualTo(202);
        assertThat(answer.headers().firstValue("Preference-Applied")).contains("wait=0");
        assertThat(json(answer).get("status").asString()).isEqualTo("CREATED");
    }

    @Test
    void a_cancellation_waits_until_the_order_is_closed() throws Exception {
        UUID id = place();

        var response = waitingWhile(id, "cancel", "{}", 50, () -> {
            poll(new PaymentVoided(id, merchant, "VOIDED"));
            poll(new StockReleased(id, merchant, "RELEASED", "ORDER_CANCELED"));
        });

        assertThat(json(response).get("status").asString()).isEqualTo("CANCELED");
    }

    @Test
    void a_capture_of_an_amount_waits_until_the_order_is_paid() throws Exception {
        UUID id = UUID.fromString(json(post("/v1/orders", """
                {"outTradeNo": "T-1", "amount": 600, "currency": "EUR",
                 "payment": {"method": "CARD", "returnUrl": "https://shop.example/done", "capture": "MANUAL"}}
                """)).get("orderId").asString());
        poll(new PaymentAuthorized(id, merchant, "EUR", 600L));

        var response = waitingWhile(id, "captures", "{\"captureNo\": \"C-1\", \"amount\": 450}", 27, () -> {
            poll(new PaymentCaptured(id, merchant, "EUR", 450L));
            poll(new StockCommitted(id, merchant));
        });

        assertThat(json(response).get("status").asString()).isEqualTo("PAID");
        assertThat(json(response).at("/captures/0/status").asString()).isEqualTo("COMPLETED");
        assertThat(json(response).get("capturedAmount").asLong()).isEqualTo(450);
    }

    @Test
    void a_refund_waits_for_its_outcome_and_is_listed_under_its_order() throws Exception {
        UUID id = paid();

        var response = waitingWhile(
                id,
                "refunds",
                "{\"refundNo\": \"R/1\", \"amount\": 100}",
                60,
                () -> poll(new RefundCompleted(id, merchant, "R/1", "EUR", 100L, List.of())));

        assertThat(json(response).get("status").asString()).isEqualTo("COMPLETED");
        assertThat(json(get("/v1/orders/" + id + "/refunds")).get("refunds")).containsExactly(json(response));
        assertThat(json(get(response.headers().firstValue("Location").orElseThrow())))
                .isEqualTo(json(response));
    }

    @Test
    void a_change_without_an_outcome_in_time_shows_its_present_state() throws Exception {
        var response = send(
                "POST",
                "/v1/orders/" + place() + "/cancel",
                "{}",
                TestTokens.token(merchant, "orders:write"),
                Map.of("Prefer", "wait=0"));

        assertThat(response.statusCode()).isEqualTo(202);
        assertThat(json(response).get("status").asString()).isEqualTo("CANCELING");
    }

    /** Sends a change, and plays the other services once the order is in the state that the change leads to. */
    private HttpResponse<String> waitingWhile(UUID id, String change, String body, int state, Runnable services)
            throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var request = threads.submit(() -> send(
                    "POST",
                    "/v1/orders/" + id + "/" + change,
                    body,
                    TestTokens.token(merchant, "orders:write"),
                    Map.of("Prefer", "wait=30")));
            await(() -> state(id) == state);
            services.run();
            HttpResponse<String> response = request.get();
            assertThat(response.statusCode()).isEqualTo(202);
            assertThat(response.headers().firstValue("Preference-Applied")).contains("wait=30");
            return response;
        }
    }

    private HttpResponse<String> waiting(String outTradeNo) throws Exception {
        return send(
                "POST",
                "/v1/orders",
                TWO_TEAS.replace("T-1", outTradeNo),
                TestTokens.token(merchant, "orders:write"),
                Map.of("Prefer", "respond-async, wait=30"));
    }
}
