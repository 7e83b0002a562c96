package dev.paysaga.notification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.OrderAuthorized;
import dev.paysaga.events.OrderCaptureFailed;
import dev.paysaga.events.OrderClosed;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderDisputed;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderProcessing;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.events.OrderReviewed;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testtools.SentStatements;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import org.springframework.transaction.support.TransactionTemplate;

/** Outcomes of orders are recorded and listed. Every test has an order of its own. */
class NotificationsIT extends NotificationTestBase {

    private static final String MERCHANT = "tea-house";

    @Autowired
    private NotificationParticipant notification;

    @Autowired
    private TransactionTemplate transaction;

    @LocalServerPort
    private int port;

    private final UUID order = newId();
    private final OrderPaid paid = new OrderPaid(order, MERCHANT, "T-1", "EUR", 1000L, null);
    private RestTestClient http;

    @BeforeEach
    void connect() {
        http = RestTestClient.bindToServer().baseUrl("http://127.0.0.1:" + port).build();
    }

    @Test
    void a_wallet_order_takes_as_many_statements_as_in_release_0_2_0() {
        assertThat(SentStatements.count(transaction, () -> poll(received(paid))))
                .isEqualTo(4);
    }

    @Test
    void each_outcome_is_listed_with_its_data() {
        poll(received(paid), received(refunded("F1", 300, 300)), received(refunded("F2", 700, 1000)));

        notifications(TestTokens.token(MERCHANT, "orders:read"), order)
                .expectStatus()
                .isOk()
                .expectBody()
                .json("""
                        {"notifications": [
                          {"kind": "OrderPaid", "outTradeNo": "T-1", "refundNo": null,
                           "data": {"currency": "EUR", "amount": 1000}},
                          {"kind": "OrderRefunded", "outTradeNo": "T-1", "refundNo": "F1",
                           "data": {"currency": "EUR", "amount": 300, "refundedAmount": 300}},
                          {"kind": "OrderRefunded", "outTradeNo": "T-1", "refundNo": "F2",
                           "data": {"currency": "EUR", "amount": 700, "refundedAmount": 1000}}
                        ]}""");
    }

    @Test
    void card_notifications_are_listed_apart_and_each_version_of_a_dispute_or_review_once() {
        poll(
                received(new OrderProcessing(order, MERCHANT, "T-1", "EUR", 1000L, null, null)),
                received(new OrderAuthorized(order, MERCHANT, "T-1", "EUR", 1000L, null, null, null)),
                received(new OrderCaptureFailed(order, MERCHANT, "T-1", "C1", "EUR", 700L, "declined", null, null)),
                received(new OrderPaid(order, MERCHANT, "T-1", "EUR", 1000L, null, Map.of("cart", "c-42"))));
        for (int version : new int[] {1, 2, 1}) {
            poll(received(new OrderDisputed(
                    order, MERCHANT, "T-1", "du", "won", "EUR", 700L, 0L, null, version, null, null)));
        }
        for (int version : new int[] {1, 2, 1}) {
            poll(received(new OrderReviewed(order, MERCHANT, "T-1", "prv", "OPEN", null, version, true, null, null)));
        }
        String lists = """
                {"notifications": [{"kind": "OrderPaid"}],
                 "cardNotifications": [{"kind": "OrderProcessing"}, {"kind": "OrderAuthorized"}, {"kind": "OrderCaptureFailed"},
                                       {"kind": "OrderDisputed"}, {"kind": "OrderDisputed"},
                                       {"kind": "OrderReviewed"}, {"kind": "OrderReviewed"}]}""";

        notifications(TestTokens.token(MERCHANT, "orders:read"), order)
                .expectBody()
                .json(lists)
                .jsonPath("$.notifications[0].data.metadata.cart")
                .isEqualTo("c-42");
        http.get()
                .uri("/v1/statement?sections=notifications,cardNotifications&orderId=" + order)
                .header("Authorization", "Bearer " + TestTokens.operatorToken("ops"))
                .exchange()
                .expectBody()
                .json(lists);
    }

    @Test
    void an_event_delivered_twice_is_recorded_once() {
        ReceivedEvent event = received(paid);

        poll(event);
        poll(event);

        assertRecorded(1);
    }

    @Test
    void an_outcome_announced_under_another_event_id_is_recorded_once() {
        poll(received(paid), received(paid));
        poll(received(paid));

        assertRecorded(1);
    }

    @Test
    void a_merchant_reads_notifications_of_its_own_orders_only() {
        poll(received(new OrderClosed(order, MERCHANT, "T-1", "OUT_OF_STOCK", null)));

        notifications(TestTokens.token("m-other", "orders:read"), order)
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.notifications.length()")
                .isEqualTo(0);
    }

    @Test
    void reading_needs_the_scope_for_orders_or_for_webhooks() {
        notifications(TestTokens.token(MERCHANT, "stock:write"), order)
                .expectStatus()
                .isForbidden();
        notifications(TestTokens.token(MERCHANT, "notifications:write"), order)
                .expectStatus()
                .isOk();
    }

    @Test
    void an_order_id_must_be_a_uuid() {
        http.get()
                .uri("/v1/notifications?orderId=7")
                .header("Authorization", "Bearer " + TestTokens.token(MERCHANT, "orders:read"))
                .exchange()
                .expectStatus()
                .isBadRequest();
    }

    @Test
    void the_statement_lists_the_notifications() {
        poll(received(paid), received(refunded("F1", 300, 300)));

        http.get()
                .uri("/v1/statement?sections=notifications")
                .header("Authorization", "Bearer " + TestTokens.operatorToken("ops"))
                .exchange()
                .expectStatus()
                .isOk()
                .expectBody()
                .jsonPath("$.notifications[?(@.orderId == '" + order + "')].kind")
                .isEqualTo(List.of("OrderPaid", "OrderRefunded"))
                .jsonPath("$.notifications[?(@.orderId == '" + order + "')].refundNo")
                .isEqualTo(java.util.Arrays.asList(null, "F1"))
                .jsonPath("$.complete")
                .isEqualTo(true);
    }

    @Test
    void intermediate_events_are_ignored() {
        assertThat(notification.concerns(new OrderConfirmed(order, MERCHANT))).isFalse();
        assertThat(notification.concerns(paid)).isTrue();
    }

    private void poll(ReceivedEvent... events) {
        transaction.executeWithoutResult(status -> {
            var entries = notification.load(List.of(events));
            Stream.of(events).forEach(event -> notification.react(event, entries));
            notification.save(entries);
        });
    }

    private void assertRecorded(int times) {
        notifications(TestTokens.token(MERCHANT, "orders:read"), order)
                .expectBody()
                .jsonPath("$.notifications.length()")
                .isEqualTo(times);
    }

    private ResponseSpec notifications(String token, UUID orderId) {
        return http.get()
                .uri("/v1/notifications?orderId={id}", orderId)
                .header("Authorization", "Bearer " + token)
                .exchange();
    }

    private OrderRefunded refunded(String refundNo, long amount, long total) {
        return new OrderRefunded(order, MERCHANT, "T-1", refundNo, "EUR", amount, total, null);
    }

    private static ReceivedEvent received(SpecificRecord event) {
        return new ReceivedEvent(newId(), event, "order.events", "key", null);
    }

    private static UUID newId() {
        return EventIds.next(System.currentTimeMillis());
    }
}
