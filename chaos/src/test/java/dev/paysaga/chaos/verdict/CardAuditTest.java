package dev.paysaga.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.chaos.clients.CardClients;
import dev.paysaga.chaos.clients.Returns;
import dev.paysaga.reconciliation.Difference;
import dev.paysaga.sandbox.Books;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CardAuditTest {

    private static final Books.Entry CAPTURED =
            new Books.Entry("shown", "o", Books.Status.CAPTURED, "EUR", 1000, 700, 2, 200, 0, 100);

    @ParameterizedTest
    @CsvSource(textBlock = """
            # ledger: captured, refunded, withdrawn, suspended; order: state, captured, refunded; requested capture
            700, 200, 100,   0, 61, 700, 200, 700, ''
            701, 200, 100,   0, 61, 700, 200, 700, ledger-differs-from-provider
            700, 199, 100,   0, 61, 700, 200, 700, ledger-differs-from-provider
            700, 200, 101,   0, 61, 700, 200, 700, ledger-differs-from-provider
            701, 201, 100,   0, 61, 700, 200, 700, ledger-differs-from-provider
            700, 200, 100,   0, 61, 699, 200, 700, order-differs-from-provider
            700, 200, 100,   0, 61, 700, 201, 700, order-differs-from-provider
            700, 200, 100,   0, 61, 700, 200, 699, capture-not-requested
            700, 200, 100, 500, 51,   0,   0, 700, ''
            700, 200, 100, 499, 51,   0,   0, 700, unpaid-order-charged
            """)
    void one_cent_is_a_difference(
            long captured,
            long refunded,
            long withdrawn,
            long suspended,
            int state,
            long orderCaptured,
            long orderRefunded,
            long capture,
            String expected) {
        var audit = new CardAudit(
                List.of(CAPTURED),
                Map.of("o", new CardAudit.Ledger(captured, refunded, withdrawn, suspended)),
                Map.of("o", new CardAudit.Order("m", state, orderCaptured, orderRefunded)),
                Map.of("o", new CardClients.Intent("shown", capture, new Returns())),
                Map.of());

        assertThat(rules(audit)).isEqualTo(expected);
    }

    @Test
    void the_findings_about_a_payer_are_differences_of_the_order() {
        var payer = new PayerAudit(
                List.of(CAPTURED), true, new RefundHistory(new Returns(), List.of(), Map.of(), List.of()));

        assertThat(rules(new CardAudit(List.of(CAPTURED), Map.of(), Map.of(), Map.of(), Map.of("o", payer))))
                .contains("payer-balance-not-shown");
    }

    @Test
    void money_that_only_one_side_knows_is_a_difference() {
        assertThat(rules(new CardAudit(List.of(CAPTURED), Map.of(), Map.of(), Map.of(), Map.of())))
                .contains("ledger-differs-from-provider");
        assertThat(rules(new CardAudit(
                        List.of(), Map.of("o", new CardAudit.Ledger(1, 0, 0, 0)), Map.of(), Map.of(), Map.of())))
                .isEqualTo("ledger-differs-from-provider");
    }

    @ParameterizedTest
    @CsvSource({
        "shown, HELD, open-at-provider",
        "shown, PROCESSING, open-at-provider",
        "shown, OPEN, open-at-provider",
        "shown, CLOSED, ''",
        "hidden, OPEN, ''"
    })
    void a_canceled_order_leaves_no_hold_and_no_payable_page(String page, Books.Status status, String expected) {
        var audit = new CardAudit(
                List.of(new Books.Entry(page, "o", status, "EUR", 1000, 0, 0, 0, 0, 0)),
                Map.of(),
                Map.of("o", new CardAudit.Order("m", 51, 0, 0)),
                Map.of("o", new CardClients.Intent("shown", 1000, new Returns())),
                Map.of());

        assertThat(rules(audit)).isEqualTo(expected);
    }

    private static String rules(CardAudit audit) {
        return audit.differences().stream().map(Difference::rule).collect(Collectors.joining(" "));
    }
}
