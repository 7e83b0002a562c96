package dev.paysaga.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.events.PaymentVoided;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.StockCommitted;
import dev.paysaga.events.StockRejected;
import dev.paysaga.events.StockReleased;
import dev.paysaga.events.StockReserved;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testtools.OperationsContract;
import dev.paysaga.testtools.Scrape;
import dev.paysaga.wire.Operations.Decision.Action;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** What operators use, the metrics of orders, and events that are rejected, parked or skipped. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class OperationsIT extends OperationsContract {

    OperationsIT() {
        super(
                List.of("orders", "refunds", "order_events", "refund_events", "work_orders"),
                Set.of("StockRejected", "PaymentDeclined", "RefundCompleted"),
                List.of("ops.events EventParked", "ops.events WorkOrderOpened"));
    }

    @Autowired
    private OrderService service;

    @Autowired
    private WorkOrders workOrders;

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        TestServers.properties("order").forEach((name, value) -> registry.add(name, () -> value));
    }

    /** One order paid and partly refunded, one canceled. */
    @Override
    protected void history() throws Exception {
        process(requested("K-1"), requested("K-2"));
        UUID paid = orderId("K-1");
        UUID canceled = orderId("K-2");
        process(
                new StockReserved(paid, merchant, "w", "EUR", 600L, List.of(new OrderLine("tea", 2L, 300L))),
                new PaymentAuthorized(paid, merchant, "EUR", 600L),
                new StockCommitted(paid, merchant),
                new PaymentCaptured(paid, merchant, "EUR", 600L),
                new StockRejected(canceled, merchant, "OUT_OF_STOCK", "tea"),
                new StockReleased(canceled, merchant, "NOTHING_TO_UNDO", "ORDER_CANCELED"),
                new PaymentVoided(canceled, merchant, "REFUSED_IN_ADVANCE"));
        refund(paid);
        process(new RefundCompleted(paid, merchant, "R1", "EUR", 100L, List.of()));
    }

    @Override
    protected ConsumerRecord<byte[], byte[]> impossible(UUID key) {
        return received(new StockCommitted(key, merchant));
    }

    private OrderRequested requested(String outTradeNo) {
        return new OrderRequested(
                merchant, outTradeNo, "w", "EUR", null, List.of(new OrderLine("tea", 2L, 300L)), null);
    }

    private UUID orderId(String outTradeNo) {
        return jdbc.sql("select order_id from orders where merchant_id = ? and out_trade_no = ?")
                .params(merchant, outTradeNo)
                .query(UUID.class)
                .single();
    }

    private void refund(UUID order) throws Exception {
        var request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + "/v1/orders/" + order + "/refunds"))
                .header("Authorization", "Bearer " + TestTokens.token(merchant, "orders:write"))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .POST(HttpRequest.BodyPublishers.ofString("{\"refundNo\": \"R1\", \"amount\": 100}"))
                .build();
        assertThat(http.send(request, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(202);
    }

    @Test
    void the_metrics_of_orders_are_exported() throws Exception {
        history();

        Scrape scrape = Scrape.of(managementPort);

        assertThat(scrape.names("paysaga_"))
                .contains(
                        "paysaga_transitions_total",
                        "paysaga_saga_duration_seconds_bucket",
                        "paysaga_saga_in_flight",
                        "paysaga_saga_stuck");
        assertThat(scrape.values("paysaga_transitions_total", "aggregate")).containsExactly("order");
        assertThat(scrape.values("paysaga_transitions_total", "to")).contains("CONFIRMED", "PAID", "CANCELED");
        assertThat(scrape.values("paysaga_saga_in_flight", "state"))
                .containsExactlyInAnyOrder(
                        "CREATED",
                        "STOCK_RESERVED",
                        "PROCESSING",
                        "AUTHORIZED",
                        "CAPTURING",
                        "CONFIRMED",
                        "CANCELING",
                        "REFUNDING");
        assertThat(scrape.values("paysaga_saga_stuck", "state")).contains("CONFIRMED", "CANCELING", "REFUNDING");
        assertThat(scrape.values("paysaga_gauges_age_seconds", "gauges"))
                .containsExactlyInAnyOrder("orders", "work_orders");
    }

    /** The answer has the number in its payload, key and a header: three times this length exceeds the limit of Kafka. */
    @Test
    void a_request_with_a_very_long_number_is_rejected_with_a_short_one_and_blocks_nothing() {
        process(requested("9".repeat(400_000)));

        assertThat(jdbc.sql("select event_type || ' ' || aggregate_id from outbox where aggregate_id like ?")
                        .param(merchant + "/%")
                        .query(String.class)
                        .list())
                .containsExactly("OrderRejected " + merchant + "/" + "9".repeat(63) + "\uFFFD");
        awaitRelay();
    }

    @Test
    void a_request_whose_number_the_database_cannot_store_is_rejected_and_not_parked() {
        process(requested("K\0"));

        assertThat(jdbc.sql("select event_type || ' ' || aggregate_id from outbox where aggregate_id like ?")
                        .param(merchant + "/%")
                        .query(String.class)
                        .list())
                .containsExactly("OrderRejected " + merchant + "/K\uFFFD");
    }

    @Test
    void the_work_order_of_a_skipped_event_is_resolved_once_its_order_is_settled() throws Exception {
        UUID order = confirmed("S-1");
        UUID event = parked(order, new PaymentCaptured(order, merchant, "EUR", 1L));
        UUID work = workOrder(order);
        process(new StockCommitted(order, merchant));

        service.settleSkippedEvents();
        assertThat(answer(work)).as("the event waits").isEqualTo("OPEN null");
        assertThat(post("/v1/parked-events/" + event + "/skip", null)).startsWith("200");
        service.settleSkippedEvents();
        assertThat(answer(work)).as("the order is not paid").isEqualTo("OPEN null");

        process(new PaymentCaptured(order, merchant, "EUR", 600L));
        await().atMost(DEADLINE).untilAsserted(() -> assertThat(answer(work)).isEqualTo("RESOLVED SETTLED"));
        assertThat(jdbc.sql("select count(*) from outbox where aggregate_id = ? and event_type = 'WorkOrderResolved'")
                        .param(order.toString())
                        .query(Integer.class)
                        .single())
                .isEqualTo(1);
    }

    @Test
    void a_command_about_a_parked_event_is_checked_like_the_same_request_over_http() throws Exception {
        UUID order = confirmed("S-2");
        UUID event = parked(order, new PaymentCaptured(order, merchant, "EUR", 1L));
        UUID work = workOrder(order);
        String resolution = "{\"action\": \"WRITE_OFF\"}";
        assertThat(post("/v1/work-orders/" + work + "/resolution", resolution)).startsWith("409");

        UUID command =
                parked(order, new ResolveWorkOrder(work, order, merchant, "WRITE_OFF", null, null, "ops", null, null));
        assertThat(answer(work)).as("its event waits").isEqualTo("OPEN null");

        assertThat(post("/v1/parked-events/" + event + "/skip", null)).startsWith("200");
        assertThat(post("/v1/parked-events/" + command + "/redrive", null)).startsWith("200");
        assertThat(answer(work)).isEqualTo("RESOLVED WRITE_OFF");
    }

    static Stream<WorkOrderKind> kinds() {
        return Arrays.stream(WorkOrderKind.values())
                .filter(kind -> kind.service() == null || kind.service().equals("order"));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void a_work_order_takes_exactly_the_declared_actions(WorkOrderKind kind) throws Exception {
        UUID order = confirmed("W-1");
        for (Action action : Action.values()) {
            UUID id = newId();
            workOrders.open(WorkOrder.about(id, kind.name(), order, merchant, "why"));
            String posting =
                    action == Action.POST_TO_SUSPENSE ? ", 'side': 'PAYER', 'currency': 'EUR', 'amount': 1" : "";
            String body = ("{'action': '" + action + "'" + posting + "}").replace('\'', '"');
            // No event is parked here, so a redrive fits the kind but fails its precondition.
            String accepted = kind == WorkOrderKind.EVENT_PARKED && action == Action.RETRY ? "409" : "200";

            assertThat(send(port, "POST", "/v1/work-orders/" + id + "/resolution", body))
                    .as(action.name())
                    .startsWith(kind.actions().contains(action) ? accepted : "422");
        }
    }

    private UUID confirmed(String outTradeNo) {
        process(requested(outTradeNo));
        UUID order = orderId(outTradeNo);
        process(
                new StockReserved(order, merchant, "w", "EUR", 600L, List.of(new OrderLine("tea", 2L, 300L))),
                new PaymentAuthorized(order, merchant, "EUR", 600L));
        return order;
    }

    /** Sends an event that is parked, and returns the id of the parked event. */
    private UUID parked(UUID order, SpecificRecord event) {
        process(event);
        return jdbc.sql("select id from parked_events where key = ? and event_type like '%' || ? and status = 'PARKED'")
                .params(order.toString(), event.getSchema().getName())
                .query(UUID.class)
                .single();
    }

    private UUID workOrder(UUID order) {
        return jdbc.sql("select id from work_orders where aggregate_id = ? and kind = 'EVENT_PARKED'")
                .param(order)
                .query(UUID.class)
                .single();
    }

    private String answer(UUID workOrder) {
        return jdbc.sql("select status || ' ' || coalesce(action, 'null') from work_orders where id = ?")
                .param(workOrder)
                .query(String.class)
                .single();
    }

    private String post(String path, @Nullable String body) throws Exception {
        return send(port, "POST", path, body);
    }
}
