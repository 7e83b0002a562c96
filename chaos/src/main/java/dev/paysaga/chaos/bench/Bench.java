package dev.paysaga.chaos.bench;

import dev.paysaga.chaos.bench.ProcessorTime.Used;
import dev.paysaga.cli.processes.PaymentSystem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Runs {@code ./paysaga bench} on a running system: latencies at a fixed rate, throughput in comparison with the yardsticks, and the
 * processor time and memory of each process.
 */
final class Bench {

    private static final Duration DRAINED = Duration.ofMinutes(1);

    private final PaymentSystem system;
    private final Target target;
    private final Consumer<String> out;

    Bench(PaymentSystem system, Target target, Consumer<String> out) {
        this.system = system;
        this.target = target;
        this.out = out;
    }

    /**
     * How much is measured.
     *
     * @param rate orders a second of the fixed-rate part
     * @param fixedRate duration of the fixed-rate part
     * @param warm whether to begin with a stack that gets no faster; otherwise there is one round of orders before
     * @param idle how long the idle system is measured
     * @param orders number of orders at full speed in each pass
     * @param clients number of concurrent clients at full speed
     * @param passes how often Paysaga is compared with the yardsticks
     * @param yardstick how long each yardstick is measured in a pass
     * @param yardstickWarmUp how long each yardstick is loaded before its first measurement
     */
    record Plan(
            int rate,
            Duration fixedRate,
            boolean warm,
            Duration idle,
            int orders,
            int clients,
            int passes,
            Duration yardstick,
            Duration yardstickWarmUp) {}

    /**
     * Measures and prints the results.
     *
     * @return whether all accepted orders were paid
     */
    boolean run(Plan plan) throws SQLException {
        try (var arrivals = new Arrivals(system.bootstrapServers())) {
            Shop shop = Shop.open(target);
            boolean paid = warmUp(plan, shop, arrivals);
            system.inFlight().await(DRAINED);

            ProcessorTime before = ProcessorTime.now(system);
            LockSupport.parkNanos(plan.idle().toNanos());
            Used idle = ProcessorTime.now(system).since(before);
            out.accept("");
            out.accept("idle for " + plan.idle().toSeconds() + " s");
            out.accept(String.format(Locale.ROOT, "  processor time          %.2f cores", idle.cores(idle.total())));

            out.accept("");
            out.accept("fixed rate: " + plan.rate() + " orders/s for "
                    + plan.fixedRate().toSeconds() + " s");
            before = ProcessorTime.now(system);
            Measurement atRate = Measurement.atRate(shop, plan.rate(), plan.fixedRate(), arrivals, out);
            Used usedAtRate = ProcessorTime.now(system).since(before);
            paid &= atRate.complete();
            out.accept("  POST to PAID            " + Measurement.milliseconds(atRate.postToPaid()));
            out.accept(
                    "  commit to Kafka         " + Measurement.milliseconds(atRate.commitToKafka(system.databases())));

            var comparison = new Comparison(system, target, arrivals, plan, out);
            paid &= comparison.run();

            printProcessorTime(idle, usedAtRate, atRate.orders(), comparison);
            printWriteAheadLog(comparison);
            printMemory();
            return paid;
        }
    }

    private boolean warmUp(Plan plan, Shop shop, Arrivals arrivals) {
        if (plan.warm()) {
            out.accept("warm-up: until the stack gets no faster");
            return WarmUp.run(shop, arrivals, plan.orders(), plan.clients(), out);
        }
        out.accept("warm-up: " + plan.orders() + " orders");
        return Measurement.burst(shop, plan.orders(), plan.clients(), arrivals, out)
                .complete();
    }

    private void printProcessorTime(Used idle, Used atRate, long ordersAtRate, Comparison comparison) {
        out.accept("");
        out.accept("processor time              idle,     at fixed rate,  at full speed,");
        out.accept("                        % of a core   ms an order      ms an order");
        var names = new TreeSet<>(idle.byProcess().keySet());
        for (String name : names) {
            row(
                    name,
                    100 * idle.cores(idle.byProcess().getOrDefault(name, Duration.ZERO)),
                    Used.millisOf(atRate.byProcess().getOrDefault(name, Duration.ZERO), ordersAtRate),
                    Used.millisOf(
                            sum(comparison.used().stream()
                                    .map(used -> used.byProcess().getOrDefault(name, Duration.ZERO))
                                    .toList()),
                            comparison.measuredOrders()));
        }
        row(
                "total",
                100 * idle.cores(idle.total()),
                Used.millisOf(atRate.total(), ordersAtRate),
                Used.millisOf(sum(comparison.used().stream().map(Used::total).toList()), comparison.measuredOrders()));
        row(
                "(this command)",
                100 * idle.cores(idle.load()),
                Used.millisOf(atRate.load(), ordersAtRate),
                Used.millisOf(sum(comparison.used().stream().map(Used::load).toList()), comparison.measuredOrders()));
    }

    private void printWriteAheadLog(Comparison comparison) {
        out.accept("");
        out.accept("write-ahead log at full speed");
        comparison
                .walBytes()
                .forEach((service, bytes) -> out.accept(String.format(
                        Locale.ROOT,
                        "  %-22s %6.1f KB an order",
                        service + "-db",
                        bytes / 1e3 / comparison.measuredOrders())));
    }

    private void row(String name, double idle, double atRate, double atFullSpeed) {
        out.accept(String.format(Locale.ROOT, "  %-22s %8.1f %14.2f %16.2f", name, idle, atRate, atFullSpeed));
    }

    private static Duration sum(List<Duration> times) {
        return times.stream().reduce(Duration.ZERO, Duration::plus);
    }

    private void printMemory() {
        out.accept("");
        out.accept("resident memory");
        long total = 0;
        for (Map.Entry<String, Long> process : new TreeMap<>(target.memory()).entrySet()) {
            out.accept(String.format("  %-22s %,6d MiB", process.getKey(), process.getValue() >> 20));
            total += process.getValue();
        }
        out.accept(String.format("  %-22s %,6d MiB", "total", total >> 20));
    }
}
