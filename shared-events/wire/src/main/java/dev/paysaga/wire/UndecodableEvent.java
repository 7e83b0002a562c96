package dev.paysaga.wire;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The bytes are no event that can be decoded. Retrying does not help; park the record. */
public final class UndecodableEvent extends RuntimeException {

    /** What is wrong, without the details of one record. */
    public enum Fault {
        NOT_AVRO("they are not in Confluent's Avro format"),
        UNKNOWN_SCHEMA("the schema registry has no Avro record with their schema id"),
        UNKNOWN_TYPE("their type is not known here"),
        OTHER_TYPE("their header ce_type contradicts their schema"),
        MALFORMED("their bytes do not fit their schema");

        private final String description;

        Fault(String description) {
            this.description = description;
        }

        /** A clause about all records with this fault. */
        public String description() {
            return description;
        }
    }

    private final Fault fault;
    private final @Nullable String unknownType;

    UndecodableEvent(Fault fault, String message) {
        this(fault, message, null);
    }

    UndecodableEvent(Fault fault, String message, @Nullable Throwable cause) {
        this(fault, message, cause, null);
    }

    UndecodableEvent(Fault fault, String message, @Nullable Throwable cause, @Nullable String unknownType) {
        super(message, cause);
        this.fault = fault;
        this.unknownType = unknownType;
    }

    public Fault fault() {
        return fault;
    }

    /** The full name of the event, if its schema is registered and only its class is missing here. */
    public Optional<String> unknownType() {
        return Optional.ofNullable(unknownType);
    }
}
