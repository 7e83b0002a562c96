package dev.paysaga.order.domain;

import dev.paysaga.events.OrderLine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to capture a card authorization. At most one attempt of an order completes.
 *
 * @param failure why it failed; null unless it did
 */
public record Capture(
        String captureNo,
        List<OrderLine> lines,
        Status status,
        @Nullable String failure) {

    /** Begins the numbers that Paysaga gives to captures. */
    public static final String RESERVED_PREFIX = "~";

    /** The names are stored and part of the API. */
    public enum Status {
        REQUESTED,
        COMPLETED,
        FAILED
    }

    public Capture {
        lines = List.copyOf(lines);
    }

    /** In minor units. */
    public long amount() {
        return Terms.total(lines);
    }
}
