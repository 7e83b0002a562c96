package dev.paysaga.account.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.PageClosureRequested;
import dev.paysaga.events.StockReserved;
import dev.paysaga.sandbox.TestCard;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Bank lines that name an invoice of 10.00, assigned over the API. */
class InvoiceLinesIT extends SettlementTestBase {

    @Test
    void the_line_of_an_expired_invoice_waits_until_its_reference_is_held() {
        expire(invoice());
        bankReports(1000, "10 1000 inv 4711");
        assertRefused("UNPAID");
        hold("stranger", "INV-4711");
        hold(merchant, "INV-4712");
        assertRefused("UNPAID");

        hold(merchant, "INV-4711");

        assertThat(invoiceState()).isEqualTo("HELD");
        decide(line(), toMerchant()).expectStatus().isOk();
        assertThat(merchantBalance()).isEqualTo(1000);
    }

    @Test
    void a_second_transfer_of_the_whole_amount_is_refused() {
        expire(invoice());
        hold(merchant, "INV-4711");
        bankReports(2000, "10 1000 inv 4711", "10 1000 Reminder INV-4711");

        decide(line(), toMerchant()).expectStatus().isOk();

        assertRefused("TRANSFERRED");
    }

    @Test
    void an_installment_does_not_count_as_the_whole_payment() {
        expire(invoice());
        hold(merchant, "INV-4711");
        bankReports(1000, "10 400 inv 4711", "10 600 Rest of INV-4711");

        decide(line(), toMerchant()).expectStatus().isOk();

        assertThat(invoiceState()).isEqualTo("HELD");
    }

    @Test
    void an_invoice_is_paid_while_its_dispute_is_open() {
        UUID order = invoice();
        stripe.pay(page(order), TestCard.PAYS);
        stripe.capture(page(order), 1000);
        awaitBalance(1000);
        stripe.dispute(page(order), 1000);
        awaitBalance(0);

        bankReports(1000, "10 1000 inv 4711");

        assertRefused("PAID");
    }

    private UUID invoice() {
        currency = "EUR";
        createSources(0);
        UUID order = newOrder();
        poll(StockReserved.newBuilder(byCard(order, merchant, 1000))
                .setReference("INV-4711")
                .build());
        awaitStatus(order, "AUTHORIZING");
        return order;
    }

    private void expire(UUID order) {
        poll(new PageClosureRequested(order, merchant, true));
        awaitStatus(order, "FAILED");
    }

    private void hold(String merchantId, String reference) {
        poll(new OrderCanceled(newOrder(), merchantId, "PAID_ANOTHER_WAY", reference));
    }

    private void bankReports(long balance, String... entries) {
        imported(bank, "", mt940(0, 10, balance, entries));
        matching.run();
    }

    private void assertRefused(String state) {
        assertThat(invoiceState()).isEqualTo(state);
        assertThat(problem(decide(line(), toMerchant()))).isEqualTo("409 resolution-refused");
    }

    private String invoiceState() {
        String path = "/v1/statement-lines/" + values(line(), "lineId") + "/candidates?account=" + merchant + "/t";
        return json(get(OPS, path)).at("/invoices/0/state").asString();
    }

    private JsonNode line() {
        return lines(bank, "SUSPENDED").getFirst();
    }

    private String toMerchant() {
        return "{'action': 'PAY_OUT', 'account': '" + merchant + "/t'}";
    }
}
