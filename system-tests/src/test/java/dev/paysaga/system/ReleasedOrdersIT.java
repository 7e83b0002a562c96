package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.sandbox.TestCard;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * The current services continue the orders of release 0.5.0, on its databases, topics and sandbox: see its README under {@code
 * src/test/resources/data}. {@link ReleasedDataIT} reads the same rows unchanged.
 *
 * <p>The consumer groups start after all recorded events. So an unfinished order continues only if its service resumes at the position
 * that the release stored in the database.
 */
@Tag("rules")
final class ReleasedOrdersIT extends ContinuedRelease {

    ReleasedOrdersIT() {
        super("0.5.0");
    }

    /** Runs first, because other tests change these orders. Each was paid with 1000. */
    @Order(1)
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            refund-owed              | 0    | 300   | REFUND_OWED 300
            refund-refused           | 0    | 600   | REFUND_OWED 600
            refund-failed-twice      | 0    | 300   | REFUND_OWED 300
            refund-two-failed        | 0    | 500   | REFUND_OWED 500
            refund-retried-in-part   | 100  | 200   | REFUND_OWED 200
            refund-retried           | 300  | 0     | ''
            refund-then-larger       | 500  | 0     | ''
            refund-by-staff          | 300  | 0     | ''
            refund-by-both           | 600  | 0     | ''
            refund-in-dashboard      | 300  | 0     | ''
            refund-overtaken         | 400  | 0     | ''
            refund-paid-elsewhere    | 300  | 0     | ''
            refund-waived            | 0    | 0     | ''
            ideal-canceled           | 0    | 1000  | REFUND_SUSPENDED 1000
            card-charged-back        | 1000 | -1000 | CHARGED_BACK 1000
            debit-repaid-twice       | 1300 | -1000 | REPAID_TWICE 1000
            """)
    void an_inquiry_changes_neither_the_balance_nor_the_work_order(
            String number, long returned, long owed, String workOrder) throws Exception {
        inquire(number);

        assertThat(balance(number)).isEqualTo(balance(returned, owed));
        assertThat(debt(number)).isEqualTo(workOrder);
        assertThat(openWorkOrders(number))
                .map(open -> open.path("id").asString())
                .containsExactlyInAnyOrderElementsOf(recorded("account", "work_orders")
                        .where("aggregate_id", id(number))
                        .where("status", "OPEN")
                        .column("id"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"refund-retry-pending", "refund-dashboard-pending"})
    void a_pending_replacement_of_a_failed_refund_completes_and_nothing_is_owed(String number) throws Exception {
        inquire(number);

        awaitBalance(number, 300, 0, "");
        awaitStatus(number, "PARTIALLY_REFUNDED");
        assertThat(refundedByProvider(number)).isEqualTo(300);
    }

    /** Each retry is of R-1, and unstated, as a program for that release sends it. */
    @ParameterizedTest
    @CsvSource({"refund-owed, 300, 300, 0", "refund-retried-in-part, 200, 300, 0", "refund-two-failed, 300, 300, 200"})
    void an_unstated_retry_is_paid_and_staff_confirm_it(String number, long amount, long returned, long owed)
            throws Exception {
        assertThat(refund(number, "\"amount\": " + amount).statusCode()).isEqualTo(202);
        eventually(() -> assertThat(debt(number)).isEqualTo("REFUND_UNCLEAR " + amount));

        resolve(number, "{\"action\": \"RETRY\", \"refundNo\": \"R-1\"}");

        awaitBalance(number, returned, owed, owed == 0 ? "" : "REFUND_OWED " + owed);
        assertThat(refundedByProvider(number)).isEqualTo(returned);
    }

    @Test
    void a_second_item_leaves_the_debt_and_a_stated_retry_pays_it() throws Exception {
        String number = "refund-owed-2";

        assertThat(refund(number, "\"amount\": 400, \"replaces\": {}").statusCode())
                .isEqualTo(202);
        awaitBalance(number, 400, 300, "REFUND_OWED 300");
        assertThat(refund(number, "\"amount\": 300, \"replaces\": {\"R-1\": 300}")
                        .statusCode())
                .isEqualTo(202);

        awaitBalance(number, 700, 0, "");
    }

    @Test
    void a_retry_after_a_write_off_is_not_sent() throws Exception {
        assertThat(refund("refund-waived", "\"amount\": 300").statusCode()).isEqualTo(202);

        awaitBalance("refund-waived", 0, 300, "REFUND_UNCLEAR 300");
        resolve("refund-waived", "{\"action\": \"RETRY\"}");
        awaitBalance("refund-waived", 0, 0, "");
        assertThat(refundedByProvider("refund-waived")).isZero();
    }

    @ParameterizedTest
    @CsvSource({"refund-failed-twice, PAY_OUT, 300", "refund-refused, WRITE_OFF, 0", "ideal-canceled, PAY_OUT, 1000"})
    void staff_can_end_an_open_debt(String number, String action, long returned) throws Exception {
        resolve(number, "{\"action\": \"" + action + "\"}");

        awaitBalance(number, returned, 0, "");
        assertThat(refundedByProvider(number)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"refund-retried", "refund-by-staff", "refund-in-dashboard"})
    void the_debt_returns_if_the_replacement_fails_too(String number) throws Exception {
        provider.failRefund(page(number));

        awaitBalance(number, 0, 300, "REFUND_OWED 300");
    }

    @Test
    void after_a_payment_elsewhere_a_retry_is_refused_and_a_further_refund_is_paid() throws Exception {
        String number = "refund-paid-elsewhere";

        assertThat(refund(number, "\"amount\": 300").statusCode()).isEqualTo(409);
        assertThat(refund(number, "\"amount\": 200, \"alreadyReturned\": 300").statusCode())
                .isEqualTo(202);

        awaitBalance(number, 300, 200, "REFUND_UNCLEAR 200");
        resolve(number, "{\"action\": \"RETURN\"}");
        awaitBalance(number, 500, 0, "");
        assertThat(refundedByProvider(number)).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({
        "acme-05, PARTIALLY_REFUNDED,",
        "acme-06, PAID,",
        "acme-07, PAID,",
        "acme-08, CANCELED, CANCELED_BY_MERCHANT",
        "acme-09, PAID,",
        "basket-wallet-1, CANCELED, REPLACED",
        "basket-wallet-2, PAID,",
        "basket-queued-2, CANCELED, REPLACED",
        "basket-late-1, PAID,",
        "basket-late-2, CANCELED, ALREADY_PAID"
    })
    void an_unfinished_order_finishes(String number, String status, String reason) throws Exception {
        awaitStatus(number, status);

        assertThat(order(number).path("reason").stringValue(null)).isEqualTo(reason);
    }

    @Test
    void a_queued_order_gets_its_page_once_the_replaced_page_is_closed() throws Exception {
        eventually(() ->
                assertThat(order("basket-queued-3").hasNonNull("nextAction")).isTrue());

        assertThat(order("basket-queued-1").path("status").asString()).isEqualTo("CANCELED");
        assertThat(provider.pay(page("basket-queued-1"), TestCard.PAYS)).isFalse();
        assertThat(provider.pay(page("basket-queued-3"), TestCard.PAYS)).isTrue();
        awaitStatus("basket-queued-3", "PAID");
    }

    @Test
    void a_paid_reference_stays_taken() throws Exception {
        String placed = json(post("order", "/v1/orders", merchant(), """
                {"outTradeNo": "basket-paid-4", "reference": "B-paid", "payerAccountId": "wallet-1", "currency": "EUR", "amount": 300}
                """))
                .path("orderId")
                .asString();

        JsonNode order = get("order", "/v1/orders/" + placed, merchant());

        assertThat(order.path("reason").asString()).isEqualTo("ALREADY_PAID");
        assertThat(order.path("paidOrderId").asString()).isEqualTo(id("basket-paid-2"));
    }

    /** Runs last, so that it also covers the events of the other tests. */
    @Order(Integer.MAX_VALUE)
    @ParameterizedTest
    @FieldSource("SERVICES")
    void a_service_reads_exactly_the_events_after_its_stored_positions_and_parks_none(String service) throws Exception {
        long unread = topics.eventsAfter(recorded(service, "lane_positions"));
        MeterRegistry meters = services.running().get(service).getBean(MeterRegistry.class);

        eventually(() -> assertThat(meters.get("paysaga.lane.read.again").counters().stream()
                        .mapToDouble(Counter::count)
                        .sum())
                .isEqualTo(unread));
        assertThat(get(service, "/v1/parked-events", operator()).path("parkedEvents"))
                .hasSameSizeAs(recorded(service, "parked_events").rows());
    }
}
