package dev.paysaga.chaos.clients;

import dev.paysaga.chaos.clients.Flow.Action;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Takes one order along a {@link Flow}. All orders of a flow have the same amounts. Half is refunded, so that a second refund would be possible. */
public final class FlowClient {

    private static final String SKU = "sku-0";
    private static final String REFUND = "r-1";
    private static final long UNIT_PRICE = 1_250;
    private static final Duration FIRST_POLL = Duration.ofMillis(150);

    /** Decides when the client acts. */
    public interface Director {
        /** The client waits until this returns. */
        void before(Action action) throws InterruptedException;

        void placed(String orderId);

        /** The client has published a request with this id. */
        default void published(String eventId) {}
    }

    private final ShopClient shop;
    private final CardClients cards;
    private final OrderRequestPublisher requests;
    private final Director director;
    private final Returns returns = new Returns();

    FlowClient(ShopClient shop, CardClients cards, OrderRequestPublisher requests, Director director) {
        this.requests = requests;
        this.shop = shop;
        this.cards = cards;
        this.director = director;
    }

    void run(Flow flow, String number) throws InterruptedException {
        director.before(Action.PLACE);
        String orderId = place(flow, number);
        director.placed(orderId);
        if (flow.byCard()) {
            pay(orderId);
        }
        if (flow.start() == Action.REFUND
                && shop.await(orderId, order -> false, FIRST_POLL)
                        .text("status")
                        .equals("PAID")) {
            director.before(Action.REFUND);
            returns.add(new Returns.Attempt(REFUND, SKU, UNIT_PRICE, Returns.Sender.SHOP_WITHOUT_REPLACES, false));
            if (flow == Flow.KAFKA_REFUND) {
                director.published(requests.refund(
                        orderId, shop.order(number, "payer-0", SKU, 2, UNIT_PRICE), REFUND, UNIT_PRICE, 1));
            } else {
                shop.refund(orderId, REFUND, UNIT_PRICE, SKU, 1);
            }
        }
    }

    private String place(Flow flow, String number) {
        if (!flow.byCard()) {
            String payer = flow == Flow.DECLINED ? ShopClient.EMPTY : "payer-0";
            return shop.place(shop.order(number, payer, SKU, 2, UNIT_PRICE), ShopClient.newKey());
        }
        String body = Merchant.cardOrder(
                number,
                ShopClient.CURRENCY,
                List.of(Map.of("sku", SKU, "quantity", 2, "unitPrice", UNIT_PRICE)),
                "AUTOMATIC",
                URI.create("https://shop.example/done"));
        return shop.place(shop.order(number, "", SKU, 2, UNIT_PRICE), body, ShopClient.newKey(), Map.of());
    }

    private void pay(String orderId) throws InterruptedException {
        Answer order = shop.await(orderId, shown -> shown.body().hasNonNull("nextAction"), FIRST_POLL);
        String url = order.body().at("/nextAction/url").asText();
        if (!url.isEmpty()) {
            director.before(Action.PAY);
            cards.pay(
                    shop,
                    orderId,
                    new CardClients.Intent(url.substring(url.lastIndexOf('/') + 1), 2 * UNIT_PRICE, returns));
        }
    }
}
