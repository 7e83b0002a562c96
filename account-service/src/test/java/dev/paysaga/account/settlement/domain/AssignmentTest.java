package dev.paysaga.account.settlement.domain;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.invoices.domain.InvoiceState;
import dev.paysaga.account.invoices.domain.InvoiceSums;
import dev.paysaga.account.invoices.domain.Shares;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.settlement.domain.Assignment.Facts;
import dev.paysaga.account.settlement.domain.Assignment.Origin;
import dev.paysaga.account.settlement.domain.Assignment.Part;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AssignmentTest {

    private static final UUID LINE = new UUID(0, 1);
    private static final UUID OTHER = new UUID(0, 2);

    /** The account has one unconfirmed item of 100. A line that is matched with it has the text "2026 DEP-1". */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # text     | amount | part    | origin         | state           | number | objection
            Thanks     |  100 | WHOLE     | BANK           | UNMATCHED       |       | Match the two
            Thanks     |  100 | WHOLE     | CARD_PROVIDER  | UNMATCHED       | re_1  | Match the two
            Thanks     |  100 | EXCESS    | BANK           | UNMATCHED       | DEP-1 | Match the two
            Thanks     |  100 | SHORTFALL | BANK           | UNMATCHED       | DEP-1 |
            Thanks     |   95 | WHOLE     | BANK           | UNMATCHED       | DEP-1 |
            dep 1      |   95 | WHOLE     | BANK           | UNMATCHED       | DEP-1 | Match the two
            dep 1      | -100 | WHOLE     | BANK           | UNMATCHED       | DEP-1 |
            Tax 2026   |  400 | WHOLE     | BANK           | UNMATCHED       | 2026  | Match the two
            Thanks     |  100 | WHOLE     | BANK           | OWED            |       | record that payment
            Thanks     |   95 | WHOLE     | BANK           | OWED            |       |
            Thanks     |  100 | WHOLE     | BANK           | IN_SUSPENSE     | DEP-1 | same account first
            Thanks     |  100 | WHOLE     | BANK           | WRITTEN_OFF     | DEP-1 |
            DEP-1      |   20 | WHOLE     | BANK           | WRITTEN_OFF     | DEP-1 | where that difference went
            DEP-1      |   50 | WHOLE     | BANK           | OVERPAID        | DEP-1 |
            2026       |   50 | WHOLE     | BANK           | OVERPAID        | 2026  | someone else
            DEP-1      |  100 | WHOLE     | BANK           | MATCHED_BY_HAND | DEP-1 |
            DEP-2      |  100 | WHOLE     | BANK           | MATCHED_BY_HAND | DEP-2 | someone else
            2026       |  100 | WHOLE     | BANK           | MATCHED_BY_HAND | 2026  | someone else
            Thanks     |  100 | WHOLE     | BANK           | AT_PROVIDER     |       |
            Pay Pal    |  100 | WHOLE     | BANK           | AT_PROVIDER     |       | does not hold
            Thanks     |   70 | WHOLE     | OTHER_PROVIDER | BYPASSED_CHARGE |       | does not hold
            Thanks     |   70 | WHOLE     | BANK           | BYPASSED_CHARGE |       |
            PayPal     |   70 | WHOLE     | BANK           | BYPASSED        |       |
            Thanks     |  100 | WHOLE     | BANK           | BYPASSED        |       | does not hold
            inv 4711   |  100 | WHOLE     | BANK           | PAYABLE_INVOICE | INV-4711 | paid outside Paysaga
            INV-4711   |   40 | WHOLE     | BANK           | PAYABLE_INVOICE | INV-4711 |
            INV-4711   |  100 | WHOLE     | BANK           | PAID_INVOICE    | INV-4711 | already paid
            INV-4711   |  100 | WHOLE     | BANK           | TRANSFERRED_INVOICE | INV-4711 | an earlier line
            """)
    void a_line_that_may_be_counted_already_is_refused_until_it_is_declared_other_money(
            String text,
            long amount,
            Part part,
            Origin origin,
            Unconfirmed.State state,
            @Nullable String number,
            @Nullable String objection) {
        var assignment = new Assignment(new AssignedLine(LINE, text), amount, part, origin, "main");
        var items = List.of(new Unconfirmed(OTHER, state, number, 100, "2026 DEP-1"));

        assertThat(assignment.objection(new Facts(items, Set.of(LINE), false)).orElse("allowed"))
                .contains(requireNonNullElse(objection, "allowed"));
        assertThat(assignment.objection(new Facts(items, Set.of(OTHER), false))).isEmpty();
    }

    @Test
    void no_statement_of_an_operator_replaces_the_providers_response() {
        var assignment =
                new Assignment(new AssignedLine(LINE, "re_1"), -100, Part.WHOLE, Origin.CARD_PROVIDER, "stripe");

        assertThat(assignment.objection(new Facts(List.of(), Set.of(LINE), true)))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /REMI/inv-4711.       | INV4711
            Rechnung INV 47 11 vom | INV4711
            RE/2026/0042 Müller   | RE20260042
            Счёт-12               | 12
            """)
    void a_reference_is_looked_up_in_any_spelling(String text, String lookup) {
        assertThat(new AssignedLine(LINE, text).lookups()).contains(lookup);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # status,    refunded, charged back, disputed, canceled, state
            AUTHORIZING, 0,        0,            false,    false,    PAYABLE
            CAPTURED,    59,       0,            false,    false,    PAID
            CAPTURED,    0,        60,           true,     false,    PAID
            CAPTURED,    0,        60,           false,    false,    UNPAID
            CAPTURED,    20,       40,           false,    false,    REFUNDED
            REFUNDED,    60,       0,            false,    false,    REFUNDED
            REFUNDED,    60,       0,            false,    true,     UNPAID
            """)
    void an_invoice_is_paid_while_its_order_can_keep_money(
            Payment.Status status,
            long refunded,
            long chargedBack,
            boolean disputed,
            boolean canceled,
            InvoiceState state) {
        assertThat(InvoiceState.of(status, new InvoiceState.Money(60, refunded, chargedBack), disputed, canceled))
                .isEqualTo(state);
    }

    /** The invoice is for 100. An earlier line names it, and so does the one that is decided. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # reference, order,    held,  earlier, line, objection
            INV-1,       PAYABLE,  true,  0,       100,  can still pay
            INV-1,       PAID,     true,  100,     100,  already paid
            INV-1,       UNPAID,   false, 0,       100,  can still pay
            INV-1,       UNPAID,   false, 0,       200,  can still pay
            INV-1,       UNPAID,   false, 40,      59,   allowed
            INV-1,       UNPAID,   false, 40,      60,   can still pay
            INV-1,       UNPAID,   true,  0,       200,  allowed
            INV-1,       UNPAID,   true,  40,      60,   allowed
            INV-1,       UNPAID,   true,  40,      61,   overpay
            INV-1,       UNPAID,   true,  200,     10,   overpay
            INV-1,       REFUNDED, false, 0,       100,  allowed
            INV-1,       REFUNDED, false, 100,     100,  overpay
            2026,        UNPAID,   false, 0,       200,  allowed
            2026,        UNPAID,   true,  200,     100,  allowed
            2026,        UNPAID,   true,  100,     200,  allowed
            2026,        UNPAID,   true,  100,     100,  overpay
            """)
    void a_line_can_complete_only_an_invoice_that_takes_no_other_money(
            String reference, InvoiceState ofOrder, boolean held, long earlier, long amount, String objection) {
        var line = new AssignedLine(LINE, reference);
        var order = new InvoiceSums.Attempt(OTHER, 100, 0, ofOrder);
        Shares.Basis basis = new SuggestedShares(List.of(invoice(reference, 100)), earlier)
                .assumed(null, Set.of())
                .basis();
        var sums = new InvoiceSums(
                "m",
                reference,
                "EUR",
                List.of(order),
                held ? order : null,
                List.of(new InvoiceSums.Receipt(LINE, LINE, earlier, basis, Instant.EPOCH)));
        Invoice invoice = Invoice.of(sums, "m/t", amount).orElseThrow();
        var facts = new Facts(invoice.risk().stream().toList(), Set.of(), false);

        assertThat(new Assignment(line, amount, Part.WHOLE, Origin.BANK, "main")
                        .objection(facts)
                        .orElse("allowed"))
                .contains(objection);
    }

    /** XH-1 costs 60, and XH-1-2 costs 40. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # text       | note      | line | in the form          | without shares
            xh 1         |           | 20   | {XH-1=20}            | ASSUMED {XH-1=20}
            Recall XH-1  |           | -60  | {XH-1=-60}           | ASSUMED {XH-1=-60}
            xh 1 2       |           | 40   | {XH-1-2=40}          | ASSUMED {XH-1-2=40}
            XH-1         | 2         | 60   | {XH-1=60}            | ASSUMED {XH-1=60}
            XH-1-3       |           | 60   | {}                   | ASSUMED {}
            Thanks       | Paid XH-1 | 60   | {XH-1=60}            | ASSUMED {XH-1=60}
            Thanks       | NEW-1     | 60   | {}                   | ASSUMED {NEW-1=60}
            XH-1, XH-1-2 | XH-1      | 100  | {XH-1=60, XH-1-2=40} | ASSUMED {XH-1=60, XH-1-2=40}
            XH-1-2, XH-1 | XH-1      | 70   | {XH-1-2=40, XH-1=30} | DOUBTFUL {XH-1=70}
            XH-1, XH-1-2 |           | -60  | {XH-1=-30, XH-1-2=-30} | DOUBTFUL {XH-1=-30, XH-1-2=-30}
            XH-1, XH-1-2 |           | 99   | {XH-1=60, XH-1-2=39} | DOUBTFUL {XH-1=60, XH-1-2=39}
            """)
    void a_text_suggests_shares(String text, @Nullable String note, long amount, String inForm, String withoutShares) {
        List<Invoice> named = new AssignedLine(LINE, text)
                .withNote(note).named(Set.of("XH-1", "XH-1-2")).stream()
                        .map(reference -> invoice(reference, reference.equals("XH-1") ? 60 : 40))
                        .toList();
        var suggested = new SuggestedShares(named, amount);
        Shares assumed = suggested.assumed(note, Set.of());

        assertThat(suggested.forForm()).hasToString(inForm);
        assertThat(assumed.basis() + " " + assumed.amounts()).isEqualTo(withoutShares);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # references       | text                  | note     | named
            INV-1-01, INV-10-1 | Invoice INV-1-01.     |          | [INV-1-01]
            INV-1-01, INV-10-1 | inv-10-1              |          | [INV-10-1]
            INV-1-01, INV-10-1 | INV101 for INV-10-1   |          | [INV-10-1]
            INV-1-01, INV-10-1 | inv 101               | INV-10-1 | [INV-10-1]
            INV-1-01, INV-10-1 | INV-10-1 and INV-1-01 |          | [INV-10-1, INV-1-01]
            INV-1-01, INV-10-1 | inv 101               |          | [INV-1-01, INV-10-1]
            INV-1-01, INV-10-1 | INV 1 01              |          | [INV-1-01, INV-10-1]
            INV-10-1           | INV-1-01              |          | [INV-10-1]
            A-12, A1-2, A12    | A12                   |          | [A12]
            A-12, A1-2, B-7    | b 7 and A1-2          |          | [B-7, A1-2]
            A-12, A1-2, A-12-B | A-12-B and a 12       |          | [A-12-B, A-12, A1-2]
            A-12, a-12         | A-12                  |          | [A-12, a-12]
            A-12, A-12.        | A-12.                 |          | [A-12, A-12.]
            """)
    void an_exact_reference_rules_out_those_that_differ_only_in_punctuation(
            String references, String text, @Nullable String note, String named) {
        assertThat(new AssignedLine(LINE, text).withNote(note).named(Set.of(references.split(", ", -1))))
                .hasToString(named);
    }

    private static Invoice invoice(String reference, long price) {
        return new Invoice(OTHER, reference, price, "m/t", InvoiceState.PAYABLE, 0, 0);
    }
}
