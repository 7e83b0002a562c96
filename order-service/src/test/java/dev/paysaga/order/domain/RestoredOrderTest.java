package dev.paysaga.order.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.CaptureRequested;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderRefundFailed;
import dev.paysaga.events.RefundRequested;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The order is for 600, and so is each of its refunds. */
class RestoredOrderTest {

    private static final UUID ORDER = new UUID(0x7000, 1);
    private static final String MERCHANT = "tea-house";
    private static final List<OrderLine> LINES = List.of(new OrderLine("tea", 2L, 300L));

    private static final String RECOVERIES = """
            # by   | published                                 | restored as      | contradictions | publishes
            wallet | Confirmed, Paid                           | PAID             | ''             | ''
            wallet | Refund R1, Confirmed, Paid                | REFUNDING        | ''             | ''
            wallet | Confirmed, Refund R1                      | REFUNDING        | ''             | OrderPaid
            wallet | Paid, Refund R1, Refund R2, Failed R1     | REFUNDING        | ''             | ''
            wallet | Paid, Refund R1, Refund R2                | REFUNDING        | Refund R2      | ''
            wallet | Confirmed, Canceled                       | CONFIRMED        | Canceled       | ''
            card   | Refund R1, Capture, Confirmed, Paid       | REFUNDING C1     | ''             | ''
            card   | Refund R1, Capture, Confirmed             | REFUNDING C1     | ''             | OrderPaid
            card   | Canceled, Capture                         | CANCELING C1     | ''             | ''
            """;

    @ParameterizedTest(name = "{0}: {1}")
    @CsvSource(delimiter = '|', textBlock = RECOVERIES)
    void the_events_of_two_topics_restore_an_order_in_any_sequence(
            String method, String published, String restoredAs, String contradictions, String publishes) {
        Order placed = Order.placed(ORDER, terms(method));

        var restored = RestoredOrder.of(placed, List.of(published.split(", ")), RestoredOrderTest::event);

        assertThat(Stream.concat(
                                Stream.of(restored.order().status().name()),
                                restored.order().card().captures().stream().map(Capture::captureNo))
                        .collect(Collectors.joining(" ")))
                .isEqualTo(restoredAs);
        assertThat(String.join(", ", restored.contradictions())).isEqualTo(contradictions);
        assertThat(names(restored.unpublished())).isEqualTo(publishes);
    }

    private static final String REPLACEMENTS = """
            # the earlier order | another waits | is replaced | publishes
            card                | true          | true        | ''
            card with a page    | true          | true        | PageClosureRequested
            card with a page    | false         | false       | ''
            queued card         | true          | false       | ''
            wallet              | true          | false       | ''
            """;

    @ParameterizedTest(name = "{0}, awaited: {1}")
    @CsvSource(delimiter = '|', textBlock = REPLACEMENTS)
    void a_recovery_replaces_an_awaited_card_order_and_cancels_none(
            String state, boolean awaited, boolean replaced, String publishes) {
        Order placed = Order.placed(ORDER, terms(state));
        Order earlier = switch (state) {
            case "card with a page" ->
                placed.progressed(OrderStatus.STOCK_RESERVED, CardProgress.awaitingPayer("https://pay.example"));
            case "queued card" -> placed.waitingFor(new UUID(0x7000, 0));
            default -> placed;
        };
        Order later = Order.queued(
                new UUID(0x7000, 2), terms("card"), Attempt.behind(awaited ? ORDER : new UUID(0x7000, 0), false));

        Decision decision = PublishedHistory.replaceAgain(earlier, List.of(earlier, later))
                .map(References.Step::decision)
                .orElse(Decision.withoutEvents(earlier));

        assertThat(decision.order().attempt().replaced()).isEqualTo(replaced);
        assertThat(names(decision.events())).isEqualTo(publishes);
    }

    private static Terms terms(String method) {
        return method.equals("wallet")
                ? new Terms(MERCHANT, "T-1", "w", "EUR", 600, LINES, null)
                : CardOrders.terms("AUTOMATIC", LINES);
    }

    private static SpecificRecord event(String words) {
        String refundNo = words.substring(words.indexOf(' ') + 1);
        return switch (words.replaceFirst(" .*", "")) {
            case "Capture" -> new CaptureRequested(ORDER, MERCHANT, "C1", "EUR", 600L, LINES);
            case "Confirmed" -> new OrderConfirmed(ORDER, MERCHANT, null, 600L);
            case "Paid" -> new OrderPaid(ORDER, MERCHANT, "T-1", "EUR", 600L, null);
            case "Canceled" -> new OrderCanceled(ORDER, MERCHANT, "CAPTURE_REFUSED");
            case "Refund" -> new RefundRequested(ORDER, MERCHANT, refundNo, "EUR", 600L, null, List.of());
            case "Failed" ->
                new OrderRefundFailed(ORDER, MERCHANT, "T-1", refundNo, "EUR", 600L, "ACCOUNT_CLOSED", null);
            default -> throw new IllegalArgumentException(words);
        };
    }

    private static String names(List<SpecificRecord> events) {
        return events.stream().map(event -> event.getSchema().getName()).collect(Collectors.joining(", "));
    }
}
