package dev.paysaga.console.order;

import dev.paysaga.console.client.Operator;
import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.order.domain.CardRefund;
import dev.paysaga.console.order.domain.Dispute;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The payment of a card order, as {@code GET /v1/payments/{orderId}} returns it.
 *
 * @param payer null unless the provider has reported one, and after its erasure
 */
public record PaymentItem(
        @Nullable String currency,
        long capturedAmount,
        List<CardRefund> refunds,
        @Nullable Card card,
        @Nullable PayerItem payer) {

    public record Card(List<Dispute> disputes) {}

    public static Reply<PaymentItem> read(UUID orderId, ServiceClient services) {
        return services.get(
                "account",
                "v1/payments/" + orderId,
                PaymentItem.class,
                Operator.current().token());
    }

    public List<Dispute> disputes() {
        return card == null ? List.of() : card.disputes();
    }
}
