package dev.paysaga.chaos.verdict;

import dev.paysaga.chaos.clients.Promise;
import dev.paysaga.chaos.faults.StandbyFaults.Failover;
import java.time.Duration;
import java.util.List;

/**
 * What a failover to an asynchronous standby may lose: a response that was given during the lag, and whose event was never published.
 *
 * @param failovers those to asynchronous standbys
 */
record AllowedLoss(List<Failover> failovers, Published published) {

    static final AllowedLoss NONE = new AllowedLoss(List.of(), new Published(List.of()));

    /** A paused service can send its response this long after the commit; then the client's attempt times out. */
    private static final Duration LATE_RESPONSE = Duration.ofSeconds(15);

    boolean covers(Promise promise) {
        return switch (promise) {
            case Promise.Accepted order ->
                duringLag("order", order)
                        && !published.has(order.orderId(), "OrderPlaced")
                        && !published.has(order.orderId(), "OrderQueued");
            case Promise.Cancel cancel ->
                duringLag("order", cancel)
                        && !published.has(cancel.orderId(), cancel.accepted() ? "OrderCanceled" : "OrderConfirmed");
            // PAID always follows published events.
            case Promise.Outcome outcome ->
                duringLag("order", outcome)
                        && !outcome.status().equals("PAID")
                        && published
                                .of(outcome.orderId(), "OrderCanceled")
                                .noneMatch(event -> event.reason().equals(outcome.reason()));
            case Promise.Refund refund ->
                duringLag("order", refund)
                        && refund.refused().isEmpty()
                        && published
                                .of(refund.orderId(), "RefundRequested")
                                .noneMatch(event -> event.refundNo().equals(refund.refundNo()));
            case Promise.Wallet wallet -> duringLag("account", wallet);
            case Promise.Deposit deposit -> duringLag("account", deposit);
            case Promise.Status status -> duringLag("account", status);
            case Promise.Receipt receipt -> duringLag("inventory", receipt);
            case Promise.Requested inKafka -> false;
            case Promise.Change inKafka -> false;
            case Promise.Conflict refusal -> false;
        };
    }

    private boolean duringLag(String service, Promise promise) {
        return failovers.stream()
                .anyMatch(failover -> failover.service().equals(service)
                        && !promise.at().isBefore(failover.from())
                        && promise.at().isBefore(failover.until().plus(LATE_RESPONSE)));
    }
}
