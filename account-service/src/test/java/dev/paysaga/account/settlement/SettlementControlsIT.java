package dev.paysaga.account.settlement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.account.FinanceTestBase;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.events.PostToSuspense;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import tools.jackson.databind.JsonNode;

/** Approvals and erasure with imported statements. The approval limit is 5000. */
class SettlementControlsIT extends FinanceTestBase {

    private final String bank = "b" + UUID.randomUUID().toString().substring(0, 8);
    private final LocalDate today = LocalDate.now(ZoneOffset.UTC);

    @Autowired
    private LineMatching matching;

    @Test
    void an_opening_balance_above_the_limit_is_posted_at_its_approval() {
        String workOrder = workOrder(createSource(5001));
        assertThat(workOrder(createSource(5001))).isEqualTo(workOrder);
        assertThat(bankBalance()).isZero();

        review(ALICE, workOrder, "approval").expectStatus().isForbidden();
        assertThat(json(review(BOB, workOrder, "approval"), 200).path("status").asString())
                .isEqualTo("RESOLVED");

        assertThat(bankBalance()).isEqualTo(-5001);
        createSource(5001).expectStatus().isCreated();
        review(BOB, workOrder, "approval").expectStatus().isOk();
        assertThat(bankBalance()).isEqualTo(-5001);
    }

    @Test
    void small_steps_do_not_pass_the_limit_and_an_outdated_proposal_is_void() {
        createSource(5000).expectStatus().isCreated();
        String workOrder = workOrder(changeOpening(5001));
        workOrder(changeOpening(4000));
        let_a_day_pass();
        assertThat(json(get(OPS, workOrder), 200).path("proposal").hasNonNull("voidReason"))
                .isFalse();
        changeOpening(4000).expectStatus().isOk();

        assertThat(json(get(OPS, workOrder), 200).at("/proposal/voidReason").asString())
                .contains("has changed");
        assertThat(problem(review(BOB, workOrder, "approval"), 409)).isEqualTo("proposal-void");

        assertThat(json(review(BOB, workOrder, "rejection"), 200).path("action").asString())
                .isEqualTo("REJECT");
        assertThat(bankBalance()).isEqualTo(-4000);
    }

    @Test
    void a_manual_match_above_the_limit_is_made_at_its_approval() {
        createSource(0).expectStatus().isCreated();
        openAccounts("EUR", 5001);
        importAndMatch("50,01", "50,01 mistyped");
        assertThat(lines().findValuesAsString("status")).containsExactly("SUSPENDED");
        String match = "{'lines': ['%s'], 'transfers': ['%s'], 'note': 'a typo'}"
                .formatted(lines().at("/0/lineId").asString(), Transfer.depositId(merchant, "D1"));

        String workOrder = workOrder(post(ALICE, "/v1/matches", match));

        assertThat(lines().findValuesAsString("status")).containsExactly("SUSPENDED");
        review(BOB, workOrder, "approval").expectStatus().isOk();
        assertThat(lines().findValuesAsString("status")).containsExactly("MATCHED");
        assertLedgerBalances();
    }

    @Test
    void a_text_for_unrelated_business_applies_at_its_approval_and_is_removed_at_once() {
        String source = """
                {'name': '%1$s', 'type': 'BANK', 'currency': 'EUR', 'accountNumbers': ['%1$s'], 'startDate': '%2$s',
                 'merchantId': '%3$s', 'unrelatedTexts': [' Rent ', '']}""".formatted(bank, today, merchant);
        String changes = "/v1/statement-sources/" + bank + "/changes";
        String workOrder = workOrder(post(ALICE, "/v1/statement-sources", source));
        assertThat(workOrder(post(ALICE, changes, "{'unrelatedTexts': ['Rent']}")))
                .isEqualTo(workOrder);
        post(ALICE, changes, "{'unrelatedTexts': ['e']}").expectStatus().isBadRequest();
        importAndMatch("0,00", "90,00 Rent", "-90,00 Rent");
        assertThat(lines().findValuesAsString("status")).containsExactly("SUSPENDED", "SUSPENDED");

        review(ALICE, workOrder, "approval").expectStatus().isForbidden();
        review(BOB, workOrder, "approval").expectStatus().isOk();

        await().atMost(PATIENCE).untilAsserted(() -> {
            matching.run();
            assertThat(lines().findValuesAsString("status")).containsExactly("SUSPENDED", "MATCHED");
        });
        post(ALICE, "/v1/statement-sources", source).expectStatus().isCreated();
        assertThat(json(post(ALICE, changes, "{'unrelatedTexts': []}"), 200).path("unrelatedTexts"))
                .isEmpty();
        assertLedgerBalances();
    }

    @Test
    void a_reversal_above_the_limit_is_made_at_its_approval() {
        createSource(0).expectStatus().isCreated();
        importAndMatch("50,01", "25,00 one", "25,01 two");
        String imports = "/v1/statement-sources/" + bank + "/imports";
        String reversal = imports + "/"
                + json(get(OPS, imports), 200).at("/imports/0/importId").asString() + "/reversal";
        post(OPS, reversal, "{'note': 'wrong account'}").expectStatus().isForbidden();
        post(ALICE, reversal, "{}").expectStatus().isBadRequest();

        String workOrder = workOrder(post(ALICE, reversal, "{'note': 'wrong account'}"));

        assertThat(bankBalance()).isEqualTo(-5001);
        review(ALICE, workOrder, "approval").expectStatus().isForbidden();
        review(BOB, workOrder, "approval").expectStatus().isOk();
        review(BOB, workOrder, "approval").expectStatus().isOk();
        assertThat(bankBalance()).isZero();
        assertThat(lines()).isEmpty();
        assertLedgerBalances();
    }

    @Test
    void money_that_was_assigned_to_a_wallet_cannot_also_be_recorded_under_the_number_in_its_line() {
        createSource(0).expectStatus().isCreated();
        open("w", "WALLET", "EUR").expectStatus().isCreated();
        importAndMatch("2,00", "3,00 top-up dep 1002", "-1,00 OUT 7");
        for (JsonNode line : lines()) {
            post(
                            ALICE,
                            "/v1/work-orders/" + line.path("workOrderId").asString() + "/resolution",
                            "{'action': 'PAY_OUT', 'account': '" + merchant + "/w'}")
                    .expectStatus()
                    .isOk();
        }

        assertThat(problem(deposit("w", "DEP-1002", 300), 409)).isEqualTo("already-assigned");
        assertThat(problem(withdraw("w", "OUT-7", 100), 409)).isEqualTo("already-assigned");
        assertThat(problem(deposit("w", "DEP-1002", 320), 409)).isEqualTo("already-assigned");
        deposit("w", "DEP-100", 300).expectStatus().isCreated();

        assertThat(wallet()).isEqualTo("500/0");
    }

    @Test
    void a_short_payment_matches_its_deposit_and_a_later_part_cannot_be_credited_on_top() {
        createSource(0).expectStatus().isCreated();
        open("w", "WALLET", "EUR").expectStatus().isCreated();
        deposit("w", "DEP-2001", 1000).expectStatus().isCreated();

        importAndMatch("9,50", "9,50 Top-up DEP-2001");
        assertThat(lines().findValuesAsString("suspended")).containsExactly("-50");
        importAndMatch("10,00", "9,50 Top-up DEP-2001", "0,50 Rest of DEP-2001");

        assignToWallet(1).expectStatus().isEqualTo(409);
        assignToWallet(0).expectStatus().isOk();
        assignToWallet(1).expectStatus().isOk();
        assertThat(wallet()).isEqualTo("1000/0");
        assertThat(bankBalance()).isEqualTo(-1000);
        assertLedgerBalances();
    }

    @Test
    void a_line_takes_the_deposits_that_it_names_as_they_are_recorded() {
        createSource(0).expectStatus().isCreated();
        open("w", "WALLET", "EUR").expectStatus().isCreated();
        importAndMatch("10,00", "10,00 DEP-1 and DEP-2");

        deposit("w", "DEP-1", 600).expectStatus().isCreated();
        assignToWallet(0).expectStatus().isEqualTo(409);
        matching.run();
        assertThat(lines().findValuesAsString("suspended")).containsExactly("400");
        deposit("w", "DEP-2", 400).expectStatus().isCreated();
        matching.run();

        assertThat(lines().findValuesAsString("status")).containsExactly("MATCHED");
        assertThat(lines().at("/0/transferIds")).hasSize(2);
        assertThat(bankBalance()).isEqualTo(-1000);
    }

    @Test
    void a_short_payment_with_a_misspelled_number_can_only_be_matched() {
        createSource(0).expectStatus().isCreated();
        open("w", "WALLET", "EUR").expectStatus().isCreated();
        deposit("w", "DEP-2001", 1000).expectStatus().isCreated();
        importAndMatch("9,50", "9,50 dep 2001");
        String line = lines().at("/0/lineId").asString();

        assignToWallet(0).expectStatus().isEqualTo(409);
        String deposit = json(get(OPS, "/v1/statement-lines/" + line + "/candidates"), 200)
                .at("/transfers/0/transferId")
                .asString();
        post(ALICE, "/v1/matches", "{'lines': ['" + line + "'], 'transfers': ['" + deposit + "'], 'note': 'fee'}")
                .expectStatus()
                .isCreated();

        assertThat(lines().findValuesAsString("suspended")).containsExactly("-50");
        assertThat(wallet()).isEqualTo("1000/0");
    }

    @Test
    void an_excess_that_is_a_further_deposit_can_only_be_matched() {
        createSource(0).expectStatus().isCreated();
        open("w", "WALLET", "EUR").expectStatus().isCreated();
        deposit("w", "DEP-1", 600).expectStatus().isCreated();
        deposit("w", "DEP-2", 400).expectStatus().isCreated();
        importAndMatch("10,00", "10,00 DEP-1");
        String line = lines().at("/0/lineId").asString();

        assignToWallet(0).expectStatus().isEqualTo(409);
        String deposit = json(get(OPS, "/v1/statement-lines/" + line + "/candidates"), 200)
                .at("/transfers/0/transferId")
                .asString();
        post(ALICE, "/v1/matches", "{'lines': ['" + line + "'], 'transfers': ['" + deposit + "'], 'note': 'both'}")
                .expectStatus()
                .isCreated();

        assertThat(lines().findValuesAsString("status")).containsExactly("MATCHED");
        assertThat(bankBalance()).isEqualTo(-1000);
    }

    private ResponseSpec assignToWallet(int line) {
        return post(
                ALICE,
                "/v1/work-orders/" + lines().path(line).path("workOrderId").asString() + "/resolution",
                "{'action': 'PAY_OUT', 'account': '" + merchant + "/w'}");
    }

    @Test
    void a_withdrawal_matches_the_debit_that_names_it() {
        createSource(0).expectStatus().isCreated();
        open("w", "WALLET", "EUR").expectStatus().isCreated();
        deposit("w", "DEP-5", 2500).expectStatus().isCreated();
        withdraw("w", "OUT-005", 1000).expectStatus().isCreated();

        importAndMatch("15,00", "25,00 DEP-5", "-10,00 balance returned out-005");

        assertThat(lines().findValuesAsString("status")).containsExactly("MATCHED", "MATCHED");
        assertThat(bankBalance()).isEqualTo(-1500);
        assertLedgerBalances();
    }

    @Test
    void after_an_erasure_and_a_new_import_no_table_has_the_payer_and_the_journal_is_the_same() {
        String person = "Payer" + UUID.randomUUID().toString().substring(0, 8);
        createSource(0).expectStatus().isCreated();
        post(
                        token,
                        "/v1/accounts",
                        "{'accountId': 'w', 'kind': 'WALLET', 'currency': 'EUR', 'payerRef': '" + person + "'}")
                .expectStatus()
                .isCreated();
        deposit("w", "DEP-77", 1000).expectStatus().isCreated();
        String[] entries = {"10,00 DEP-77 from " + person, "5,00 gift of " + person, "1,00 unrelated"};
        importAndMatch("16,00", entries);
        post(
                        ALICE,
                        "/v1/work-orders/" + lines().at("/1/workOrderId").asString() + "/resolution",
                        "{'action': 'PAY_OUT', 'account': '" + merchant + "/w'}")
                .expectStatus()
                .isOk();
        UUID about = newOrder();
        poll(new PostToSuspense(newOrder(), about, merchant, merchant + "/w", null, "EUR", 1500L, "alice", null));
        poll(resolve(openWorkOrders(about).getFirst(), about, "PAY_OUT"));
        post(token, "/v1/accounts/w/close", "{}").expectStatus().isOk();
        jdbc.sql("delete from idempotency_keys").update();
        assertThat(tablesWith(person)).containsExactly("line_details", "payer_refs");
        String path = "/v1/ledger/journal?to=" + today.plusDays(2);
        String journal = text(get(OPS, path), 200);

        JsonNode erasure = json(post(token, "/v1/accounts/w/erasure", "{}"), 200);
        importAndMatch("16,00", entries);

        assertThat(erasure.path("lineDetailsErased").asInt()).isEqualTo(2);
        assertThat(tablesWith(person)).isEmpty();
        assertThat(lines()).hasSize(3).last().asString().contains("unrelated");
        assertThat(text(get(OPS, path), 200))
                .isEqualTo(journal)
                .contains("assets:bank:" + bank + "  0.00 EUR = 16.00 EUR", "booked:" + today);
    }

    private ResponseSpec createSource(long openingBalance) {
        return post(ALICE, "/v1/statement-sources", """
                {'name': '%1$s', 'type': 'BANK', 'currency': 'EUR', 'accountNumbers': ['%1$s'], 'startDate': '%2$s',
                 'openingBalance': %3$d, 'merchantId': '%4$s'}""".formatted(bank, today, openingBalance, merchant));
    }

    private ResponseSpec changeOpening(long balance) {
        return post(ALICE, "/v1/statement-sources/" + bank + "/changes", "{'openingBalance': " + balance + "}");
    }

    /**
     * Each file has another reference, so none is known by its hash.
     *
     * @param entries amount and text
     */
    private void importAndMatch(String closing, String... entries) {
        String day = today.format(DateTimeFormatter.ofPattern("uuMMdd"));
        var file = new StringBuilder(":20:" + UUID.randomUUID() + "\n:25:" + bank + "\n:60F:C" + day + "EUR0,00\n");
        for (String entry : entries) {
            String signed = entry.startsWith("-") ? "D" + entry.substring(1) : "C" + entry;
            file.append(":61:" + day + signed.replaceFirst(" ", "NTRFNONREF\n:86:") + "\n");
        }
        file.append(":62F:C" + day + "EUR" + closing + "\n-\n");
        http.post()
                .uri("/v1/statement-sources/" + bank + "/imports")
                .header("Authorization", "Bearer " + ALICE)
                .contentType(MediaType.APPLICATION_OCTET_STREAM)
                .body(file.toString().getBytes(StandardCharsets.UTF_8))
                .exchange()
                .expectStatus()
                .isOk();
        await().atMost(PATIENCE).until(() -> {
            matching.run();
            return List.of("MATCHED", "SUSPENDED", "RESOLVED").containsAll(lines().findValuesAsString("status"));
        });
    }

    private JsonNode lines() {
        return json(get(OPS, "/v1/statement-sources/" + bank + "/lines"), 200).path("lines");
    }

    private long bankBalance() {
        return json(get(OPS, "/v1/accounts?merchantId=~&accountId=BANK-" + bank + "-EUR"), 200)
                .path("posted")
                .asLong();
    }

    private static String workOrder(ResponseSpec proposed) {
        URI location = proposed.expectStatus()
                .isAccepted()
                .returnResult()
                .getResponseHeaders()
                .getLocation();
        return Objects.requireNonNull(location).toString();
    }

    private ResponseSpec review(String person, String workOrder, String how) {
        String proposal = json(get(OPS, workOrder), 200).at("/proposal/id").asString();
        return post(person, workOrder + "/" + how, "{'proposalId': '" + proposal + "'}");
    }

    /** Binary columns are searched in their hexadecimal form. */
    private List<String> tablesWith(String text) {
        return jdbc
                .sql("select tablename from pg_tables where schemaname = current_schema order by 1")
                .query((row, number) -> row.getString(1))
                .list()
                .stream()
                .filter(table -> jdbc.sql("select exists (select from \"" + table
                                + "\" t where t::text ~* (:text || '|' || encode(convert_to(:text, 'UTF8'), 'hex')))")
                        .param("text", text)
                        .query(Boolean.class)
                        .single())
                .toList();
    }
}
