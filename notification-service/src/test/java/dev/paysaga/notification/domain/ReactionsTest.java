package dev.paysaga.notification.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.events.OrderAuthorized;
import dev.paysaga.events.OrderBalanceChanged;
import dev.paysaga.events.OrderCaptureFailed;
import dev.paysaga.events.OrderClosed;
import dev.paysaga.events.OrderDisputed;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.OrderProcessing;
import dev.paysaga.events.OrderRefundFailed;
import dev.paysaga.events.OrderRefunded;
import dev.paysaga.events.OrderReviewed;
import dev.paysaga.events.PayerBalance;
import dev.paysaga.events.RestockLine;
import dev.paysaga.notification.domain.Notification.Kind;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The data of the notification about each outcome. */
class ReactionsTest {

    private static final UUID ORDER = new UUID(0x7000, 1);

    @ParameterizedTest(name = "{0}, refund {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            # event           | refund | data
            OrderPaid         |        | {currency=EUR, amount=1000, atRisk=true, reviewStatus=OPEN}
            OrderClosed       |        | {reason=OUT_OF_STOCK}
            OrderRefunded     | R1     | {currency=EUR, amount=300, refundedAmount=700}
            OrderRefundFailed | R1     | {currency=EUR, amount=300, reason=PROVIDER_REFUSED, providerReason=lost_card}
            OrderProcessing   |        | {currency=EUR, amount=1000, payerBalance={taken=0, returned=0, owedToPayer=0}}
            OrderAuthorized   |        | {currency=EUR, amount=1000, captureBefore=1970-01-01T00:00:00.000Z, atRisk=true, reviewStatus=OPEN, payerBalance={taken=0, returned=0, owedToPayer=0}, metadata={a=b}}
            OrderCaptureFailed | C1    | {currency=EUR, amount=700, captureNo=C1, reason=declined, payerBalance={taken=0, returned=0, owedToPayer=0}}
            OrderDisputed     | du/2   | {currency=EUR, amount=700, disputeId=du, disputeStatus=won, withdrawn=0, open=false, atRisk=false}
            OrderReviewed     | prv/2  | {reviewId=prv, reviewStatus=APPROVED, reason=approved, atRisk=false}
            OrderBalanceChanged | 2    | {currency=EUR, payerBalance={taken=1000, returned=300, owedToPayer=700}}
            """)
    void notification_of(Kind event, String refundNo, String data) {
        Notification notification = decide(event);

        assertThat(notification.kind()).isEqualTo(event);
        assertThat(notification.reference()).isEqualTo(refundNo);
        assertThat(notification.data()).hasToString(data);
        assertThat(notification.notifyUrl()).isEqualTo("https://shop.example/hook");
    }

    @Test
    void the_webhook_of_a_failed_refund_has_the_restocked_units() {
        var failed = new OrderRefundFailed(ORDER, "m", "T-1", "R1", "EUR", 300L, "PROVIDER_REFUSED", null);
        failed = OrderRefundFailed.newBuilder(failed)
                .setRestocked(List.of(new RestockLine("tea", 1L)))
                .build();

        WebhookEvent webhook = WebhookEvent.of(Reactions.on(failed), 1, Instant.EPOCH, WebhookEvent.OrderMoney.NONE);

        assertThat(webhook.data()).containsEntry("restocked", List.of(Map.of("sku", "tea", "quantity", 1L)));
    }

    @Test
    void each_event_with_a_reaction_is_a_kind() {
        assertThat(Arrays.stream(Reactions.class.getDeclaredMethods())
                        .filter(method -> method.getName().equals("on"))
                        .map(method -> method.getParameterTypes()[0].getSimpleName()))
                .containsExactlyInAnyOrderElementsOf(
                        Arrays.stream(Kind.values()).map(Kind::name).toList());
    }

    @Test
    void a_notification_about_a_refund_names_the_refund() {
        assertThatThrownBy(
                        () -> new Notification("m", ORDER, "T-1", Kind.OrderRefunded, null, null, Map.of("amount", 1L)))
                .hasMessage("a notification of OrderRefunded cannot be about null");
    }

    static Notification decide(Kind event) {
        String url = "https://shop.example/hook";
        return switch (event) {
            case OrderPaid -> Reactions.on(new OrderPaid(ORDER, "m", "T-1", "EUR", 1000L, url, null, true, "OPEN"));
            case OrderClosed -> Reactions.on(new OrderClosed(ORDER, "m", "T-1", "OUT_OF_STOCK", url));
            case OrderRefunded -> Reactions.on(new OrderRefunded(ORDER, "m", "T-1", "R1", "EUR", 300L, 700L, url));
            case OrderBalanceChanged ->
                Reactions.on(new OrderBalanceChanged(
                        ORDER, "m", "T-1", "EUR", new PayerBalance(1000L, 300L, 700L), 2, url, null));
            case OrderProcessing -> Reactions.on(new OrderProcessing(ORDER, "m", "T-1", "EUR", 1000L, url, null));
            case OrderAuthorized ->
                Reactions.on(new OrderAuthorized(
                        ORDER, "m", "T-1", "EUR", 1000L, Instant.EPOCH, url, Map.of("a", "b"), true, "OPEN"));
            case OrderCaptureFailed ->
                Reactions.on(new OrderCaptureFailed(ORDER, "m", "T-1", "C1", "EUR", 700L, "declined", url, null));
            case OrderDisputed ->
                Reactions.on(new OrderDisputed(
                        ORDER, "m", "T-1", "du", "won", "EUR", 700L, 0L, null, 2, url, null, false, false));
            case OrderReviewed ->
                Reactions.on(new OrderReviewed(ORDER, "m", "T-1", "prv", "APPROVED", "approved", 2, false, url, null));
            case OrderRefundFailed ->
                Reactions.on(new OrderRefundFailed(
                        ORDER, "m", "T-1", "R1", "EUR", 300L, "PROVIDER_REFUSED", url, null, null, "lost_card"));
        };
    }
}
