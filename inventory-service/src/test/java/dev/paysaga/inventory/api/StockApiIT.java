package dev.paysaga.inventory.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.inventory.InventoryTestBase;
import dev.paysaga.testkit.TestTokens;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;

/** Receipts and shelves over HTTP. Each test has its own merchant. */
class StockApiIT extends InventoryTestBase {

    @LocalServerPort
    private int port;

    @Autowired
    private JdbcOperations jdbc;

    private final String merchant = "m-" + UUID.randomUUID();
    private final String token = TestTokens.token(merchant, "stock:write");
    private RestTestClient http;

    @BeforeEach
    void connect() {
        http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
    }

    @Test
    void the_first_receipt_of_a_product_creates_its_shelf() {
        stock(token, "tea").expectStatus().isNotFound();

        receive("tea", "{'receiptNo': 'R1', 'quantity': 5}")
                .expectStatus()
                .isCreated()
                .expectBody()
                .json("{\"receiptNo\": \"R1\", \"sku\": \"tea\", \"quantity\": 5}");

        stock(token, "tea")
                .expectStatus()
                .isOk()
                .expectBody()
                .json("{\"sku\": \"tea\", \"onHand\": 5, \"reserved\": 0, \"available\": 5}");
    }

    @Test
    void a_receipt_is_kept_with_the_subject_that_made_it() {
        receive("tea", "{'receiptNo': 'R1', 'quantity': 5}").expectStatus().isCreated();

        assertThat(jdbc.queryForObject(
                        "select actor from stock_receipts where merchant_id = ?", String.class, merchant))
                .isEqualTo("merchant:" + merchant);
    }

    @Test
    void a_repeated_receipt_is_stored_once_and_gets_the_same_answer() {
        byte[] first = body(receive("tea", "{'receiptNo': 'R1', 'quantity': 5}"));
        byte[] second = body(receive("tea", "{'receiptNo': 'R1', 'quantity': 5}")
                .expectStatus()
                .isCreated());

        assertThat(second).isEqualTo(first);
        assertOnHand("tea", 5);
    }

    @Test
    void another_receipt_adds_to_the_shelf() {
        receive("tea", "{'receiptNo': 'R1', 'quantity': 5}");
        receive("tea", "{'receiptNo': 'R2', 'quantity': 3}").expectStatus().isCreated();

        assertOnHand("tea", 8);
    }

    @ParameterizedTest
    @CsvSource({"tea, 6", "cup, 5"})
    void a_receipt_number_used_for_other_goods_is_refused(String sku, long quantity) {
        receive("tea", "{'receiptNo': 'R1', 'quantity': 5}");

        receive(sku, "{'receiptNo': 'R1', 'quantity': " + quantity + "}")
                .expectStatus()
                .isEqualTo(409)
                .expectHeader()
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .expectBody()
                .json("{\"type\": \"urn:paysaga:problem:receipt-no-conflict\", \"receiptNo\": \"R1\"}");

        assertOnHand("tea", 5);
        if (sku.equals("cup")) {
            stock(token, sku).expectStatus().isNotFound();
        }
    }

    @Test
    void concurrent_repeats_of_one_receipt_are_stored_once() throws Exception {
        List<Callable<Integer>> calls = IntStream.range(0, 8)
                .<Callable<Integer>>mapToObj(i -> () -> status(receive("tea", "{'receiptNo': 'R1', 'quantity': 5}")))
                .toList();

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Integer> status : threads.invokeAll(calls)) {
                assertThat(status.get()).isEqualTo(201);
            }
        }

        assertOnHand("tea", 5);
    }

    @Test
    void concurrent_first_receipts_of_one_product_are_all_counted() throws Exception {
        List<Callable<Integer>> calls = IntStream.range(0, 8)
                .<Callable<Integer>>mapToObj(
                        i -> () -> status(receive("tea", "{'receiptNo': 'R" + i + "', 'quantity': 5}")))
                .toList();

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<Integer> status : threads.invokeAll(calls)) {
                assertThat(status.get()).isEqualTo(201);
            }
        }

        assertOnHand("tea", 40);
    }

    @Test
    void a_receipt_that_overflows_the_shelf_is_refused_and_its_number_stays_free() {
        receive("tea", "{'receiptNo': 'R1', 'quantity': 9223372036854775806}")
                .expectStatus()
                .isCreated();

        receive("tea", "{'receiptNo': 'R2', 'quantity': 2}")
                .expectStatus()
                .isBadRequest()
                .expectBody()
                .jsonPath("$.errors[0].field")
                .isEqualTo("quantity");
        receive("tea", "{'receiptNo': 'R2', 'quantity': 1}").expectStatus().isCreated();

        assertOnHand("tea", Long.MAX_VALUE);
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            {'receiptNo': 'R1'}                                 | quantity
            {'receiptNo': 'R1', 'quantity': 0}                  | quantity
            {'receiptNo': 'R1', 'quantity': -1}                 | quantity
            {'receiptNo': 'R1', 'quantity': 1.5}                | quantity
            {'receiptNo': 'R1', 'quantity': '1'}                | quantity
            {'receiptNo': 'R1', 'quantity': 1e19}               | quantity
            {'receiptNo': 'R1', 'quantity': 10000000000000000000} | quantity
            {'quantity': 1}                                     | receiptNo
            {'receiptNo': ' ', 'quantity': 1}                   | receiptNo
            {'receiptNo': 7, 'quantity': 1}                     | receiptNo
            {'receiptNo': 'a\\tb', 'quantity': 1}               | receiptNo
            {'receiptNo': 'R1', 'quantity': 1, 'colour': 'red'} | colour
            """, quoteCharacter = '"')
    void an_invalid_request_names_the_wrong_field(String json, String field) {
        receive("tea", json)
                .expectStatus()
                .isBadRequest()
                .expectHeader()
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .expectBody()
                .jsonPath("$.type")
                .isEqualTo("urn:paysaga:problem:invalid-request")
                .jsonPath("$.errors[0].field")
                .isEqualTo(field);

        stock(token, "tea").expectStatus().isNotFound();
    }

    @ParameterizedTest
    @ValueSource(strings = {"MUSIC/CD/1234", "50%-off", "x;y", "a\\b", "..", "a//b", "#1 & +2", "receipts", "Müsli"})
    void any_product_code_can_be_received_and_read(String sku) {
        postNamed(sku, "R1", 5)
                .expectStatus()
                .isCreated()
                .expectBody()
                .jsonPath("$.sku")
                .isEqualTo(sku);
        postNamed(sku, "R1", 5).expectStatus().isCreated();

        stockOf(sku)
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.sku")
                .isEqualTo(sku)
                .jsonPath("$.onHand")
                .isEqualTo(5);
    }

    @Test
    void spellings_that_look_the_same_are_one_product_and_one_receipt() {
        postNamed("Cafe\u0301 ", " R1", 5).expectStatus().isCreated();
        postNamed("Caf\u00E9", "R1\u200B", 5).expectStatus().isCreated();

        stockOf("Caf\u00E9\u00A0")
                .expectBody()
                .jsonPath("$.sku")
                .isEqualTo("Caf\u00E9")
                .jsonPath("$.onHand")
                .isEqualTo(5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"tea ", "Cafe\u0301", "\u200B"})
    void a_product_that_an_earlier_release_stored_keeps_its_name(String sku) {
        jdbc.update("insert into shelves (merchant_id, sku, on_hand) values (?, ?, 3)", merchant, sku);
        jdbc.update(
                "insert into stock_receipts (merchant_id, receipt_no, sku, quantity) values (?, 'R1 ', ?, 3)",
                merchant,
                sku);

        postNamed(sku, "R1 ", 3).expectStatus().isCreated();
        postNamed(sku, "R2", 4).expectStatus().isCreated();
        receive(sku, "{'receiptNo': 'R3', 'quantity': 5}").expectStatus().isCreated();

        stockOf(sku)
                .expectBody()
                .jsonPath("$.sku")
                .isEqualTo(sku)
                .jsonPath("$.onHand")
                .isEqualTo(12);
        assertOnHand(sku, 12);
    }

    @Test
    void a_merchant_sees_only_its_own_shelves() {
        receive("tea", "{'receiptNo': 'R1', 'quantity': 5}");

        stock(TestTokens.token("m-other", "stock:write"), "tea").expectStatus().isNotFound();
    }

    @Test
    void receiving_goods_needs_the_scope_for_it() {
        post(TestTokens.token(merchant, "orders:read"), "tea", "{'receiptNo': 'R1', 'quantity': 5}")
                .expectStatus()
                .isForbidden();
        receive("tea", "{'receiptNo': 'R1', 'quantity': 5}");

        stock(TestTokens.token(merchant, "orders:read"), "tea").expectStatus().isOk();
        stock(TestTokens.token(merchant, "accounts:read"), "tea").expectStatus().isForbidden();
    }

    @Test
    void an_unknown_order_has_no_reservation() {
        http.get()
                .uri("/v1/reservations/{id}", UUID.randomUUID())
                .header("Authorization", "Bearer " + token)
                .exchange()
                .expectStatus()
                .isNotFound();
        http.get()
                .uri("/v1/reservations/nonsense")
                .header("Authorization", "Bearer " + token)
                .exchange()
                .expectStatus()
                .isBadRequest();
    }

    private ResponseSpec receive(String sku, String json) {
        return post(token, sku, json);
    }

    private ResponseSpec post(String bearer, String sku, String json) {
        return http.post()
                .uri("/v1/stock/{sku}/receipts", sku)
                .header("Authorization", "Bearer " + bearer)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .contentType(MediaType.APPLICATION_JSON)
                .body(json.replace('\'', '"'))
                .exchange();
    }

    private ResponseSpec postNamed(String sku, String receiptNo, long quantity) {
        return http.post()
                .uri("/v1/stock/receipts")
                .header("Authorization", "Bearer " + token)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .contentType(MediaType.APPLICATION_JSON)
                .body(Map.of("sku", sku, "receiptNo", receiptNo, "quantity", quantity))
                .exchange();
    }

    private ResponseSpec stockOf(String sku) {
        return http.get()
                .uri("/v1/stock?sku={sku}", sku)
                .header("Authorization", "Bearer " + token)
                .exchange();
    }

    private ResponseSpec stock(String bearer, String sku) {
        return http.get()
                .uri("/v1/stock/{sku}", sku)
                .header("Authorization", "Bearer " + bearer)
                .exchange();
    }

    private void assertOnHand(String sku, long units) {
        stock(token, sku).expectBody().jsonPath("$.onHand").isEqualTo(units);
    }

    private static byte[] body(ResponseSpec response) {
        return response.returnResult(byte[].class).getResponseBody();
    }

    private static int status(ResponseSpec response) {
        return response.returnResult(byte[].class).getStatus().value();
    }
}
