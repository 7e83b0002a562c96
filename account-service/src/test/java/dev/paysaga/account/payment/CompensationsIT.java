package dev.paysaga.account.payment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.AccountTestBase;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.StockReserved;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.testkit.Records;
import dev.paysaga.wire.ConfluentWire;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.TransientDataAccessException;

/** Compensations that are repeated, have nothing to undo, or are concurrent. */
class CompensationsIT extends AccountTestBase {

    @Autowired
    private InboxProcessor inbox;

    @Autowired
    private ConfluentWire wire;

    @Test
    void concurrent_copies_of_a_cancellation_on_two_replicas_store_one_fence() throws Exception {
        openAccounts("EUR", 1000);
        for (int round = 0; round < 20; round++) {
            UUID order = newOrder();
            var records = new Records(wire, new PaymentSaga());
            var copy = records.of(newOrder(), new OrderCanceled(order, merchant, "TIMED_OUT"));
            var sentAgain = records.of(newOrder(), new OrderCanceled(order, merchant, "TIMED_OUT"));

            atOnce(Stream.of(copy, copy, sentAgain)
                    .<Callable<Boolean>>map(received -> () -> {
                        while (true) {
                            try {
                                inbox.process(List.of(received));
                                return true;
                            } catch (TransientDataAccessException e) {
                                // the listener tries again, too
                            }
                        }
                    })
                    .toList());

            assertThat(stateOf(order)).isEqualTo("10 v1");
            assertThat(history(order)).containsExactly("0>10 v1");
            assertThat(jdbc.sql("select count(*) from parked_events where key = ?")
                            .param(order.toString())
                            .query(Long.class)
                            .single())
                    .isZero();
        }
        assertThat(jdbc.sql("select deadlocks from pg_stat_database where datname = current_database()")
                        .query(Long.class)
                        .single())
                .isZero();
        assertThat(wallet()).isEqualTo("1000/0");
    }

    @Test
    void a_cancellation_after_a_rolled_back_hold_voids_in_advance_and_moves_no_money() {
        openAccounts("EUR", 1000);
        UUID order = newOrder();
        transaction.executeWithoutResult(status -> {
            var event = new ReceivedEvent(newOrder(), reserved(order, "EUR", 300), "", "", null);
            LockedPayments locked = account.load(List.of(event));
            account.react(event, locked);
            account.save(locked);
            status.setRollbackOnly();
        });

        assertThat(announce(List.of(new OrderCanceled(order, merchant, "TIMED_OUT"))))
                .singleElement()
                .hasToString("{\"orderId\": \"%s\", \"merchantId\": \"%s\", \"outcome\": \"REFUSED_IN_ADVANCE\"}"
                        .formatted(order, merchant));
        assertThat(announce(List.of(reserved(order, "EUR", 300))))
                .containsExactly(new PaymentDeclined(order, merchant, "ORDER_CANCELED"));
        assertThat(transfers(order)).isEmpty();
        assertThat(wallet()).isEqualTo("1000/0");
        assertLedgerBalances();
    }

    @Test
    void a_hundred_refused_refunds_are_each_suspended_once_while_orders_continue_and_leave_suspense_when_resolved() {
        openAccounts("EUR", 10_000);
        List<UUID> orders =
                Stream.generate(AccountTestBase::newOrder).limit(100).toList();
        poll(orders.stream().map(order -> reserved(order, "EUR", 10)).toArray(SpecificRecord[]::new));
        poll(orders.stream().map(order -> new OrderConfirmed(order, merchant)).toArray(SpecificRecord[]::new));
        open("v", "WALLET", "EUR").expectStatus().isCreated();
        deposit("v", "D2", 1000).expectStatus().isCreated();
        block("w").expectStatus().isOk();

        poll(orders.stream().map(order -> refund(order, "F1", "EUR", 10)).toArray(SpecificRecord[]::new));
        var others = new ArrayList<UUID>();
        for (int tried = dueRefunds.retry(100); tried > 0; tried = dueRefunds.retry(100)) {
            UUID other = newOrder();
            others.add(other);
            assertThat(poll(new StockReserved(
                            other, merchant, "v", "EUR", 10L, List.of(new OrderLine("tea", 1L, 10L)))))
                    .containsExactly("PaymentAuthorized");
        }

        assertThat(others).hasSizeGreaterThanOrEqualTo(2);
        assertThat(orders).allSatisfy(order -> {
            assertThat(transfers(order)).containsExactly("HOLD", "CAPTURE", "SUSPEND");
            assertThat(openWorkOrders(order)).hasSize(1);
        });
        assertThat(merchantBalance()).isZero();
        assertThat(suspense(orders)).isEqualTo(1_000);
        assertLedgerBalances();

        resolveAll(orders.subList(0, 50), "PAY_OUT");
        resolveAll(orders.subList(50, 100), "RETURN");

        assertThat(orders).allSatisfy(order -> assertThat(openWorkOrders(order)).isEmpty());
        assertThat(suspense(orders)).isZero();
        assertThat(merchantBalance()).isEqualTo(500);
        assertLedgerBalances();
    }

    private void resolveAll(List<UUID> orders, String action) {
        poll(orders.stream()
                .map(order -> resolve(openWorkOrders(order).getFirst(), order, action))
                .toArray(SpecificRecord[]::new));
    }

    /** The cents of these orders that are in suspense. */
    private long suspense(List<UUID> orders) {
        return jdbc.sql("""
                        select sum(case when credit_account = :suspense then amount else -amount end) from transfers
                         where :suspense in (credit_account, debit_account) and order_id in (:orders)
                        """)
                .param("suspense", "~/SUSPENSE-EUR")
                .param("orders", orders)
                .query(Long.class)
                .single();
    }
}
