package dev.paysaga.account.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A provider's money that belongs to no order, and an order's money that bypasses its provider. */
class ProviderRulesIT extends SettlementTestBase {

    @Test
    void a_category_clears_its_lines_until_a_dispute_claims_one() {
        createSources(0);
        imported(
                provider,
                "?closing=-600&date=2025-03-20",
                report(
                        "t1 04 -100 0 financing_paydown flx_1",
                        "t2 05 -200 0 financing_paydown flx_2",
                        "t3 06 -300 0 other_adjustment "));
        matching.run();
        JsonNode closed = proofOfSource(provider, "2025-03-20");
        String changes = "/v1/statement-sources/" + provider + "/changes";

        assertThat(List.of("Refund", "charge failure"))
                .allSatisfy(category -> assertThat(json(post(OPS, changes, "{'unrelatedTexts': ['" + category + "']}"))
                                .toString())
                        .contains("the category " + category));
        post(OPS, changes, "{'unrelatedTexts': ['Financing paydown', 'other_adjustment']}")
                .expectStatus()
                .isOk();
        matching.run();
        assertThat(books()).isEqualTo("PROVEN -600, 0 0");
        assertThat(proofOfSource(provider, "2025-03-20")).isEqualTo(closed);

        card("CHARGEBACK", "t3", -300, 6);
        matching.run();
        assertThat(books()).isEqualTo("PROVEN -600, 0 0");
        assertThat(balance("EXTERNAL")).isEqualTo(-300);
        assertThat(values(proofOfSource(provider, "2025-03-20"), "status")).isEqualTo("PROVEN");
    }

    @Test
    void money_that_stays_at_paypal_opens_one_work_order_and_cannot_be_assigned_again() {
        createSources(0);
        card("CHARGE", "py_1", 10_000, 4);
        imported(provider, "?closing=-24&date=2025-03-20", report("t1 04 0 12 charge py_1", "t2 05 0 12 charge py_2"));
        matching.run();
        card("CHARGE", "py_2", 2000, 5);
        matching.run();

        assertThat(books()).isEqualTo("PROVEN -24, 0 0");
        assertThat(values(proofOfSource(provider, "2025-03-04"), "status", "ledger"))
                .isEqualTo("PROVEN -12");
        assertThat(values(proofOfSource(provider, "2025-03-05"), "status")).isEqualTo("PROVEN");
        assertThat(warnings()).hasSize(1);
        assertThat(json(get(OPS, "/v1/work-orders/" + warnings().getFirst())).toString())
                .contains("settlement preference");

        imported(
                bank,
                "",
                mt940(0, 20, 12_077, "06 10000 Thanks", "07 2000 Thanks", "08 70 PayPal Europe", "09 7 Gift"));
        matching.run();
        List<JsonNode> lines = lines(bank, "SUSPENDED");
        String toShop = "{'action': 'PAY_OUT', 'account': '" + merchant + "/shop'}";
        for (JsonNode line : lines.subList(0, 3)) {
            assertThat(json(decide(line, toShop)).toString()).contains("could post the money twice");
            decide(line, "{'action': 'PAY_OUT'}").expectStatus().isOk();
        }
        decide(lines.getLast(), toShop).expectStatus().isOk();
        assertThat(List.of(balance("SUSPENSE"), balance("EXTERNAL"))).containsExactly(0L, 70L);

        post(OPS, "/v1/work-orders/" + warnings().getFirst() + "/resolution", "{'action': 'WRITE_OFF'}")
                .expectStatus()
                .isOk();
        card("CHARGE", "py_late", 500, 6);
        imported(provider, "", report("t3 06 0 0 charge py_late"));
        matching.run();
        assertThat(warnings()).isEmpty();

        jdbc.sql("update work_orders set resolved_at = '2025-03-10' where aggregate_id = ?::uuid")
                .param(providerAccount.toString())
                .update();
        card("CHARGE", "py_3", 300, 12);
        imported(provider, "", report("t4 12 0 0 charge py_3"));
        matching.run();
        assertThat(warnings()).hasSize(1);
    }

    @Test
    void a_line_of_paypal_cannot_be_assigned_before_stripe_has_stated_the_payment() {
        createSources(0);
        card("CHARGE", "py_1", 10_000, 4);
        imported(bank, "", mt940(0, 20, 10_000, "06 10000 PAYPAL"));
        matching.run();

        assertThat(json(decide(
                                lines(bank, "SUSPENDED").getFirst(),
                                "{'action': 'PAY_OUT', 'account': '" + merchant + "/shop'}"))
                        .toString())
                .contains("could post the money twice");
    }

    @Test
    void a_payment_that_an_earlier_release_has_left_open_is_matched_at_the_start() {
        createSources(0);
        card("CHARGE", "py_1", 10_000, 4);
        imported(provider, "?closing=0&date=2025-03-20", report("t1 04 0 0 charge py_other"));
        matching.run();
        jdbc.sql("update statement_lines set provider_ref = 'py_1'").update();

        matching.reconsider();
        matching.run();

        assertThat(books()).isEqualTo("PROVEN 0, 0 0");
        assertThat(warnings()).hasSize(1);
    }

    /** The provider's status and ledger balance, the number of open items, and suspense. */
    private String books() {
        return values(proofOfSource(provider, ""), "status", "ledger") + ", "
                + values(proofOfCurrency(), "openCount", "suspense");
    }

    private List<UUID> warnings() {
        return jdbc.sql(
                        "select id from work_orders where merchant_id = ? and kind = 'SETTLED_ELSEWHERE' and status = 'OPEN'")
                .param(merchant)
                .query((row, number) -> row.getObject(1, UUID.class))
                .list();
    }
}
