package dev.paysaga.order;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.management.ThreadMXBean;
import dev.paysaga.events.OrderRejected;
import dev.paysaga.events.Topics;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testtools.api.Mutations;
import dev.paysaga.wire.ConfluentWire;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;

/** Plain JSON in {@code order.requests}, without headers. */
class JsonOrdersIT extends OrderTestBase {

    @Autowired
    private InboxProcessor processor;

    @Autowired
    private ConfluentWire wire;

    @Autowired
    private JsonRequests decoder;

    private long offset = ThreadLocalRandom.current().nextLong(1L << 50);

    @Test
    void oversized_nested_and_odd_requests_are_read_or_refused_with_little_memory() {
        var random = new Random(7);
        var threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        for (int round = 0; round < 3_000; round++) {
            byte[] value = Mutations.of(withMerchant(TWO_TEAS), random).getBytes(StandardCharsets.UTF_8);
            long before = threads.getCurrentThreadAllocatedBytes();

            Throwable refusal = catchThrowable(() -> decoder.decode("order.requests", value));

            assertThat(threads.getCurrentThreadAllocatedBytes() - before)
                    .as("round %d", round)
                    .isLessThan(32 << 20);
            if (refusal != null) {
                assertThat(refusal)
                        .as("round %d", round)
                        .isExactlyInstanceOf(IllegalArgumentException.class)
                        .hasMessageStartingWith("neither Avro nor a JSON order: ");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "\uFEFF%s\r", " \n%s"})
    void an_order_is_placed_once_with_or_without_a_key(String shape) throws Exception {
        receive(null, shape.formatted(withMerchant(TWO_TEAS)));
        receive(merchant, withMerchant(TWO_TEAS));

        assertThat(published(idOf("T-1"))).containsExactly("OrderPlaced");
        assertThat(place()).as("the same order over HTTP").isEqualTo(idOf("T-1"));
        assertThat(rejections()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            300            | 3.00
            300            | 3e2
            300            | "300"
            300            | 99999999999999999999
            300            | null
            "EUR"          | "eur"
            "EUR"          | "EUR", "currency": "USD"
            "EUR"          | "EUR", "amount": 6
            "EUR"          | "EUR", "notifyUrl": "http://shop.example/own"
            "EUR"          | "EUR", "notifyUrl": "https://u:p@shop.example/own"
            "EUR"          | "EUR", "type": "sale"
            "currency"     | "curency"
            "T-1"          | ""
            "T-1"          | 1001
            "T-1"          | "T\\u0000\\ud800"
            "quantity": 2, | ''
            }]}            | },]}
            }]}            | }]} {}
            """)
    void an_invalid_order_is_rejected_as_over_http_and_can_be_corrected(String part, String mistake) throws Exception {
        String invalid = TWO_TEAS.replace(part, mistake);
        var overHttp = post("/v1/orders", invalid);

        receive(merchant, withMerchant(invalid));

        assertThat(problem(overHttp)).isEqualTo("400 invalid-request");
        assertThat(rejections())
                .extracting(rejected -> withoutPosition(rejected.getDetail() + "."))
                .containsExactly(withoutPosition(json(overHttp).get("detail").asString()));
        assertThat(exists("T-1")).isFalse();

        receive(merchant, withMerchant(TWO_TEAS));

        assertThat(exists("T-1")).isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"outTradeNo": "T-1"}    | merchantId is required | T-1
            {"merchantId": null}     | merchantId is required | "merchantId":null
            [{"merchantId": "acme"}] | must be one object     | W3sibWVy
            acme;T-1;EUR             | not well-formed JSON   | YWNtZTtU
            """)
    void a_record_without_a_merchant_is_parked_and_does_not_block_its_key(String value, String reason, String shown)
            throws Exception {
        receive(merchant, value);
        UUID parked = jdbc.sql("select id from parked_events where payload = ?")
                .param(value.getBytes(UTF_8))
                .query(UUID.class)
                .single();
        receive(merchant, withMerchant(TWO_TEAS));

        assertThat(exists("T-1")).isTrue();
        assertThat(send("GET", "/v1/parked-events/" + parked, null, TestTokens.operatorToken("ops"), Map.of())
                        .body())
                .contains(reason, merchant, shown);
    }

    @Test
    void a_basket_is_the_same_order_as_json_as_avro_and_over_http() throws Exception {
        String basket = CardOrdersIT.example(0);
        byte[] avro = wire.encode(
                Topics.ORDER_REQUESTS,
                decoder.decode(Topics.ORDER_REQUESTS, withMerchant(basket).getBytes(UTF_8)));

        receive(null, withMerchant(basket));

        assertThat(exists("T-2001")).isTrue();
        assertThat(poll(wire.decode(avro))).isEmpty();
        assertThat(post("/v1/orders", basket).statusCode()).isEqualTo(202);
    }

    private static String withoutPosition(String detail) {
        return detail.replaceAll("column \\d+", "");
    }

    private String withMerchant(String order) {
        return "{\"merchantId\": \"" + merchant + "\", " + order.substring(1);
    }

    private void receive(@Nullable String key, String value) {
        processor.process(List.of(new ConsumerRecord<>(
                Topics.ORDER_REQUESTS, 0, offset++, key == null ? null : key.getBytes(UTF_8), value.getBytes(UTF_8))));
    }

    private List<OrderRejected> rejections() {
        return jdbc.sql("select payload from outbox where aggregate_id like ?")
                .param(merchant + "/%")
                .query((row, n) -> (OrderRejected) wire.decode(row.getBytes(1)))
                .list();
    }
}
