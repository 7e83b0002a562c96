package dev.paysaga.cli.demo;

import dev.paysaga.cli.events.EventText;
import dev.paysaga.cli.events.Tail;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.events.PaymentSaga;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;

/** Consumes all topics, and prints the events of selected orders as soon as they are in Kafka. */
final class Timeline implements AutoCloseable {

    private static final int WIDTH = 120;

    private final PrintStream out;
    private final Tail tail;
    private final Thread thread;
    private final List<Tail.Seen> seen = new CopyOnWriteArrayList<>();
    private final Set<String> known = new HashSet<>();
    private final Set<Tail.Seen> repeated = new HashSet<>();
    private final Set<String> followed = new HashSet<>();
    private boolean printing;
    private volatile boolean closed;
    private volatile Instant begin = Instant.now();

    Timeline(PaymentSystem system, PrintStream out) {
        this.out = out;
        this.tail = Tail.ofNew(system, PaymentSaga.topics());
        this.thread = Thread.ofPlatform().name("timeline").daemon().start(this::consume);
    }

    private void consume() {
        tail.follow(this::add, () -> !closed);
        tail.close();
    }

    private synchronized void add(Tail.Seen record) {
        boolean again = record.id() != null && !known.add(record.id());
        if (again) {
            repeated.add(record);
        }
        seen.add(record);
        if (record.key() != null && followed.contains(record.key())) {
            print(record);
        }
    }

    /** Starts a new scenario: resets the time, and stops printing earlier orders. */
    synchronized void begin(boolean printing) {
        this.printing = printing;
        begin = Instant.now();
        followed.clear();
    }

    /** Prints all events of this order, the earlier and the later ones. */
    synchronized void follow(String orderId) {
        if (printing && followed.add(orderId)) {
            seen.stream().filter(record -> orderId.equals(record.key())).forEach(this::print);
        }
    }

    /** Waits until an event of an order has arrived. */
    boolean awaitEvent(String orderId, String type, Duration atMost) {
        return Await.holds(
                atMost, () -> countAll(Set.of(orderId), record -> record.type().equals(type)) > 0);
    }

    /** The number of events of these orders that have arrived. */
    long countAll(Set<String> orderIds, Predicate<Tail.Seen> which) {
        return seen.stream()
                .filter(record -> record.key() != null && orderIds.contains(record.key()))
                .filter(which)
                .count();
    }

    private void print(Tail.Seen record) {
        String head = "    %+7d ms  %-23s %-21s "
                .formatted(Duration.between(begin, record.time()).toMillis(), record.topic(), record.type());
        String text = (record.event() == null ? "undecodable: " + record.problem() : EventText.fields(record.event()))
                + (repeated.contains(record) ? " (repeated, changes nothing)" : "");
        out.println(wrap(head, text));
    }

    /** Breaks the text at spaces, or within a word that is too long, and indents further lines as far as the head reaches. */
    static String wrap(String head, String text) {
        String lines = text.strip()
                .replaceAll("(.{1,%1$d})(?: +|$)|(.{%1$d})".formatted(WIDTH - head.length()), "$1$2\n")
                .stripTrailing();
        return (head + lines.replace("\n", "\n" + " ".repeat(head.length()))).stripTrailing();
    }

    @Override
    public void close() {
        closed = true;
        try {
            thread.join(Duration.ofSeconds(5));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
