package dev.paysaga.order.domain.request;

import static java.util.Objects.requireNonNullElse;

import dev.paysaga.events.CancelOrder;
import dev.paysaga.events.CaptureLine;
import dev.paysaga.events.CaptureOrder;
import dev.paysaga.events.OrderRejected;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.RefundOrder;
import dev.paysaga.events.RefusedChange;
import dev.paysaga.events.RestockLine;
import dev.paysaga.order.domain.CaptureTerms;
import dev.paysaga.order.domain.CardReactions;
import dev.paysaga.order.domain.FullRefunds;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OrderNumber;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.Reactions;
import dev.paysaga.order.domain.RefundReactions;
import dev.paysaga.order.domain.RefundTerms;
import dev.paysaga.saga.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * A valid CancelOrder, CaptureOrder or RefundOrder from Kafka. It has the rules and the decision of the same request over HTTP.
 *
 * @param orderId null if only the number names the order
 * @param number null if only the id names the order
 * @param name identifies the change within its order, as over HTTP; event ids derive from it
 */
public record ChangeRequest(
        String merchantId,
        @Nullable UUID orderId,
        @Nullable OrderNumber number,
        String name,
        Function<Order, Outcome> decision) {

    /** Whether this is the order that the request names. */
    public boolean names(Order order) {
        return order.merchantId().equals(merchantId)
                && (orderId == null || orderId.equals(order.orderId()))
                && (number == null || number.equals(order.terms().number()));
    }

    public static boolean isOne(SpecificRecord event) {
        return event instanceof CancelOrder || event instanceof CaptureOrder || event instanceof RefundOrder;
    }

    /** @param event {@linkplain #isOne one of the three} */
    public static Validation<ChangeRequest> validate(SpecificRecord event) {
        var check = new Validator();
        String merchant = check.merchantId("merchantId", PaymentSaga.merchantId(event));
        RefusedChange about = describe(event);
        if (about.getOrderId() == null && about.getOutTradeNo() == null) {
            check.reject("orderId", "is required without outTradeNo");
        }
        UUID orderId = about.getOrderId() == null ? null : check.uuid("orderId", about.getOrderId());
        OrderNumber number = about.getOutTradeNo() == null
                ? null
                : new OrderNumber(merchant, check.number("outTradeNo", about.getOutTradeNo()));
        Function<Order, Outcome> decision = switch (event) {
            case CaptureOrder capture -> capture(capture, check);
            case RefundOrder refund -> refund(refund, check);
            default -> Reactions::cancel;
        };
        String name = about.getType() + (about.getNumber() == null ? "" : "/" + Names.normalized(about.getNumber()));
        return check.failed()
                ? check.invalid()
                : new Validation.Valid<>(new ChangeRequest(merchant, orderId, number, name, decision));
    }

    private static Function<Order, Outcome> capture(CaptureOrder event, Validator check) {
        var lines = new ArrayList<CaptureRequest.@Nullable CaptureLine>();
        for (var line : requireNonNullElse(event.getLines(), List.<CaptureLine>of())) {
            lines.add(new CaptureRequest.CaptureLine(
                    line.getSku(), line.getUnitPrice(), line.getQuantity(), line.getAmount()));
        }
        Validation<CaptureTerms> terms = new CaptureRequest(
                        event.getCaptureNo(), event.getLines() == null ? null : lines, event.getAmount())
                .validate();
        check.include(terms);
        return order -> CardReactions.capture(OrderChange.valid(terms), order);
    }

    private static Function<Order, Outcome> refund(RefundOrder event, Validator check) {
        var restock = new ArrayList<RefundRequest.@Nullable Line>();
        for (var line : requireNonNullElse(event.getRestock(), List.<RestockLine>of())) {
            restock.add(new RefundRequest.Line(line.getSku(), line.getQuantity()));
        }
        if (event.getReason() != null && event.getReason().indexOf(0) >= 0) {
            // The JSON reader refuses it, but Avro does not.
            check.reject("reason", "must not contain U+0000");
        }
        Validation<RefundTerms> terms = new RefundRequest(
                        event.getRefundNo(),
                        event.getAmount(),
                        event.getReason(),
                        event.getRestock() == null ? null : restock,
                        event.getAlreadyReturned(),
                        event.getReplaces() == null ? null : new HashMap<String, @Nullable Long>(event.getReplaces()))
                .validate(event.getAll());
        check.include(terms);
        return order -> event.getAll()
                ? FullRefunds.request(OrderChange.valid(terms), event.getAlreadyReturned(), order)
                : RefundReactions.request(OrderChange.valid(terms), event.getAlreadyReturned(), order);
    }

    /** @param event {@linkplain #isOne one of the three}, valid or not */
    public static RefusedChange describe(SpecificRecord event) {
        String type = event.getSchema().getName();
        return switch (event) {
            case CancelOrder e -> new RefusedChange(type, e.getOrderId(), e.getOutTradeNo(), null);
            case CaptureOrder e -> new RefusedChange(type, e.getOrderId(), e.getOutTradeNo(), e.getCaptureNo());
            case RefundOrder e -> new RefusedChange(type, e.getOrderId(), e.getOutTradeNo(), e.getRefundNo());
            default -> throw new IllegalArgumentException(type + " changes no order");
        };
    }

    public static OrderRejected refuse(String merchantId, RefusedChange change, List<Violation> violations) {
        OrderRejected invalid = OrderRequest.reject(merchantId, "", violations);
        return refuse(merchantId, change, invalid.getReason(), invalid.getDetail());
    }

    /** Its own outTradeNo is empty: consumers that predate changes would take the order for rejected. */
    public static OrderRejected refuse(String merchantId, RefusedChange change, String reason, String detail) {
        var bounded = new RefusedChange(
                Validator.shorten(change.getType()),
                shorten(change.getOrderId()),
                shorten(change.getOutTradeNo()),
                shorten(change.getNumber()));
        return new OrderRejected(Validator.shorten(merchantId), "", reason, detail, bounded);
    }

    private static @Nullable String shorten(@Nullable String given) {
        return given == null ? null : Validator.shorten(given);
    }
}
