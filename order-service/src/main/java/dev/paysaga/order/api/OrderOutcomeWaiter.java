package dev.paysaga.order.api;

import dev.paysaga.order.store.OrderQueries;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/**
 * Lets requests wait until their orders are decided or changed, on any replica. One query serves all requests of a kind, and
 * there are no queries while none waits.
 */
@Component
final class OrderOutcomeWaiter {

    /** Too short for a person to notice. */
    private static final Duration INTERVAL = Duration.ofMillis(25);

    private static final Logger log = LoggerFactory.getLogger(OrderOutcomeWaiter.class);

    private final OrderQueries queries;

    /** The waiting requests with their orders. Several requests may wait for one order. */
    private final Map<CompletableFuture<Boolean>, Wait> waiting = new ConcurrentHashMap<>();

    private final AtomicBoolean polling = new AtomicBoolean();
    private volatile boolean stopping;

    /** @param version ends the wait once the order has another; null to wait for its outcome */
    private record Wait(UUID orderId, @Nullable Integer version) {}

    OrderOutcomeWaiter(OrderQueries queries) {
        this.queries = queries;
    }

    /** Ends all waits before the server stops, so that their requests get an answer and do not delay the shutdown. */
    @EventListener(ContextClosedEvent.class)
    void stop() {
        stopping = true;
        waiting.keySet().forEach(request -> request.complete(false));
    }

    /** Returns when the order is confirmed, is canceled or needs an action, after the time-out, or when the service stops. */
    void await(UUID orderId, Duration timeout) {
        await(new Wait(orderId, null), timeout);
    }

    /** @return whether the order has left this version in time */
    boolean awaitChange(UUID orderId, int version, Duration timeout) {
        return await(new Wait(orderId, version), timeout);
    }

    private boolean await(Wait wait, Duration timeout) {
        var request = new CompletableFuture<Boolean>();
        waiting.put(request, wait);
        try {
            if (stopping) {
                return false;
            }
            startPolling();
            return request.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException undecided) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            waiting.remove(request);
        }
    }

    private void startPolling() {
        if (!waiting.isEmpty() && polling.compareAndSet(false, true)) {
            Thread.ofVirtual().name("order-outcomes").start(() -> {
                while (!waiting.isEmpty()) {
                    poll();
                    LockSupport.parkNanos(INTERVAL.toNanos());
                }
                polling.set(false);
                startPolling(); // for a request that came after the last look at the map
            });
        }
    }

    private void poll() {
        try {
            Map<CompletableFuture<Boolean>, Wait> all = Map.copyOf(waiting);
            Set<UUID> placed = orderIds(all, wait -> wait.version() == null);
            Set<UUID> changing = orderIds(all, wait -> wait.version() != null);
            Set<UUID> decided = placed.isEmpty() ? Set.of() : queries.decidedOrActionable(placed);
            Map<UUID, Integer> versions = changing.isEmpty() ? Map.of() : queries.versions(changing);
            all.forEach((request, wait) -> {
                if (wait.version() instanceof Integer seen
                        ? !seen.equals(versions.get(wait.orderId()))
                        : decided.contains(wait.orderId())) {
                    request.complete(true);
                }
            });
        } catch (DataAccessException e) {
            log.debug(
                    "Could not read the outcome of {} orders; their requests time out: {}",
                    waiting.size(),
                    e.toString());
        }
    }

    private static Set<UUID> orderIds(Map<?, Wait> waits, Predicate<Wait> kind) {
        return waits.values().stream().filter(kind).map(Wait::orderId).collect(Collectors.toSet());
    }
}
