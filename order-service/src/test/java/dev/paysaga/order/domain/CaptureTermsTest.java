package dev.paysaga.order.domain;

import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.OrderLine;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A part is written as sku@unitPrice, sku*quantity or sku=amount. */
class CaptureTermsTest {

    private static final Pattern PART = Pattern.compile("([^@*=]+)(?:@(\\d+))?(?:\\*(\\d+))?(?:=(-?\\d+))?");
    private static final Terms ORDER = CardOrders.terms(
            "MANUAL",
            List.of(
                    new OrderLine("tea", 2L, 300L),
                    new OrderLine("tea", 1L, 150L),
                    new OrderLine("café", 1L, 400L, null, "for Ann"),
                    new OrderLine("café", 1L, 400L, null, "for Bo"),
                    new OrderLine("post", 1L, 200L, "SHIPPING", null),
                    new OrderLine("vat", 1L, 190L, "TAX", null),
                    new OrderLine("sale", 2L, -100L, "DISCOUNT", null)));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tea café post vat           | total 1740.
            tea                         | total 550.
            tea*3                       | total 550.
            tea@300*1 tea@150           | total 250.
            cafe\u0301*1 post           | total 400.
            café*1 vat=76 sale=-40      | total 436.
            café*1 sale*1               | total 300.
            post sale=0                 | total 200.
            post                        | total 0.00 EUR after discounts
            tea@150                     | total -0.50 EUR after discounts
            tea café post vat sale=-199 | at most 17.40 EUR
            tea*1                       | needs a unitPrice
            tea*4                       | quantity of only 3
            tea@299                     | not ordered at this unitPrice
            pot                         | pot was not ordered
            tea tea@150                 | named twice
            tea=100                     | takes a quantity
            tea vat=191                 | from 0 to 190
            tea vat=-1                  | from 0 to 190
            tea sale=40                 | from -200 to 0
            """)
    void named_lines_are_captured_and_other_discounts_apply_in_full(String parts, String result) {
        var selection = new CaptureTerms(
                        "C1",
                        Stream.of(parts.split(" ")).map(CaptureTermsTest::part).toList())
                .select(ORDER);

        assertThat(requireNonNullElse(selection.refusal(), "total " + Terms.total(selection.lines()) + "."))
                .contains(result);
    }

    private static CaptureTerms.Part part(String text) {
        var found = PART.matcher(text).results().findFirst().orElseThrow();
        IntFunction<Long> number = group -> found.group(group) == null ? null : Long.valueOf(found.group(group));
        return new CaptureTerms.Part(found.group(1), number.apply(2), number.apply(3), number.apply(4));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OTHER   | 900 | [600, 400, -100]
            OTHER   | 899 | [600, 299]
            OTHER   | 600 | [600]
            OTHER   | 1   | [1]
            OTHER   | 0   | above 0 and at most 9.00 EUR
            OTHER   | 901 | above 0 and at most 9.00 EUR
            STOCKED | 900 | [600, 400, -100]
            STOCKED | 600 | has stocked lines
            """)
    void an_amount_is_spread_over_the_charges_of_an_order_without_stock(String kind, long amount, String expected) {
        var lines = List.of(
                new OrderLine("course", 2L, 300L, kind.equals("STOCKED") ? null : kind, null),
                new OrderLine("fee", 1L, 400L, "SERVICE", null),
                new OrderLine("coupon", 1L, -100L, "DISCOUNT", null));

        CaptureTerms.Selection selection =
                new CaptureTerms("C-1", List.of(), amount).select(new Terms("m", "T-1", "", "EUR", 900, lines, null));

        List<Long> totals = selection.lines().stream()
                .map(line -> line.getQuantity() * line.getUnitPrice())
                .toList();
        assertThat(selection.refusal() == null ? totals.toString() : selection.refusal())
                .contains(expected);
    }
}
