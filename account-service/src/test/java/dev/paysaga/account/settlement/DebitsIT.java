package dev.paysaga.account.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderPayment;
import dev.paysaga.events.StockReserved;
import dev.paysaga.sandbox.TestMethod;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Lines that exist before their payment is decided. The grace period is 0, so a line that may not wait is suspended at once. */
class DebitsIT extends SettlementTestBase {

    @ParameterizedTest
    @ValueSource(strings = {"api", "report", "report without source ids"})
    void the_cash_is_proven_while_debits_are_pending_and_after_they_succeed_fail_or_are_returned(String by) {
        currency = "EUR";
        createSources(0);
        UUID immediate = pay(TestMethod.IDEAL, "CAPTURED");
        UUID succeeding = pay(TestMethod.DEBIT, "PROCESSING");
        UUID failing = pay(TestMethod.DEBIT, "PROCESSING");
        read(by);
        assertProven(2000);
        assertThat(values(
                        json(get(OPS, "/v1/ledger/proof-of-cash?date=2999-01-01")), "unmatchedLines", "undecidedLines"))
                .isEqualTo("2 0");

        stripe.succeedDebit(page(succeeding));
        stripe.failDebit(page(failing));
        awaitStatus(succeeding, "CAPTURED");
        awaitStatus(failing, "FAILED");
        matching.reconsider();
        matching.run();
        assertThat(values(proofOfSource(provider, ""), "status", "linesNotPosted"))
                .isEqualTo("PROVEN 1000");
        assertThat(lines(provider, "OPEN")).hasSize(1);
        assertThat(values(json(get(OPS, "/v1/ledger/proof-of-cash")), "undecidedLines"))
                .isEqualTo("1");

        poll(new OrderConfirmed(succeeding, merchant));
        stripe.refund(page(immediate), 100);
        stripe.refund(page(succeeding), 300);
        stripe.returnDebit(page(succeeding));
        awaitBalance(600);
        read(by);
        assertProven(0);
        assertThat(lines(provider, "MATCHED")).hasSize(7);
        assertThat(-balance("FEES")).isEqualTo(600 - stripe.books().balance(currency));
        assertThat(workOrders()).isZero();
    }

    @Test
    void a_converted_debit_that_fails_leaves_nothing_open() {
        createSources(0);
        stripe.convert("EUR", currency, "0.9");
        UUID order = pay(TestMethod.DEBIT, "PROCESSING");
        read("api");
        assertProven(900);

        stripe.failDebit(page(order));
        awaitStatus(order, "FAILED");
        read("api");

        assertProven(0);
        assertThat(workOrders()).isZero();
    }

    @Test
    void the_lines_of_a_failed_debit_that_an_earlier_release_has_suspended_offset_each_other() {
        createSources(0);
        imported(provider, "", report("txn_1 04 1000 40 charge py_1", "txn_2 09 -1000 310 charge_failure py_2"));
        matching.run();
        assertThat(lines(provider, "SUSPENDED")).hasSize(2);
        jdbc.sql("update statement_lines set provider_ref = 'py_1'").update();

        matching.reconsider();
        matching.run();

        assertThat(lines(provider, "MATCHED")).hasSize(2);
        assertThat(List.of(balance("SUSPENSE"), balance("CLEARING"), balance("FEES")))
                .containsExactly(0L, 350L, -350L);
    }

    @Test
    void a_missing_source_starts_early_enough_for_a_debit_that_was_pending_before_the_first_capture() {
        currency = "EUR";
        jdbc.sql("update provider_accounts set created_at = '2025-03-03 12:00Z' where provider_account_id = ?")
                .param(providerAccount)
                .update();
        pay(TestMethod.IDEAL, "CAPTURED");

        JsonNode missing =
                row(proofOfCurrency().path("missingSources"), "providerAccountId", providerAccount.toString());

        assertThat(missing.path("startDate").asString()).isEqualTo("2025-03-03");
    }

    private UUID pay(TestMethod method, String status) {
        UUID order = newOrder();
        poll(StockReserved.newBuilder(byCard(order, merchant, 1000))
                .setPayment(new OrderPayment("CHECKOUT", "https://shop.example/done", null, null))
                .build());
        awaitStatus(order, "AUTHORIZING");
        stripe.pay(page(order), method);
        awaitStatus(order, status);
        return order;
    }

    private void read(String by) {
        if (by.equals("api")) {
            fetch().expectStatus().isOk();
        } else {
            String report = stripe.itemizedReport();
            imported(
                    provider,
                    "?closing=" + stripe.books().balance(currency) + "&date=" + LocalDate.now(ZoneOffset.UTC),
                    by.equals("report") ? report : report.replaceAll("(?m),[^,\\n]*$", ""));
        }
        matching.run();
    }

    private void assertProven(long pending) {
        assertThat(values(proofOfSource(provider, ""), "status", "ledger", "linesNotPosted", "transfersNotStated"))
                .isEqualTo("PROVEN " + (stripe.books().balance(currency) - pending) + " " + pending + " 0");
    }

    private long workOrders() {
        return jdbc.sql("select count(*) from statement_lines where work_order_id is not null")
                .query(Long.class)
                .single();
    }
}
