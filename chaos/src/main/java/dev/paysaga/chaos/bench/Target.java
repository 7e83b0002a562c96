package dev.paysaga.chaos.bench;

import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.PaymentSystem;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The system that is measured.
 *
 * @param order base addresses of order-service's replicas, which get new orders in turn
 * @param services the client for requests that are not measured
 * @param references whether each wallet order gets a new {@code reference}
 */
record Target(PaymentSystem system, List<URI> order, Services services, boolean references) {

    Target withReferences(boolean wanted) {
        return new Target(system, order, services, wanted);
    }

    /** Resident memory in bytes, by process. */
    Map<String, Long> memory() {
        return system.states().stream()
                .collect(Collectors.toMap(PaymentSystem.State::name, PaymentSystem.State::rssBytes));
    }
}
