package dev.paysaga.chaos.clients;

import dev.paysaga.chaos.clients.Promise.Terms;
import dev.paysaga.cli.events.Publisher;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.events.CancelOrder;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.RefundOrder;
import dev.paysaga.events.RestockLine;
import dev.paysaga.wire.ConfluentWire;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.apache.avro.specific.SpecificRecord;

/** Publishes orders, cancellations and refunds to Kafka. */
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
        this.publisher = new Publisher(wire, system.bootstrapServers());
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
        List<SpecificRecord> changes = promises.given().stream()
                .filter(promise -> promise instanceof Promise.Change && acknowledged.test(promise.at()))
                .map(promise -> ((Promise.Change) promise).request())
                .toList();
        try {
            for (SpecificRecord change : changes) {
                send(change, () -> {});
            }
            for (Terms terms : again) {
                publish(terms);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
        return again.size() + changes.size();
    }

    void publish(Terms terms) throws InterruptedException {
        var event = new OrderRequested(
                terms.merchant(),
                terms.outTradeNo(),
                terms.payer(),
                terms.currency(),
                terms.amount(),
                List.of(new OrderLine(terms.sku(), terms.quantity(), terms.amount() / terms.quantity())),
                null);
        send(event, () -> promises.unanswered(terms.key()));
        promises.add(new Promise.Requested(Instant.now(), terms));
    }

    /** Names the order by its number. */
    void cancel(String orderId, Terms terms) throws InterruptedException {
        var request = new CancelOrder(terms.merchant(), null, terms.outTradeNo());
        send(request, () -> {});
        promises.add(new Promise.Change(Instant.now(), orderId, request, null));
    }

    /**
     * Refunds and restocks some units of an order that has no other refund. For the whole order, it asks for all that is left.
     *
     * @return the id of the record
     */
    String refund(String orderId, Terms terms, String refundNo, long amount, long units) throws InterruptedException {
        var builder = RefundOrder.newBuilder()
                .setMerchantId(terms.merchant())
                .setOrderId(orderId)
                .setRefundNo(refundNo);
        RefundOrder request = amount == terms.amount() && units == terms.quantity()
                ? builder.setAll(true).build()
                : builder.setAmount(amount)
                        .setRestock(List.of(new RestockLine(terms.sku(), units)))
                        .build();
        String id = send(request, () -> {});
        Instant now = Instant.now();
        promises.add(new Promise.Change(
                now, orderId, request, new Promise.Refund(now, orderId, refundNo, amount, units, "")));
        return id;
    }

    /** Repeats a request until the broker has acknowledged it, and returns the id of that record. */
    private String send(SpecificRecord request, Runnable unacknowledged) throws InterruptedException {
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            try {
                return publisher.publish(TOPIC, request);
            } catch (ExecutionException | RuntimeException unavailable) {
                unacknowledged.run();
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
