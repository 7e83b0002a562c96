package dev.paysaga.chaos.bench;

import dev.paysaga.chaos.bench.ProcessorTime.Used;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.embedded.Stack;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.HdrHistogram.Histogram;

/** Measures throughput and latency while the databases grow, with all orders for one product, and with several replicas. */
final class Growth {

    private static final Duration DRAINED = Duration.ofMinutes(2);

    private final Stack stack;
    private final Supplier<Target> target;
    private final Plan plan;
    private final Consumer<String> out;

    /** @param target describes the stack as it is when it is called */
    Growth(Stack stack, Supplier<Target> target, Plan plan, Consumer<String> out) {
        this.stack = stack;
        this.target = target;
        this.plan = plan;
        this.out = out;
    }

    /**
     * What is measured.
     *
     * @param sizes how many settled orders the databases hold, ascending
     * @param replicas numbers of replicas of each service, ascending
     * @param rate orders a second of the fixed-rate part of each measurement
     * @param fixedRate duration of that part
     * @param orders number of orders of the full-speed part
     * @param clients number of concurrent clients of that part
     */
    record Plan(List<Long> sizes, List<Integer> replicas, int rate, Duration fixedRate, int orders, int clients) {}

    /** The free disk space that so many settled orders need, in bytes, with as much again for the write-ahead log. */
    static long bytes(long orders) {
        return 2 * orders * SettledOrders.BYTES;
    }

    /**
     * Measures and prints a line for each state of the stack.
     *
     * @return whether all accepted orders were paid
     */
    boolean run() {
        try (var arrivals = new Arrivals(stack.bootstrapServers())) {
            Shop shop = Shop.open(target.get());
            boolean paid = WarmUp.run(shop, arrivals, plan.orders(), plan.clients(), out);
            var settled = new SettledOrders(stack.databases(), shop.merchant());
            out.accept("                                     orders/s   p50 ms   p99 ms   p99 ms     CPU ms    other");
            out.accept("settled orders  replicas  products   at most  at %3d orders/s  at most  an order    cores"
                    .formatted(plan.rate()));
            long size = 0;
            for (long next : plan.sizes()) {
                settled.add(next - size);
                size = next;
                paid &= measure(shop, arrivals, size, 1, Shop.PRODUCTS);
            }
            paid &= measure(shop.with(target.get(), 1), arrivals, size, 1, 1);
            for (int replicas : plan.replicas()) {
                if (replicas > 1) {
                    var each = new TreeMap<String, Integer>();
                    Databases.SERVICES.forEach(service -> each.put(service, replicas));
                    stack.up(each);
                    paid &= measure(shop.with(target.get(), Shop.PRODUCTS), arrivals, size, replicas, Shop.PRODUCTS);
                }
            }
            return paid;
        } finally {
            additionalReplicas().forEach(stack::stop);
        }
    }

    private Stream<String> additionalReplicas() {
        return stack.alive().stream().filter(name -> name.contains("#"));
    }

    private boolean measure(Shop shop, Arrivals arrivals, long size, int replicas, int products) {
        boolean paid = Measurement.burst(shop, plan.orders() / 4, plan.clients(), arrivals, out)
                .complete();
        stack.inFlight().await(DRAINED);

        Measurement atRate = Measurement.atRate(shop, plan.rate(), plan.fixedRate(), arrivals, out);

        ProcessorTime before = ProcessorTime.now(stack);
        Measurement atFullSpeed = Measurement.burst(shop, plan.orders(), plan.clients(), arrivals, out);
        Used used = ProcessorTime.now(stack).since(before);

        Histogram calm = atRate.postToPaid();
        out.accept(String.format(
                Locale.ROOT,
                "%,14d %9d %9d %9.0f %8.0f %8.0f %8.0f %9.2f %8s",
                size,
                replicas,
                products,
                atFullSpeed.completedPerSecond(),
                calm.getValueAtPercentile(50) / 1000.0,
                calm.getValueAtPercentile(99) / 1000.0,
                atFullSpeed.postToPaid().getValueAtPercentile(99) / 1000.0,
                Used.millisOf(used.total(), atFullSpeed.orders()),
                used.others() == null ? "unknown" : String.format(Locale.ROOT, "%.2f", used.cores(used.others()))));
        return paid & atRate.complete() & atFullSpeed.complete();
    }
}
