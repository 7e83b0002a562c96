package dev.paysaga.wire;

/** The schema registry refuses a schema, usually because it is incompatible with earlier versions. Retrying does not help. */
public final class SchemaRefused extends RuntimeException {

    SchemaRefused(String message, Throwable cause) {
        super(message, cause);
    }
}
