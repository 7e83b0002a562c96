package dev.paysaga.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.testkit.TestTokens;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** With a scope of its own for decisions about money, {@code ops} alone is not enough. */
class MoneyScopeIT extends FinanceTestBase {

    private static final String BOTH = TestTokens.operatorToken("ops", "ops:money");

    @Test
    void blocking_and_paying_out_need_the_scope_for_money() {
        openAccounts("EUR", 1000);
        UUID order = newOrder();
        poll(reserved(order, "EUR", 300));
        poll(new OrderConfirmed(order, merchant));

        block("w")
                .expectStatus()
                .isForbidden()
                .expectBody()
                .jsonPath("$.detail")
                .isEqualTo("Decisions about money need a token with the scope ops:money.");
        post(BOTH, "/v1/accounts/w/block", owner()).expectStatus().isOk();
        poll(refund(order, "F1", "EUR", 100));
        while (openWorkOrders(order).isEmpty()) {
            dueRefunds.retry(100);
        }

        String resolution = "/v1/work-orders/" + openWorkOrders(order).getFirst() + "/resolution";
        post(OPS, resolution, "{'action': 'PAY_OUT'}").expectStatus().isForbidden();
        assertThat(transfers(order)).doesNotContain("PAY_OUT");
        post(BOTH, resolution, "{'action': 'PAY_OUT'}").expectStatus().isOk();
        assertThat(transfers(order)).endsWith("PAY_OUT");
    }

    /** RETURN fails a card refund or cancels an order, on work orders that have no amount. */
    @Test
    void a_return_needs_the_scope_for_money_also_without_an_amount() {
        String resolution = "/v1/work-orders/" + UUID.randomUUID() + "/resolution";

        post(OPS, resolution, "{'action': 'RETURN'}").expectStatus().isForbidden();
        post(OPS, resolution, "{'action': 'WRITE_OFF'}").expectStatus().isNotFound();
        post(BOTH, resolution, "{'action': 'RETURN'}").expectStatus().isNotFound();
    }

    @Test
    void ending_a_proposal_needs_the_scope_for_money() {
        UUID id = UUID.randomUUID();
        jdbc.sql(
                        "insert into work_orders (id, kind, aggregate_id, detail, status) values (?, 'DEPOSIT_PROPOSED', ?, '', 'OPEN')")
                .params(id, id)
                .update();
        String resolution = "/v1/work-orders/" + id + "/resolution";

        post(OPS, resolution, "{'action': 'WRITE_OFF'}").expectStatus().isForbidden();
        post(BOTH, resolution, "{'action': 'WRITE_OFF'}").expectStatus().isOk();
    }

    @Test
    void settlement_needs_the_scope_for_money() {
        for (String path :
                List.of("statement-sources", "statement-sources/a/changes", "statement-sources/a/fetch", "matches")) {
            post(OPS, "/v1/" + path, "{}").expectStatus().isForbidden();
        }
        http.post()
                .uri("/v1/statement-sources/a/imports")
                .header("Authorization", "Bearer " + OPS)
                .exchange()
                .expectStatus()
                .isForbidden();
    }
}
