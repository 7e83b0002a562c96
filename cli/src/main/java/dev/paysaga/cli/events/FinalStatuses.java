package dev.paysaga.cli.events;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.events.CancelOrder;
import dev.paysaga.events.CaptureOrder;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.RefundOrder;
import java.net.URLEncoder;
import java.text.Normalizer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.avro.specific.SpecificRecord;

/** Follows accepted orders through the merchant API until they are paid or canceled, or wait for a payer or a capture. */
final class FinalStatuses {

    /** Services that have just restarted can be slow. Longer than the default deadline of an unconfirmed order. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final Status REJECTED_BEFORE = new Status(
            "", "has the id of an earlier record, and was never accepted. To try it again, remove its id.", true);

    /** As many orders as one search of order-service returns. */
    static final int GROUP = 100;

    /** order-service refuses a longer number, and normalizing it could take minutes. */
    private static final int LONGEST_NUMBER = 4096;

    private final Services services;
    private final Consumer<String> progress;

    /** The orders of the current group that have ended, by merchant and number. */
    private final Map<List<String>, JsonNode> ended = new HashMap<>();

    private String status = "";
    private final Map<String, String> tokens = new HashMap<>();
    private boolean stalled;

    FinalStatuses(Services services, Consumer<String> progress) {
        this.progress = progress;
        this.services = services;
    }

    /**
     * An order's status when the wait ended.
     *
     * @param name empty if the request was never accepted
     * @param remark why it failed, or what it waits for; otherwise empty
     */
    record Status(String name, String remark, boolean failed) {}

    /**
     * Waits for the last of these orders, and then reads all in one request. Most have ended by then.
     *
     * @param status to show while waiting
     */
    void prepare(List<OrderRequested> group, String status) {
        this.status = status;
        ended.clear();
        if (group.size() < 2) {
            return;
        }
        awaitRest(JsonEvents.write(group.getLast()));
        String search = Services.json(Map.of(
                "outTradeNos", group.stream().map(OrderRequested::getOutTradeNo).toList()));
        String token = tokens.computeIfAbsent("", operator -> services.token(null, List.of("ops:read")));
        for (JsonNode order : services.post("order", "/v1/order-searches", search, token)
                .body()
                .path("orders")) {
            if (Merchant.TERMINAL.contains(order.path("status").asText())) {
                ended.put(key(order), order);
            }
        }
    }

    private static List<String> key(JsonNode order) {
        return List.of(
                order.path("merchantId").asText(), order.path("outTradeNo").asText());
    }

    /** After one order has timed out, the others are read without waiting: they depend on the same services. */
    private JsonNode awaitRest(ObjectNode request) {
        var order = new AtomicReference<JsonNode>();
        stalled |= !Await.holds(stalled ? Duration.ZERO : TIMEOUT, () -> {
            progress.accept(status);
            JsonNode latest = read(request);
            order.set(latest);
            return !latest.has("orderId") || isAtRest(latest);
        });
        return requireNonNull(order.get());
    }

    /**
     * @param cancellationIntended whether the same file cancels orders
     */
    Status await(SpecificRecord request, boolean cancellationIntended) {
        ObjectNode fields = JsonEvents.write(request);
        JsonNode order = request instanceof OrderRequested && ended.get(key(fields)) instanceof JsonNode known
                ? known
                : awaitRest(fields);
        if (!order.has("orderId")) {
            return REJECTED_BEFORE;
        }
        return switch (request) {
            case OrderRequested placed -> ofNewOrder(order, cancellationIntended);
            case CancelOrder cancel -> ofCancellation(order);
            case CaptureOrder capture -> ofCapture(order, capture);
            case RefundOrder refund -> ofRefund(order, refund, fields);
            default ->
                throw new IllegalArgumentException(
                        "Not an order request: " + request.getSchema().getName());
        };
    }

    private static Status ofNewOrder(JsonNode order, boolean cancellationIntended) {
        String reason = order.path("reason").asText();
        if (order.hasNonNull("reason") && !(cancellationIntended && reason.equals("CANCELED_BY_MERCHANT"))) {
            return remarked(order, reason + ". " + order.path("detail").asText(), true);
        }
        return order.hasNonNull("nextAction")
                ? remarked(order, "pay it at " + order.at("/nextAction/url").asText(), false)
                : plain(order);
    }

    private static Status ofCancellation(JsonNode order) {
        return order.hasNonNull("reason") ? plain(order) : REJECTED_BEFORE;
    }

    private static Status ofCapture(JsonNode order, CaptureOrder capture) {
        return ofPart(order.path("captures"), "captureNo", capture.getCaptureNo(), plain(order));
    }

    private Status ofRefund(JsonNode order, RefundOrder refund, ObjectNode fields) {
        JsonNode refunds = get(fields, "/v1/orders/" + order.path("orderId").asText() + "/refunds");
        return ofPart(refunds.path("refunds"), "refundNo", refund.getRefundNo(), plain(order));
    }

    private static Status plain(JsonNode order) {
        return isAtRest(order)
                ? new Status(order.path("status").asText(), "", false)
                : remarked(order, "not finished yet. Are all services running?", false);
    }

    private static Status remarked(JsonNode order, String remark, boolean failed) {
        String name = order.path("status").asText();
        return new Status(name, "is " + name + ": " + remark, failed);
    }

    /** @param parts the order's captures or refunds */
    private static Status ofPart(JsonNode parts, String member, String number, Status ofOrder) {
        for (JsonNode part : parts) {
            if (visible(part.path(member).asText()).equals(visible(number))) {
                return part.hasNonNull("failure")
                        ? new Status(
                                ofOrder.name(),
                                "is " + part.path("status").asText() + ": "
                                        + part.path("failure").asText(),
                                true)
                        : ofOrder;
            }
        }
        return REJECTED_BEFORE;
    }

    /** order-service stores a number in a normal form. */
    private static String visible(String number) {
        return number.length() > LONGEST_NUMBER
                ? number
                : Normalizer.normalize(number, Normalizer.Form.NFKC)
                        .replaceAll("\\p{C}", "")
                        .strip();
    }

    private static boolean isAtRest(JsonNode order) {
        String status = order.path("status").asText();
        return Merchant.TERMINAL.contains(status) || status.equals("AUTHORIZED") || order.hasNonNull("nextAction");
    }

    private JsonNode read(ObjectNode request) {
        return request.hasNonNull("outTradeNo")
                ? get(
                                request,
                                "/v1/orders?outTradeNo="
                                        + URLEncoder.encode(
                                                request.path("outTradeNo").asText(), UTF_8))
                        .at("/orders/0")
                : get(request, "/v1/orders/" + request.path("orderId").asText());
    }

    private JsonNode get(ObjectNode request, String path) {
        String token = tokens.computeIfAbsent(
                request.path("merchantId").asText(), merchant -> services.token(merchant, List.of("orders:read")));
        return services.get("order", path, token).body();
    }
}
