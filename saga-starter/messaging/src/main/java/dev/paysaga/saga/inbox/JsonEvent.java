package dev.paysaga.saga.inbox;

import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * Carries a JSON event through the inbox, whose public types take Avro records. To Avro it is a record without fields.
 *
 * @param value null if no method handles this type, and for an unknown Avro event
 */
record JsonEvent(String type, @Nullable Object value) implements SpecificRecord {
    private static final Schema SCHEMA = Schema.createRecord("JsonEvent", null, null, false, List.of());

    /** A record that cannot be read as a JSON event. */
    static final class Invalid extends RuntimeException {
        Invalid(String message) {
            super(message, null, false, false);
        }
    }

    /** The CloudEvents type of a JSON event, or the full name of an Avro event. */
    static String typeOf(SpecificRecord event) {
        return event instanceof JsonEvent json ? json.type() : event.getSchema().getFullName();
    }

    @Override
    public Schema getSchema() {
        return SCHEMA;
    }

    @Override
    public Object get(int field) {
        throw new IndexOutOfBoundsException(field);
    }

    @Override
    public void put(int field, Object content) {
        throw new IndexOutOfBoundsException(field);
    }
}
