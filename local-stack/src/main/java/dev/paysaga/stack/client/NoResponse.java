package dev.paysaga.stack.client;

import java.time.Duration;

/** A request was repeated until its time limit, and got no final response. */
public final class NoResponse extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private final Duration serverErrors;

    public NoResponse(String message, Duration serverErrors) {
        super(message);
        this.serverErrors = serverErrors;
    }

    /** The time between the first and the last attempt that got status 500; zero if fewer than two did. */
    public Duration serverErrors() {
        return serverErrors;
    }
}
