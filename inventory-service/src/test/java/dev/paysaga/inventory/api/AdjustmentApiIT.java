package dev.paysaga.inventory.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.inventory.InventoryTestBase;
import dev.paysaga.testkit.TestTokens;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Corrections over HTTP. Each test has its own merchant, with 10 tea, 4 of which are reserved. */
class AdjustmentApiIT extends InventoryTestBase {

    @LocalServerPort
    private int port;

    @Autowired
    private JdbcClient jdbc;

    private final String merchant = "m-" + UUID.randomUUID();
    private final String token = TestTokens.token(merchant, "stock:write");
    private RestTestClient http;

    @BeforeEach
    void fill_the_shelf() {
        http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
        jdbc.sql("insert into shelves (merchant_id, sku, on_hand, reserved) values (?, 'tea', 10, 4)")
                .param(merchant)
                .update();
    }

    @ParameterizedTest
    @CsvSource({"-6, 4", "-1, 9", "1, 11", "9223372036854775797, 9223372036854775807"})
    void a_correction_changes_the_shelf_and_stores_who_made_it(long quantity, long onHand) {
        adjust("A1", "tea", quantity)
                .expectStatus()
                .isCreated()
                .expectBody()
                .json("""
                        {"adjustmentNo": "A1", "sku": "tea", "quantity": %d, "reason": "broken"}
                        """.formatted(quantity))
                .jsonPath("$.actor")
                .isNotEmpty();

        assertThat(onHand()).isEqualTo(onHand);
    }

    @Test
    void a_correction_cannot_remove_reserved_units_and_the_answer_names_the_available_ones() {
        adjust("A1", "tea", -7)
                .expectStatus()
                .isEqualTo(422)
                .expectHeader()
                .contentType(MediaType.APPLICATION_PROBLEM_JSON)
                .expectBody()
                .json("{\"type\": \"urn:paysaga:problem:adjustment-exceeds-available\", \"available\": 6}");
        assertThat(onHand()).isEqualTo(10);

        adjust("A1", "tea", -6).expectStatus().isCreated();
    }

    @Test
    void a_refusal_blames_no_orders_if_nothing_is_reserved() {
        jdbc.sql("update shelves set reserved = 0 where merchant_id = ?")
                .param(merchant)
                .update();

        adjust("A1", "tea", -11)
                .expectBody()
                .jsonPath("$.detail")
                .isEqualTo("The stock of tea is only 10. Remove fewer.");
    }

    @Test
    void a_repeated_adjustment_is_applied_once_and_gets_the_same_answer() {
        byte[] first = body(adjust("A1", "tea", -2));
        byte[] second = body(adjust("A1", "tea", -2).expectStatus().isCreated());

        assertThat(second).isEqualTo(first);
        assertThat(onHand()).isEqualTo(8);
    }

    @ParameterizedTest
    @CsvSource({"tea, -3, broken", "cup, -2, broken", "tea, -2, stolen"})
    void an_adjustment_number_used_for_another_correction_is_refused(String sku, long quantity, String reason) {
        adjust("A1", "tea", -2);

        adjust("A1", sku, quantity, reason)
                .expectStatus()
                .isEqualTo(409)
                .expectBody()
                .json("{\"type\": \"urn:paysaga:problem:adjustment-no-conflict\", \"adjustmentNo\": \"A1\"}");
        assertThat(onHand()).isEqualTo(8);
    }

    @Test
    void concurrent_corrections_never_remove_reserved_units() throws Exception {
        List<Callable<Integer>> calls = IntStream.range(0, 8)
                .<Callable<Integer>>mapToObj(i -> () -> adjust("A" + i, "tea", -2)
                        .returnResult(byte[].class)
                        .getStatus()
                        .value())
                .toList();

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            assertThat(threads.invokeAll(calls).stream().map(Future::resultNow))
                    .containsOnly(201, 422)
                    .filteredOn(status -> status == 201)
                    .hasSize(3);
        }
        assertThat(onHand()).isEqualTo(4);
    }

    @Test
    void spellings_that_look_the_same_name_the_same_product_and_adjustment() {
        adjust("A1", "tea ", -2).expectStatus().isCreated();
        adjust(" A1", "te\u200Ba", -2).expectStatus().isCreated();

        assertThat(onHand()).isEqualTo(8);
    }

    @Test
    void a_product_without_a_shelf_is_not_found() {
        adjust("A1", "cup", 1).expectStatus().isNotFound();
    }

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = """
            {'adjustmentNo': 'A1', 'sku': 'tea', 'reason': 'r'}                                  | quantity
            {'adjustmentNo': 'A1', 'sku': 'tea', 'reason': 'r', 'quantity': 0}                   | quantity
            {'adjustmentNo': 'A1', 'sku': 'tea', 'reason': 'r', 'quantity': -1.5}                | quantity
            {'adjustmentNo': 'A1', 'sku': 'tea', 'reason': 'r', 'quantity': 9223372036854775807} | quantity
            {'adjustmentNo': 'A1', 'sku': 'tea', 'quantity': 1}                                  | reason
            {'adjustmentNo': 'A1', 'sku': 'tea', 'quantity': 1, 'reason': ' '}                   | reason
            {'adjustmentNo': 'A1', 'reason': 'r', 'quantity': 1}                                 | sku
            {'sku': 'tea', 'reason': 'r', 'quantity': 1}                                         | adjustmentNo
            """, quoteCharacter = '"')
    void an_invalid_request_names_the_wrong_field(String json, String field) {
        post(token, json)
                .expectStatus()
                .isBadRequest()
                .expectBody()
                .jsonPath("$.errors[0].field")
                .isEqualTo(field);
        assertThat(onHand()).isEqualTo(10);
    }

    @Test
    void correcting_a_shelf_needs_the_merchants_own_token_with_the_scope_for_it() {
        String correction = "{'adjustmentNo': 'A1', 'sku': 'tea', 'reason': 'r', 'quantity': -1}";

        post(TestTokens.token(merchant, "orders:read"), correction)
                .expectStatus()
                .isForbidden();
        post(TestTokens.token("m-other", "stock:write"), correction)
                .expectStatus()
                .isNotFound();
        assertThat(onHand()).isEqualTo(10);
    }

    @Test
    void an_operator_receives_and_corrects_any_merchants_stock() {
        String stock = "/v1/merchants/" + merchant + "/stock";
        String receipt = "{'receiptNo': 'R1', 'sku': 'tea', 'quantity': 5}";
        String ops = TestTokens.operatorToken("ops");

        post(stock + "/receipts", ops, receipt).expectStatus().isCreated();
        post(stock + "/adjustments", ops, "{'adjustmentNo': 'A1', 'sku': 'tea', 'reason': 'r', 'quantity': -1}")
                .expectStatus()
                .isCreated();

        assertThat(onHand()).isEqualTo(14);
        for (String refused :
                List.of(token, TestTokens.operatorToken("ops:read"), TestTokens.token("m-other", "ops"))) {
            post(stock + "/receipts", refused, receipt).expectStatus().isForbidden();
        }
        post("/v1/merchants/~/stock/receipts", ops, receipt).expectStatus().isNotFound();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''     | ''    | 100% cup | cup
            ''     | cup   | tea tea2 |
            ' TEA' | ''    | tea tea2 |
            %      | ''    | 100%     |
            """)
    void an_operator_pages_through_the_matching_shelves(String part, String after, String skus, String next) {
        jdbc.sql("insert into shelves (merchant_id, sku, on_hand) select ?, unnest(array['100%', 'cup', 'tea2']), 1")
                .param(merchant)
                .update();

        JsonNode page = JsonMapper.shared()
                .readTree(body(http.get()
                        .uri("/v1/merchants/{m}/stock?limit=2&q={q}&after={after}", merchant, part, after)
                        .header("Authorization", "Bearer " + TestTokens.operatorToken("ops:read"))
                        .exchange()));

        assertThat(page.findValuesAsString("sku")).containsExactly(skus.split(" "));
        assertThat(page.path("next").stringValue(null)).isEqualTo(next);
    }

    private ResponseSpec adjust(String number, String sku, long quantity) {
        return adjust(number, sku, quantity, "broken");
    }

    private ResponseSpec adjust(String number, String sku, long quantity, String reason) {
        return post(
                token,
                "{'adjustmentNo': '%s', 'sku': '%s', 'quantity': %d, 'reason': '%s'}"
                        .formatted(number, sku, quantity, reason));
    }

    private ResponseSpec post(String bearer, String json) {
        return post("/v1/stock/adjustments", bearer, json);
    }

    private ResponseSpec post(String path, String bearer, String json) {
        return http.post()
                .uri(path)
                .header("Authorization", "Bearer " + bearer)
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .contentType(MediaType.APPLICATION_JSON)
                .body(json.replace('\'', '"'))
                .exchange();
    }

    private long onHand() {
        return jdbc.sql("select on_hand from shelves where merchant_id = ? and sku = 'tea'")
                .param(merchant)
                .query(Long.class)
                .single();
    }

    private static byte[] body(ResponseSpec response) {
        return response.returnResult(byte[].class).getResponseBody();
    }
}
