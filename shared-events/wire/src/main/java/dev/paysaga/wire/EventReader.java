package dev.paysaga.wire;

import dev.paysaga.wire.UndecodableEvent.Fault;
import java.io.IOException;
import org.apache.avro.AvroRuntimeException;
import org.apache.avro.Schema;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.specific.SpecificData;
import org.apache.avro.specific.SpecificDatumReader;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** Reads events that were written with one schema into the generated class of the same name. */
final class EventReader {

    private static final ThreadLocal<@Nullable BinaryDecoder> DECODER = new ThreadLocal<>();

    private final Schema writersSchema;
    private final int schemaId;

    /** One for each thread, because Avro's readers are not thread-safe. They are kept because they prepare the schema once. Null without a class. */
    private final @Nullable ThreadLocal<SpecificDatumReader<SpecificRecord>> reader;

    private EventReader(int schemaId, Schema writersSchema, @Nullable Schema readersSchema) {
        this.schemaId = schemaId;
        this.writersSchema = writersSchema;
        this.reader = readersSchema == null
                ? null
                : ThreadLocal.withInitial(() -> new SpecificDatumReader<>(writersSchema, readersSchema));
    }

    /** @throws UndecodableEvent if the schema is no record */
    static EventReader of(int schemaId, Schema writersSchema) {
        return new EventReader(schemaId, writersSchema, readersSchema(writersSchema));
    }

    Schema writersSchema() {
        return writersSchema;
    }

    /** @param type the name that the event must have; null for any */
    SpecificRecord read(byte[] value, @Nullable String type) {
        if (type != null && !type.equalsIgnoreCase(writersSchema.getName())) {
            throw new UndecodableEvent(
                    Fault.OTHER_TYPE,
                    "the header " + CloudEventHeaders.TYPE + " names " + type + ", but schema id "
                            + schemaId + " means " + writersSchema.getFullName()
                            + ": check the producer, and whether the schema registry has lost its schemas");
        }
        if (reader == null) {
            String name = writersSchema.getFullName();
            throw new UndecodableEvent(Fault.UNKNOWN_TYPE, name + " is no class of events here", null, name);
        }
        BinaryDecoder decoder = DecoderFactory.get()
                .binaryDecoder(
                        value, ConfluentWire.PREFIX_LENGTH, value.length - ConfluentWire.PREFIX_LENGTH, DECODER.get());
        DECODER.set(decoder);
        SpecificRecord event;
        boolean readToTheEnd;
        try {
            event = reader.get().read(null, decoder);
            readToTheEnd = decoder.isEnd();
        } catch (IOException | RuntimeException e) {
            throw new UndecodableEvent(
                    Fault.MALFORMED,
                    "the bytes are no " + writersSchema.getFullName() + " of schema id " + schemaId + ": " + e,
                    e);
        }
        if (!readToTheEnd) {
            throw new UndecodableEvent(
                    Fault.MALFORMED,
                    "bytes are left over behind a " + writersSchema.getFullName() + " of schema id " + schemaId);
        }
        return event;
    }

    private static @Nullable Schema readersSchema(Schema writersSchema) {
        if (writersSchema.getType() != Schema.Type.RECORD) {
            throw new UndecodableEvent(
                    Fault.UNKNOWN_SCHEMA, "an event is a record, but schema " + writersSchema + " is none");
        }
        try {
            Class<?> type = SpecificData.get().getClass(writersSchema);
            if (type != null && SpecificRecord.class.isAssignableFrom(type)) {
                return SpecificData.get().getSchema(type);
            }
        } catch (SecurityException | AvroRuntimeException e) {
            throw new UndecodableEvent(
                    Fault.UNKNOWN_TYPE, writersSchema.getFullName() + " is no class of events here", e);
        }
        return null;
    }
}
