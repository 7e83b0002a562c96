package dev.paysaga.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.reconciliation.Standing.Open;
import dev.paysaga.reconciliation.Standing.Reason;
import dev.paysaga.reconciliation.Standing.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StandingTest {

    private static final Instant NOW = Instant.parse("2026-12-01T12:00:00Z");
    private static final UUID ID = UUID.fromString("01990000-0000-7000-8000-000000000001");

    private final List<OrderEvent> events = new ArrayList<>();

    @Test
    void a_paid_order_is_settled() {
        Standing standing = of(order(OrderState.PAID));

        assertThat(standing.reason()).isEqualTo(Reason.SETTLED);
        assertThat(standing.sentence()).isEqualTo("Settled: the order is PAID.");
        assertThat(standing.awaited()).isEmpty();
    }

    @Test
    void a_service_that_has_not_handled_the_request_is_named() {
        published("order.events", "OrderPlaced", "order", 41, "inventory");
        published("inventory.events", "StockReserved", "inventory", 40, "order");

        Standing standing = of(order(OrderState.STOCK_RESERVED));

        assertThat(standing.reason()).isEqualTo(Reason.NOT_HANDLED);
        assertThat(standing.service()).isEqualTo("account");
        assertThat(standing.sentence())
                .isEqualTo("account has not handled StockReserved yet. It was published 40 s ago.");
    }

    @Test
    void an_event_that_waits_in_an_outbox_is_named_before_what_follows_from_it() {
        events.add(
                new OrderEvent(ID, "order.events", "OrderConfirmed", "order", NOW.minusSeconds(300), false, Map.of()));

        Standing standing = of(order(OrderState.CONFIRMED));

        assertThat(standing.reason()).isEqualTo(Reason.NOT_PUBLISHED);
        assertThat(standing.sentence())
                .isEqualTo("order stored OrderConfirmed 5 minutes ago, and its relay has not published it yet.");
    }

    @Test
    void a_service_that_handled_the_request_without_an_answer_is_named() {
        published("order.events", "OrderPlaced", "order", 10, "inventory");

        Standing standing = of(order(OrderState.CREATED));

        assertThat(standing.reason()).isEqualTo(Reason.NOT_ANSWERED);
        assertThat(standing.sentence())
                .isEqualTo("inventory handled OrderPlaced 10 s ago and has not published"
                        + " StockRejected or StockReserved yet.");
    }

    @Test
    void an_answer_that_order_has_not_handled_is_the_reason() {
        published("order.events", "OrderConfirmed", "order", 10, "inventory", "account");
        published("inventory.events", "StockCommitted", "inventory", 9, "order");
        published("account.events", "PaymentCaptured", "account", 8);

        Standing standing =
                of(new State(OrderState.CONFIRMED, true, false, false, false, 0, 0, false, false, false, false, false));

        assertThat(standing.reason()).isEqualTo(Reason.NOT_HANDLED);
        assertThat(standing.service()).isEqualTo("order");
    }

    @Test
    void a_parked_event_comes_first_and_a_work_order_next() {
        var parked = List.of(new Open(ID, "account", "the account is unknown"));
        var decisions = List.of(new Open(ID, "order", "nothing happened for 5 minutes"));

        assertThat(Standing.of(order(OrderState.CONFIRMED), events, parked, decisions, NOW))
                .satisfies(standing -> {
                    assertThat(standing.reason()).isEqualTo(Reason.PARKED);
                    assertThat(standing.subject()).isEqualTo(ID);
                    assertThat(standing.sentence())
                            .isEqualTo("account could not handle an event of this order: the account is unknown");
                });
        assertThat(Standing.of(order(OrderState.CONFIRMED), events, List.of(), decisions, NOW)
                        .reason())
                .isEqualTo(Reason.DECISION);
    }

    @Test
    void every_unsettled_state_waits_for_something() {
        for (int state : List.of(10, 20, 30, 50)) {
            assertThat(Standing.awaited(order(state)))
                    .as(OrderState.name(state))
                    .isNotEmpty();
        }
        assertThat(Standing.awaited(new State(
                        OrderState.REFUNDING, true, true, false, false, 1, 0, false, false, false, false, false)))
                .isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            20, false, StockReserved,    account, PROVIDER,    create the payment page
            20, true,  StockReserved,    account, PAYER,       to pay
            25, false, StockReserved,    account, MERCHANT,    capture or cancel
            27, false, CaptureRequested, account, PROVIDER,    capture the payment
            27, false, CaptureRequested, other,   NOT_HANDLED, account has not handled CaptureRequested
            50, false, OrderCanceled,    account, PROVIDER,    void or refund
            60, false, RefundRequested,  account, PROVIDER,    complete a refund
            60, false, PaymentBalanceChanged, order, PROVIDER, made in its dashboard
            """)
    void a_card_order_names_whom_it_waits_for(
            int state, boolean awaitsPayer, String request, String handledBy, Reason reason, String text) {
        published("order.events", request, "order", 10, handledBy);

        Standing standing =
                of(new State(state, false, false, true, false, 1, 0, true, awaitsPayer, false, false, false));

        assertThat(standing.reason()).isEqualTo(reason);
        assertThat(standing.sentence()).contains(text);
    }

    @ParameterizedTest
    @CsvSource({"22, can take days to decide.", "50, bounce is unlikely."})
    void a_processing_payment_is_explained_even_after_its_request_is_forgotten(int state, String text) {
        Standing standing =
                of(new State(state, false, false, state == 50, false, 0, 0, true, false, true, false, false));

        assertThat(standing.reason()).isEqualTo(Reason.PROVIDER);
        assertThat(standing.sentence()).startsWith("The payment ").endsWith(text);
    }

    private Standing of(State order) {
        return Standing.of(order, events, List.of(), List.of(), NOW);
    }

    private static State order(int state) {
        return new State(state, false, false, false, false, 0, 0, false, false, false, false, false);
    }

    private void published(String topic, String type, String service, int secondsAgo, String... handledBy) {
        Instant at = NOW.minusSeconds(secondsAgo);
        events.add(new OrderEvent(
                UUID.randomUUID(),
                topic,
                type,
                service,
                at,
                true,
                Stream.of(handledBy).collect(Collectors.toMap(consumer -> consumer, consumer -> at))));
    }
}
