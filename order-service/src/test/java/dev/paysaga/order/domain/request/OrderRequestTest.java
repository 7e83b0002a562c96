package dev.paysaga.order.domain.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.RestockLine;
import dev.paysaga.order.domain.RefundTerms;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.domain.request.Validation.Invalid;
import dev.paysaga.order.domain.request.Validation.Valid;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Valid orders and refunds, and the fields by which invalid ones are refused. */
class OrderRequestTest {

    @Test
    void all_missing_fields_are_named_at_once() {
        assertThat(fields(request(null, null, null, null, null, null).validate("m-1")))
                .containsExactly("outTradeNo", "payerAccountId", "currency", "lines");
        assertThat(fields(ordering(new OrderRequest.Line(null, null, null, null, null))
                        .validate("m-1")))
                .containsExactly("lines[0].sku", "lines[0].quantity", "lines[0].unitPrice");
        assertThat(fields(request("T-1", "w", "EUR", null, Collections.singletonList(null), null)
                        .validate("m-1")))
                .containsExactly("lines[0]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "a/b", "~", "tea time", "tée", "a\n"})
    void a_merchants_id_is_of_letters_digits_dots_hyphens_and_underscores(String merchantId) {
        assertThat(fields(ordering(line("tea", 1, 1)).validate(merchantId))).containsExactly("merchantId");
    }

    @ParameterizedTest
    @CsvSource({"#1001, #1001", "SO 123, SO 123", "2026/001, 2026/001", "n°110, n°110", "'42 ', 42", "4\u200B2, 42"})
    void numbers_of_orders_and_refunds_are_stored_in_their_normal_form(String given, String number) {
        assertThat(valid(request(given, "w", "EUR", null, List.of(line("tea", 1, 1)), null))
                        .outTradeNo())
                .isEqualTo(number);
        assertThat(((Valid<RefundTerms>) new RefundRequest(given, 1L, null, null).validate())
                        .value()
                        .refundNo())
                .isEqualTo(number);
    }

    /** All names that accounts and products may have can be used. */
    @ParameterizedTest
    @ValueSource(strings = {"alice@example.com", "Earl Grey", "tée", "~", "A/7 #3"})
    void accounts_and_products_may_have_any_name_that_their_services_allow(String label) {
        var order = request("T-1", label, "EUR", null, List.of(line(label, 1, 1)), null);

        assertThat(valid(order).payerAccountId()).isEqualTo(label);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "a\nb", "x2345678901234567890123456789012345678901234567890123456789012345"})
    void invalid_names_of_accounts_and_products_are_refused(String label) {
        assertThat(fields(request("T-1", label, "EUR", null, List.of(line(label, 1, 1)), null)
                        .validate("m-1")))
                .containsExactly("payerAccountId", "lines[0].sku");
    }

    /** Only the service that owns it knows the stored form. */
    @ParameterizedTest
    @CsvSource({"'tea ', 'tea '", "Cafe\u0301, Cafe\u0301", "'tea\t', tea"})
    void names_of_accounts_and_products_are_kept_as_sent(String given, String kept) {
        var terms = valid(request("T-1", given, "EUR", null, List.of(line(given, 1, 1)), null));

        assertThat(terms.payerAccountId()).isEqualTo(kept);
        assertThat(terms.lines()).containsExactly(new OrderLine(kept, 1L, 1L));
    }

    @Test
    void a_name_has_at_most_64_characters() {
        assertThat(valid(request("x".repeat(64), "w", "EUR", null, List.of(line("tea", 1, 1)), null)))
                .isNotNull();
        assertThat(fields(request("x".repeat(65), "w", "EUR", null, List.of(line("tea", 1, 1)), null)
                        .validate("m-1")))
                .containsExactly("outTradeNo");
    }

    @ParameterizedTest
    @CsvSource({
        "EUR, true",
        "JPY, true",
        "KWD, true",
        "eur, false",
        "EURO, false",
        "ABC, false",
        "XXX, false",
        "XAU, false"
    })
    void a_currency_is_an_ISO_4217_code_of_money(String currency, boolean valid) {
        var request = request("T-1", "w", currency, null, List.of(line("tea", 1, 1)), null);

        assertThat(fields(request.validate("m-1"))).isEqualTo(valid ? List.of() : List.of("currency"));
    }

    @ParameterizedTest
    @CsvSource({
        "0,          1,  lines[0].quantity",
        "-1,         1,  lines[0].quantity",
        "1000000001, 1,  lines[0].quantity",
        "1,          -1, lines[0].unitPrice",
    })
    void quantities_and_prices_have_bounds(long quantity, long unitPrice, String field) {
        assertThat(fields(ordering(line("tea", quantity, unitPrice)).validate("m-1")))
                .containsExactly(field);
    }

    @Test
    void a_free_line_may_stand_beside_one_that_costs_something() {
        assertThat(valid(ordering(line("tea", 1, 300), line("sample", 1, 0))).amount())
                .isEqualTo(300);
    }

    @Test
    void an_order_may_be_free() {
        assertThat(valid(ordering(line("tea", 1, 0))).amount()).isZero();
    }

    @Test
    void a_total_beyond_the_range_of_a_long_is_refused() {
        assertThat(fields(ordering(line("gold", 2, Long.MAX_VALUE)).validate("m-1")))
                .containsExactly("lines");
        assertThat(fields(ordering(line("gold", 1, Long.MAX_VALUE), line("tea", 1, 1))
                        .validate("m-1")))
                .containsExactly("lines");
        assertThat(fields(ordering(line("gold", 4, (1L << 62) + 1)).validate("m-1")))
                .containsExactly("lines");
        assertThat(valid(ordering(line("gold", 1, Long.MAX_VALUE))).amount()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void an_amount_must_equal_the_total_of_the_lines() {
        var lines = List.of(line("tea", 2, 300));

        assertThat(valid(request("T-1", "w", "EUR", 600L, lines, null)).amount())
                .isEqualTo(600);
        assertThat(fields(request("T-1", "w", "EUR", 601L, lines, null).validate("m-1")))
                .containsExactly("amount");
    }

    @Test
    void equal_products_are_merged_in_the_order_of_their_first_appearance() {
        assertThat(valid(ordering(line("tea", 1, 300), line("cup", 1, 50), line("tea", 2, 300)))
                        .lines())
                .containsExactly(new OrderLine("tea", 3L, 300L), new OrderLine("cup", 1L, 50L));
    }

    @Test
    void one_product_may_have_several_prices() {
        Terms terms = valid(ordering(line("tea", 1, 300), line("tea", 1, 150), line("tea", 2, 300), line("tea", 1, 0)));

        assertThat(terms.lines())
                .containsExactly(
                        new OrderLine("tea", 3L, 300L), new OrderLine("tea", 1L, 150L), new OrderLine("tea", 1L, 0L));
        assertThat(terms.amount()).isEqualTo(1_050);
    }

    @Test
    void an_order_has_from_1_to_100_lines() {
        assertThat(fields(ordering().validate("m-1"))).containsExactly("lines");
        assertThat(valid(ordering(lines(100))).lines()).hasSize(100);
        assertThat(fields(ordering(lines(101)).validate("m-1"))).containsExactly("lines");
    }

    @ParameterizedTest
    @CsvSource({
        "https://shop.example/hook, true",
        "https://shop.example/bestätigt, true",
        "http://shop.example/hook, false",
        "https://u:p@shop.example/hook, false",
        "https://shop.example/hook#x, false",
        "https://shop.example:22/hook, false",
        "mailto:shop@shop.example, false",
        "/hook, false",
        "ftp://shop.example/hook, false",
        "https:hook, false",
        "'https://shop.example/a b', false",
        "'', false",
    })
    void a_notify_url_must_be_one_that_webhooks_can_go_to(String url, boolean valid) {
        var request = request("T-1", "w", "EUR", null, List.of(line("tea", 1, 1)), url);

        assertThat(fields(request.validate("m-1"))).isEqualTo(valid ? List.of() : List.of("notifyUrl"));
    }

    @Test
    void a_url_has_at_most_2048_characters() {
        String longest = "https://shop.example/" + "x".repeat(2_048 - "https://shop.example/".length());

        assertThat(fields(request("T-1", "w", "EUR", null, List.of(line("tea", 1, 1)), longest)
                        .validate("m-1")))
                .isEmpty();
        assertThat(fields(request("T-1", "w", "EUR", null, List.of(line("tea", 1, 1)), longest + "x")
                        .validate("m-1")))
                .containsExactly("notifyUrl");
    }

    @Test
    void a_request_over_kafka_is_read_like_one_over_http() {
        var event = new OrderRequested(
                "m-1", "T-1", "w", "EUR", 600L, List.of(new OrderLine("tea", 2L, 300L)), "https://shop.example");

        assertThat(OrderRequest.of(event))
                .isEqualTo(request("T-1", "w", "EUR", 600L, List.of(line("tea", 2, 300)), "https://shop.example"));
    }

    @Test
    void a_rejection_names_what_is_wrong_field_by_field() {
        var event = new OrderRequested("m-1", "T-1", "w", "???", null, List.of(new OrderLine("tea", 0L, 1L)), null);
        var violations = ((Invalid<Terms>) OrderRequest.of(event).validate("m-1")).violations();

        assertThat(OrderRequest.reject(event, violations).getDetail())
                .isEqualTo("currency must be an ISO 4217 currency code, such as EUR; "
                        + "lines[0].quantity must be from 1 to 1000000000");
    }

    @Test
    void a_rejection_shortens_long_numbers_and_never_names_another_order() {
        var event = new OrderRequested("m".repeat(65), "T".repeat(65), "w", "EUR", null, List.of(), null);
        var rejected = OrderRequest.reject(event, List.of(new Violation("outTradeNo", "is too long")));

        assertThat(rejected.getMerchantId()).hasSize(64);
        assertThat(rejected.getOutTradeNo()).hasSize(64);
        assertThat(fields(request(rejected.getOutTradeNo(), "w", "EUR", null, List.of(line("tea", 1, 1)), null)
                        .validate(rejected.getMerchantId())))
                .containsExactly("merchantId", "outTradeNo");
    }

    @Test
    void a_refund_is_refused_by_field_too() {
        assertThat(fields(new RefundRequest(null, null, null, null).validate())).containsExactly("refundNo", "amount");
        assertThat(fields(new RefundRequest(
                                "R\n1",
                                0L,
                                "x".repeat(501),
                                List.of(new RefundRequest.Line("", 1L), new RefundRequest.Line("tea", 0L)))
                        .validate()))
                .containsExactly("refundNo", "amount", "reason", "restock[0].sku", "restock[1].quantity");
    }

    @Test
    void units_of_one_product_come_back_in_one_line() {
        var twice = new RefundRequest(
                "R1",
                1L,
                null,
                List.of(
                        new RefundRequest.Line("tea", 1L),
                        new RefundRequest.Line("cup", 4L),
                        new RefundRequest.Line("tea", 2L)));

        assertThat(((Valid<RefundTerms>) twice.validate()).value().restock())
                .containsExactly(new RestockLine("cup", 4L), new RestockLine("tea", 3L));
    }

    private static OrderRequest ordering(OrderRequest.Line... lines) {
        return request("T-1", "w", "EUR", null, List.of(lines), null);
    }

    private static OrderRequest.Line line(@Nullable String sku, long quantity, long unitPrice) {
        return new OrderRequest.Line(sku, quantity, unitPrice, null, null);
    }

    private static OrderRequest.Line[] lines(int count) {
        return Stream.iterate(1, i -> i + 1)
                .limit(count)
                .map(i -> line("sku-" + i, 1, 1))
                .toArray(OrderRequest.Line[]::new);
    }

    private static Terms valid(OrderRequest request) {
        return ((Valid<Terms>) request.validate("m-1")).value();
    }

    private static List<String> fields(Validation<?> validation) {
        return switch (validation) {
            case Valid<?> v -> List.of();
            case Invalid<?> i -> i.violations().stream().map(Violation::field).toList();
        };
    }

    private static OrderRequest request(
            String number,
            String payer,
            String currency,
            Long amount,
            List<OrderRequest.Line> lines,
            String notifyUrl) {
        return new OrderRequest(number, payer, currency, amount, lines, notifyUrl, null, null, null);
    }
}
