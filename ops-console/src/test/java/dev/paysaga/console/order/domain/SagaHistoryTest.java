package dev.paysaga.console.order.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.order.domain.SagaHistory.Call;
import dev.paysaga.console.order.domain.SagaHistory.Parked;
import dev.paysaga.reconciliation.OrderEvent;
import dev.paysaga.reconciliation.Standing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SagaHistoryTest {

    private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
    private static final int STOCK_RESERVED = 20;
    private static final int AUTHORIZED = 25;
    private static final int PAID = 40;
    private static final int REFUNDING = 60;

    private final List<OrderEvent> events = new ArrayList<>();
    private final List<Call> calls = new ArrayList<>();
    private final Map<UUID, Integer> redeliveries = new HashMap<>();

    private Set<Parked> parked = Set.of();
    private Set<String> unavailable = Set.of();
    private Instant now = START.plusSeconds(60);

    @Test
    void a_request_to_a_killed_service_and_its_response_are_awaited() {
        event("order.events", "OrderPlaced", "inventory");
        event("inventory.events", "StockReserved", "order");
        unavailable = Set.of("account");

        assertThat(steps(STOCK_RESERVED))
                .containsExactly(
                        "EVENT OrderPlaced ORDER > INVENTORY HANDLED",
                        "EVENT StockReserved INVENTORY > ORDER HANDLED, ACCOUNT AWAITED",
                        "EVENT PaymentAuthorized ACCOUNT > ORDER AWAITED (or PaymentDeclined)");
    }

    @Test
    void a_published_response_is_not_drawn_a_second_time() {
        event("inventory.events", "StockReserved", "order", "account");
        UUID authorized = event("account.events", "PaymentAuthorized");
        parked = Set.of(new Parked(authorized, "order"));

        assertThat(steps(STOCK_RESERVED)).hasSize(2).endsWith("EVENT PaymentAuthorized ACCOUNT > ORDER PARKED");
    }

    @Test
    void without_an_inbox_earlier_deliveries_are_unknown_and_not_awaited() {
        event("order.events", "OrderConfirmed", "inventory");
        unavailable = Set.of("account");
        String expected = "EVENT OrderConfirmed ORDER > INVENTORY HANDLED, ACCOUNT UNKNOWN";
        assertThat(steps(PAID)).containsExactly(expected);

        unavailable = Set.of();
        now = START.plus(Duration.ofDays(20));
        assertThat(steps(PAID)).containsExactly(expected);
    }

    @Test
    void compensations_redeliveries_and_provider_calls_are_marked_and_sorted_by_time() {
        redeliveries.put(event("order.compensations", "RefundRequested", "account"), 1);
        calls.add(new Call("Refund", START.plusSeconds(5), 3, true, 500));
        calls.add(new Call("Capture", START.minusSeconds(5), 1, false, 200));

        assertThat(steps(REFUNDING))
                .containsExactly(
                        "CALL Capture ACCOUNT > PROVIDER HANDLED (HTTP 200)",
                        "COMPENSATION RefundRequested ORDER > ACCOUNT HANDLED (delivered 2 times)",
                        "CALL Refund ACCOUNT > PROVIDER AWAITED (sent 3 times, HTTP 500)",
                        "COMPENSATION RefundCompleted ACCOUNT > ORDER AWAITED (or RefundFailed, RefundSuspended)");
    }

    @Test
    void an_authorized_order_awaits_the_merchant() {
        assertThat(steps(AUTHORIZED))
                .containsExactly("EVENT CaptureRequested ORDER > ACCOUNT AWAITED (or OrderCanceled)");
    }

    private UUID event(String topic, String type, String... handledBy) {
        UUID id = UUID.randomUUID();
        Instant at = START.plusSeconds(events.size());
        Map<String, Instant> handled = Stream.of(handledBy).collect(Collectors.toMap(name -> name, name -> at));
        events.add(new OrderEvent(id, topic, type, topic.substring(0, topic.indexOf('.')), at, true, handled));
        return id;
    }

    private List<String> steps(int state) {
        var order = new Standing.State(
                state, false, false, false, false, state == REFUNDING ? 1 : 0, 0, false, false, false, false, false);
        Standing standing = Standing.of(order, events, List.of(), List.of(), now);
        return new SagaHistory(events, calls, redeliveries, parked, unavailable, standing)
                .steps(now).stream()
                        .map(step -> step.kind() + " " + step.label() + " " + step.from() + " > "
                                + step.arrows().stream()
                                        .map(arrow -> arrow.to() + " " + arrow.delivery())
                                        .collect(Collectors.joining(", "))
                                + (step.note().isEmpty() ? "" : " (" + step.note() + ")"))
                        .toList();
    }
}
