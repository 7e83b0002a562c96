package dev.paysaga.cli.client;

import java.time.Duration;

/** A request was repeated until its time limit, and got no final response. */
public final class NoResponse extends IllegalStateException {

    private final Duration serverErrors;

    public NoResponse(String message, Duration serverErrors) {
        super(message);
        this.serverErrors = serverErrors;
    }

    /** For how long the last attempts got nothing but status 500. */
    public Duration serverErrors() {
        return serverErrors;
    }
}
