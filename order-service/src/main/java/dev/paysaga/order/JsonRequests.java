package dev.paysaga.order;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderRejected;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.RefusedChange;
import dev.paysaga.events.Topics;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.domain.request.ChangeRequest;
import dev.paysaga.order.domain.request.OrderRequest;
import dev.paysaga.order.domain.request.Validation;
import dev.paysaga.order.domain.request.Violation;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.inbox.PlainRecordDecoder;
import dev.paysaga.saga.web.FieldError;
import dev.paysaga.saga.web.problem.JsonErrors;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads plain JSON in {@code order.requests}: the body of an HTTP request, with its merchant, type and order. */
@Component
final class JsonRequests implements PlainRecordDecoder {

    private static final String MERCHANT = "merchantId";
    private static final String TYPE = "type";
    private static final String PLACE = "OrderRequested";

    private final JsonMapper json;
    private final OrderValidator validator;

    /** @param json the mapper that reads HTTP bodies */
    JsonRequests(JsonMapper json, OrderValidator validator) {
        this.json = json;
        this.validator = validator;
    }

    @Override
    public Set<String> topics() {
        return Set.of(Topics.ORDER_REQUESTS);
    }

    @Override
    public SpecificRecord decode(String topic, byte[] value) {
        return decode(topic, null, value);
    }

    /** The request as its Avro record, or the {@link OrderRejected} to publish. */
    @Override
    public SpecificRecord decode(String topic, @Nullable String header, byte[] value) {
        String declared = header != null && isRequest(header) ? header : null;
        // In an order, another "type" is an unknown field.
        String type = member(value, TYPE)
                .map(JsonRequests::knownType)
                .filter(given -> isRequest(given) || member(value, "currency").isEmpty() || looksLikeChange(value))
                .orElse(requireNonNullElse(declared, PLACE));
        Validation<SpecificRecord> request;
        try {
            request = declared == null || declared.equals(type)
                    ? read(type, value)
                    : Validation.invalid(TYPE, "must not differ from the header ce_type, " + declared);
        } catch (JacksonException e) {
            FieldError error = JsonErrors.explain(e);
            request = Validation.invalid(error.field(), error.message());
        }
        return switch (request) {
            case Validation.Valid<SpecificRecord>(SpecificRecord event) -> event;
            case Validation.Invalid<SpecificRecord> invalid -> rejected(type, value, invalid.violations());
        };
    }

    private static boolean isRequest(String type) {
        return type.equals(PLACE) || JsonChanges.TYPES.contains(type);
    }

    /** As for the header, the simple or full name in any case. An unknown type is returned unchanged. */
    private static String knownType(String given) {
        return new PaymentSaga()
                .schemasOf(Topics.ORDER_REQUESTS).stream()
                        .filter(schema -> schema.getName().equalsIgnoreCase(given.strip())
                                || schema.getFullName().equalsIgnoreCase(given.strip()))
                        .map(Schema::getName)
                        .findFirst()
                        .orElse(given);
    }

    private Validation<SpecificRecord> read(String type, byte[] value) {
        if (!(json.readTree(value) instanceof ObjectNode body)) {
            return Validation.invalid("body", "must be one object");
        }
        if (!body.path(MERCHANT).isString()) {
            return Validation.invalid(MERCHANT, "is required, as text in quotes");
        }
        String merchant = body.remove(MERCHANT).asString();
        if (body.path(TYPE).isString() && knownType(body.path(TYPE).asString()).equals(type)) {
            body.remove(TYPE);
        }
        if (!type.equals(PLACE) || looksLikeChange(value)) {
            return new JsonChanges(json).read(type, merchant, body);
        }
        OrderRequest request = json.treeToValue(body, OrderRequest.class);
        return validator.validate(request, merchant).map(terms -> requested(terms, request));
    }

    /** For the refusal only: a missing type is never inferred. */
    private static boolean looksLikeChange(byte[] value) {
        return changeNumber(value).isPresent()
                || (member(value, "orderId").isPresent()
                        && member(value, "currency").isEmpty());
    }

    private static Optional<String> changeNumber(byte[] value) {
        return member(value, "refundNo").or(() -> member(value, "captureNo"));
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
    private static OrderRejected rejected(String type, byte[] value, List<Violation> violations) {
        String merchant = member(value, MERCHANT).orElse("");
        Optional<String> number = member(value, "outTradeNo");
        OrderRejected rejected = type.equals(PLACE) && !looksLikeChange(value)
                ? OrderRequest.reject(merchant, number.orElse(""), violations)
                : ChangeRequest.refuse(
                        merchant,
                        new RefusedChange(
                                type.equals(PLACE) ? "" : type,
                                member(value, "orderId").orElse(null),
                                number.orElse(null),
                                changeNumber(value).orElse(null)),
                        violations);
        if (rejected.getMerchantId().isEmpty()) {
            throw new IllegalArgumentException("neither Avro nor a JSON order: " + rejected.getDetail());
        }
        return rejected;
    }

    /** The value of a top-level member, even if the JSON is malformed after it; empty if there is none. */
    private static Optional<String> member(byte[] value, String name) {
        try (JsonParser parser = JsonMapper.shared().createParser(value)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                boolean wanted = name.equals(parser.currentName());
                parser.nextToken();
                if (wanted) {
                    return Optional.ofNullable(parser.getValueAsString()).map(StorableText::of);
                }
                parser.skipChildren();
            }
            return Optional.empty();
        } catch (JacksonException malformed) {
            return Optional.empty();
        }
    }
}
