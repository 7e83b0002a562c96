package dev.paysaga.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RestockLine;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.testtools.OperationsContract;
import dev.paysaga.testtools.Scrape;
import dev.paysaga.wire.Operations.Decision.Action;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** What operators use, and the metrics of reservations. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT)
class OperationsIT extends OperationsContract {

    OperationsIT() {
        super(
                List.of("shelves", "stock_receipts", "reservations", "restocks", "reservation_events", "work_orders"),
                Set.of("StockRejected", "PaymentDeclined", "RefundCompleted"),
                List.of("ops.events EventParked", "ops.events WorkOrderOpened"));
    }

    @Autowired
    private InventoryService inventory;

    @Autowired
    private WorkOrders workOrders;

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        TestServers.properties("inventory").forEach((name, value) -> registry.add(name, () -> value));
    }

    /** One order paid and restocked, one declined, one canceled, one canceled before it was seen, one short. */
    @Override
    protected void history() {
        inventory.receive(merchant, "R1", "tea", 20, "test");
        UUID paid = newId();
        UUID declined = newId();
        UUID canceled = newId();
        UUID fenced = newId();
        UUID rejected = newId();
        process(
                placed(paid, 2),
                new OrderConfirmed(paid, merchant),
                new RefundCompleted(paid, merchant, "F1", "EUR", 100L, List.of(new RestockLine("tea", 1L))),
                placed(declined, 3),
                new PaymentDeclined(declined, merchant, "INSUFFICIENT_FUNDS"),
                new OrderCanceled(declined, merchant, "INSUFFICIENT_FUNDS"),
                placed(canceled, 4),
                new OrderCanceled(canceled, merchant, "TIMED_OUT"),
                new OrderCanceled(fenced, merchant, "TIMED_OUT"),
                placed(fenced, 5),
                placed(rejected, 99),
                new OrderCanceled(rejected, merchant, "OUT_OF_STOCK"));
    }

    @Override
    protected ConsumerRecord<byte[], byte[]> impossible(UUID key) {
        return received(new OrderConfirmed(key, merchant));
    }

    private OrderPlaced placed(UUID order, long teas) {
        return new OrderPlaced(
                order, merchant, "T-" + order, "w", "EUR", teas * 100, List.of(new OrderLine("tea", teas, 100L)));
    }

    @Test
    void the_job_adds_up_the_changes_of_stock_and_the_age_of_its_check_is_exported() throws Exception {
        history();

        await().atMost(DEADLINE)
                .until(() -> jdbc.sql("select in_use > 0 and not exists (select from stock_moves) from stock_check")
                        .query(Boolean.class)
                        .single());

        for (String section : List.of("shelves", "shelvesFromHistory")) {
            assertThat(send(port, "GET", "/v1/statement?sections=" + section, null))
                    .contains(("'%s','sku':'tea','shelf':true,'onHand':19,'reserved':0,'received':20,'adjusted':0,"
                                    + "'committed':2,'restocked':1,'reservedByReservations':0")
                            .formatted(merchant)
                            .replace('\'', '"'));
        }
        assertThat(Scrape.of(managementPort).names("paysaga_")).contains("paysaga_sums_check_age_seconds");
    }

    @Test
    void the_metrics_of_reservations_are_exported() throws Exception {
        history();

        Scrape scrape = Scrape.of(managementPort);

        assertThat(scrape.values("paysaga_transitions_total", "aggregate")).containsExactly("reservation");
        assertThat(scrape.values("paysaga_compensations_total", "step"))
                .containsExactlyInAnyOrder("release", "restock");
        assertThat(scrape.values("paysaga_compensations_total", "outcome")).contains("done");
    }

    /** Includes the starter's kinds. */
    static Stream<WorkOrderKind> kinds() {
        return Arrays.stream(WorkOrderKind.values())
                .filter(kind -> kind.service() == null || kind.service().equals("inventory"));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void a_work_order_takes_exactly_the_declared_actions(WorkOrderKind kind) throws Exception {
        for (Action action : Action.values()) {
            UUID id = newId();
            workOrders.open(WorkOrder.about(id, kind.name(), newId(), merchant, "why"));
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
}
