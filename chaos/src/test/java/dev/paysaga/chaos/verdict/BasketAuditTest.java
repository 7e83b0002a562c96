package dev.paysaga.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.reconciliation.Difference;
import dev.paysaga.sandbox.Books;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BasketAuditTest {

    /** The second attempt is a paid wallet order. */
    @ParameterizedTest
    @CsvSource(textBlock = """
            # the first attempt's state, reason, captured and refunded amount; the broken rules
            51, REPLACED,  0,   0,   ''
            51, TIMED_OUT, 500, 500, ''
            51, TIMED_OUT, 500, 499, basket-paid-twice
            40, ,          0,   0,   basket-paid-twice
            51, REPLACED,  500, 500, replaced-order-charged
            """)
    void a_basket_costs_one_payment(int state, @Nullable String reason, long captured, long refunded, String rules) {
        var audit = new BasketAudit(
                List.of(
                        new BasketAudit.Attempt("first", "m/B-1", state, reason),
                        new BasketAudit.Attempt("second", "m/B-1", 40, null),
                        new BasketAudit.Attempt("other", "m/B-2", 40, null)),
                List.of(new Books.Entry(
                        "cs", "first", Books.Status.CAPTURED, "EUR", 500, captured, 0, refunded, 0, 0)));

        assertThat(audit.differences().stream().map(Difference::rule).collect(Collectors.joining(" ")))
                .isEqualTo(rules);
    }
}
