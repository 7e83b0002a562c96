package dev.paysaga.cli.demo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.events.Tail;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.PaymentActionRequired;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.RefundFacts;
import dev.paysaga.events.RefundRequested;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

final class NarrationTest {

    private static final Instant START = Instant.parse("2027-01-01T00:00:00Z");
    private static final UUID FIRST = new UUID(1, 1);
    private static final UUID SECOND = new UUID(2, 2);

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final Narration narration = new Narration(new PrintStream(output, true, UTF_8));

    @Test
    void each_event_is_one_line_with_its_order_and_the_time_since_the_orders_first_event() {
        arrives(placed(FIRST, "A-1"), 0);
        arrives(placed(SECOND, "A-2"), 100);
        arrives(paid(FIRST), 140);

        assertThat(lines())
                .containsExactly(
                        "A-1 +0 ms order.events OrderPlaced payerAccountId alice, amount 25.00 EUR, 2 × tea",
                        "A-2 +0 ms order.events OrderPlaced payerAccountId alice, amount 25.00 EUR, 2 × tea",
                        "A-1 +140 ms order.events OrderPaid amount 25.00 EUR, atRisk false");
        assertThat(narration.hasEnded(FIRST.toString())).isTrue();
        assertThat(narration.hasEnded(SECOND.toString())).isFalse();
    }

    @Test
    void an_outage_shows_the_waiting_orders_and_then_that_they_have_completed() {
        arrives(placed(FIRST, "A-1"), 0);
        arrives(placed(SECOND, "A-2"), 3_000);
        output.reset();

        report(4, "account");
        report(5, "account");
        report(7, "account");
        assertThat(lines())
                .containsExactly(
                        "==> 1 order is waiting for account. If it is stopped, run: docker compose start account",
                        "==> 2 orders are waiting for account. If it is stopped, run: docker compose start account");

        arrives(paid(FIRST), 20_000);
        report(21);
        assertThat(lines()).noneMatch(line -> line.contains("completed"));
        arrives(paid(SECOND), 22_000);
        output.reset();
        report(30);
        report(40);
        assertThat(lines())
                .containsExactly(
                        "==> The waiting orders have completed.",
                        "==> Orders placed: 2. Paid: 2. Canceled: 0.",
                        "==> To check that no order or cent was lost: docker compose run --rm paysaga reconcile");
    }

    @Test
    void the_totals_of_an_outage_leave_out_the_first_orders_even_without_a_pause() {
        arrives(placed(FIRST, "DEMO-1"), 0);
        arrives(paid(FIRST), 100);
        narration.omitEndedOrders();
        arrives(placed(SECOND, "T-1"), 200);
        report(5, "account");
        arrives(paid(SECOND), 6_000);

        report(10);

        assertThat(lines()).contains("==> Orders placed: 1. Paid: 1. Canceled: 0.");
    }

    @Test
    void an_order_that_waits_for_its_payer_does_not_wait_for_a_service() {
        arrives(placed(FIRST, "A-1"), 0);
        arrives(new PaymentActionRequired(FIRST, "acme", "EUR", 2_500L, "http://127.0.0.1/pay", "stripe", "cs_1"), 100);
        output.reset();

        report(60, "account");

        assertThat(lines()).isEmpty();
    }

    @Test
    void a_refund_that_waits_for_staff_does_not_wait_for_a_service() {
        var facts = new RefundFacts("R-2", 300L, Map.of(), 0L, 300L, 0L, "GUESSED", false, false, true, 0L);
        arrives(new RefundRequested(FIRST, "acme", "R-2", "EUR", 300L, null, List.of()), 0);
        output.reset();
        arrives(
                new PaymentBalanceChanged(FIRST, "acme", "EUR", 0L, 0L, 0L, 300L, 0L, List.of(), 1, List.of(facts)),
                50);

        report(60, "account");

        assertThat(lines()).singleElement().asString().endsWith("PaymentBalanceChanged version 1");
    }

    @Test
    void a_duplicate_and_an_event_of_another_sender_are_marked_and_change_nothing() {
        arrives(placed(FIRST, "A-1"), 0);
        narration.print(seen(paid(FIRST), 50, "/warehouse"), START);
        assertThat(narration.hasEnded(FIRST.toString())).isFalse();
        arrives(paid(FIRST), 100);
        arrives(placed(FIRST, "A-1"), 0);

        report(60, "account");

        assertThat(lines())
                .satisfiesExactly(
                        line -> assertThat(line).doesNotContain("("),
                        line -> assertThat(line).contains("OrderPaid (from another sender)"),
                        line -> assertThat(line).doesNotContain("("),
                        line -> assertThat(line).contains("OrderPlaced (repeated, changes nothing)"));
    }

    @Test
    void text_of_users_cannot_control_the_terminal() {
        arrives(placed(FIRST, "A\u001b[2J\n==> 1"), 0);

        assertThat(lines()).singleElement().asString().doesNotContain("\u001b");
    }

    private void arrives(SpecificRecord event, long millis) {
        String topic = new PaymentSaga().topicOf(event.getClass());
        narration.print(seen(event, millis, new PaymentSaga().senderOf(topic).orElseThrow()), START.plusMillis(millis));
    }

    private static Tail.Seen seen(SpecificRecord event, long millis, String source) {
        String topic = new PaymentSaga().topicOf(event.getClass());
        String type = event.getSchema().getName();
        String key = PaymentSaga.orderId(event).toString();
        var record = new ConsumerRecord<>(topic, 0, 0, new byte[0], new byte[0]);
        return new Tail.Seen(
                topic, 0, 0, key, key + type, type, type, source, START.plusMillis(millis), event, null, record);
    }

    private void report(long second, String... unavailable) {
        narration.report(START.plusSeconds(second), () -> List.of(unavailable));
    }

    private List<String> lines() {
        return output.toString(UTF_8)
                .lines()
                .map(line -> line.replaceAll(" +", " "))
                .toList();
    }

    private static OrderPlaced placed(UUID order, String number) {
        return OrderPlaced.newBuilder()
                .setOrderId(order)
                .setMerchantId("acme")
                .setOutTradeNo(number)
                .setPayerAccountId("alice")
                .setCurrency("EUR")
                .setAmount(2_500)
                .setLines(List.of(OrderLine.newBuilder()
                        .setSku("tea")
                        .setQuantity(2)
                        .setUnitPrice(1_250)
                        .build()))
                .build();
    }

    private static OrderPaid paid(UUID order) {
        return OrderPaid.newBuilder()
                .setOrderId(order)
                .setMerchantId("acme")
                .setOutTradeNo("other")
                .setCurrency("EUR")
                .setAmount(2_500)
                .setAtRisk(false)
                .build();
    }
}
