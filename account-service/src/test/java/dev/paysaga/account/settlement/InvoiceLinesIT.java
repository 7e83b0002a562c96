package dev.paysaga.account.settlement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.PageClosureRequested;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.StockReserved;
import dev.paysaga.sandbox.TestCard;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Bank lines that name an invoice of 10.00, assigned over HTTP or by commands. */
class InvoiceLinesIT extends SettlementTestBase {

    InvoiceLinesIT() {
        super("EUR");
    }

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
    void a_second_transfer_is_refused_if_only_the_note_of_the_first_names_the_invoice() {
        expire(invoice());
        hold(merchant, "INV-4711");
        bankReports(1000, "10 1000 Thanks");
        poll(assignment(line(), "INV-4711"));

        bankReports(2000, "10 1000 Thanks", "11 1000 Reminder INV-4711");

        assertRefused("TRANSFERRED");
    }

    @Test
    void the_note_of_an_assignment_names_an_invoice_as_the_banks_text_does() {
        expire(invoice());
        bankReports(2000, "10 1000 Thanks", "11 1000 Thanks");
        poll(assignment(line(), "INV-4711"));
        assertThat(merchantBalance()).isZero();
        hold(merchant, "INV-4711");

        poll(assignment(line(), "INV-4711"));
        poll(assignment(line(), "INV-4711"));

        assertThat(merchantBalance()).isEqualTo(1000);
    }

    @Test
    void a_transfer_that_was_taken_back_has_not_paid_the_invoice() {
        expire(invoice());
        hold(merchant, "INV-4711");
        bankReports(1000, "10 1000 INV-4711", "11 -1000 Recall INV-4711", "12 1000 INV-4711");

        lines(bank, "SUSPENDED")
                .forEach(line -> decide(line, toMerchant()).expectStatus().isOk());

        assertThat(merchantBalance()).isEqualTo(1000);
    }

    @Test
    void installments_add_up_even_within_one_batch_of_commands() {
        expire(invoice());
        hold(merchant, "INV-4711");
        bankReports(1500, "10 500 inv 4711", "10 500 Rest of INV-4711", "10 500 INV-4711 again");

        announce(lines(bank, "SUSPENDED").stream()
                .map(line -> assignment(line, "paid"))
                .toList());

        assertThat(merchantBalance()).isEqualTo(1000);
        assertRefused("TRANSFERRED");
    }

    @Test
    void a_line_that_was_other_money_has_not_paid_the_invoice() {
        UUID order = invoice();
        expire(order);
        bankReports(2000, "10 1000 inv 4711", "10 1000 For INV-4711");
        post(
                        OPS,
                        "/v1/statement-lines/" + values(line(), "lineId") + "/other-money",
                        "{'ids': ['" + order + "'], 'note': 'typo'}")
                .expectStatus()
                .isOk();
        decide(line(), toMerchant()).expectStatus().isOk();

        hold(merchant, "INV-4711");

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
        imported(bank, "", mt940(0, 9 + entries.length, balance, entries));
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

    private ResolveWorkOrder assignment(JsonNode line, String note) {
        return new ResolveWorkOrder(
                UUID.fromString(values(line, "workOrderId")),
                UUID.fromString(values(line, "lineId")),
                "~",
                "PAY_OUT",
                null,
                null,
                "ops",
                note,
                merchant + "/t");
    }
}
