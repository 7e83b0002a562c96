package dev.paysaga.chaos.bench;

import dev.paysaga.chaos.bench.ProcessorTime.Used;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.reconciliation.ConsumerLag;
import dev.paysaga.reconciliation.KafkaLog;
import dev.paysaga.wire.AdminClients;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;

/** Finds the highest rate of wallet orders that a system sustains, by lowering the rate of a burst until a whole run succeeds. */
final class SustainedBench {

    private static final int CLIENTS = 64;
    private static final int LIGHT_RATE = 10;
    private static final Duration LIGHT_ROUND = Duration.ofSeconds(30);
    private static final int SAMPLES = 60;
    private static final Duration DRAINED = Duration.ofMinutes(3);

    private final PaymentSystem system;
    private final Target target;
    private final Consumer<String> out;

    SustainedBench(PaymentSystem system, Target target, Consumer<String> out) {
        this.system = system;
        this.target = target;
        this.out = out;
    }

    /** The optimizing compiler gains too little per round for {@link WarmUp} to notice. */
    void keepBusy(Duration duration, int burst) {
        long begin = System.nanoTime();
        for (Duration passed = Duration.ZERO; passed.compareTo(duration) < 0; ) {
            try (var arrivals = new Arrivals(system.bootstrapServers())) {
                Shop shop = Shop.open(target);
                // Code that runs once per batch gets hot only with small batches.
                paid(Measurement.atRate(shop, LIGHT_RATE, LIGHT_ROUND, arrivals, out));
                double speed = paid(Measurement.burst(shop, burst, CLIENTS, arrivals, out))
                        .completedPerSecond();
                passed = Duration.ofNanos(System.nanoTime() - begin);
                out.accept(String.format(Locale.ROOT, "warm-up: %.0f orders/s after %d s", speed, passed.toSeconds()));
            }
        }
    }

    /**
     * @param burst orders in each round of the warm-up, and in the burst
     * @param maxRate no higher rate is tried
     * @return whether a rate was sustained
     */
    boolean run(Duration duration, int burst, int maxRate) throws Exception {
        int rate = Math.min(maxRate, warmUp(duration, burst));
        try (Admin kafka =
                AdminClients.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, system.bootstrapServers()))) {
            for (; rate > 0; rate = SustainedRun.below(rate)) {
                if (sustains(rate, duration, kafka)) {
                    return true;
                }
            }
        }
        out.accept("No rate was sustained.");
        return false;
    }

    /** Also measures a light load and a burst. Returns the first rate to try. */
    private int warmUp(Duration duration, int burst) {
        try (var arrivals = new Arrivals(system.bootstrapServers())) {
            Shop shop = Shop.open(target);
            out.accept("warm-up: until the stack gets no faster");
            requirePaid(WarmUp.run(shop, arrivals, burst, CLIENTS, out));

            double speed =
                    paid(Measurement.burst(shop, burst, CLIENTS, arrivals, out)).completedPerSecond();
            out.accept(String.format(Locale.ROOT, "a burst of %,d orders: %.0f orders/s", burst, speed));

            system.inFlight().await(DRAINED);

            Duration tenth = Duration.ofSeconds(Math.ceilDiv(duration.toSeconds(), 10));
            Measurement light = paid(Measurement.atRate(shop, LIGHT_RATE, tenth, arrivals, out));
            out.accept(LIGHT_RATE + " orders/s for " + tenth.toSeconds() + " s: POST to PAID "
                    + Measurement.milliseconds(light.postToPaid()));
            return Math.max(1, SustainedRun.below((int) speed));
        }
    }

    private boolean sustains(int rate, Duration duration, Admin kafka) throws Exception {
        out.accept(rate + " orders/s: trying for " + duration.toSeconds() + " s");
        system.inFlight().await(DRAINED);
        var stop = new AtomicBoolean();
        try (var arrivals = new Arrivals(system.bootstrapServers());
                var thread = Executors.newSingleThreadExecutor()) {
            var load = new Load(Shop.open(target));
            var unread = new ArrayList<Long>();
            var unreconciled = new ArrayList<Long>();
            ProcessorTime before = ProcessorTime.now(system);
            Future<?> placing = thread.submit(() -> load.atRate(rate, duration, stop::get));
            try {
                while (!isDoneWithin(placing, duration.dividedBy(SAMPLES))) {
                    unread.add(unread(kafka));
                    unreconciled.add(
                            system.databases().number(Databases.CONSOLE, "select count(*) from orders_to_compare"));
                    stop.compareAndSet(
                            false,
                            observed(rate, duration, load, arrivals, unread, unreconciled)
                                    .earlyFailure()
                                    .isPresent());
                }
            } finally {
                stop.set(true);
            }
            long memory = target.memory().values().stream().reduce(0L, Long::sum);
            Used used = ProcessorTime.now(system).since(before);
            Measurement measurement = paid(Measurement.of(load, arrivals, out));
            Optional<String> failure = observed(rate, duration, load, arrivals, unread, unreconciled)
                    .failure()
                    // An order can count as late during the run, only because its event has not been read yet.
                    .or(() -> measurement.orders() < rate * duration.toSeconds()
                            ? Optional.of("orders were late")
                            : Optional.empty());
            if (failure.isPresent()) {
                out.accept(rate + " orders/s: not sustained after "
                        + used.interval().toSeconds() + " s: " + failure.get());
                return false;
            }
            out.accept(rate + " orders/s: sustained for " + duration.toSeconds() + " s");
            print(measurement, used, memory);
            return true;
        }
    }

    static boolean isDoneWithin(Future<?> placing, Duration time) throws Exception {
        try {
            placing.get(time.toNanos(), TimeUnit.NANOSECONDS);
            return true;
        } catch (TimeoutException stillRunning) {
            return false;
        }
    }

    private static long unread(Admin kafka) throws Exception {
        return ConsumerLag.of(
                        kafka,
                        ConsumerLag.ends(kafka),
                        group -> group.startsWith(Databases.CONSOLE) || KafkaLog.GROUPS.contains(group))
                .values()
                .stream()
                .mapToLong(lag -> Math.max(0, lag))
                .sum();
    }

    private static SustainedRun observed(
            int rate, Duration duration, Load load, Arrivals arrivals, List<Long> unread, List<Long> unreconciled) {
        long now = Load.now();
        long late = load.postedAt.entrySet().stream()
                .filter(order -> arrivals.paidAt.getOrDefault(order.getKey(), now) - order.getValue()
                        >= SustainedRun.LATENCY.toNanos())
                .count();
        int refused = load.refused.values().stream().reduce(0, Integer::sum);
        return new SustainedRun(rate, duration, refused, late, unread, unreconciled);
    }

    private static Measurement paid(Measurement measurement) {
        requirePaid(measurement.complete());
        return measurement;
    }

    private static void requirePaid(boolean paid) {
        if (!paid) {
            throw new StackFailure("Some accepted orders were not paid, so the measurement stops.");
        }
    }

    private void print(Measurement measurement, Used used, long memory) {
        out.accept("  POST to PAID            " + Measurement.milliseconds(measurement.postToPaid()));
        out.accept(String.format(
                Locale.ROOT, "  CPU time per order      %.1f ms", Used.millisOf(used.total(), measurement.orders())));
        out.accept(String.format(Locale.ROOT, "  memory at the end       %,d MiB", memory >> 20));
    }
}
