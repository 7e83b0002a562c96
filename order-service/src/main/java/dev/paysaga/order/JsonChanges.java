package dev.paysaga.order;

import static java.util.Objects.requireNonNull;

import dev.paysaga.events.CancelOrder;
import dev.paysaga.events.CaptureLine;
import dev.paysaga.events.CaptureOrder;
import dev.paysaga.events.RefundOrder;
import dev.paysaga.events.RestockLine;
import dev.paysaga.order.domain.request.CaptureRequest;
import dev.paysaga.order.domain.request.RefundRequest;
import dev.paysaga.order.domain.request.Validation;
import java.util.List;
import java.util.Objects;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts a cancellation, capture or refund from JSON to its Avro record.
 *
 * @param json the mapper that reads HTTP bodies
 */
record JsonChanges(JsonMapper json) {

    static final List<String> TYPES = List.of("CancelOrder", "CaptureOrder", "RefundOrder");

    /** What HTTP has in its path. */
    record Target(@Nullable String orderId, @Nullable String outTradeNo) {}

    /**
     * @param body without type and merchant
     * @throws tools.jackson.core.JacksonException if a field is unknown, or has the wrong type
     */
    Validation<SpecificRecord> read(String type, String merchant, ObjectNode body) {
        return switch (type) {
            case "CancelOrder" -> {
                Target order = json.treeToValue(body, Target.class);
                yield new Validation.Valid<>(new CancelOrder(merchant, order.orderId(), order.outTradeNo()));
            }
            case "CaptureOrder" -> capture(merchant, removeTarget(body), body);
            case "RefundOrder" -> refund(merchant, removeTarget(body), body);
            default -> Validation.invalid("type", "must be one of " + String.join(", ", TYPES) + " to change an order");
        };
    }

    private Target removeTarget(ObjectNode body) {
        List<String> names = List.of("orderId", "outTradeNo");
        Target target = json.treeToValue(body.deepCopy().retain(names), Target.class);
        body.remove(names);
        return target;
    }

    private Validation<SpecificRecord> capture(String merchant, Target order, ObjectNode body) {
        CaptureRequest request = json.treeToValue(body, CaptureRequest.class);
        return request.validate()
                .map(terms -> new CaptureOrder(
                        merchant,
                        order.orderId(),
                        order.outTradeNo(),
                        terms.captureNo(),
                        request.lines() == null
                                ? null
                                : request.lines().stream()
                                        .map(Objects::requireNonNull)
                                        .map(line -> new CaptureLine(
                                                requireNonNull(line.sku()),
                                                line.unitPrice(),
                                                line.quantity(),
                                                line.amount()))
                                        .toList(),
                        request.amount()));
    }

    private Validation<SpecificRecord> refund(String merchant, Target order, ObjectNode body) {
        if (body.hasNonNull("all") && !body.path("all").isBoolean()) {
            return Validation.invalid("all", "must be true or false");
        }
        boolean all = body.path("all").asBoolean(false);
        body.remove("all");
        RefundRequest request = json.treeToValue(body, RefundRequest.class);
        return request.validate(all)
                .map(terms -> new RefundOrder(
                        merchant,
                        order.orderId(),
                        order.outTradeNo(),
                        terms.refundNo(),
                        request.amount(),
                        all,
                        request.reason(),
                        request.restock() == null
                                ? null
                                : request.restock().stream()
                                        .map(Objects::requireNonNull)
                                        .map(line -> new RestockLine(
                                                requireNonNull(line.sku()), requireNonNull(line.quantity())))
                                        .toList(),
                        request.alreadyReturned(),
                        terms.replaces()));
    }
}
