package dev.paysaga.wire;

import org.jspecify.annotations.Nullable;

/** The schema registry did not answer, answered with an error that can pass, or has lost schemas. Retry until it succeeds. */
public final class RegistryUnavailable extends RuntimeException {

    RegistryUnavailable(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
