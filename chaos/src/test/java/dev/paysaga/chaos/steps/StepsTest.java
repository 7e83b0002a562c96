package dev.paysaga.chaos.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.chaos.clients.Flow;
import dev.paysaga.chaos.clients.Flow.Action;
import dev.paysaga.chaos.verdict.StepTable.Point;
import dev.paysaga.reconciliation.Difference;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StepsTest {

    private final List<Trail.Event> events = new ArrayList<>();
    private final List<Trail.Receipt> receipts = new ArrayList<>();
    private final Trail trail = new Trail(events, receipts);

    @Test
    void each_consumer_of_an_event_and_each_other_transaction_that_publishes_is_a_step() {
        publish("order", "OrderPlaced", 1);
        handle("inventory", "OrderPlaced", 2);
        publish("inventory", "StockReserved", 2);
        handle("account", "StockReserved", 3);
        publish("account", "PaymentActionRequired", 4);
        publish("account", "PaymentAuthorized", 5);

        List<Step> steps = Step.of(Flow.CARD, trail, Map.of(Action.PLACE, 0, Action.PAY, 3));

        assertThat(steps)
                .map(step -> step.service() + " " + step.name())
                .containsExactly(
                        "order POST /v1/orders",
                        "inventory OrderPlaced",
                        "order StockReserved",
                        "account StockReserved",
                        "account provider's response: PaymentActionRequired",
                        "order PaymentActionRequired",
                        "account provider's callback",
                        "account provider's response: PaymentAuthorized",
                        "order PaymentAuthorized");
        assertThat(steps)
                .filteredOn(step -> step.kind() == Step.Kind.RESPONSE)
                .map(Step::cue)
                .containsExactly(new Step.ByEvent("inventory", "StockReserved"), new Step.ByClient(Action.PAY));
        assertThat(StepRun.groups(steps))
                .containsExactly(List.of("notification", "inventory"), List.of("order"), List.of("account"));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # waited, committed, events, in Kafka, recorded, point
            true,     false,     0,      0,        true,     BEFORE_COMMIT
            false,    false,     0,      0,        false,
            false,    true,      2,      0,        false,    BEFORE_KAFKA
            false,    true,      2,      0,        true,     BEFORE_KAFKA
            false,    true,      2,      1,        false,
            false,    true,      2,      2,        false,    BEFORE_RECORD
            true,     true,      2,      2,        true,
            false,    true,      0,      0,        false,    BEFORE_RECORD
            """)
    void an_order_counts_only_for_the_point_at_which_it_was_seen(
            boolean waited, boolean committed, int written, int inKafka, boolean recorded, @Nullable Point point) {
        var sighting = new Sighting(waited, committed, written, inKafka, recorded);

        assertThat(Stream.of(Point.values()).filter(sighting::isAt))
                .isEqualTo(Stream.ofNullable(point).toList());
    }

    @Test
    void a_point_is_absent_only_if_its_step_was_seen_to_publish_nothing() {
        var silent = new Sighting(false, true, 0, 0, false);

        assertThat(points(Step.Kind.EVENT, Sighting.NONE)).containsExactly(Point.values());
        assertThat(points(Step.Kind.EVENT, silent, new Sighting(false, true, 1, 1, false)))
                .containsExactly(Point.values());
        assertThat(points(Step.Kind.EVENT, silent)).containsExactly(Point.BEFORE_COMMIT, Point.BEFORE_RECORD);
        assertThat(points(Step.Kind.CALLBACK, silent)).containsExactly(Point.BEFORE_COMMIT);
    }

    @Test
    void each_event_must_be_written_once_and_reach_kafka_and_all_of_its_consumers() {
        publish("inventory", "StockReserved", 1);
        handle("order", "StockReserved", 2);
        assertThat(trail.differences(event -> false)).singleElement().asString().contains("Kafka lacks");
        assertThat(trail.differences(event -> true)).singleElement().asString().endsWith("inbox of account");
        handle("account", "StockReserved", 2);
        assertThat(trail.differences(event -> true)).isEmpty();
        publish("inventory", "StockReserved", 3);
        assertThat(trail.differences(event -> true)).map(Difference::rule).containsExactly("handled-twice");
    }

    @Test
    void an_order_must_end_like_the_undisturbed_one() {
        var expected = new Effects("PAID", "", List.of("CAPTURE 5"), List.of("state 1"), List.of("PAID"));
        var found = new Effects("CANCELED", "", List.of("CAPTURE 5", "CAPTURE 5"), List.of(), List.of("CLOSED"));

        assertThat(expected.differences("o", expected)).isEmpty();
        assertThat(found.differences("o", expected))
                .map(Difference::rule)
                .containsExactly("wrong-outcome", "transfer-doubled", "stock-change-lost", "notification-lost");
    }

    private static Stream<Point> points(Step.Kind kind, Sighting... seen) {
        return Stream.of(Point.values()).filter(point -> Sighting.exists(point, kind, List.of(seen)));
    }

    private void publish(String service, String type, int second) {
        events.add(new Trail.Event(type, "o", service, service + ".events", type, Instant.ofEpochSecond(second)));
    }

    private void handle(String service, String type, int second) {
        receipts.add(new Trail.Receipt(type, service, Instant.ofEpochSecond(second)));
    }
}
