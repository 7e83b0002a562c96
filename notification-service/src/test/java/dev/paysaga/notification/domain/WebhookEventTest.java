package dev.paysaga.notification.domain;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.paysaga.events.EventParked;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderRefundFailed;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.events.PayerBalance;
import dev.paysaga.events.SagaStuck;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.events.WorkOrderOpened;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.events.WorkOrderSubject;
import dev.paysaga.notification.domain.WebhookEvent.OrderMoney;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class WebhookEventTest {

    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Instant TIME = Instant.parse("2026-12-22T16:26:40Z");
    private static final UUID ORDER = UUID.fromString("018f0000-0000-7000-8000-00000000000a");
    private static final UUID OTHER = new UUID(0x7000, 0x8000_0000_0000_0001L);

    @Test
    void the_body_is_written_as_the_documentation_shows_it() throws IOException {
        OrderPaid event = OrderPaid.newBuilder(new OrderPaid(ORDER, "acme", "T-1001", "EUR", 600L, null))
                .setPayerBalance(new PayerBalance(600L, 0L, 0L))
                .build();

        var paid = WebhookEvent.of(Reactions.on(event), 1, TIME, OrderMoney.NONE);

        assertThat(Files.readAllLines(Path.of("../docs/integrate/webhooks.md")))
                .contains(JSON.writeValueAsString(paid.body()));
    }

    @Test
    void each_body_fits_the_schema_of_its_type() {
        Stream<WebhookEvent> forMerchants = Stream.of(Notification.Kind.values())
                .map(kind -> WebhookEvent.of(ReactionsTest.decide(kind), 1, TIME, new OrderMoney(1000L, 0)));
        List<WebhookEvent> events = Stream.concat(
                        Stream.concat(forMerchants, Stream.of(WebhookEvent.ping(OTHER, TIME))),
                        forOperators().flatMap(event -> toOperators(event).stream()))
                .toList();

        assertThat(events)
                .allSatisfy(event -> assertThat(faults(event.type(), JSON.valueToTree(event.body())))
                        .isEmpty());
        assertThat(events).extracting(WebhookEvent::type).containsExactlyInAnyOrder(WebhookType.values());
    }

    @ParameterizedTest
    @EnumSource
    void a_webhook_has_all_data_of_its_notification(Notification.Kind kind) {
        Notification notification = ReactionsTest.decide(kind);

        assertThat(WebhookEvent.of(notification, 1, TIME, OrderMoney.NONE).data())
                .containsAllEntriesOf(notification.data());
    }

    @ParameterizedTest
    @EnumSource
    void the_example_of_each_schema_is_valid_and_complete(WebhookType type) {
        JsonNode schema = schema(type);
        JsonNode example = schema.path("examples").get(0);

        assertThat(faults(type, example)).isEmpty();
        assertThat(new HashSet<>(example.path("data").propertyNames()))
                .isEqualTo(
                        new HashSet<>(schema.at("/properties/data/properties").propertyNames()));
        ((ObjectNode) example).put("type", "other");
        assertThat(faults(type, example)).isNotEmpty();
    }

    @ParameterizedTest(name = "paid {0}, refunded {1} before and {2} now: {3}, after a failed refund {4}")
    @CsvSource({
        "600, 0, 600, REFUNDED, PAID",
        "600, 0, 100, PARTIALLY_REFUNDED, PAID",
        "600, 100, 600, REFUNDED, PARTIALLY_REFUNDED",
        ", 0, 100,,"
    })
    void the_status_follows_from_the_earlier_notifications(
            Long paid, long before, long now, String status, String statusAfterFailure) {
        var money = new OrderMoney(paid, before);

        assertThat(WebhookEvent.of(
                                Reactions.on(new OrderRefunded(ORDER, "m", "T", "R", "EUR", now - before, now, null)),
                                2,
                                TIME,
                                money)
                        .data()
                        .get("status"))
                .isEqualTo(status);
        assertThat(WebhookEvent.of(
                                Reactions.on(new OrderRefundFailed(ORDER, "m", "T", "R", "EUR", 1L, "x", null)),
                                2,
                                TIME,
                                money)
                        .data()
                        .get("status"))
                .isEqualTo(statusAfterFailure);
    }

    @Test
    void a_refund_that_fails_after_its_completion_restores_the_status() {
        var failed = new OrderRefundFailed(ORDER, "m", "T", "R", "EUR", 600L, "x", null, Map.of("a", "b"), 0L);

        assertThat(WebhookEvent.of(Reactions.on(failed), 3, TIME, new OrderMoney(600L, 600))
                        .data())
                .containsEntry("status", "PAID")
                .containsEntry("metadata", Map.of("a", "b"));
    }

    @Test
    void a_parked_event_causes_one_alarm_although_it_opens_a_work_order() {
        var opened = new WorkOrderOpened(OTHER, ORDER, "m", "EVENT_PARKED", null, null, "parked");

        assertThat(toOperators(opened)).isEmpty();
    }

    @Test
    void a_body_stays_below_20_kb_whatever_the_reason_of_an_event() {
        var parked = new EventParked(OTHER, "account", "order.events", "k", 0, 1L, "\uD83D\uDE00".repeat(50_000));

        assertThat(JSON.writeValueAsBytes(toOperators(parked).orElseThrow().body()))
                .hasSizeLessThan(20_000);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            T-1001     | Order T-1001, 3.00 EUR: A card refund failed
            <!channel> | 3.00 EUR: A card refund failed
            """)
    void a_work_order_leads_with_its_order_and_amount(String number, String inChat) {
        var subject = new WorkOrderSubject(ORDER, number, "EUR", 300L, null);
        WebhookEvent webhook = toOperators(
                        new WorkOrderOpened(OTHER, ORDER, "m", "REFUND_OWED", null, null, "why", subject))
                .orElseThrow();

        assertThat(new WebhookText(webhook.type(), webhook.data()).summary())
                .startsWith("Order " + number + ", 3.00 EUR: ");
        assertThat((String) webhook.body().get("text")).startsWith(inChat);
    }

    @Test
    void webhooks_for_operators_and_pings_have_a_sentence_for_chat_tools() {
        var opened = new WorkOrderOpened(OTHER, ORDER, "m", "REFUND_SUSPENDED", "KWD", 650L, "<!channel>");

        assertThat(toOperators(opened).orElseThrow().body())
                .containsEntry("text", "0.650 KWD: " + WorkOrderKind.REFUND_SUSPENDED.meaning());
        assertThat(WebhookEvent.ping(OTHER, TIME).body()).containsKey("text");
        assertThat(forOperators())
                .allSatisfy(event -> assertThat(
                                (String) toOperators(event).orElseThrow().body().get("text"))
                        .doesNotContain("null"));
    }

    @ParameterizedTest
    @CsvSource({
        "ORDER_PROCESSING, 'The payment for order INV-4711 is processing (not paid, do not ship): 6.00 EUR', Status: PROCESSING",
        "ORDER_AUTHORIZED, 'Order INV-4711 is ready to capture (at risk, do not ship): 6.00 EUR', Status: AUTHORIZED",
        "PAYMENT_REVIEWED, Fraud review for order INV-4711 (REJECTED), At risk: true",
        "ORDER_CAPTURE_FAILED, Capture C-1 for order INV-4711 failed: 6.00 EUR, Reason: card_declined",
        "PAYMENT_DISPUTED, Dispute for order INV-4711 (needs_response): 6.00 EUR, Withdrawn: 6.00 EUR",
        "ORDER_CLOSED, Order INV-4711: one attempt to pay was canceled, Reason: ALREADY_PAID",
        "ORDER_REFUNDED, Refund R-1 for order INV-4711 was completed: 2.00 EUR, Total refunded: 2.00 EUR",
        "ORDER_REFUND_FAILED, Refund R-2 for order INV-4711 failed: 3.00 EUR, Merchant id: acme"
    })
    void the_text_for_people_names_the_order(WebhookType type, String summary, String detail) {
        var text = new WebhookText(
                type, JSON.readerForMapOf(Object.class).readValue(schema(type).at("/examples/0/data")));

        assertThat(text.summary()).isEqualTo(summary);
        assertThat(text.details().lines()).contains(detail);
    }

    private static Stream<SpecificRecord> forOperators() {
        return Stream.of(
                new WorkOrderOpened(OTHER, ORDER, "m", "REFUND_SUSPENDED", null, null, "detail"),
                new WorkOrderResolved(OTHER, ORDER, "m", "RETRY", "jane"),
                new SagaStuck(ORDER, "m", "CONFIRMED", TIME),
                new EventParked(OTHER, "account", "order.events", "k", 0, 1L, "reason"));
    }

    private static List<?> faults(WebhookType type, JsonNode body) {
        Schema schema = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(schema(type).toString());
        return schema.validate(body);
    }

    private static JsonNode schema(WebhookType type) {
        try (InputStream file = WebhookEventTest.class.getResourceAsStream("/webhooks/" + type.published() + ".json")) {
            return JSON.readTree(file);
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static Optional<WebhookEvent> toOperators(SpecificRecord event) {
        return Reactions.HANDLERS.decide(event, TIME) instanceof WebhookEvent webhook
                ? Optional.of(webhook)
                : Optional.empty();
    }
}
