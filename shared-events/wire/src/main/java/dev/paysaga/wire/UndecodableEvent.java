package dev.paysaga.wire;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The bytes are no event that can be decoded. Retrying does not help; park the record. */
public final class UndecodableEvent extends RuntimeException {

    private static final long serialVersionUID = 1;

    private final @Nullable String unknownType;

    UndecodableEvent(String message) {
        this(message, null);
    }

    UndecodableEvent(String message, @Nullable Throwable cause) {
        this(message, cause, null);
    }

    UndecodableEvent(String message, @Nullable Throwable cause, @Nullable String unknownType) {
        super(message, cause);
        this.unknownType = unknownType;
    }

    /** The full name of the event, if its schema is registered and only its class is missing here. */
    public Optional<String> unknownType() {
        return Optional.ofNullable(unknownType);
    }
}
