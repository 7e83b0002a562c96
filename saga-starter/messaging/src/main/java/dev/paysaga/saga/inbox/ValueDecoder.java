package dev.paysaga.saga.inbox;

import static java.util.Objects.requireNonNullElse;

import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.RegistryUnavailable;
import dev.paysaga.wire.UndecodableEvent;
import dev.paysaga.wire.internal.RecordSizes;
import java.util.function.Function;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** Decodes the value of a record: Avro, the JSON of a handler method, or a plain record of another system. */
final class ValueDecoder {

    /** Where Confluent's HeaderSchemaIdSerializer puts the schema's GUID, in place of the prefix. */
    private static final String SCHEMA_ID_HEADER = "__value_schema_id";

    sealed interface Result {}

    record Event(SpecificRecord body) implements Result {}

    /**
     * @param cause the same for all records that one decision should cover, so it quotes nothing from the record
     * @param blocksKey whether later records of its key must wait behind it
     */
    record Unusable(String cause, String reason, boolean blocksKey) implements Result {}

    private final ConfluentWire wire;
    private final KnownTypes types;
    private final Senders senders;
    private final boolean ignoresUnknown;
    private final OtherReleases others;
    private final @Nullable PlainRecordDecoder plain;
    private final @Nullable HandlerMethods methods;

    ValueDecoder(
            ConfluentWire wire,
            EventCatalog catalog,
            Senders senders,
            AdmissionProperties.UnknownTypes unknownTypes,
            OtherReleases others,
            @Nullable PlainRecordDecoder plain,
            @Nullable HandlerMethods methods) {
        this.wire = wire;
        this.types = new KnownTypes(catalog);
        this.senders = senders;
        this.ignoresUnknown = unknownTypes == AdmissionProperties.UnknownTypes.IGNORE;
        this.others = others;
        this.plain = plain;
        this.methods = methods;
    }

    /** Null if the topic belongs to a participant. */
    @Nullable
    HandlerMethods methodsFor(String topic) {
        return methods != null && methods.consumes(topic) ? methods : null;
    }

    boolean readsJson(String topic) {
        return methods != null && methods.readsJson(topic);
    }

    /** @throws RegistryUnavailable if the schema is needed and the registry does not answer */
    Result decode(String topic, Function<String, @Nullable String> header, byte @Nullable [] value) {
        String source = header.apply(CloudEventHeaders.SOURCE);
        String type = types.eventNamed(header.apply(CloudEventHeaders.TYPE), topic);
        if (senders.check(topic, source) == Senders.Verdict.REFUSED) {
            return new Unusable(
                    "they are from another sender",
                    senders.explain(topic, source, requireNonNullElse(type, "")),
                    false);
        }
        if (header.apply(RecordSizes.TOO_LARGE_HEADER) instanceof String original) {
            boolean request = plain != null && plain.topics().contains(topic);
            return new Unusable("they are too large", original + ". Only its beginning is stored", !request);
        }
        Result result = content(topic, type, header, value);
        if (!(result instanceof Unusable unusable)) {
            return result;
        }
        String reason = header.apply(SCHEMA_ID_HEADER) == null
                ? unusable.reason()
                : "the header " + SCHEMA_ID_HEADER + " is not supported: the producer must write the schema id into the"
                        + " value's five-byte prefix. Read without that header: " + unusable.reason();
        return new Unusable(unusable.cause(), reason, unusable.blocksKey());
    }

    /** @param type the catalog's event that the record's header names; null if it names none */
    private Result content(
            String topic, @Nullable String type, Function<String, @Nullable String> header, byte @Nullable [] value) {
        if (methods != null && methods.readsJson(topic)) {
            try {
                return new Event(methods.decode(topic, header, value));
            } catch (JsonEvent.Invalid e) {
                // Only a type that has a handler is decoded, so a producer cannot make up causes.
                String named = header.apply(CloudEventHeaders.TYPE);
                String cause =
                        named == null || named.isBlank() ? "they have no header ce_type" : "they are no valid " + named;
                return new Unusable(cause, String.valueOf(e.getMessage()), true);
            }
        }
        if (plain != null
                && value != null
                && value.length > 0
                && value[0] != 0
                && plain.topics().contains(topic)) {
            String named = header.apply(CloudEventHeaders.TYPE);
            if (type == null && named != null && others.typeNamed(topic, named) instanceof String newer) {
                return unread(newer);
            }
            try {
                return new Event(plain.decode(topic, type, value));
            } catch (IllegalArgumentException e) {
                // The corrected record must not wait behind it.
                return new Unusable("they are neither Avro nor a valid request", String.valueOf(e.getMessage()), false);
            }
        }
        if (plain != null && plain.topics().contains(topic) && (value == null || value.length == 0)) {
            return new Unusable("they have no value", "a record without a value is no event", false);
        }
        return avro(topic, type, value);
    }

    private Result avro(String topic, @Nullable String type, byte @Nullable [] value) {
        try {
            SpecificRecord body = wire.decode(value, type);
            String name = body.getSchema().getFullName();
            if (types.belongsTo(topic, name)) {
                return new Event(body);
            }
            return passes(topic, name)
                    ? unread(name)
                    : new Unusable(
                            "their type belongs into another topic",
                            name + " does not belong into the topic " + topic,
                            true);
        } catch (UndecodableEvent e) {
            String named = type == null ? null : types.fullName(type, topic);
            boolean unhandled = named != null
                    && methodsFor(topic) instanceof HandlerMethods own
                    && !own.types(topic).contains(named);
            String unwanted = unhandled ? named : e.unknownType().orElse(null);
            return unwanted != null && passes(topic, unwanted)
                    ? unread(unwanted)
                    : new Unusable(e.fault().description(), String.valueOf(e.getMessage()), true);
        }
    }

    /** Whether an unknown type is left to the inbox, which holds or ignores it, instead of being parked. */
    private boolean passes(String topic, String type) {
        return ignoresUnknown || others.typeNamed(topic, type) != null;
    }

    private static Event unread(String type) {
        return new Event(new JsonEvent(type, null));
    }
}
