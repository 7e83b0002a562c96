package dev.paysaga.account.payment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.paysaga.account.AccountTestBase;
import dev.paysaga.account.StatementCounter;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.PaymentAuthorized;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.RestockLine;
import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.testtools.SentStatements;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataIntegrityViolationException;

/** Decisions about payments with a real database. Polls have no inbox here, so only state and ledger stop a repetition. */
class PaymentsIT extends AccountTestBase {

    @AfterEach
    void check_the_ledger() {
        assertLedgerBalances();
    }

    @Test
    void a_wallet_order_takes_as_many_statements_as_in_release_0_2_0() {
        openAccounts("EUR", 10);
        UUID order = newOrder();

        assertThat(SentStatements.count(transaction, () -> poll(reserved(order, "EUR", 1))))
                .isEqualTo(8);
        assertThat(SentStatements.count(transaction, () -> poll(new OrderConfirmed(order, merchant))))
                .isEqualTo(8);
    }

    @Test
    void a_hold_is_captured_once_and_credited_to_the_merchant() {
        openAccounts("EUR", 50);
        UUID order = newOrder();

        assertThat(poll(reserved(order, "EUR", 30))).containsExactly("PaymentAuthorized");
        assertThat(wallet()).isEqualTo("50/30");
        assertThat(merchantBalance()).isZero();

        assertThat(poll(new OrderConfirmed(order, merchant))).containsExactly("PaymentCaptured");
        assertThat(poll(new OrderConfirmed(order, merchant))).containsExactly("PaymentCaptured");
        assertThat(wallet()).isEqualTo("20/0");
        assertThat(merchantBalance()).isEqualTo(30);
        assertThat(transfers(order)).containsExactly("HOLD", "CAPTURE");
        assertThat(history(order)).containsExactly("0>3 v1", "3>5 v2");

        get(token, "/v1/payments/" + order)
                .expectStatus()
                .isOk()
                .expectBody()
                .json("{\"status\": \"CAPTURED\", \"payerAccountId\": \"w\", \"amount\": 30, \"currency\": \"EUR\"}");
    }

    @Test
    void a_free_order_is_captured_or_voided_without_a_transfer() {
        openAccounts("EUR", 50);
        UUID order = newOrder();
        UUID canceled = newOrder();

        assertThat(poll(reserved(order, "EUR", 0), reserved(canceled, "EUR", 0)))
                .containsExactly("PaymentAuthorized", "PaymentAuthorized");
        assertThat(poll(new OrderConfirmed(order, merchant), new OrderCanceled(canceled, merchant, "TIMED_OUT")))
                .containsExactly("PaymentCaptured", "PaymentVoided");

        assertThat(poll(refund(order, "R1", "EUR", 1))).containsExactly("RefundFailed");
        assertThat(stateOf(order)).isEqualTo("5 v3");
        assertThat(stateOf(canceled)).isEqualTo("8 v2");
        assertThat(transfers(order)).isEmpty();
        assertThat(wallet()).isEqualTo("50/0");
    }

    @Test
    void a_free_order_can_be_declined_and_canceled_in_advance() {
        UUID declined = newOrder();
        UUID fenced = newOrder();

        assertThat(poll(reserved(declined, "EUR", 0), new OrderCanceled(fenced, merchant, "TIMED_OUT")))
                .containsExactly("PaymentDeclined", "PaymentVoided");
        assertThat(stateOf(declined)).isEqualTo("9 v1");
    }

    @Test
    void the_hold_of_a_canceled_order_is_voided() {
        openAccounts("JPY", 50);
        UUID order = newOrder();
        poll(reserved(order, "JPY", 30));

        assertThat(poll(new OrderCanceled(order, merchant, "TIMED_OUT"))).containsExactly("PaymentVoided");
        assertThat(poll(new OrderCanceled(order, merchant, "TIMED_OUT"))).containsExactly("PaymentVoided");

        assertThat(wallet()).isEqualTo("50/0");
        assertThat(transfers(order)).containsExactly("HOLD", "VOID");
        assertThat(poll(reserved(order, "JPY", 30))).containsExactly("PaymentDeclined");
    }

    @Test
    void a_cancellation_that_comes_first_makes_the_later_hold_fail() {
        openAccounts("EUR", 50);
        UUID order = newOrder();

        assertThat(poll(new OrderCanceled(order, merchant, "TIMED_OUT"))).containsExactly("PaymentVoided");
        assertThat(announce(List.of(reserved(order, "EUR", 30))))
                .containsExactly(new PaymentDeclined(order, merchant, "ORDER_CANCELED"));

        assertThat(stateOf(order)).isEqualTo("10 v1");
        assertThat(wallet()).isEqualTo("50/0");
    }

    @Test
    void a_repeated_request_is_declined_for_the_same_reason() {
        openAccounts("EUR", 29);
        UUID order = newOrder();
        var declined = new PaymentDeclined(order, merchant, "INSUFFICIENT_FUNDS");

        assertThat(announce(List.of(reserved(order, "EUR", 30)))).containsExactly(declined);
        deposit("w", "D2", 1000);
        assertThat(announce(List.of(reserved(order, "EUR", 30)))).containsExactly(declined);
        assertThat(transfers(order)).isEmpty();
    }

    @Test
    void decisions_of_one_poll_see_the_changes_of_earlier_ones() {
        openAccounts("EUR", 50);
        assertThat(poll(
                        reserved(newOrder(), "EUR", 20),
                        reserved(newOrder(), "EUR", 20),
                        reserved(newOrder(), "EUR", 20)))
                .containsExactly("PaymentAuthorized", "PaymentAuthorized", "PaymentDeclined");
        assertThat(wallet()).isEqualTo("50/40");
    }

    @Test
    void an_impossible_event_stores_nothing() {
        openAccounts("EUR", 50);
        UUID order = newOrder();
        assertThatExceptionOfType(ImpossibleTransition.class)
                .isThrownBy(() -> poll(new OrderConfirmed(order, merchant)));
        assertThat(stateOf(order)).isNull();
    }

    @RepeatedTest(10)
    void of_two_concurrent_orders_for_the_last_money_one_is_held() throws Exception {
        openAccounts("EUR", 30);
        Callable<List<String>> one = () -> pollUntilCommitted(reserved(newOrder(), "EUR", 30));
        assertThat(atOnce(List.of(one, one)))
                .containsExactlyInAnyOrder(List.of("PaymentAuthorized"), List.of("PaymentDeclined"));
        assertThat(wallet()).isEqualTo("30/30");
    }

    @RepeatedTest(10)
    void money_is_either_withdrawn_or_held_by_a_concurrent_order() throws Exception {
        openAccounts("EUR", 30);
        UUID order = newOrder();
        List<String> outcome = atOnce(List.of(
                () -> pollUntilCommitted(reserved(order, "EUR", 30)).getFirst(),
                () -> withdraw("w", "W1", 30).returnResult().getStatus().toString()));
        assertThat(outcome)
                .isIn(List.of("PaymentAuthorized", "409 CONFLICT"), List.of("PaymentDeclined", "201 CREATED"));
    }

    @RepeatedTest(10)
    void a_capture_concurrent_with_closing_the_merchants_account_goes_there_or_into_suspense() throws Exception {
        openAccounts("EUR", 30);
        UUID order = newOrder();
        poll(reserved(order, "EUR", 30));
        atOnce(List.of(
                () -> pollUntilCommitted(new OrderConfirmed(order, merchant)),
                () -> post(token, "/v1/accounts/t/close", "").expectStatus().isOk()));
        assertThat(wallet()).isEqualTo("0/0");
        assertThat(merchantBalance().intValueExact() == 30)
                .isNotEqualTo(openWorkOrders(order).size() == 1);
    }

    @Test
    void closing_the_merchants_account_waits_for_captures_that_saw_it_open() throws Exception {
        openAccounts("EUR", 30);
        UUID order = newOrder();
        poll(reserved(order, "EUR", 30));
        try (var threads = Executors.newSingleThreadExecutor()) {
            var closing = Objects.requireNonNull(transaction.execute(open -> {
                poll(new OrderConfirmed(order, merchant)); // joins this transaction
                var close = threads.submit(() ->
                        post(token, "/v1/accounts/t/close", "").expectStatus().isOk());
                await().atMost(PATIENCE).until(this::isLockAwaited);
                assertThat(close.isDone()).isFalse();
                return close;
            }));
            closing.get();
        }
        assertThat(merchantBalance()).isEqualTo(30);
    }

    @RepeatedTest(10)
    void a_hold_concurrent_with_its_cancellation_is_always_released() throws Exception {
        openAccounts("EUR", 30);
        UUID order = newOrder();
        atOnce(List.of(
                () -> pollUntilCommitted(reserved(order, "EUR", 30)),
                () -> pollUntilCommitted(new OrderCanceled(order, merchant, "TIMED_OUT"))));
        assertThat(wallet()).isEqualTo("30/0");
        assertThat(stateOf(order)).isIn("8 v2", "10 v1");
    }

    @Test
    void a_suspended_capture_is_credited_once_its_account_is_open() {
        openAccounts("EUR", 30);
        UUID order = newOrder();
        poll(reserved(order, "EUR", 30));
        block("t").expectStatus().isOk();

        assertThat(poll(new OrderConfirmed(order, merchant))).containsExactly("PaymentCaptured", "WorkOrderOpened");
        UUID workOrder = openWorkOrders(order).getFirst();
        assertThat(poll(resolve(workOrder, order, "RETRY"))).containsExactly("WorkOrderOpened");
        assertThat(merchantBalance()).isZero();

        unblock("t").expectStatus().isOk();
        assertThat(poll(resolve(workOrder, order, "RETRY"))).containsExactly("WorkOrderResolved");
        assertThat(poll(resolve(workOrder, order, "PAY_OUT"))).containsExactly("WorkOrderResolved");
        assertThat(merchantBalance()).isEqualTo(30);
        assertThat(openWorkOrders(order)).isEmpty();
    }

    @Test
    void a_completed_refund_passes_its_restock_on() {
        UUID order = captured("KWD");
        assertThat(announce(List.of(refund(order, "R1", "KWD", 10))))
                .containsExactly(
                        new RefundCompleted(order, merchant, "R1", "KWD", 10L, List.of(new RestockLine("tea", 1L))));
        assertThat(wallet()).isEqualTo("30/0");
        assertThat(merchantBalance()).isEqualTo(20);
        assertThat(poll(refund(order, "R2", "KWD", 21))).containsExactly("RefundFailed");
        assertThat(poll(refund(order, "R3", "KWD", 20))).containsExactly("RefundCompleted");
        assertThat(stateOf(order)).isEqualTo("7 v5");
    }

    @Test
    void a_completed_refund_names_its_held_units_also_when_it_is_read_again() {
        UUID order = captured("EUR");
        List<RestockLine> tea = List.of(new RestockLine("tea", 1L));
        var request = new RefundRequested(order, merchant, "R1", "EUR", 10L, null, tea, null, null, null, true);
        var completed = new RefundCompleted(order, merchant, "R1", "EUR", 10L, tea, true);

        assertThat(announce(List.of(request))).containsExactly(completed);
        assertThat(announce(List.of(request))).containsExactly(completed);
        assertThat(jdbc.sql("select restock::text from payment_refunds where order_id = ?")
                        .param(order)
                        .query(String.class)
                        .single())
                .as("what release 0.7.0 reads")
                .isEqualTo("[]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"RETRY", "PAY_OUT", "RETURN"})
    void a_refund_refused_three_times_goes_into_suspense_until_an_operator_decides(String action) {
        UUID order = captured("EUR");
        long refunded = figure("EUR", "refunds");
        block("w").expectStatus().isOk();

        assertThat(poll(refund(order, "R1", "EUR", 10))).isEmpty();
        assertThat(dueRefunds.retry(100)).isEqualTo(1);
        assertThat(openWorkOrders(order)).isEmpty();
        assertThat(merchantBalance()).isEqualTo(30);
        assertThat(dueRefunds.retry(100)).isEqualTo(1);
        assertThat(dueRefunds.retry(100)).as("no further attempt").isZero();

        assertThat(merchantBalance()).isEqualTo(20);
        assertThat(transfers(order)).containsExactly("HOLD", "CAPTURE", "SUSPEND");
        assertThat(announcedFor(order)).endsWith("RefundSuspended", "WorkOrderOpened");
        assertThat(poll(refund(order, "R1", "EUR", 10))).containsExactly("RefundSuspended");
        assertLedgerBalances();

        UUID workOrder = openWorkOrders(order).getFirst();
        unblock("w").expectStatus().isOk();
        String answer = action.equals("RETURN") ? "RefundFailed" : "RefundCompleted";
        assertThat(poll(resolve(workOrder, order, action))).containsExactly(answer, "WorkOrderResolved");
        assertThat(poll(resolve(workOrder, order, action))).containsExactly(answer, "WorkOrderResolved");
        assertThat(poll(refund(order, "R1", "EUR", 10))).containsExactly(answer);
        assertThat(openWorkOrders(order)).isEmpty();
        assertThat(wallet()).isEqualTo(action.equals("RETRY") ? "30/0" : "20/0");
        assertThat(merchantBalance()).isEqualTo(action.equals("RETURN") ? 30 : 20);
        assertThat(figure("EUR", "refunds") - refunded).isEqualTo(action.equals("RETURN") ? 0 : 10);
    }

    @RepeatedTest(20)
    void two_replicas_try_a_due_refund_once() throws Exception {
        UUID order = captured("EUR");
        block("w");
        poll(refund(order, "R1", "EUR", 10));
        assertThat(atOnce(List.<Callable<Integer>>of(() -> dueRefunds.retry(100), () -> dueRefunds.retry(100))))
                .as("one replica tries it, the other skips it or finds the next attempt")
                .allMatch(tried -> tried <= 1);
        int attempts = jdbc.sql("select attempts from payment_refunds where order_id = ?")
                .param(order)
                .query(Integer.class)
                .single();
        assertThat(attempts).isBetween(2, 3);
        while (dueRefunds.retry(100) > 0) {}
        assertThat(openWorkOrders(order)).hasSize(1);
    }

    @Test
    void an_overdue_hold_gets_one_work_order() {
        openAccounts("EUR", 30);
        UUID order = newOrder();
        poll(reserved(order, "EUR", 30));
        while (overdueHolds.openWorkOrders(100) > 0) {}
        assertThat(openWorkOrders(order)).hasSize(1);
        assertThat(poll(resolve(openWorkOrders(order).getFirst(), order, "RESEND")))
                .containsExactly("PaymentAuthorized", "WorkOrderResolved");
        assertThat(overdueHolds.openWorkOrders(100)).isZero();
        assertThat(openWorkOrders(order)).isEmpty();
    }

    @Test
    void repeated_events_in_any_order_move_no_money_without_an_inbox() {
        openAccounts("EUR", 100);
        UUID paid = newOrder();
        UUID canceled = newOrder();
        UUID fenced = newOrder();
        var events = new ArrayList<SpecificRecord>(List.of(
                reserved(paid, "EUR", 30),
                reserved(canceled, "EUR", 30),
                new OrderCanceled(fenced, merchant, "TIMED_OUT"),
                reserved(fenced, "EUR", 30),
                new OrderConfirmed(paid, merchant),
                new OrderCanceled(canceled, merchant, "TIMED_OUT"),
                refund(paid, "R1", "EUR", 10),
                refund(paid, "R2", "EUR", 25),
                refund(paid, "R3", "EUR", 20)));
        events.forEach(this::poll);
        String before = wallet();
        long ledger = ledgerRows();
        var random = new Random(7);
        for (int round = 0; round < 5; round++) {
            Collections.shuffle(events, random);
            events.forEach(this::poll);
        }
        assertThat(wallet()).isEqualTo(before).isEqualTo("100/0");
        assertThat(ledgerRows()).isEqualTo(ledger);
    }

    @Test
    void the_number_of_statements_does_not_grow_with_the_poll() {
        openAccounts("EUR", 10_000);
        assertThat(statementsFor(1)).isEqualTo(statementsFor(100)).isLessThanOrEqualTo(8);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "update transfers set amount = amount + 1",
                "delete from transfers",
                "truncate transfers",
            })
    void the_ledger_can_only_be_appended_to(String change) {
        captured("EUR");
        assertThatExceptionOfType(DataAccessException.class)
                .isThrownBy(() -> jdbc.sql(change).update())
                .withMessageContaining("only appended to");
    }

    @Test
    void constraints_refuse_inconsistent_rows() {
        UUID order = captured("EUR");
        String hold = "(select transfer_id from transfers where order_id = '%s' and kind = 'HOLD')".formatted(order);
        String more = "insert into transfers (transfer_id, debit_account, credit_account, amount, currency, kind,"
                + " order_id, pending_of) values (gen_random_uuid(), '%s/w', '%s/t', 30, 'EUR', 'VOID', '%s', %s)";
        for (String wrong : List.of(
                more.formatted(merchant, merchant, order, hold),
                "update accounts set held = posted + 1 where account_key = '" + merchant + "/w'",
                "update accounts set posted = -1 where account_key = '" + merchant + "/w'",
                "update accounts set posted = 1 where account_key = '" + merchant + "/t'",
                "update payments set refunded_amount = amount + 1 where order_id = '" + order + "'")) {
            assertThatExceptionOfType(DataIntegrityViolationException.class)
                    .as(wrong)
                    .isThrownBy(() -> jdbc.sql(wrong).update());
        }
    }

    private UUID captured(String currency) {
        openAccounts(currency, 50);
        UUID order = newOrder();
        poll(reserved(order, currency, 30));
        poll(new OrderConfirmed(order, merchant));
        return order;
    }

    private List<String> announcedFor(UUID order) {
        return jdbc.sql("select event_type from outbox where aggregate_id = ? order by seq")
                .param(order.toString())
                .query(String.class)
                .list();
    }

    private boolean isLockAwaited() {
        return jdbc.sql("""
                        select exists (select from pg_stat_activity
                                        where datname = current_database() and wait_event_type = 'Lock')
                        """).query(Boolean.class).single();
    }

    private long ledgerRows() {
        return jdbc.sql("select count(*) from transfers").query(Long.class).single();
    }

    private int statementsFor(int orders) {
        List<ReceivedEvent> events = IntStream.range(0, orders)
                .mapToObj(i -> new ReceivedEvent(newOrder(), reserved(newOrder(), "EUR", 1), "", "", null))
                .toList();
        return Objects.requireNonNull(transaction.execute(status -> {
            int before = StatementCounter.count();
            LockedPayments locked = account.load(events);
            assertThat(events)
                    .allSatisfy(event -> assertThat(account.react(event, locked))
                            .singleElement()
                            .isInstanceOf(PaymentAuthorized.class));
            account.save(locked);
            return StatementCounter.count() - before;
        }));
    }
}
