package dev.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The shop's pages and forms. Orders are stored in Paysaga, and the basket in a cookie. */
final class Storefront {
    private static final String BASKET = "shop-basket";

    /** The number of a basket that was checked out. Only for that one does the catalog ask Paysaga. */
    private static final String CHECKED_OUT = "shop-checked-out";

    private static final SecureRandom RANDOM = new SecureRandom();

    private final Settings settings;
    private final Paysaga paysaga;
    private final Webhooks webhooks;

    Storefront(Settings settings, Paysaga paysaga, Webhooks webhooks) {
        this.settings = settings;
        this.paysaga = paysaga;
        this.webhooks = webhooks;
    }

    /** The basket stays until it is paid, so the customer can change it or pay in another way. */
    void catalog(Exchange exchange) throws IOException {
        Basket basket = basket(exchange);
        Order order = exchange.cookie(CHECKED_OUT).equals(basket.number()) ? findIfAvailable(basket.number()) : null;
        if (order != null && (order.hasPayment() || order.wasPaidBefore())) {
            basket = Basket.empty();
            exchange.setCookie(BASKET, basket.text());
        }
        boolean processing = order != null && order.status().equals("PROCESSING");
        exchange.page(
                200, "catalog", Map.of("basket", basket, "open", order != null && processing ? order.number() : ""));
    }

    /** The form has the new quantity, not a difference, so that sending it twice changes nothing. */
    void changeBasket(Exchange exchange) throws IOException {
        int quantity = Integer.parseInt(exchange.parameter("quantity", "[0-9]{1,2}"));
        Basket basket = basket(exchange).with(exchange.parameter("sku", ".+"), quantity);
        exchange.setCookie(BASKET, basket.text());
        exchange.redirect("/#basket");
    }

    /**
     * Each checkout is a new order, with the basket's number as its reference. Paysaga replaces an unpaid one and refuses a second
     * payment, so a double click, a reload, a second tab and a changed basket need no code here.
     */
    void checkout(Exchange exchange) throws IOException {
        Basket basket = Basket.parse(exchange.parameter("basket", ".+"))
                .filter(parsed -> !parsed.lines().isEmpty())
                .orElseThrow(() -> new Exchange.Failure(400, "The basket is empty."));
        boolean atProvider =
                !exchange.parameter("method", "provider|card|wallet").equals("wallet");
        String attempt = basket.number() + "-" + HexFormat.of().withUpperCase().toHexDigits(RANDOM.nextInt());
        exchange.setCookie(CHECKED_OUT, basket.number());
        paysaga.post("/v1/orders", attempt, orderRequest(attempt, basket, atProvider, exchange));
        exchange.redirect(Order.path(basket.number()) + (atProvider ? "#pay" : ""));
    }

    private Map<String, Object> orderRequest(String attempt, Basket basket, boolean atProvider, Exchange exchange) {
        var order = new HashMap<String, Object>();
        order.put("outTradeNo", attempt);
        order.put("reference", basket.number());
        order.put("currency", Product.CURRENCY);
        order.put("lines", basket.lines().stream().map(Storefront::orderLine).toList());
        if (atProvider) {
            String page = settings.publicUrl() + Order.path(basket.number());
            var payment = new HashMap<>(
                    Map.of("method", "CHECKOUT", "returnUrl", page + "&returned=true", "cancelUrl", page));
            payment.put("description", "Your basket " + basket.number());
            exchange.language().ifPresent(language -> payment.put("locale", language));
            order.put("payment", payment);
        } else {
            order.put("payerAccountId", settings.wallet());
        }
        return order;
    }

    private static Order.Line orderLine(Basket.Line line) {
        Product product = line.product();
        return new Order.Line(product.sku(), product.name(), line.quantity(), product.price());
    }

    void order(Exchange exchange) throws IOException {
        Order order = find(exchange);
        exchange.page(
                200,
                "order",
                Map.of(
                        "order",
                        order,
                        "webhooks",
                        webhooks.about(order.orderId()),
                        "returned",
                        !exchange.parameter("returned", ".*").isEmpty(),
                        "basket",
                        Basket.of(order)));
    }

    void orders(Exchange exchange) throws IOException {
        exchange.page(200, "orders", Map.of("orders", list("/v1/orders?limit=20")));
    }

    /** The refund's number comes from the version of the order that the customer saw, so that one form causes at most one refund. */
    void refund(Exchange exchange) throws IOException {
        Order order = find(exchange);
        int version = Integer.parseInt(exchange.parameter("version", "[0-9]{1,9}"));
        if (version == order.version() && order.refundable() > 0) {
            String refundNo = "R-" + order.orderId() + "-" + version;
            paysaga.post(
                    "/v1/orders/" + order.orderId() + "/refunds",
                    refundNo,
                    Map.of("refundNo", refundNo, "amount", order.refundable()));
        }
        exchange.redirect(Order.path(order.number()));
    }

    private Order find(Exchange exchange) {
        String number = exchange.parameter("number", ".{1,64}");
        return find(number).orElseThrow(() -> new Exchange.Failure(404, "There is no order " + number + "."));
    }

    /** The basket's newest order that counts, or else its newest. An order that another program placed may have no reference. */
    private Optional<Order> find(String number) {
        String query = URLEncoder.encode(number, UTF_8);
        List<Order> attempts = list("/v1/orders?limit=100&reference=" + query);
        return attempts.stream()
                .filter(Order::countsForBasket)
                .findFirst()
                // Once staff remove a mark, the attempts that it refused no longer mean "paid".
                .or(() -> attempts.stream()
                        .dropWhile(Order::wasPaidBefore)
                        .findFirst()
                        .filter(order -> "MARK_REMOVED".equals(order.reason())))
                .or(() -> attempts.stream().findFirst())
                .or(() -> list("/v1/orders?outTradeNo=" + query).stream().findFirst());
    }

    /** The catalog works without Paysaga. */
    private @Nullable Order findIfAvailable(String number) {
        try {
            return find(number).orElse(null);
        } catch (Paysaga.Unavailable e) {
            return null;
        }
    }

    private List<Order> list(String path) {
        JsonNode orders = paysaga.get(path).path("orders");
        return List.of(Paysaga.JSON.convertValue(orders, Order[].class));
    }

    private static Basket basket(Exchange exchange) {
        return Basket.parse(exchange.cookie(BASKET)).orElseGet(Basket::empty);
    }
}
