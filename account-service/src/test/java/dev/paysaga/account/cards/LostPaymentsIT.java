package dev.paysaga.account.cards;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.provider.PaymentProvider;
import dev.paysaga.account.provider.domain.Outcome;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.account.settlement.LineMatching;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderPayment;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.StockReserved;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.saga.recovery.DatabaseReplaced;
import dev.paysaga.sandbox.Books;
import dev.paysaga.sandbox.CallbackMode;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.sandbox.TestMethod;
import dev.paysaga.testkit.Records;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.wire.ConfluentWire;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import tools.jackson.databind.JsonNode;

/** After a restore without Kafka. The lost history is played by sending its calls to the provider directly. */
class LostPaymentsIT extends CardTestBase {

    @Autowired
    private ProviderAccountStore accounts;

    @Autowired
    private ProviderAccountService service;

    @Autowired
    private ProviderUpkeep upkeep;

    @Autowired
    private ApplicationEventPublisher listeners;

    private Instant backupAt = Instant.now().minusSeconds(60);

    private record Lost(UUID order, String page) {}

    /** Also keeps the accounts of earlier tests out of the search. */
    @BeforeEach
    void lose_callbacks() {
        stripe.callbacks(CallbackMode.LOST);
        jdbc.sql(
                        "update provider_accounts set searched_restore = 'infinity', changes_at = now() + interval '1 hour' where merchant_id <> ?")
                .param(merchant)
                .update();
    }

    @AfterEach
    void forget_restores() {
        workers.stop();
        Stream.of(
                        "backup_restores",
                        "saga_suspensions",
                        "database_restores",
                        "lost_payments",
                        "source_progress",
                        "stated_balances",
                        "statement_imports",
                        "statement_sources",
                        "statement_lines",
                        "expected_transfers")
                .forEach(table -> jdbc.sql("delete from " + table).update());
        jdbc.sql("update provider_accounts set changes_at = least(changes_at, now())")
                .update();
    }

    @Test
    void each_paid_page_has_one_work_order_also_after_a_second_restore() {
        Lost captured = captured(newOrder());
        Lost refunded = captured(newOrder());
        refundAtProvider(refunded, "R1", 300);
        stripe.dispute(refunded.page(), 700);
        Lost held = held(newOrder());
        Lost voided = held(newOrder());
        stripe.voidHold(voided.page());
        stripe.expirePage(opened(newOrder()).page());
        opened(newOrder());

        for (int i = 0; i < 2; i++) {
            restore();
            awaitAsked();

            assertThat(allWorkOrders()).isEqualTo(3);
            assertThat(detail(captured))
                    .contains(
                            "Order " + number(captured.order()) + " (" + captured.order(),
                            "captured 10.00 EUR (pi_",
                            "Do not charge the payer again");
            assertThat(detail(refunded)).contains("of 3.00 EUR: succeeded", "of 7.00 EUR: needs_response");
            assertThat(detail(held)).contains("holds 10.00 EUR (pi_");
            assertThat(published(captured.order())).containsExactly("WorkOrderOpened");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NORMAL", "THIN", "LOST"})
    void a_page_that_cannot_be_closed_is_watched(CallbackMode callbacks) {
        Lost open = opened(newOrder());
        stripe.failAlways(Operation.CLOSE, SandboxFault.SERVER_ERROR);
        restore();
        awaitAsked();
        assertThat(allWorkOrders()).isZero();
        stripe.callbacks(callbacks);
        Runnable list = callbacks == CallbackMode.NORMAL ? () -> {} : this::makeChangesDue;

        stripe.pay(open.page(), TestCard.PAYS);
        if (callbacks == CallbackMode.LOST) {
            list.run();
        }
        awaitDetail(open, "holds 10.00 EUR");
        stripe.capture(open.page(), 800);
        list.run();
        awaitDetail(open, "captured 8.00 EUR");
        writeOff(open);
        assertThat(allWorkOrders()).isOne();

        stripe.dispute(open.page(), 800);
        list.run();
        awaitDetail(open, "Dispute du_");
        assertThat(allWorkOrders()).isEqualTo(2);
    }

    @Test
    void a_debit_is_watched_until_it_is_decided_also_without_a_hint() {
        Lost succeeds = debited();
        Lost fails = debited();
        restore();
        awaitAsked();
        assertThat(detail(succeeds)).contains("still processing 10.00 EUR (pi_", "Do not deliver yet");
        writeOff(succeeds);
        eventually(() -> assertThat(
                        jdbc.sql("select count(*) from lost_payments where due_at > now() + interval '12 hours'")
                                .query(Long.class)
                                .single())
                .isEqualTo(2));

        stripe.succeedDebit(succeeds.page());
        stripe.failDebit(fails.page());
        assertThat(checkWatched()).isEqualTo(2);

        awaitDetail(succeeds, "captured 10.00 EUR");
        awaitDetail(fails, "nothing was charged");
        // The list of changes can make a decided debit due once more.
        eventually(() -> assertThat(jdbc.sql("select count(*) from lost_payments where due_at is not null")
                        .query(Long.class)
                        .single())
                .isZero());
    }

    @Test
    void an_order_in_the_backup_takes_up_its_debit() {
        UUID order = offered();
        workers.stop();
        stripe.pay(page(order), TestMethod.DEBIT);

        restore();
        awaitAsked();

        awaitStatus(order, "PROCESSING");
        assertThat(allWorkOrders()).isZero();
    }

    @Test
    void an_outage_and_a_rejected_key_only_delay_the_search() {
        Lost lost = captured(newOrder());
        stripe.failAlways(Operation.LIST_PAGES, SandboxFault.SERVER_ERROR);
        restore();
        eventually(() ->
                assertThat(waiting()).singleElement().asString().contains("the list of payment pages", "pages: "));

        String key = stripe.rollApiKey();
        stripe.release();
        eventually(
                () -> assertThat(accounts.access(providerAccount).orElseThrow().keyRejected())
                        .isTrue());
        stripe.failAlways(Operation.INQUIRE, SandboxFault.SERVER_ERROR);
        post(admin, "/v1/provider-accounts/" + providerAccount + "/secrets", "{'apiKey': '" + key + "'}")
                .expectStatus()
                .isOk();
        eventually(() -> assertThat(waiting())
                .singleElement()
                .asString()
                .contains("inquiries about lost payments", "inquire: "));

        stripe.release();
        awaitAsked();
        assertThat(detail(lost)).contains("captured");
    }

    @Test
    void a_listing_with_the_old_key_does_not_postpone_the_one_for_a_new_key() {
        workers.stop();
        makeChangesDue();
        var begun = accounts.access(providerAccount).orElseThrow();

        accounts.saveSecrets(providerAccount, begun.secrets());
        accounts.scheduleChanges(begun, Duration.ofHours(1));

        assertThat(accounts.access(providerAccount).orElseThrow().changesDue()).isTrue();
    }

    @Test
    void an_account_that_is_registered_again_is_searched_from_the_backup_on() {
        Lost lost = captured(newOrder());
        workers.stop();
        jdbc.sql("delete from provider_accounts where merchant_id = ?")
                .param(merchant)
                .update();
        restore();

        register(admin, stripe).expectStatus().isCreated();

        awaitDetail(lost, "captured");
    }

    @Test
    void a_long_list_takes_one_inquiry_per_page_and_lets_payments_pass() {
        Lost first = held(newOrder());
        stripe.copyHold(
                first.page(),
                Stream.generate(() -> newOrder().toString()).limit(104).toList());
        stripe.failNext(Operation.INQUIRE, SandboxFault.HELD_REQUEST);
        restore();
        eventually(() -> assertThat(stripe.traffic().held()).isOne());

        started();
        stripe.release();

        awaitAsked();
        assertThat(allWorkOrders()).isEqualTo(105);
        assertThat(stripe.traffic().of(Operation.LIST_PAGES)).hasSize(2);
        assertThat(stripe.traffic().of(Operation.INQUIRE)).hasSizeBetween(105, 107);
    }

    @Test
    void a_backup_older_than_the_list_of_changes_has_each_captured_payment_read() {
        Lost known = paidBeforeBackup();
        stripe.refund(known.page(), 400);
        Lost lost = captured(newOrder());
        stripe.advance(Duration.ofDays(31));
        backupAt = backupAt.minus(Duration.ofDays(31));

        restore();
        awaitAsked();

        assertThat(merchantBalance()).isEqualTo(600);
        assertThat(detail(lost)).contains("captured");
    }

    @Test
    void so_has_an_outage_that_outlasts_the_list_of_changes() {
        Lost known = paidBeforeBackup();
        workers.stop();
        stripe.refund(known.page(), 400);
        stripe.advance(Duration.ofDays(31));
        jdbc.sql("update provider_accounts set changes_at = now() - interval '31 days' where merchant_id = ?")
                .param(merchant)
                .update();

        makeChangesDue();
        workers.start();

        awaitBalance(600);
    }

    @Test
    void lost_refunds_of_release_0_4_0_are_named_and_paid_once() {
        Lost known = paidBeforeBackup();
        refundAtProvider(known, "R1", 300);
        refundAtProvider(known, "R2", 200);
        stripe.advance(Duration.ofHours(25));

        restore();
        awaitAsked();
        assertThat(detail(known)).contains("Order T-1 has refund re_", "of 3.00 EUR and refund re_", "of 2.00 EUR");

        poll(refund(known.order(), "R1", "EUR", 300));
        eventually(() -> assertThat(merchantBalance()).isEqualTo(700));
        poll(resolve(openWorkOrders(known.order()).getFirst(), known.order(), "WRITE_OFF"));
        awaitBalance(500);
        assertThat(stripe.traffic().of(Operation.REFUND)).hasSize(2);
    }

    @Test
    void a_lost_refund_is_adopted_so_that_neither_the_shop_nor_staff_repay_it() {
        Lost known = paidBeforeBackup();
        refundAtProvider(known, "R 1/ü", 300, "R 1/ü");
        stripe.advance(Duration.ofHours(25));
        poll(new RefundRequested(known.order(), merchant, "console-1", "EUR", 300L, null, List.of(), 300L));

        restore();
        awaitAsked();
        eventually(() -> assertThat(published(known.order())).contains("RefundReported"));
        poll(refund(known.order(), "R 1/ü", "EUR", 300));

        assertThat(published(known.order())).contains("RefundCompleted");
        awaitBalance(700);
        assertThat(stripe.traffic().of(Operation.REFUND)).hasSize(1);
    }

    @Test
    void a_repeated_number_gets_no_page_while_its_lost_payment_has_money_even_during_the_search() {
        Lost paid = captured(newOrder());
        Lost open = opened(newOrder());
        UUID paidAgain = newOrder();
        UUID openAgain = newOrder();
        stripe.failAlways(Operation.LIST_PAGES, SandboxFault.SERVER_ERROR);
        restore();

        poll(repeating(paidAgain, paid.order()), repeating(openAgain, open.order()));
        eventually(() -> assertThat(jdbc.sql("select min(retries) from card_payments where order_id in (?, ?)")
                        .params(paidAgain, openAgain)
                        .query(Integer.class)
                        .single())
                .isGreaterThan(1));
        assertThat(stripe.books().payments()).hasSize(2);
        stripe.release();

        awaitStatus(paidAgain, "FAILED");
        assertThat(payment(paidAgain).path("reason").asString()).isEqualTo("ALREADY_PAID");
        awaitStatus(openAgain, "AUTHORIZING");
        assertThat(stripe.books().payments())
                .extracting(Books.Entry::status)
                .containsExactly(Books.Status.CAPTURED, Books.Status.CLOSED, Books.Status.OPEN);
        assertThat(json(get(OPS, "/v1/work-orders?outTradeNo=" + number(paid.order())))
                        .at("/workOrders/0/subject")
                        .toString())
                .contains("\"amount\":1000", "\"cause\":\"CAPTURED\"");

        UUID byWallet = newOrder();
        poll(new StockReserved(byWallet, merchant, "w", "EUR", 1L, List.of(), null, number(paid.order())));
        assertThat(payment(byWallet).path("reason").asString()).isEqualTo("ALREADY_PAID");
    }

    @Test
    void a_restore_that_looks_like_a_restart_is_found_at_the_provider_before_the_next_page() {
        UUID known = started();
        workers.stop();
        Lost paid = opened(newOrder(), providerAccount);
        Lost open = opened(newOrder(), providerAccount);
        Lost foreign = opened(newOrder(), UUID.randomUUID());
        Lost untagged = opened(newOrder());
        stripe.pay(paid.page(), TestCard.PAYS);
        UUID paidAgain = newOrder();
        UUID openAgain = newOrder();

        jdbc.sql(
                        "update provider_accounts set searched_start = searched_start - interval '1 day' where provider_account_id = ?")
                .param(providerAccount)
                .update();
        poll(repeating(paidAgain, paid.order()), repeating(openAgain, open.order()));
        workers.start();

        awaitStatus(paidAgain, "FAILED");
        awaitStatus(openAgain, "AUTHORIZING");
        assertThat(detail(paid)).contains("holds 10.00 EUR");
        assertThat(stripe.books().payments())
                .filteredOn(payment -> payment.status() == Books.Status.OPEN)
                .extracting(Books.Entry::orderId)
                .containsExactlyInAnyOrderElementsOf(Stream.of(known, foreign.order(), untagged.order(), openAgain)
                        .map(UUID::toString)
                        .toList());
        assertThat(stripe.traffic().of(Operation.LIST_PAGES)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_payment_that_has_backed_off_during_a_long_search_gets_its_page_when_it_ends(boolean recorded) {
        workers.stop();
        UUID order = newOrder();
        poll(repeating(order, order));
        jdbc.sql("update card_payments set due_at = now() + interval '1 hour' where order_id = ?")
                .param(order)
                .update();

        if (recorded) {
            restore();
        } else {
            jdbc.sql(
                            "update provider_accounts set searched_start = searched_start - interval '1 day' where provider_account_id = ?")
                    .param(providerAccount)
                    .update();
            // After a restart, only an account with work is searched.
            poll(repeating(newOrder(), newOrder()));
            workers.start();
        }

        awaitStatus(order, "AUTHORIZING");
    }

    @Test
    void a_page_with_the_tag_of_another_provider_account_is_not_lost() {
        Lost foreign = opened(newOrder(), UUID.randomUUID());
        Lost own = opened(newOrder(), providerAccount);
        Stream.of(foreign, own).forEach(lost -> stripe.pay(lost.page(), TestCard.PAYS));

        restore();
        awaitAsked();

        assertThat(detail(own)).contains("holds");
        assertThat(allWorkOrders()).isOne();
    }

    @Test
    void a_reference_that_has_taken_money_gets_no_second_payment_and_its_open_page_is_closed() {
        stripe.pay(lostPageOf("paid"), TestCard.PAYS);
        String open = lostPageOf("open");
        stripe.failAlways(Operation.LIST_PAGES, SandboxFault.SERVER_ERROR);
        UUID paidAgain = newOrder();
        UUID openAgain = newOrder();
        var card = new OrderPayment("CARD", "https://shop.example/done", null, null);

        restore();
        poll(attempt(paidAgain, "paid", card), attempt(openAgain, "open", card));
        assertThat(declineOfWalletOrder("open")).isEqualTo("PAYMENT_UNDECIDED");
        stripe.release();

        awaitStatus(paidAgain, "FAILED");
        awaitStatus(openAgain, "AUTHORIZING");
        assertThat(payment(paidAgain).path("reason").asString()).isEqualTo("ALREADY_PAID");
        assertThat(stripe.pay(open, TestCard.PAYS)).isFalse();
        assertThat(declineOfWalletOrder("paid")).isEqualTo("ALREADY_PAID");
        assertThat(declineOfWalletOrder("open")).isEqualTo("UNKNOWN_ACCOUNT");
    }

    private String lostPageOf(String reference) {
        UUID order = newOrder();
        var start = new ProviderCall.Start(
                callId(order, "START/"),
                order,
                1000,
                "EUR",
                "Order " + number(order),
                "https://shop.example/done",
                false,
                null,
                null,
                providerAccount,
                null,
                reference);
        return ((Outcome.Accepted) sandbox().send(start)).reference();
    }

    private StockReserved attempt(UUID order, String reference, @Nullable OrderPayment card) {
        return new StockReserved(
                order,
                merchant,
                card == null ? "unknown" : "",
                "EUR",
                1000L,
                List.of(),
                card,
                number(order),
                reference);
    }

    private String declineOfWalletOrder(String reference) {
        UUID order = newOrder();
        poll(attempt(order, reference, null));
        return payment(order).path("reason").asString();
    }

    @Test
    void a_number_is_free_again_once_its_lost_payment_is_refunded_in_full() {
        Lost inFull = captured(newOrder());
        Lost inPart = captured(newOrder());
        stripe.refund(inFull.page(), 1000);
        stripe.refund(inPart.page(), 999);
        UUID allowed = newOrder();
        UUID refused = newOrder();

        restore();
        poll(repeating(allowed, inFull.order()), repeating(refused, inPart.order()));

        awaitStatus(allowed, "AUTHORIZING");
        awaitStatus(refused, "FAILED");
    }

    @Test
    void a_number_gets_no_page_if_another_merchant_of_the_same_provider_account_has_found_its_payment() {
        Lost paid = captured(newOrder());
        UUID other = UUID.fromString(json(register(TestTokens.token(merchant + "-b", "providers:write"), stripe)
                        .expectStatus()
                        .isCreated())
                .path("providerAccountId")
                .asString());
        jdbc.sql("insert into lost_payments (page, provider_account_id, order_id, order_no) values (?, ?, ?, ?)")
                .params(paid.page(), other, paid.order(), number(paid.order()))
                .update();
        UUID again = newOrder();

        restore();
        poll(repeating(again, paid.order()));

        awaitStatus(again, "FAILED");
        assertThat(payment(again).path("reason").asString()).isEqualTo("ALREADY_PAID");
    }

    @Test
    void an_open_page_that_only_a_replica_of_the_last_release_has_checked_is_closed() {
        Lost open = opened(newOrder());
        jdbc.sql("""
                insert into lost_payments (page, provider_account_id, order_id, order_no, checked, due_at) values (?, ?, ?, 'T', true, null)
                """).params(open.page(), providerAccount, open.order()).update();

        upkeep.run();

        eventually(() -> assertThat(stripe.books().payments())
                .extracting(Books.Entry::status)
                .containsExactly(Books.Status.CLOSED));
    }

    @Test
    void a_refund_that_the_last_release_sent_without_its_number_gets_its_outcome_replayed() {
        Lost paid = captured(newOrder());
        refundAtProvider(paid, "R1", 300);

        refundAtProvider(paid, "R1", 300, "R1");

        assertThat(stripe.books().net("EUR")).isEqualTo(700);
    }

    @Test
    void a_suspended_provider_account_finds_its_lost_payments_and_creates_no_page_until_it_is_confirmed() {
        workers.stop();
        UUID inFlight = beforeBackup();
        poll(numbered(inFlight));
        captured(inFlight);
        Lost lost = captured(newOrder());
        UUID waiting = newOrder();

        restoreAndSuspend();
        awaitStatus(inFlight, "CAPTURED");
        awaitAsked();
        poll(numbered(waiting));

        assertThat(detail(lost)).contains("captured 10.00 EUR");
        eventually(() -> assertThat(jdbc.sql("select retries from card_payments where order_id = ?")
                        .param(waiting)
                        .query(Integer.class)
                        .single())
                .isPositive());
        assertThat(payment(waiting).path("status").asString()).isEqualTo("CREATED");
        assertThat(waiting()).isEmpty();
        assertThat(suspendedMerchants().path("cards").toString()).contains(merchant);

        confirm("provider-account", providerAccount);

        awaitStatus(waiting, "AUTHORIZING");
        assertThat(suspendedMerchants().path("cards").toString()).doesNotContain(merchant);
    }

    @Test
    void wallet_orders_wait_until_the_lost_withdrawals_are_back(
            @Autowired InboxProcessor processor, @Autowired ConfluentWire wire) {
        deposit("w", "D0", 99).expectStatus().isCreated();
        UUID tooLarge = newOrder();
        UUID covered = newOrder();
        var records = new Records(wire, new PaymentSaga());

        restoreAndSuspend();
        processor.process(List.of(
                records.of(newOrder(), reserved(tooLarge, "EUR", 90)),
                records.of(newOrder(), reserved(covered, "EUR", 50))));
        withdraw("w", "W1", 100).expectStatus().isEqualTo(503);
        deposit("w", "D2", 50).expectStatus().isCreated();
        assertThat(json(get(TestTokens.operatorToken("ops:admin"), "/v1/suspensions"))
                        .toString())
                .contains("wallets: 1, blocked: 0", "stripe, test, id " + providerAccount);

        confirm("withdrawals", merchant);
        withdraw("w", "W1", 100).expectStatus().isCreated();
        assertThat(wallet()).isEqualTo("50/0");
        assertThat(Arrays.asList(stateOf(tooLarge), stateOf(covered))).containsOnlyNulls();
        assertThat(suspendedMerchants().path("wallets").toString()).contains(merchant);

        confirm("wallet-payments", merchant);

        assertThat(wallet()).isEqualTo("50/50");
        assertThat(payment(tooLarge).path("reason").asString()).isEqualTo("INSUFFICIENT_FUNDS");
        awaitStatus(covered, "AUTHORIZED");
        assertThat(openWorkOrders(covered)).isEmpty();
    }

    @Test
    void a_merchant_whose_first_wallet_may_be_lost_is_suspended_too() {
        String other = "first-" + merchant;
        post(
                        TestTokens.token(other, "accounts:write"),
                        "/v1/accounts",
                        "{'accountId': 't', 'kind': 'MERCHANT', 'currency': 'EUR'}")
                .expectStatus()
                .isCreated();

        restoreAndSuspend();

        assertThat(suspendedMerchants().path("wallets").toString()).contains(other);
    }

    @Test
    void orders_in_flight_take_up_their_payments_without_a_work_order() {
        UUID open = started();
        UUID voided = started();
        UUID capturing = started();
        UUID refunded = started();
        for (UUID order : List.of(voided, capturing)) {
            stripe.pay(page(order), TestCard.PAYS);
            inquire(order);
            awaitStatus(order, "AUTHORIZED");
        }
        workers.stop();
        poll(capture(capturing, "~auto", 1000));
        UUID created = beforeBackup();
        poll(numbered(created));
        UUID placed = beforeBackup();
        Stream.of(created, placed).forEach(this::captured);
        Stream.of(open, refunded).forEach(order -> stripe.pay(page(order), TestCard.PAYS));
        Stream.of(open, refunded, capturing).forEach(order -> stripe.capture(page(order), 1000));
        stripe.voidHold(page(voided));
        refundAtProvider(new Lost(refunded, page(refunded)), "R1", 300);

        restore();
        Stream.of(open, capturing, created).forEach(order -> awaitStatus(order, "CAPTURED"));
        awaitStatus(voided, "REVERSED");
        eventually(() -> assertThat(waiting()).singleElement().asString().startsWith("inquiries about lost payments"));
        poll(numbered(placed));
        awaitAsked();
        awaitStatus(placed, "CAPTURED");
        assertThat(allWorkOrders()).isZero();

        assertThat(published(refunded)).endsWith("PaymentCaptured", "WorkOrderOpened");
        poll(new OrderConfirmed(refunded, merchant), refund(refunded, "R1", "EUR", 300));
        awaitBalance(4700);
        assertThat(openWorkOrders(refunded)).isEmpty();
    }

    @Test
    void an_order_in_flight_that_does_not_get_its_page_back_has_a_work_order() {
        workers.stop();
        Lost secondPage = captured(beforeBackup());
        Lost canceled = captured(beforeBackup());
        Lost withoutStock = captured(beforeBackup());
        poll(numbered(secondPage.order()), numbered(canceled.order()));
        poll(new OrderCanceled(canceled.order(), merchant, "TIMEOUT"));
        stripe.advance(Duration.ofHours(25));

        restore();
        awaitDetail(secondPage, "captured");
        awaitDetail(canceled, "captured");
        awaitStatus(secondPage.order(), "FAILED");
        assertThat(published(secondPage.order())).doesNotContain("PaymentActionRequired");
        assertThat(openWorkOrders(withoutStock.order())).isEmpty();

        endWait();
        awaitDetail(withoutStock, "captured");
    }

    @Test
    void a_page_from_long_before_the_backup_is_found_if_its_call_had_no_outcome() {
        UUID order = newOrder();
        stripe.failAlways(Operation.START, SandboxFault.BROKEN_RESPONSE);
        poll(numbered(order));
        eventually(() -> assertThat(stripe.books().payments()).hasSize(1));
        workers.stop();
        stripe.release();
        Lost lost = opened(order, providerAccount);
        stripe.pay(lost.page(), TestCard.PAYS);
        stripe.capture(lost.page(), 1000);
        poll(new OrderCanceled(order, merchant, "TIMEOUT"));
        backupAt = Instant.now().plus(Duration.ofHours(1));

        restore();

        awaitDetail(lost, "captured");
    }

    @Test
    void a_work_order_closes_if_the_events_of_its_order_arrive_late() {
        Lost late = captured(beforeBackup());
        restore();
        eventually(() -> assertThat(waiting()).singleElement().asString().startsWith("inquiries about lost payments"));
        endWait();
        awaitDetail(late, "captured");

        poll(numbered(late.order()));
        awaitStatus(late.order(), "AUTHORIZING");
        upkeep.run();

        awaitBalance(1000);
        assertThat(openWorkOrders(late.order())).isEmpty();
    }

    @Test
    void only_settlement_posts_the_money(@Autowired LineMatching matching) {
        Lost lost = captured(newOrder());
        restore();
        awaitAsked();
        String payOut = "{'action': 'PAY_OUT', 'account': '" + merchant + "/t'}";
        post(OPS, resolution(lost), payOut).expectStatus().is4xxClientError();
        writeOff(lost);
        assertThat(merchantBalance()).isZero();

        String source = "/v1/statement-sources/" + merchant;
        post(OPS, "/v1/statement-sources", """
                {'name': '%s', 'type': 'PROVIDER', 'currency': 'EUR', 'startDate': '2025-03-03', 'providerAccountId': '%s'}""".formatted(merchant, providerAccount))
                .expectStatus()
                .isCreated();
        post(OPS, source + "/fetch", "").expectStatus().isOk();
        matching.run();
        matching.run();
        String line = json(get(OPS, source + "/lines?status=SUSPENDED"))
                .at("/lines/0/workOrderId")
                .asString();
        post(OPS, "/v1/work-orders/" + line + "/resolution", payOut)
                .expectStatus()
                .is2xxSuccessful();

        awaitBalance(1000);
        assertLedgerBalances();
    }

    private static String number(UUID order) {
        return "T-" + order;
    }

    private StockReserved numbered(UUID order) {
        return repeating(order, order);
    }

    /** A card order with the number of another. */
    private StockReserved repeating(UUID order, UUID original) {
        var terms = new OrderPayment("CARD", "https://shop.example/done", null, null);
        return new StockReserved(order, merchant, "", "EUR", 1000L, List.of(), terms, number(original));
    }

    private UUID beforeBackup() {
        return EventIds.next(backupAt.toEpochMilli() - 1);
    }

    private Lost paidBeforeBackup() {
        stripe.callbacks(CallbackMode.NORMAL);
        UUID order = paid();
        eventually(() -> assertThat(stripe.traffic().callbacksPending()).isZero());
        stripe.callbacks(CallbackMode.LOST);
        workers.stop();
        // Its page is older than any backup, so the search does not find it.
        jdbc.sql("""
                insert into lost_payments (page, provider_account_id, order_id, order_no, due_at) values (?, ?, ?, '', null)
                """).params(page(order), providerAccount, newOrder()).update();
        return new Lost(order, page(order));
    }

    /** As release 0.4.0 opened it, without a tag. */
    private Lost opened(UUID order) {
        return opened(order, null);
    }

    private Lost opened(UUID order, @Nullable UUID tag) {
        var start = new ProviderCall.Start(
                callId(order, "START/"),
                order,
                1000,
                "EUR",
                "Order " + number(order),
                "https://shop.example/done",
                false,
                null,
                null,
                tag,
                null,
                null);
        return new Lost(order, ((Outcome.Accepted) sandbox().send(start)).reference());
    }

    private Lost debited() {
        UUID order = newOrder();
        var start = new ProviderCall.Start(
                callId(order, "START/"),
                order,
                1000,
                "EUR",
                "Order " + number(order),
                "https://shop.example/done",
                true,
                null,
                null,
                null,
                null,
                null);
        var lost = new Lost(order, ((Outcome.Accepted) sandbox().send(start)).reference());
        stripe.pay(lost.page(), TestMethod.DEBIT);
        return lost;
    }

    /** Makes the next checks due, and returns their number. */
    private int checkWatched() {
        return jdbc.sql("update lost_payments set due_at = now() where due_at is not null")
                .update();
    }

    private Lost held(UUID order) {
        Lost lost = opened(order);
        stripe.pay(lost.page(), TestCard.PAYS);
        return lost;
    }

    private Lost captured(UUID order) {
        Lost lost = held(order);
        stripe.capture(lost.page(), 1000);
        return lost;
    }

    /** As release 0.4.0 sent it, without its number. */
    private void refundAtProvider(Lost lost, String refundNo, long amount) {
        refundAtProvider(lost, refundNo, amount, null);
    }

    private void refundAtProvider(Lost lost, String refundNo, long amount, @Nullable String stored) {
        String intent = "pi_" + lost.page().substring(lost.page().lastIndexOf('_') + 1);
        assertThat(sandbox()
                        .send(new ProviderCall.Refund(
                                callId(lost.order(), "REFUND/" + refundNo), intent, amount, "EUR", stored)))
                .isInstanceOf(Outcome.Accepted.class);
    }

    private static UUID callId(UUID order, String purpose) {
        return EventIds.derive(order, "account", "Call/" + purpose, 0);
    }

    private PaymentProvider sandbox() {
        return service.connect(accounts.access(providerAccount).orElseThrow(), () -> {});
    }

    private void restore() {
        restoreAndSuspend();
        confirm("provider-account", providerAccount);
        confirm("wallet-payments", merchant);
    }

    private void confirm(String kind, Object id) {
        http.delete()
                .uri("/v1/suspensions/{kind}/{id}", kind, id)
                .header("Authorization", "Bearer " + TestTokens.operatorToken("ops:admin"))
                .exchange()
                .expectStatus()
                .isNoContent();
    }

    private JsonNode suspendedMerchants() {
        return json(http.get().uri("/internal/suspended-merchants").exchange());
    }

    /** As if the 30 s after the recovery had passed. */
    private void restoreAndSuspend() {
        workers.stop();
        jdbc.sql("insert into backup_restores (backup_at) values (?)")
                .param(Timestamp.from(backupAt))
                .update();
        listeners.publishEvent(new DatabaseReplaced(backupAt));
        jdbc.sql(
                        "update database_restores set restored_at = restored_at - interval '30 seconds' where restored_at > now()")
                .update();
        jdbc.sql("update provider_accounts set changes_due_at = now() + interval '1 hour' where merchant_id <> ?")
                .param(merchant)
                .update();
        workers.start();
    }

    private void endWait() {
        jdbc.sql("update lost_payments set wait_until = now() where wait_until is not null")
                .update();
    }

    private List<String> waiting() {
        return jdbc.sql("select concat_ws(': ', waits_for, last_error) from provider_catch_up where merchant_id = ?")
                .param(merchant)
                .query(String.class)
                .list();
    }

    private void awaitAsked() {
        eventually(() -> assertThat(waiting()).isEmpty());
    }

    private long allWorkOrders() {
        return jdbc.sql("select count(*) from work_orders where merchant_id = ? and kind = 'PAYMENT_LOST'")
                .param(merchant)
                .query(Long.class)
                .single();
    }

    /** Of the only open work order; empty if there is none. */
    private String detail(Lost lost) {
        return jdbc.sql("select detail from work_orders where aggregate_id = ? and status = 'OPEN'")
                .param(lost.order())
                .query(String.class)
                .optional()
                .orElse("");
    }

    private void awaitDetail(Lost lost, String part) {
        eventually(() -> assertThat(detail(lost)).contains(part));
    }

    private String resolution(Lost lost) {
        return "/v1/work-orders/" + openWorkOrders(lost.order()).getFirst() + "/resolution";
    }

    private void writeOff(Lost lost) {
        post(OPS, resolution(lost), "{'action': 'WRITE_OFF', 'note': 'delivered'}")
                .expectStatus()
                .is2xxSuccessful();
        assertThat(openWorkOrders(lost.order())).isEmpty();
    }
}
