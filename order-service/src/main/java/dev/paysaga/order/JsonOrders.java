package dev.paysaga.order;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderRejected;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.Topics;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.domain.request.OrderRequest;
import dev.paysaga.order.domain.request.Validation;
import dev.paysaga.order.domain.request.Violation;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.inbox.PlainRecordDecoder;
import dev.paysaga.saga.web.FieldError;
import dev.paysaga.saga.web.problem.JsonErrors;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads plain JSON in {@code order.requests}: the body of {@code POST /v1/orders} with a {@code merchantId}. */
@Component
final class JsonOrders implements PlainRecordDecoder {

    private static final String MERCHANT = "merchantId";

    private final JsonMapper json;
    private final OrderValidator validator;

    /** @param json the mapper that reads HTTP bodies */
    JsonOrders(JsonMapper json, OrderValidator validator) {
        this.json = json;
        this.validator = validator;
    }

    @Override
    public Set<String> topics() {
        return Set.of(Topics.ORDER_REQUESTS);
    }

    /** A valid {@link OrderRequested}, or the {@link OrderRejected} to publish. */
    @Override
    public SpecificRecord decode(String topic, byte[] value) {
        try {
            if (!(json.readTree(value) instanceof ObjectNode order)) {
                return rejected(value, List.of(new Violation("body", "must be one object")));
            }
            if (!order.path(MERCHANT).isString()) {
                return rejected(value, List.of(new Violation(MERCHANT, "is required, as text in quotes")));
            }
            String merchant = order.remove(MERCHANT).asString();
            OrderRequest request = json.treeToValue(order, OrderRequest.class);
            return switch (validator.validate(request, merchant)) {
                case Validation.Valid<Terms>(Terms terms) -> requested(terms, request);
                case Validation.Invalid<Terms> invalid -> rejected(value, invalid.violations());
            };
        } catch (JacksonException e) {
            FieldError error = JsonErrors.explain(e);
            return rejected(value, List.of(new Violation(error.field(), error.message())));
        }
    }

    /** With the lines as sent: the event is validated again, and merged lines may exceed the limit of one line. */
    private static OrderRequested requested(Terms terms, OrderRequest request) {
        List<OrderLine> lines = requireNonNullElse(request.lines(), List.<OrderRequest.@Nullable Line>of()).stream()
                .map(Objects::requireNonNull)
                .map(line -> new OrderLine(
                        requireNonNull(line.sku()),
                        requireNonNull(line.quantity()),
                        requireNonNull(line.unitPrice()),
                        line.kind(),
                        line.description()))
                .toList();
        return new OrderRequested(
                terms.merchantId(),
                terms.outTradeNo(),
                terms.payerAccountId(),
                terms.currency(),
                terms.amount(),
                lines,
                terms.notifyUrl(),
                terms.eventPayment(),
                terms.eventMetadata(),
                terms.reference());
    }

    /** @throws IllegalArgumentException if the record names no merchant, which every OrderRejected has */
    private static OrderRejected rejected(byte[] value, List<Violation> violations) {
        OrderRejected rejected = OrderRequest.reject(member(value, MERCHANT), member(value, "outTradeNo"), violations);
        if (rejected.getMerchantId().isEmpty()) {
            throw new IllegalArgumentException("neither Avro nor a JSON order: " + rejected.getDetail());
        }
        return rejected;
    }

    /** The value of a top-level member, even if the JSON is malformed after it; empty if there is none. */
    private static String member(byte[] value, String name) {
        try (JsonParser parser = JsonMapper.shared().createParser(value)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                boolean wanted = name.equals(parser.currentName());
                parser.nextToken();
                if (wanted) {
                    return StorableText.of(parser.getValueAsString(""));
                }
                parser.skipChildren();
            }
            return "";
        } catch (JacksonException malformed) {
            return "";
        }
    }
}
