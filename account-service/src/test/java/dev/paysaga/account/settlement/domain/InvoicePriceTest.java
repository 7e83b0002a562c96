package dev.paysaga.account.settlement.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.invoices.domain.InvoiceState;
import dev.paysaga.account.invoices.domain.InvoiceSums;
import dev.paysaga.account.invoices.domain.InvoiceSums.Attempt;
import dev.paysaga.account.invoices.domain.Shares;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Invoices whose orders differ in amount. The tables list the orders oldest first, and number them from 1. */
class InvoicePriceTest {

    private static final UUID LINE = new UUID(1, 0);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # orders               | mark | received | difference
            # A page for the rest.
            60 UNPAID, 30 PAYABLE  |      | 30       |
            60 UNPAID, 30 PAYABLE  |      | 60       | STILL_PAYABLE of 60
            60 UNPAID, 30 UNPAID   | 60   | 60       |
            60 UNPAID, 30 UNPAID   | 30   | 60       |
            60 UNPAID, 30 UNPAID   | 30   | 30       | UNDERPAID of 60
            60 UNPAID, 30 UNPAID   | 30   | 90       | OVERPAID of 60
            # The rest is paid online. A lowered invoice that is paid twice has the same sums.
            60 UNPAID, 30 PAID     |      | 30       | ALSO_PAID_ONLINE of 60
            60 UNPAID, 30 REFUNDED |      | 30       | UNDERPAID of 60
            60 UNPAID, 30 REFUNDED |      | 60       |
            # A lowered invoice.
            60 UNPAID, 40 PAYABLE  |      | 40       |
            60 UNPAID, 40 UNPAID   | 40   | 40       | UNDERPAID of 60
            # A raised invoice. The marked order may never have asked for a payment.
            60 UNPAID, 80 PAYABLE  |      | 60       |
            60 UNPAID, 80 UNPAID   | 60   | 60       | UNDERPAID of 80
            60 UNPAID              | 80   | 60       | UNDERPAID of 80
            """)
    void the_transfers_are_compared_with_the_largest_order(
            String orders, @Nullable Long mark, long received, @Nullable String difference) {
        assertThat(sums(orders, mark, received)
                        .difference()
                        .map(found -> found.cause() + " of " + found.price())
                        .orElse(null))
                .isEqualTo(difference);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # orders                          | received | line | order | price | objection
            60 UNPAID, 30 PAYABLE             | 0        | 30   | 1     | 60    | allowed
            60 UNPAID, 40 PAYABLE             | 20       | 20   | 1     | 60    | allowed
            60 UNPAID, 40 PAYABLE             | 20       | 40   | 1     | 60    | can still pay
            60 UNPAID, 60 UNPAID, 40 PAYABLE  | 20       | 40   | 2     | 60    | can still pay
            60 UNPAID, 80 PAYABLE             | 0        | 60   | 2     | 80    | allowed
            60 UNPAID, 30 PAID                | 0        | 30   | 2     | 60    | allowed
            60 UNPAID, 40 PAID                | 20       | 40   | 2     | 60    | already paid
            60 UNPAID, 40 REFUNDED            | 20       | 40   | 2     | 60    | allowed
            """)
    void a_line_completes_an_invoice_only_if_it_reaches_the_largest_order(
            String orders, long received, long line, long order, long price, String objection) {
        Invoice invoice = Invoice.of(sums(orders, null, received), "m/t", line).orElseThrow();
        var assignment = new Assignment(
                new AssignedLine(LINE, "INV-1"), line, Assignment.Part.WHOLE, Assignment.Origin.BANK, "main");

        assertThat(invoice.amount()).isEqualTo(price);
        assertThat(invoice.orderId()).isEqualTo(new UUID(0, order));
        assertThat(assignment
                        .objection(new Assignment.Facts(invoice.risk().stream().toList(), Set.of(), false))
                        .orElse("allowed"))
                .contains(objection);
    }

    private static InvoiceSums sums(String orders, @Nullable Long mark, long received) {
        var attempts = new ArrayList<Attempt>();
        for (String order : orders.split(", ", -1)) {
            String[] words = order.split(" ", 2);
            attempts.addFirst(new Attempt(
                    new UUID(0, attempts.size() + 1), Long.parseLong(words[0]), 0, InvoiceState.valueOf(words[1])));
        }
        return new InvoiceSums(
                "m",
                "INV-1",
                "EUR",
                attempts,
                mark == null ? null : new Attempt(new UUID(0, attempts.size() + 1), mark, 0, InvoiceState.HELD),
                List.of(new InvoiceSums.Receipt(LINE, LINE, received, Shares.Basis.STATED, Instant.EPOCH)));
    }
}
