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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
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
        Members members = Members.of(value);
        String type = typeInBody(members).orElse(requireNonNullElse(declared, PLACE));
        Validation<SpecificRecord> request;
        try {
            request = declared == null || declared.equals(type)
                    ? read(type, value, members)
                    : Validation.invalid(TYPE, "must not differ from the header ce_type, " + declared);
        } catch (JacksonException e) {
            FieldError error = JsonErrors.explain(e);
            request = Validation.invalid(error.field(), error.message());
        }
        return switch (request) {
            case Validation.Valid<SpecificRecord>(SpecificRecord event) -> event;
            case Validation.Invalid<SpecificRecord> invalid -> rejected(type, members, invalid.violations());
        };
    }

    /** In an order, a {@code type} that names no request is only an unknown field. */
    private static Optional<String> typeInBody(Members members) {
        return members.get(TYPE)
                .map(JsonRequests::knownType)
                .filter(type -> isRequest(type) || !members.lookLikeOrder());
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

    private Validation<SpecificRecord> read(String type, byte[] value, Members members) {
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
        if (!type.equals(PLACE) || members.lookLikeChange()) {
            return new JsonChanges(json).read(type, merchant, body);
        }
        OrderRequest request = json.treeToValue(body, OrderRequest.class);
        return validator.validate(request, merchant).map(terms -> requested(terms, request));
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
    private static OrderRejected rejected(String type, Members members, List<Violation> violations) {
        String merchant = members.get(MERCHANT).orElse("");
        Optional<String> number = members.get("outTradeNo");
        OrderRejected rejected = type.equals(PLACE) && !members.lookLikeChange()
                ? OrderRequest.reject(merchant, number.orElse(""), violations)
                : ChangeRequest.refuse(
                        merchant,
                        new RefusedChange(
                                type.equals(PLACE) ? "" : type,
                                members.get("orderId").orElse(null),
                                number.orElse(null),
                                members.changeNumber().orElse(null)),
                        violations);
        if (rejected.getMerchantId().isEmpty()) {
            throw new IllegalArgumentException("neither Avro nor a JSON order: " + rejected.getDetail());
        }
        return rejected;
    }

    /** The top-level members, as far as the JSON is well-formed. They choose the wording of a refusal; a missing type is never inferred. */
    private record Members(Map<String, Optional<String>> byName) {

        static Members of(byte[] value) {
            var byName = new HashMap<String, Optional<String>>();
            try (JsonParser parser = JsonMapper.shared().createParser(value)) {
                parser.nextToken();
                while (parser.nextName() instanceof String name) {
                    parser.nextToken();
                    byName.putIfAbsent(name, Optional.ofNullable(parser.getValueAsString()));
                    parser.skipChildren();
                }
            } catch (JacksonException malformed) {
                // The members before the fault can still name the merchant who gets the refusal.
            }
            return new Members(byName);
        }

        Optional<String> get(String name) {
            return byName.getOrDefault(name, Optional.empty()).map(StorableText::of);
        }

        Optional<String> changeNumber() {
            return get("refundNo").or(() -> get("captureNo"));
        }

        boolean lookLikeOrder() {
            return get("currency").isPresent() && changeNumber().isEmpty();
        }

        boolean lookLikeChange() {
            return changeNumber().isPresent() || (get("orderId").isPresent() && !lookLikeOrder());
        }
    }
}
