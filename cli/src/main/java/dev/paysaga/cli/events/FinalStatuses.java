package dev.paysaga.cli.events;

import static java.nio.charset.StandardCharsets.UTF_8;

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
import org.apache.avro.specific.SpecificRecord;

/** Follows accepted orders through the merchant API until they are paid or canceled, or wait for a payer or a capture. */
final class FinalStatuses {

    /** Services that have just restarted can be slow. Longer than the default deadline of an unconfirmed order. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private static final Status REJECTED_BEFORE = new Status(
            "", "has the id of an earlier record, and was never accepted. To try it again, remove its id.", true);

    private final Services services;
    private final Map<String, String> tokens = new HashMap<>();
    private boolean stalled;

    public FinalStatuses(Services services) {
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
     * After one order has timed out, the others are read without waiting: they depend on the same services.
     *
     * @param cancellationIntended whether the same file cancels orders
     */
    Status await(SpecificRecord request, boolean cancellationIntended) {
        ObjectNode fields = JsonEvents.write(request);
        if (!read(fields).has("orderId")) {
            return REJECTED_BEFORE;
        }
        stalled = stalled || !Await.holds(TIMEOUT, () -> isAtRest(read(fields)));
        JsonNode order = read(fields);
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
        return Normalizer.normalize(number, Normalizer.Form.NFKC)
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
