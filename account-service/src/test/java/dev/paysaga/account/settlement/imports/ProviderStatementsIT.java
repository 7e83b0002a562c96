package dev.paysaga.account.settlement.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.cards.CardProperties;
import dev.paysaga.account.cards.ProviderAccountStore;
import dev.paysaga.account.settlement.SettlementTestBase;
import dev.paysaga.account.settlement.proof.SettlementGauges;
import dev.paysaga.sandbox.Operation;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.TestCard;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;

/** Settlement of real card payments with the sandbox's balance transactions. */
class ProviderStatementsIT extends SettlementTestBase {

    @Autowired
    private ProviderFetches fetches;

    @Autowired
    private SettlementGauges gauges;

    @Autowired
    private FetchStore fetchStore;

    @Autowired
    private ProviderAccountStore providerAccounts;

    @Autowired
    private CardProperties cards;

    @Autowired
    private MeterRegistry meters;

    @BeforeEach
    void create_sources() {
        currency = "EUR";
        createSources(0);
    }

    @Test
    void a_refunds_line_is_not_assigned_to_the_merchant_while_inquiries_fail() {
        UUID order = paid();
        stripe.failAlways(Operation.INQUIRE, SandboxFault.SERVER_ERROR);
        stripe.refund(page(order), 500);
        eventually(() -> assertThat(stripe.traffic().callbacksPending()).isZero());
        imported(provider, "", stripe.itemizedReport());
        matchAfterAskingTheProvider();
        assertThat(lines(provider, "SUSPENDED")).isEmpty();
        // Release 0.5.0 suspended it without a response.
        jdbc.sql("""
                with due as (update statement_lines set due_at = now() where source = ? and status = 'OPEN' returning line_id)
                update line_inquiries set answered = true where line_id in (select line_id from due)
                """).param(provider).update();
        matching.run();

        JsonNode refusal = json(decide(
                lines(provider, "SUSPENDED").getFirst(), "{'action': 'PAY_OUT', 'account': '" + merchant + "/t'}"));

        assertThat(values(refusal, "status", "detail"))
                .startsWith("409")
                .contains("requests to the provider are failing");
        stripe.release();
        awaitBalance(500);
        matching.run();
        assertThat(lines(provider, "SUSPENDED")).isEmpty();
    }

    @Test
    void the_api_and_the_report_give_the_same_lines_and_prove_the_balance() {
        UUID refunded = paid();
        UUID disputed = paid();
        poll(refund(refunded, "F1", "EUR", 300));
        stripe.dispute(page(disputed), 1000);
        awaitBalance(700);
        stripe.closeDispute(page(disputed), true);
        awaitBalance(1700);
        stripe.chargeFee("EUR", 10);
        stripe.chargeNetworkCost("EUR", 12);
        stripe.payOutInstantly("EUR", 50);
        int transactions = stripe.books().transactions().size();

        assertThat(values(json(fetch()), "newLines", "knownLines")).isEqualTo(transactions + " 0");
        assertThat(imported(provider, "", stripe.itemizedReport())).isZero();
        assertThat(imported(bank, "", stripe.bankStatement("EUR").replace(merchant, "XX012345")))
                .isOne();
        matching.run();

        assertThat(lines(provider, "MATCHED")).hasSize(transactions);
        long balance = stripe.books().balance("EUR");
        assertThat(values(proofOfSource(provider, ""), "status", "stated", "ledger", "inTransit", "reserves", "fees"))
                .isEqualTo("PROVEN " + balance + " " + balance + " 0 0 1602");
        paid();
        assertThat(values(proofOfSource(provider, ""), "status", "transfersNotStated"))
                .isEqualTo("PROVEN 1000");
    }

    @Test
    void a_pending_refund_waits_for_its_failure_also_in_a_report_without_source_ids() {
        UUID order = started();
        stripe.pay(page(order), TestCard.SLOW_REFUND);
        awaitStatus(order, "AUTHORIZED");
        poll(capture(order, "~auto", 1000));
        awaitStatus(order, "CAPTURED");
        stripe.refund(page(order), 400);
        awaitSnapshot(order, "PENDING");

        imported(provider, "", stripe.itemizedReport().replaceAll("(?m),[^,\\n]*$", ""));
        matching.run();
        assertThat(lines(provider, "OPEN"))
                .extracting(line -> values(line, "kind"))
                .containsExactly("REFUND");

        stripe.failRefund(page(order));
        awaitSnapshot(order, "FAILED");
        fetch().expectStatus().isOk();
        matching.run();
        assertThat(lines(provider, "MATCHED")).hasSize(3);
        assertThat(values(proofOfSource(provider, ""), "status", "transfersNotStated"))
                .isEqualTo("PROVEN 0");
    }

    @Test
    void a_fetch_reads_only_the_newest_page_again_and_three_days_once_a_day() {
        chargeFees(210);
        assertThat(fetched()).isEqualTo("210 0 in 3");
        chargeFees(1);
        assertThat(fetched()).isEqualTo("1 99 in 1");

        // As if the provider had listed its oldest transaction late.
        jdbc.sql("delete from statement_lines where seq = (select max(seq) - 1 from statement_lines)")
                .update();
        assertThat(fetched()).isEqualTo("0 100 in 1");
        jdbc.sql(
                        "update source_progress set fetch_cursor = jsonb_set(fetch_cursor, '{relistedAt}', to_jsonb(now() - interval '1 day'))")
                .update();
        assertThat(fetched()).isEqualTo("1 210 in 3");
        assertThat(fetched()).isEqualTo("0 100 in 1");
    }

    @Test
    void a_failed_request_is_retried_and_a_failed_fetch_continues_at_its_page() {
        chargeFees(210);
        stripe.failNext(Operation.READ_BALANCE, SandboxFault.RATE_LIMIT);
        stripe.failNext(Operation.LIST_TRANSACTIONS, SandboxFault.RATE_LIMIT);
        stripe.failNext(Operation.LIST_TRANSACTIONS, SandboxFault.LOST_RESPONSE);
        stripe.failNext(Operation.LIST_TRANSACTIONS, SandboxFault.HELD_RESPONSE, Duration.ofSeconds(1));
        for (int attempt = 0; attempt < 4; attempt++) {
            stripe.failNext(Operation.LIST_TRANSACTIONS, SandboxFault.RATE_LIMIT);
        }
        assertThat(problem(fetch())).isEqualTo("503 provider-unavailable");
        assertThat(storedLines()).isEqualTo(100);

        chargeFees(1);
        assertThat(fetched()).isEqualTo("111 99 in 3");
        matching.run();
        assertThat(values(proofOfSource(provider, ""), "status", "ledger")).isEqualTo("PROVEN -211");
    }

    @Test
    void a_page_that_cannot_be_stored_does_not_keep_newer_lines_out() {
        chargeFees(101);
        imported(provider, "", report(stripe.books().transactions().getFirst().id() + " 03 -2 0 fee "));
        assertThat(problem(fetch())).isEqualTo("409 line-differs");

        chargeFees(1);

        assertThat(problem(fetch())).isEqualTo("409 line-differs");
        assertThat(storedLines()).isEqualTo(102);
    }

    @Test
    void a_fetch_after_a_reversal_stores_the_lines_that_only_the_file_had_stored() {
        chargeFees(1);
        String file = json(upload(provider, "", stripe.itemizedReport()))
                .path("importId")
                .asString();
        chargeFees(100);
        assertThat(fetched()).isEqualTo("100 1 in 2");

        reverse(provider, file, "").expectStatus().is2xxSuccessful();

        assertThat(fetched()).isEqualTo("1 100 in 2");
    }

    @Test
    void fetches_and_payments_share_the_accounts_rate() {
        assertThat(providerAccounts.access(providerAccount).orElseThrow().fetching())
                .isFalse();
        assertThat(fetchStore.reserveRequest(providerAccount, Duration.ofHours(1)))
                .isZero();

        assertThat(fetchStore.reserveRequest(providerAccount, Duration.ofHours(1)))
                .isBetween(Duration.ofMinutes(50), Duration.ofHours(1));
        assertThat(providerAccounts.access(providerAccount).orElseThrow().fetching())
                .isTrue();
        assertThat(Stream.of(cards.paymentGap(false), cards.paymentGap(true), cards.fetchGap())
                        .map(Duration.ofSeconds(1)::dividedBy))
                .containsExactly(25L, 20L, 5L);
    }

    @Test
    void a_slow_fetch_delays_no_other_source() {
        post(OPS, "/v1/statement-sources", """
                {'name': 'second', 'type': 'PROVIDER', 'currency': 'CAD', 'startDate': '2025-03-03', 'providerAccountId': '%s'}""".formatted(providerAccount))
                .expectStatus()
                .isCreated();
        stripe.chargeFee("EUR", 1);
        stripe.chargeFee("CAD", 1);
        stripe.failNext(Operation.LIST_TRANSACTIONS, SandboxFault.HELD_REQUEST);
        jdbc.sql("update source_progress set fetch_tried = now() - interval '1 hour'")
                .update();

        CompletableFuture<Void> all = fetches.startDue();

        eventually(() -> assertThat(storedLines()).isOne());
        assertThat(all).isNotDone();
        stripe.release();
        all.join();
        assertThat(storedLines()).isEqualTo(2);
    }

    @Test
    void the_job_fetches_once_per_interval_and_gauges_show_what_is_wrong() {
        paid();
        stripe.failAlways(Operation.LIST_TRANSACTIONS, SandboxFault.SERVER_ERROR);
        assertThat(problem(fetch())).isEqualTo("503 provider-unavailable");
        stripe.release();
        fetches.startDue().join();
        assertThat(lines(provider, "NEW")).isEmpty();

        jdbc.sql("update source_progress set fetch_tried = now() - interval '1 hour'")
                .update();
        jdbc.sql("update statement_sources set created_at = now() - interval '6 days' where name in (?, ?)")
                .params(bank, provider)
                .update();
        fetches.startDue().join();
        post(OPS, "/v1/statement-sources/" + provider + "/changes", "{'openingBalance': 1}")
                .expectStatus()
                .isOk();
        gauges.refresh();

        assertThat(Stream.of("lines.pending", "statements.missing", "sources.differing")
                        .map(name ->
                                meters.get("paysaga.settlement." + name).gauge().value()))
                .containsExactly(1.0, 1.0, 1.0);
        assertThat(meters.get("paysaga.gauges.age").gauges())
                .extracting(age -> age.getId().getTag("gauges"))
                .containsExactlyInAnyOrder("settlement", "providers", "work_orders");
    }

    private void chargeFees(int count) {
        for (int fee = 0; fee < count; fee++) {
            stripe.chargeFee("EUR", 1);
        }
    }

    /** The new lines, the known ones, and the number of pages. */
    private String fetched() {
        int before = stripe.traffic().of(Operation.LIST_TRANSACTIONS).size();
        return values(json(fetch()), "newLines", "knownLines") + " in "
                + (stripe.traffic().of(Operation.LIST_TRANSACTIONS).size() - before);
    }

    private long storedLines() {
        return jdbc.sql("select count(*) from statement_lines")
                .query(Long.class)
                .single();
    }
}
