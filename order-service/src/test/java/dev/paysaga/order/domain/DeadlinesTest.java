package dev.paysaga.order.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.Delivery;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadlinesTest {

    private static final Deadlines DEADLINES = new Deadlines(
            Duration.ofSeconds(60),
            Duration.ofMinutes(5),
            new Deadlines.Card(
                    Duration.ofSeconds(50),
                    Duration.ofMinutes(30),
                    Duration.ofSeconds(90),
                    Duration.ofDays(6),
                    Duration.ofHours(1),
                    Duration.ofDays(7),
                    Duration.ofDays(21)));

    @ParameterizedTest
    @CsvSource({
        "PT0S,       ''", // an outage, or events not caught up after a start
        "PT59.999S,  ''",
        "PT1M,       CREATED STOCK_RESERVED",
        "PT4M59S,    CREATED STOCK_RESERVED",
        "PT5M,       CREATED STOCK_RESERVED CONFIRMED CANCELING REFUNDING",
        "PT100H,     CREATED STOCK_RESERVED CONFIRMED CANCELING REFUNDING",
    })
    void a_deadline_counts_once_events_have_been_delivered_for_the_whole_wait(Duration delivered, String overdue) {
        var expected = EnumSet.noneOf(OrderStatus.class);
        Arrays.stream(overdue.split(" "))
                .filter(name -> !name.isEmpty())
                .map(OrderStatus::valueOf)
                .forEach(expected::add);

        assertThat(DEADLINES.overdue(workedFor(delivered))).isEqualTo(expected);
    }

    @Test
    void the_states_that_an_order_has_to_leave_have_a_deadline_and_no_others() {
        assertThat(OrderStatus.values())
                .allSatisfy(status -> assertThat(DEADLINES.of(status) != null)
                        .isEqualTo(OrderStatus.waiting().contains(status) && !status.isCardOnly()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            StockReserved                                      | PT50S
            PaymentActionRequired 1                            | PT30M
            PaymentAuthorized                                  | P6D
            PaymentAuthorized, capture C1                      | PT1H
            cancel                                             | PT1H
            PaymentCaptured 700                                | PT5M
            PaymentCaptured 700, StockCommitted                |
            PaymentCaptured 700, StockCommitted, refund R1 100 | P7D
            """)
    void a_card_order_has_its_own_deadlines(String steps, Duration wait) {
        assertThat(DEADLINES.of(CardOrders.after("MANUAL", steps))).isEqualTo(wait);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PaymentActionRequired 1, PaymentProcessing           | P21D
            PaymentProcessing, cancel                            | P21D
            PaymentProcessing, cancel, StockReleased             | P21D
            PaymentActionRequired 1, time-out                    | PT1H
            PaymentActionRequired 1, time-out, PaymentProcessing | P21D
            PaymentProcessing, PaymentAuthorized                 | PT1H
            PaymentProcessing, PaymentFailed                     | PT1H
            PaymentFailed, PaymentProcessing                     | PT1H
            PaymentProcessing, cancel, PaymentVoided             | PT1H
            cancel, PaymentVoided, PaymentProcessing             | PT1H
            """)
    void an_order_waits_for_weeks_only_while_its_payment_is_processing(String steps, Duration wait) {
        assertThat(DEADLINES.of(CardOrders.checkout(steps))).isEqualTo(wait);
    }

    @Test
    void an_interruption_delays_card_deadlines_only_briefly() {
        assertThat(DEADLINES.countForCards(workedFor(Duration.ofSeconds(49)))).isFalse();
        assertThat(DEADLINES.countForCards(workedFor(Duration.ofSeconds(50)))).isTrue();
    }

    private static Predicate<Duration> workedFor(Duration delivered) {
        return new Delivery.State(delivered, Duration.ZERO)::hasWorkedFor;
    }
}
