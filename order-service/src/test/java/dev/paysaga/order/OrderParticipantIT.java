package dev.paysaga.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentCaptured;
import dev.paysaga.events.PaymentVoided;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.StockCommitted;
import dev.paysaga.events.StockRejected;
import dev.paysaga.events.StockReleased;
import dev.paysaga.order.domain.Reactions;
import dev.paysaga.order.store.LockedOrders;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.state.Cause;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.springframework.dao.OptimisticLockingFailureException;

/** Polls of events, as the inbox hands them to the participant. */
class OrderParticipantIT extends OrderTestBase {

    @Test
    void events_of_one_order_in_one_poll_are_applied_in_their_order() throws Exception {
        UUID id = place();

        assertThat(poll(
                        reserved(id),
                        new PaymentAuthorized(id, merchant, "EUR", 600L),
                        new StockCommitted(id, merchant),
                        new PaymentCaptured(id, merchant, "EUR", 600L)))
                .containsExactly("OrderConfirmed", "OrderPaid");

        assertThat(state(id)).isEqualTo(40);
        assertThat(history(id))
                .containsExactly(
                        "UNSEEN>CREATED v1",
                        "CREATED>STOCK_RESERVED v2",
                        "STOCK_RESERVED>CONFIRMED v3",
                        "CONFIRMED>CONFIRMED v4",
                        "CONFIRMED>PAID v5");
        assertThat(deadline(id)).isNull();
    }

    @Test
    void each_order_in_a_poll_is_decided_on_its_own() throws Exception {
        UUID paid = place("T-1");
        UUID refused = place("T-2");
        UUID waiting = place("T-3");

        assertThat(poll(
                        reserved(paid),
                        new StockRejected(refused, merchant, "OUT_OF_STOCK", "tea"),
                        new PaymentAuthorized(paid, merchant, "EUR", 600L),
                        reserved(waiting)))
                .containsExactly("OrderCanceled", "OrderConfirmed");

        assertThat(List.of(state(paid), state(refused), state(waiting))).containsExactly(30, 50, 20);
    }

    @Test
    void a_decision_about_an_old_version_is_not_stored() throws Exception {
        UUID id = place();
        LockedOrders old = transaction.execute(status -> store.lock(id));
        old.record(
                EventIds.next(System.currentTimeMillis()),
                Cause.of("Overdue", Actor.job("test")),
                Reactions.timeOut(old.find(id).orElseThrow()));

        poll(new PaymentAuthorized(id, merchant, "EUR", 600L));

        assertThatThrownBy(() -> transaction.executeWithoutResult(
                        status -> store.roundTrip().write(trip -> store.save(old, trip))))
                .isInstanceOf(OptimisticLockingFailureException.class);
        assertThat(state(id)).isEqualTo(30);
    }

    @Test
    void an_event_of_an_unknown_order_is_impossible() {
        assertThatThrownBy(() -> poll(reserved(EventIds.next(System.currentTimeMillis()))))
                .isInstanceOf(ImpossibleTransition.class);
    }

    @Test
    void repeated_requests_over_kafka_place_one_order() {
        var request = requested("K-1", 2);

        assertThat(poll(request, request)).isEmpty();
        assertThat(poll(request)).isEmpty();

        UUID id = idOf("K-1");
        assertThat(published(id)).containsExactly("OrderPlaced");
        assertThat(outboxIds(id)).containsExactly(EventIds.derive(id, "order", "OrderPlaced", 0));
        assertThat(history(id)).containsExactly("UNSEEN>CREATED v1");
    }

    @Test
    void an_invalid_or_conflicting_request_over_kafka_is_rejected() {
        poll(requested("K-1", 2));

        assertThat(poll(requested("K-1", 3))).containsExactly("OrderRejected OUT_TRADE_NO_CONFLICT");
        assertThat(poll(requested("K-1", 3))).containsExactly("OrderRejected OUT_TRADE_NO_CONFLICT");
        assertThat(poll(requested("K-2", 0))).containsExactly("OrderRejected INVALID_REQUEST");
        assertThat(poll(requested("K\0", 1))).containsExactly("OrderRejected INVALID_REQUEST");
        assertThat(poll(requested("K-3", 1), requested("K-3", 2)))
                .containsExactly("OrderRejected OUT_TRADE_NO_CONFLICT");
    }

    @Test
    void requests_over_http_and_kafka_share_their_numbers() throws Exception {
        UUID id = place();

        assertThat(poll(requested("T-1", 2))).isEmpty();
        assertThat(poll(requested("T-1 ", 2))).isEmpty();
        assertThat(poll(requested("T-1", 1))).containsExactly("OrderRejected OUT_TRADE_NO_CONFLICT");
        assertThat(poll(requested("T-1 ", 1))).containsExactly("OrderRejected OUT_TRADE_NO_CONFLICT");
        assertThat(published(id)).containsExactly("OrderPlaced");
    }

    @Test
    void of_a_confirmation_and_a_cancellation_at_once_one_wins_as_a_whole() throws Exception {
        for (int round = 0; round < 10; round++) {
            UUID id = place("R-" + round);
            var sides = List.<Callable<Integer>>of(
                            () -> post("/v1/orders/" + id + "/cancel", "{}").statusCode(), () -> confirm(id))
                    .iterator();

            var answers = atOnce(2, () -> {
                Callable<Integer> side;
                synchronized (sides) {
                    side = sides.next();
                }
                return side.call();
            });

            boolean confirmed = state(id) == 30;
            assertThat(answers).containsExactlyInAnyOrder(confirmed ? 409 : 202, confirmed ? 1 : 0);
            assertThat(history(id)).hasSize(2);
            assertThat(published(id).contains("OrderCanceled")).isNotEqualTo(confirmed);
        }
    }

    /** The number of events that answer the confirmation; retries after a conflict, as the listener does. */
    private int confirm(UUID id) {
        while (true) {
            try {
                return poll(new PaymentAuthorized(id, merchant, "EUR", 600L)).size();
            } catch (OptimisticLockingFailureException e) {
                // the cancellation was faster; try again
            }
        }
    }

    @Test
    void a_payment_after_the_time_out_changes_nothing_and_the_merchant_reads_of_the_time_out() throws Exception {
        UUID id = place();
        expire(id);
        await(() -> state(id) == 50);

        assertThat(poll(reserved(id), new PaymentAuthorized(id, merchant, "EUR", 600L)))
                .isEmpty();
        assertThat(poll(
                        new StockReleased(id, merchant, "RELEASED", "ORDER_CANCELED"),
                        new PaymentVoided(id, merchant, "VOIDED")))
                .containsExactly("OrderClosed");
        assertThat(poll(new PaymentAuthorized(id, merchant, "EUR", 600L))).isEmpty();

        assertThat(state(id)).isEqualTo(51);
        assertThat(json(get("/v1/orders/" + id)).get("reason").asString()).isEqualTo("TIMED_OUT");
        assertThat(published(id)).doesNotContain("OrderConfirmed", "OrderPaid");
    }

    @Test
    void a_command_about_the_work_order_of_another_service_is_ignored() throws Exception {
        UUID id = paid();

        assertThat(poll(new ResolveWorkOrder(
                        UUID.randomUUID(), id, merchant, "PAY_OUT", "R1", 300L, "alice", null, null)))
                .isEmpty();
    }
}
