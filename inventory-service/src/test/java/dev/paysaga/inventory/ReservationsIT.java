package dev.paysaga.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderPayment;
import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RestockLine;
import dev.paysaga.inventory.store.LockedStock;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testtools.SentStatements;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Polls of events on a real database, also concurrently. Each test has its own merchant. */
class ReservationsIT extends InventoryTestBase {

    @Autowired
    private InventoryParticipant participant;

    @Autowired
    private InventoryService inventory;

    @Autowired
    private TransactionTemplate transaction;

    @Autowired
    private JdbcClient jdbc;

    @LocalServerPort
    private int port;

    private final String merchant = "m-" + UUID.randomUUID();

    @BeforeEach
    void fillShelves() {
        receive("tea", 5);
        receive("cup", 5);
    }

    @Test
    void an_order_without_stocked_lines_changes_no_shelf() {
        UUID order = newOrder();

        assertThat(poll(placed(order, new OrderLine("tea", 9L, 100L, "SERVICE", null))))
                .containsExactly("StockReserved");
        assertThat(poll(new OrderConfirmed(order, merchant))).containsExactly("StockCommitted");
        assertThat(shelf("tea")).isEqualTo("5/0");
    }

    @Test
    void a_card_order_may_wait_longer_and_keeps_only_its_captured_units() {
        UUID order = newOrder();
        var card = new OrderPayment("CARD", "https://shop.example", "MANUAL", null);
        poll(new OrderPlaced(order, merchant, "T-1", "", "EUR", 200L, List.of(line("tea", 2)), card, null, null));

        openWorkOrders();
        assertThat(workOrders(order)).isEmpty();
        inventory.openWorkOrders(Duration.ofDays(1), Duration.ofSeconds(-1), 10_000);
        assertThat(workOrders(order)).hasSize(1);

        poll(new OrderConfirmed(order, merchant, List.of(line("tea", 1)), 100L));
        assertThat(shelf("tea")).isEqualTo("4/0");
        assertThatThrownBy(() -> poll(refunded(order, "R1", "tea", 2))).isInstanceOf(ImpossibleTransition.class);
    }

    @Test
    void a_wallet_order_takes_as_many_statements_as_in_release_0_2_0() {
        receive("tea", 1);
        SpecificRecord placed = orders(1, line("tea", 1))[0];

        assertThat(statements(placed)).isEqualTo(5);
        assertThat(statements(new OrderConfirmed(PaymentSaga.orderId(placed), merchant)))
                .isEqualTo(5);
    }

    @Test
    void an_overdue_reservation_gets_one_work_order_which_its_decision_resolves() {
        UUID committed = newOrder();
        UUID released = newOrder();
        poll(placed(committed, line("tea", 1)), placed(released, line("tea", 1)));

        assertThat(workOrders(committed)).isEmpty();
        openWorkOrders();
        openWorkOrders();
        assertThat(workOrders(committed)).containsExactly("RESERVATION_UNDECIDED OPEN");
        assertThat(workOrders(released)).containsExactly("RESERVATION_UNDECIDED OPEN");

        poll(new OrderConfirmed(committed, merchant), new OrderCanceled(released, merchant, "TIMED_OUT"));
        assertThat(workOrders(committed)).containsExactly("RESERVATION_UNDECIDED RESOLVED SETTLED");
        assertThat(workOrders(released)).containsExactly("RESERVATION_UNDECIDED RESOLVED SETTLED");
        assertThat(jdbc.sql("select event_type from outbox where aggregate_id = ? order by seq")
                        .param(committed.toString())
                        .query(String.class)
                        .list())
                .contains("WorkOrderOpened", "WorkOrderResolved");
        openWorkOrders();
        assertThat(workOrders(committed)).hasSize(1);
    }

    @Test
    void the_history_stores_the_type_of_the_event_behind_each_change() {
        UUID order = newOrder();
        poll(placed(order, line("tea", 1)), new OrderConfirmed(order, merchant));

        assertThat(jdbc.sql("select event_type from reservation_events where reservation_id = ? order by version")
                        .param(order)
                        .query(String.class)
                        .list())
                .containsExactly("OrderPlaced", "OrderConfirmed");
    }

    @Test
    void the_statement_sums_all_movements_of_each_shelf() {
        UUID order = newOrder();
        poll(placed(order, line("tea", 2)), placed(newOrder(), line("tea", 1)));
        poll(new OrderConfirmed(order, merchant));
        poll(refunded(order, "F1", "tea", 1));
        inventory.adjust(merchant, "A1", "tea", -2, "broken", "storekeeper");

        RestTestClient.bindToServer()
                .baseUrl("http://127.0.0.1:" + port)
                .build()
                .get()
                .uri("/v1/statement")
                .header("Authorization", "Bearer " + TestTokens.operatorToken("ops"))
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.shelves[?(@.merchantId == '" + merchant + "' && @.sku == 'tea')]")
                .isEqualTo(Map.of(
                        "merchantId", merchant,
                        "sku", "tea",
                        "shelf", true,
                        "onHand", 2,
                        "reserved", 1,
                        "received", 5,
                        "adjusted", -2,
                        "committed", 2,
                        "restocked", 1,
                        "reservedByReservations", 1))
                .jsonPath("$.receipts[?(@.merchantId == '" + merchant + "' && @.sku == 'tea')].quantity")
                .isEqualTo(5)
                .jsonPath("$.stockAdjustments[?(@.merchantId == '" + merchant + "')].actor")
                .isEqualTo("storekeeper")
                .jsonPath("$.reservations[?(@.orderId == '" + order + "')].lines[0].sku")
                .isEqualTo("tea")
                .jsonPath("$.restocks[?(@.orderId == '" + order + "')].refundNo")
                .isEqualTo("F1");
    }

    @Test
    void an_order_finds_a_product_that_an_earlier_release_stored_with_a_blank() {
        jdbc.sql("insert into shelves (merchant_id, sku, on_hand) values (?, 'tea ', 3)")
                .param(merchant)
                .update();
        UUID order = newOrder();

        poll(placed(order, line("tea ", 2), line("cup ", 1)));
        poll(new OrderConfirmed(order, merchant));
        poll(refunded(order, "F1", "tea ", 1));
        poll(refunded(order, "F2", "cup ", 1));

        assertThat(jdbc.sql("select sku || ':' || on_hand from shelves where merchant_id = ? order by sku")
                        .param(merchant)
                        .query(String.class)
                        .list())
                .containsExactly("cup:5", "tea:5", "tea :2");
    }

    @Test
    void an_order_is_reserved_committed_and_partly_restocked() {
        UUID order = newOrder();

        assertThat(poll(placed(order, line("tea", 2), line("cup", 1)))).containsExactly("StockReserved");
        assertThat(shelf("tea")).isEqualTo("5/2");
        assertThat(shelf("cup")).isEqualTo("5/1");

        assertThat(poll(new OrderConfirmed(order, merchant))).containsExactly("StockCommitted");
        assertThat(shelf("tea")).isEqualTo("3/0");

        assertThat(poll(refunded(order, "F1", "tea", 1))).containsExactly("StockRestocked");
        assertThat(poll(refunded(order, "F1", "tea", 1))).isEmpty();
        assertThat(shelf("tea")).isEqualTo("4/0");
        assertThat(shelf("cup")).isEqualTo("4/0");

        assertThat(history(order)).containsExactly("0>1 v1", "1>2 v2");
    }

    @Test
    void an_order_that_exceeds_the_stock_reserves_nothing() {
        UUID order = newOrder();

        assertThat(poll(placed(order, line("tea", 2), line("cup", 6)))).containsExactly("StockRejected");
        assertThat(poll(placed(order, line("tea", 2), line("cup", 6)))).containsExactly("StockRejected");

        assertThat(shelf("tea")).isEqualTo("5/0");
        assertThat(state(order)).isEqualTo(4);
        assertThat(history(order)).containsExactly("0>4 v1");
    }

    @Test
    void a_declined_payment_releases_the_units_and_a_later_cancellation_is_answered() {
        UUID order = newOrder();
        poll(placed(order, line("tea", 2)));

        assertThat(poll(new PaymentDeclined(order, merchant, "INSUFFICIENT_FUNDS")))
                .containsExactly("StockReleased");
        assertThat(poll(new OrderCanceled(order, merchant, "INSUFFICIENT_FUNDS")))
                .containsExactly("StockReleased");

        assertThat(shelf("tea")).isEqualTo("5/0");
    }

    @Test
    void a_whole_saga_in_one_poll_is_decided_in_its_order() {
        UUID order = newOrder();

        assertThat(poll(
                        placed(order, line("tea", 2)),
                        new OrderConfirmed(order, merchant),
                        refunded(order, "F1", "tea", 1),
                        refunded(order, "F1", "tea", 1),
                        refunded(order, "F2", "tea", 1)))
                .containsExactly("StockReserved", "StockCommitted", "StockRestocked", "StockRestocked");

        assertThat(shelf("tea")).isEqualTo("5/0");
        assertThat(history(order)).containsExactly("0>1 v1", "1>2 v2");
    }

    @Test
    void an_impossible_event_stores_nothing() {
        UUID order = newOrder();

        assertThatThrownBy(() -> poll(new OrderConfirmed(order, merchant))).isInstanceOf(ImpossibleTransition.class);

        assertThat(jdbc.sql("select count(*) from reservations where order_id = ?")
                        .param(order)
                        .query(Long.class)
                        .single())
                .isZero();
    }

    @Test
    void another_merchants_product_is_unknown() {
        receive("m-other", "vase", 5);

        assertThat(poll(placed(newOrder(), line("vase", 1)))).containsExactly("StockRejected");

        assertThat(shelf("m-other", "vase")).isEqualTo("5/0");
    }

    @RepeatedTest(10)
    void of_two_orders_for_the_last_unit_exactly_one_is_reserved() throws Exception {
        receive("rare", 1);

        List<List<String>> announced = atOnce(
                () -> poll(placed(newOrder(), line("rare", 1))), () -> poll(placed(newOrder(), line("rare", 1))));

        assertThat(announced).containsExactlyInAnyOrder(List.of("StockReserved"), List.of("StockRejected"));
        assertThat(shelf("rare")).isEqualTo("1/1");
    }

    @RepeatedTest(10)
    void an_order_placed_and_canceled_at_once_ends_without_stock() throws Exception {
        UUID order = newOrder();

        atOnce(
                () -> poll(placed(order, line("tea", 2))),
                () -> poll(new OrderCanceled(order, merchant, "CANCELED_BY_MERCHANT")));

        assertThat(state(order)).isIn(3, 5);
        assertThat(shelf("tea")).isEqualTo("5/0");
    }

    @RepeatedTest(10)
    void two_cancellations_at_once_of_an_unseen_order_make_one_fence() throws Exception {
        UUID order = newOrder();

        List<List<String>> announced = atOnce(
                () -> poll(new OrderCanceled(order, merchant, "TIMED_OUT")),
                () -> poll(new OrderCanceled(order, merchant, "TIMED_OUT")));

        assertThat(announced).containsExactly(List.of("StockReleased"), List.of("StockReleased"));
        assertThat(history(order)).containsExactly("0>5 v1");
        assertThat(poll(placed(order, line("tea", 2)))).containsExactly("StockRejected");
    }

    @Test
    void storing_a_reservation_that_a_concurrent_transaction_has_stored_fails() {
        UUID order = newOrder();
        var placed = List.of(received(placed(order, line("tea", 2))));

        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    LockedStock before = participant.load(placed);
                    inOtherTransaction(() -> once(new OrderCanceled(order, merchant, "TIMED_OUT")));
                    participant.react(placed.getFirst(), before);
                    participant.save(before);
                }))
                .isInstanceOf(OptimisticLockingFailureException.class);

        assertThat(state(order)).isEqualTo(5);
        assertThat(shelf("tea")).isEqualTo("5/0");
    }

    @RepeatedTest(5)
    void orders_that_name_the_same_products_in_opposite_order_do_not_block_each_other() throws Exception {
        receive("tea", 1000);
        receive("cup", 1000);
        SpecificRecord[] forth = orders(50, line("tea", 1), line("cup", 1));
        SpecificRecord[] back = orders(50, line("cup", 1), line("tea", 1));

        atOnce(() -> once(forth), () -> once(back));

        assertThat(shelf("tea")).isEqualTo("1005/100");
        assertThat(shelf("cup")).isEqualTo("1005/100");
    }

    @Test
    void the_number_of_statements_does_not_depend_on_the_number_of_events() {
        receive("tea", 1000);

        assertThat(statements(orders(1, line("tea", 1)))).isEqualTo(statements(orders(200, line("tea", 1))));
    }

    @Test
    void other_events_of_the_same_topic_are_ignored() {
        assertThat(participant.concerns(new OrderPaid(newOrder(), merchant, "T-1", "EUR", 1L, null)))
                .isFalse();
        assertThat(participant.concerns(new OrderConfirmed(newOrder(), merchant)))
                .isTrue();
    }

    /** Makes every reservation overdue. */
    private void openWorkOrders() {
        inventory.openWorkOrders(Duration.ofSeconds(-1), Duration.ofDays(31), 10_000);
    }

    private List<String> workOrders(UUID order) {
        return jdbc.sql("select concat_ws(' ', kind, status, action) from work_orders where aggregate_id = ?")
                .param(order)
                .query(String.class)
                .list();
    }

    /** Handles the events like the starter: in one transaction, which is repeated after a concurrent change. */
    private List<String> poll(SpecificRecord... events) {
        while (true) {
            try {
                return once(events);
            } catch (OptimisticLockingFailureException e) {
                // The reservation is stored now and can be locked.
            }
        }
    }

    private List<String> once(SpecificRecord... events) {
        return poll(participant, events);
    }

    private List<String> poll(InventoryParticipant handler, SpecificRecord... events) {
        List<ReceivedEvent> received =
                Stream.of(events).map(ReservationsIT::received).toList();
        return transaction.execute(status -> {
            LockedStock stock = handler.load(received);
            var announced = new ArrayList<String>();
            received.forEach(event -> handler.react(event, stock)
                    .forEach(answer -> announced.add(answer.getSchema().getName())));
            handler.save(stock);
            return announced;
        });
    }

    private int statements(SpecificRecord... events) {
        return SentStatements.count(transaction, () -> poll(events));
    }

    private static void inOtherTransaction(Runnable work) {
        try (var thread = Executors.newSingleThreadExecutor()) {
            thread.submit(work).get();
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @SafeVarargs
    @SuppressWarnings("varargs") // only read
    private static <T> List<T> atOnce(Callable<T>... calls) throws Exception {
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var results = new ArrayList<T>();
            for (var result : threads.invokeAll(List.of(calls))) {
                results.add(result.get());
            }
            return results;
        }
    }

    private void receive(String sku, long quantity) {
        receive(merchant, sku, quantity);
    }

    private void receive(String owner, String sku, long quantity) {
        inventory.receive(owner, UUID.randomUUID().toString(), sku, quantity, "test");
    }

    private String shelf(String sku) {
        return shelf(merchant, sku);
    }

    private String shelf(String owner, String sku) {
        return jdbc.sql("select on_hand || '/' || reserved from shelves where merchant_id = ? and sku = ?")
                .params(owner, sku)
                .query(String.class)
                .single();
    }

    private int state(UUID order) {
        return jdbc.sql("select state from reservations where order_id = ?")
                .param(order)
                .query(Integer.class)
                .single();
    }

    private List<String> history(UUID order) {
        return jdbc.sql("select from_state || '>' || to_state || ' v' || version from reservation_events"
                        + " where reservation_id = ? order by version")
                .param(order)
                .query(String.class)
                .list();
    }

    private SpecificRecord[] orders(int count, OrderLine... lines) {
        return IntStream.range(0, count)
                .mapToObj(i -> placed(newOrder(), lines))
                .toArray(SpecificRecord[]::new);
    }

    private OrderPlaced placed(UUID order, OrderLine... lines) {
        return new OrderPlaced(order, merchant, "T-" + order, "wallet-1", "EUR", 100L, List.of(lines));
    }

    private RefundCompleted refunded(UUID order, String refundNo, String sku, long quantity) {
        return new RefundCompleted(order, merchant, refundNo, "EUR", 100L, List.of(new RestockLine(sku, quantity)));
    }

    private static OrderLine line(String sku, long quantity) {
        return new OrderLine(sku, quantity, 100L);
    }

    private static UUID newOrder() {
        return EventIds.next(System.currentTimeMillis());
    }

    private static ReceivedEvent received(SpecificRecord event) {
        return new ReceivedEvent(EventIds.next(System.currentTimeMillis()), event, "topic", "key", null);
    }
}
