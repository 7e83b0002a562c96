package dev.paysaga.account.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** What operators can do with one line, and how they find it. */
class LineDecisionsIT extends SettlementTestBase {

    @Test
    void a_new_line_is_decided_at_once_and_needs_a_statement_that_it_is_other_money() {
        createSources(0);
        UUID deposit = deposited("2026", 5000, 9);
        imported(bank, "", mt940(0, 10, 20_000, "10 20000 Tax refund 2026"));
        String line = "/v1/statement-lines/" + values(lines(bank, "").getFirst(), "lineId");
        assertThat(problem(post(OPS, line + "/suspension", ""))).isEqualTo("409 awaits-matching");
        jdbc.sql("update statement_lines set status = 'OPEN', due_at = now() + interval '3 days'")
                .update();

        JsonNode suspended = json(post(OPS, line + "/suspension", ""));

        assertThat(values(suspended, "status", "suspended")).isEqualTo("SUSPENDED 20000");
        assertThat(json(post(OPS, line + "/suspension", ""))).isEqualTo(suspended);
        assertThat(json(get(OPS, line + "/candidates"))
                        .at("/transfers/0/reference")
                        .asString())
                .isEqualTo("2026");
        assertThat(problem(decide(suspended, toShop()))).isEqualTo("409 resolution-refused");
        for (String bad : List.of("{}", "{'ids': [null], 'note': 'x'}", "{'ids': ['" + deposit + "']}")) {
            post(OPS, line + "/other-money", bad).expectStatus().isBadRequest();
        }
        assertThat(json(post(OPS, line + "/other-money", "{'ids': ['" + deposit + "'], 'note': 'tax'}"))
                        .path("transfers"))
                .isEmpty();
        decide(suspended, toShop()).expectStatus().isOk();
    }

    @Test
    void an_accounts_deposit_of_another_amount_is_listed_and_can_be_matched() {
        createSources(0);
        UUID deposit = deposited("DEP-2002", 10_000, 9);
        imported(bank, "", mt940(0, 10, 9500, "10 9500 Top-up 2002 Ada"));
        matching.run();
        String id = values(lines(bank, "").getFirst(), "lineId");
        String candidates = "/v1/statement-lines/" + id + "/candidates";
        String match = "{'lines': ['%s'], 'transfers': ['%s'], 'note': 'short'".formatted(id, deposit);

        assertThat(json(get(OPS, candidates)).path("transfers")).isEmpty();
        assertThat(json(get(OPS, candidates + "?account=" + merchant + "/shop")).path("transfers"))
                .hasSize(1);
        assertThat(problem(post(OPS, "/v1/matches", match + "}"))).isEqualTo("422 sums-differ");
        post(OPS, "/v1/matches", match + ", 'acceptDifference': true}")
                .expectStatus()
                .isCreated();
        decide(lines(bank, "SUSPENDED").getFirst(), toShop()).expectStatus().isOk();
        assertThat(values(json(get(token, "/v1/accounts/shop")), "posted")).isEqualTo("9500");
    }

    @Test
    void the_lines_of_a_period_are_listed_newest_first() {
        createSources(0);
        imported(bank, "", mt940(0, 13, 15, "10 1 a", "11 2 b", "12 3 c", "12 4 d", "13 5 e"));
        String path = "/v1/statement-sources/" + bank + "/lines?newestFirst=true&from=2025-03-11&to=2025-03-13";

        JsonNode first = json(get(OPS, path + "&limit=1")).at("/lines/0");

        assertThat(values(first, "text")).isEqualTo("d");
        assertThat(json(get(OPS, path + "&after=" + values(first, "lineId"))).findValuesAsString("text"))
                .containsExactly("c", "b");
    }

    private String toShop() {
        return "{'action': 'PAY_OUT', 'account': '" + merchant + "/shop'}";
    }

    @Test
    void the_journal_names_the_invoice_of_an_assigned_line() {
        createSources(0);
        deposited("DEP-1", 1, 9);
        jdbc.sql("insert into payment_references values (gen_random_uuid(), 'INV-4711')")
                .update();
        imported(bank, "", mt940(0, 10, 6000, "10 6000 inv 4711"));
        matching.run();

        decide(
                        lines(bank, "SUSPENDED").getFirst(),
                        "{'action': 'PAY_OUT', 'account': '" + merchant + "/shop', 'note': 'INV-4711'}")
                .expectStatus()
                .isOk();

        get(OPS, "/v1/ledger/journal?format=csv&from=2025-01-01")
                .expectBody(String.class)
                .value(journal -> assertThat(journal).containsPattern(",PAY_OUT,.*,INV-4711,"));
    }
}
