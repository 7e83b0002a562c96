package dev.paysaga.cli.demo;

import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.events.EventText;
import dev.paysaga.cli.events.Tail;
import dev.paysaga.cli.processes.ComposeCommands;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderClosed;
import dev.paysaga.events.OrderPaid;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.RefundFacts;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** Prints one line per event of any order, and reports the orders that wait for a stopped container. Thread-safe. */
final class Narration {

    /** After these, an order waits for a service. */
    private static final Set<String> REQUESTS =
            Set.of("OrderPlaced", "OrderConfirmed", "CaptureRequested", "OrderCanceled", "RefundRequested");

    /** After these, it has ended, or waits for a person or the provider. */
    private static final Set<String> RESULTS = Set.of(
            "OrderPaid",
            "OrderClosed",
            "OrderRefunded",
            "OrderRefundFailed",
            "OrderAuthorized",
            "OrderCaptureFailed",
            "OrderProcessing",
            "PaymentActionRequired",
            "RefundSuspended");

    /** Far longer than a healthy service takes. */
    private static final Duration STALLED = Duration.ofSeconds(3);

    /** Fewer orders are easy to count by eye. */
    private static final int SUMMARIZED_ORDERS = 10;

    private static final int REMEMBERED = 20_000;

    private final PrintStream out;
    private final Map<String, Order> orders = latest();
    private final Set<String> eventIds = Collections.newSetFromMap(latest());
    private final Set<String> reportedOutages = new HashSet<>();
    private Instant lastEvent = Instant.EPOCH;
    private int reportedWaiting;
    private int placed;
    private int paid;
    private int canceled;

    Narration(PrintStream out) {
        this.out = out;
    }

    private static final class Order {
        private final String name;
        private final Instant began;
        private @Nullable Instant waitingSince;
        private boolean ended;

        Order(String name, Instant began) {
            this.name = name;
            this.began = began;
        }
    }

    synchronized void print(Tail.Seen record, Instant now) {
        lastEvent = now;
        SpecificRecord event = record.event();
        if (event == null) {
            line("", "", record, "undecodable: " + record.problem());
            return;
        }
        // Another sender may use the id of a later event.
        boolean foreign = record.isFromOtherSender();
        boolean repeated = !foreign && record.id() != null && !eventIds.add(record.id());
        String remark = foreign ? "(from another sender) " : repeated ? "(repeated, changes nothing) " : "";
        String text = remark + EventText.fields(event);
        String orderId = field(event, "orderId");
        if (orderId.isEmpty() || record.topic().startsWith("ops.")) {
            line(field(event, "outTradeNo"), "", record, text);
            return;
        }
        Order order = orders.computeIfAbsent(orderId, id -> new Order(name(event, id), record.time()));
        line(order.name, EventText.offset(Duration.between(order.began, record.time())), record, text);
        if (remark.isEmpty()) {
            track(order, event, now);
        }
    }

    private void track(Order order, SpecificRecord event, Instant now) {
        String type = event.getSchema().getName();
        if (RESULTS.contains(type) || awaitsStaff(event)) {
            order.waitingSince = null;
        } else if (REQUESTS.contains(type) && order.waitingSince == null && !removesMark(event)) {
            order.waitingSince = now;
        }
        placed += type.equals("OrderPlaced") ? 1 : 0;
        paid += event instanceof OrderPaid ? 1 : 0;
        canceled += event instanceof OrderClosed ? 1 : 0;
        order.ended |= event instanceof OrderPaid || event instanceof OrderClosed;
    }

    private static boolean awaitsStaff(SpecificRecord event) {
        return event instanceof PaymentBalanceChanged balance
                && balance.getRefunds() instanceof List<RefundFacts> refunds
                && refunds.stream().anyMatch(refund -> Boolean.TRUE.equals(refund.getWaiting()));
    }

    /** That cancellation is not followed by OrderClosed. */
    private static boolean removesMark(SpecificRecord event) {
        return event instanceof OrderCanceled && field(event, "reason").equals("MARK_REMOVED");
    }

    /** Whether the order's last event has been printed. */
    synchronized boolean hasEnded(String orderId) {
        Order order = orders.get(orderId);
        return order != null && order.ended;
    }

    /**
     * Reports waiting orders, and the totals once the events have stopped. Call it every few seconds.
     *
     * @param unavailable the containers that orders need and that do not work; it may be slow
     */
    void report(Instant now, Supplier<List<String>> unavailable) {
        List<String> missing = stalled(now) == 0 ? List.of() : unavailable.get();
        synchronized (this) {
            int waiting = stalled(now);
            if (waiting > 0 && !missing.isEmpty()) {
                reportWaiting(waiting, missing);
            } else if (waiting == 0 && reportedWaiting > 0) {
                out.println("==> The waiting orders have completed.");
                reportedWaiting = 0;
            }
            if (waiting == 0 && lastEvent.plus(STALLED).isBefore(now)) {
                summarize();
            }
        }
    }

    private void reportWaiting(int waiting, List<String> missing) {
        if (reportedOutages.addAll(missing) || waiting != reportedWaiting) {
            out.printf(
                    "==> %s waiting for %s. If it is stopped, run: docker compose start %s%n",
                    waiting == 1 ? "1 order is" : waiting + " orders are",
                    String.join(" and ", missing),
                    String.join(" ", missing));
        }
        reportedWaiting = waiting;
    }

    private void summarize() {
        if (placed >= SUMMARIZED_ORDERS || !reportedOutages.isEmpty()) {
            out.printf("==> Orders placed: %d. Paid: %d. Canceled: %d.%n", placed, paid, canceled);
            out.println("==> To check that no order or cent was lost: " + ComposeCommands.RUN + "reconcile");
            reportedOutages.clear();
            resetTotals();
        } else {
            omitEndedOrders();
        }
    }

    /** Leaves the orders so far out of the next totals, if all have ended. */
    synchronized void omitEndedOrders() {
        if (placed == paid + canceled) {
            resetTotals();
        }
    }

    private void resetTotals() {
        placed = 0;
        paid = 0;
        canceled = 0;
    }

    private synchronized int stalled(Instant now) {
        return (int) orders.values().stream()
                .filter(order -> order.waitingSince != null
                        && order.waitingSince.plus(STALLED).isBefore(now))
                .count();
    }

    private void line(String name, String offset, Tail.Seen record, String text) {
        String shown = EventText.shorten(text);
        out.println(
                Terminal.plain("%-7s %9s  %-23s %-17s %s".formatted(name, offset, record.topic(), record.type(), shown))
                        .stripTrailing());
    }

    /** As in the console: the reference, the number, or the end of the id. */
    private static String name(SpecificRecord event, String orderId) {
        String reference = field(event, "reference");
        String number = reference.isEmpty() ? field(event, "outTradeNo") : reference;
        return number.isEmpty() ? "…" + orderId.substring(Math.max(0, orderId.length() - 6)) : number;
    }

    /** Empty if the event lacks it. */
    private static String field(SpecificRecord event, String name) {
        Schema.Field field = event.getSchema().getField(name);
        Object value = field == null ? null : event.get(field.pos());
        return value == null ? "" : value.toString();
    }

    private static <V> Map<String, V> latest() {
        return new LinkedHashMap<>() {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, V> eldest) {
                return size() > REMEMBERED;
            }
        };
    }
}
