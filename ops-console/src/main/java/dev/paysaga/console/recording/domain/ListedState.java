package dev.paysaga.console.recording.domain;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The state of an order in lists, derived from the latest event of order-service. */
public enum ListedState {
    PENDING("OrderPlaced", "OrderQueued"),
    PROCESSING("OrderProcessing"),
    AUTHORIZED("OrderAuthorized", "OrderCaptureFailed"),
    CAPTURING("CaptureRequested"),
    CONFIRMED("OrderConfirmed"),
    PAID("OrderPaid"),
    CANCELING("OrderCanceled"),
    CANCELED("OrderClosed"),
    REFUNDING("RefundRequested"),
    /** In full or in part. */
    REFUNDED("OrderRefunded"),
    REFUND_FAILED("OrderRefundFailed");

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> events;

    ListedState(String... events) {
        this.events = List.of(events);
    }

    /** The event types that lead to this state. */
    public List<String> events() {
        return events;
    }

    /** The state alone does not tell a full refund from a partial one, so it must not say "Refunded". */
    public String label() {
        return this == REFUNDED
                ? "Refund completed"
                : name().charAt(0)
                        + name().substring(1).toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    /** An event that leads to this status of order-service; the status itself if it is unknown. */
    public static String eventBefore(String status) {
        String name = status.replaceFirst("^PARTIALLY_", "").replaceFirst("^(CREATED|STOCK_RESERVED)$", "PENDING");
        return Arrays.stream(values())
                .filter(state -> state.name().equals(name))
                .map(state -> state.events.getFirst())
                .findFirst()
                .orElse(status);
    }

    /** Empty for an event type that a newer order-service has added. */
    public static Optional<ListedState> after(String event) {
        return Arrays.stream(values())
                .filter(state -> state.events.contains(event))
                .findFirst();
    }
}
