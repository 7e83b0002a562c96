package dev.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URLEncoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The shop's pages and forms. Orders are stored in Paysaga, and the basket in a cookie. */
final class Storefront {
    private static final String BASKET = "shop-basket";

    /** The basket of the latest order, until that order is paid or canceled. */
    private static final String ORDERED = "shop-ordered";

    /** The basket was ordered before, with other items or another payment method. */
    private static final Set<String> ALREADY_ORDERED = Set.of("idempotency-key-reused", "out-trade-no-conflict");

    private final Settings settings;
    private final Paysaga paysaga;
    private final Webhooks webhooks;

    Storefront(Settings settings, Paysaga paysaga, Webhooks webhooks) {
        this.settings = settings;
        this.paysaga = paysaga;
        this.webhooks = webhooks;
    }

    /** The items of a canceled order return to the basket, which has a new number by now. */
    void catalog(Exchange exchange) throws IOException {
        Basket basket = basket(exchange);
        Optional<Basket> ordered = Basket.parse(exchange.cookie(ORDERED));
        if (ordered.isPresent()) {
            Order order = findIfAvailable(ordered.get().number());
            if (order != null && order.isCanceled()) {
                basket = basket.with(ordered.get());
                exchange.setCookie(BASKET, basket.text());
            }
            if (order != null && (order.isCanceled() || order.wasPaidBefore() || order.capturedAmount() > 0)) {
                exchange.setCookie(ORDERED, "");
                ordered = Optional.empty();
            }
        }
        exchange.page(
                200,
                "catalog",
                Map.of("basket", basket, "open", ordered.map(Basket::number).orElse("")));
    }

    /** The form has the new quantity, not a difference, so that sending it twice changes nothing. */
    void changeBasket(Exchange exchange) throws IOException {
        int quantity = Integer.parseInt(exchange.parameter("quantity", "[0-9]{1,2}"));
        Basket basket = basket(exchange).with(exchange.parameter("sku", ".+"), quantity);
        exchange.setCookie(BASKET, basket.text());
        exchange.redirect("/#basket");
    }

    /**
     * The basket's number is both the order number and the idempotency key. So a double click, a reload, the back button and a second tab
     * all lead to one order.
     */
    void checkout(Exchange exchange) throws IOException {
        Basket basket = Basket.parse(exchange.parameter("basket", ".+"))
                .filter(parsed -> !parsed.lines().isEmpty())
                .orElseThrow(() -> new Exchange.Failure(400, "The basket is empty."));
        boolean atProvider =
                !exchange.parameter("method", "provider|card|wallet").equals("wallet");
        String page = Order.path(basket.number());
        try {
            paysaga.post("/v1/orders", basket.number(), orderRequest(basket, atProvider, exchange));
            page += atProvider ? "#pay" : "";
        } catch (Paysaga.Refused refused) {
            if (!ALREADY_ORDERED.contains(refused.problem())) {
                throw refused;
            }
            page += "&earlier=true";
        }
        // Only now: while the outcome is unknown, the basket must keep its number.
        if (basket(exchange).number().equals(basket.number())) {
            exchange.setCookie(BASKET, Basket.empty().text());
            exchange.setCookie(ORDERED, basket.text());
        }
        exchange.redirect(page);
    }

    private Map<String, Object> orderRequest(Basket basket, boolean atProvider, Exchange exchange) {
        var order = new HashMap<String, Object>();
        order.put("outTradeNo", basket.number());
        order.put("currency", Product.CURRENCY);
        order.put("lines", basket.lines().stream().map(Storefront::orderLine).toList());
        if (atProvider) {
            String page = settings.publicUrl() + Order.path(basket.number());
            var payment = new HashMap<>(
                    Map.of("method", "CHECKOUT", "returnUrl", page + "&returned=true", "cancelUrl", page));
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
                        "earlier",
                        !exchange.parameter("earlier", ".*").isEmpty(),
                        "returned",
                        !exchange.parameter("returned", ".*").isEmpty(),
                        "kept",
                        exchange.cookie(ORDERED).startsWith(order.outTradeNo() + ".")));
    }

    /** Only while the order waits for the customer: an outdated form must not cancel a payment that is processing. */
    void cancel(Exchange exchange) throws IOException {
        Order order = find(exchange);
        if (order.nextAction() != null) {
            paysaga.post("/v1/orders/" + order.orderId() + "/cancel", "C-" + order.orderId(), Map.of());
        }
        exchange.redirect(Order.path(order.outTradeNo()));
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
        exchange.redirect(Order.path(order.outTradeNo()));
    }

    private Order find(Exchange exchange) {
        String number = exchange.parameter("number", ".{1,64}");
        return find(number).orElseThrow(() -> new Exchange.Failure(404, "There is no order " + number + "."));
    }

    private Optional<Order> find(String number) {
        return list("/v1/orders?outTradeNo=" + URLEncoder.encode(number, UTF_8)).stream()
                .findFirst();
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
