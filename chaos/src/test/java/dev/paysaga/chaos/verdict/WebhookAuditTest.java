package dev.paysaga.chaos.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.chaos.clients.MerchantServers.Arrival;
import dev.paysaga.chaos.verdict.WebhookAudit.Recorded;
import dev.paysaga.reconciliation.Difference;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An order that was paid (webhook 1) and refunded (webhook 2). */
final class WebhookAuditTest {

    private static final List<Recorded> RECORDED = List.of(
            new Recorded("1", "order", "OrderPaid", "", 10), new Recorded("2", "order", "OrderRefunded", "R", 11));

    @ParameterizedTest(name = "came {0}: {1}")
    @CsvSource(nullValues = "-", textBlock = """
            1 2,   -
            1,     webhook-lost
            2 1,   webhook-out-of-order
            1 2 3, webhook-doubled webhook-without-notification
            """)
    void each_notification_arrives_under_one_id_and_in_order(String came, @Nullable String rules) {
        List<Arrival> arrivals = Arrays.stream(came.split(" "))
                .map(id -> id.equals("1")
                        ? new Arrival(id, "order.paid", "order", "")
                        : new Arrival(id, "order.refunded", "order", "R"))
                .toList();

        assertThat(WebhookAudit.differences(RECORDED, arrivals))
                .extracting(Difference::rule)
                .isEqualTo(rules == null ? List.of() : List.of(rules.split(" ")));
    }

    @ParameterizedTest
    @CsvSource({"3, 0", "2, 1"})
    void each_version_of_the_balance_has_one_webhook(String secondVersion, int doubled) {
        List<Recorded> recorded = List.of(
                new Recorded("1", "order", "OrderBalanceChanged", "2", 10),
                new Recorded("2", "order", "OrderBalanceChanged", secondVersion, 11));
        List<Arrival> arrivals = recorded.stream()
                .map(notification -> new Arrival(notification.id(), "order.balance_changed", "order", ""))
                .toList();

        assertThat(WebhookAudit.differences(recorded, arrivals)).hasSize(doubled);
    }
}
