package dev.paysaga.saga.inbox;

import java.util.Map;
import java.util.UUID;

/** Reactions failed other than by refusing their event. Their transaction is to be rolled back: the state may be half changed. */
final class UnexpectedFailures extends RuntimeException {

    private final transient Map<UUID, Throwable> byEvent;

    UnexpectedFailures(Map<UUID, Throwable> byEvent) {
        super("reactions failed", null, false, false);
        this.byEvent = byEvent;
    }

    Map<UUID, Throwable> byEvent() {
        return byEvent;
    }
}
