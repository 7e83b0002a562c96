package dev.paysaga.stack.chaos.clients;

import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.stack.chaos.clients.Promise.Terms;
import dev.paysaga.stack.events.Publisher;
import dev.paysaga.stack.processes.PaymentSystem;
import dev.paysaga.wire.ConfluentWire;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Publishes requests for orders to Kafka. */
public final class OrderRequestPublisher implements AutoCloseable {

    private static final String TOPIC = "order.requests";
    private static final int ATTEMPTS = 5;
    private static final long PAUSE = TimeUnit.SECONDS.toNanos(2);

    private final Promises promises;
    private final Publisher publisher;

    public OrderRequestPublisher(PaymentSystem system, Promises promises) {
        this.promises = promises;
        ConfluentWire wire = ConfluentWire.of(system.registryUrl());
        // Before the faults: an emptied registry would give this schema the id of another one.
        wire.register(new PaymentSaga(), List.of(TOPIC));
        this.publisher = new Publisher(new PaymentSaga(), wire, system.bootstrapServers());
    }

    /**
     * Publishes the requests again that the broker acknowledged at these times.
     *
     * @return their number
     * @throws IllegalStateException if the broker does not acknowledge one
     */
    public int publishAgain(Predicate<Instant> acknowledged) {
        List<Terms> again = promises.given().stream()
                .filter(promise -> promise instanceof Promise.Requested && acknowledged.test(promise.at()))
                .map(promise -> ((Promise.Requested) promise).terms())
                .distinct()
                .toList();
        try {
            for (Terms terms : again) {
                publish(terms);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
        return again.size();
    }

    /** Publishes a request, and repeats it until the broker has acknowledged it. */
    void publish(Terms terms) throws InterruptedException {
        var event = new OrderRequested(
                terms.merchant(),
                terms.outTradeNo(),
                terms.payer(),
                terms.currency(),
                terms.amount(),
                List.of(new OrderLine(terms.sku(), terms.quantity(), terms.amount() / terms.quantity())),
                null);
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            try {
                publisher.publish(TOPIC, List.of(event), null);
                promises.add(new Promise.Requested(Instant.now(), terms));
                return;
            } catch (ExecutionException | RuntimeException unavailable) {
                promises.unanswered(terms.key());
                LockSupport.parkNanos(PAUSE);
            }
        }
        throw new IllegalStateException("the broker acknowledged none of " + ATTEMPTS + " attempts");
    }

    @Override
    public void close() {
        publisher.close();
    }
}
