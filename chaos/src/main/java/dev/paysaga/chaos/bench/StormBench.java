package dev.paysaga.chaos.bench;

import dev.paysaga.cli.processes.InFlight;
import dev.paysaga.cli.processes.embedded.Stack;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.HdrHistogram.Histogram;

/**
 * Measures how much a backlog of refunds delays new orders: compares their latency during the backlog with that after it, on the same
 * processes.
 *
 * <p>The refunds are requested while account-service is paused, so that only their compensations are processed during the measurement. The
 * service is paused and not stopped, so that its JVM is equally warm in both parts.
 */
final class StormBench {

    /** The latency may be this many times higher during the backlog. */
    private static final double LARGEST_RATIO = 1.5;

    private static final int REFUNDS_OF_AN_ORDER = 4;
    private static final int CLIENTS = 32;
    private static final Duration WARM_UP = Duration.ofSeconds(10);
    private static final Duration FIRST_SECONDS = Duration.ofSeconds(3);
    private static final Duration MEASURED = Duration.ofSeconds(30);
    private static final Duration SETTLING = Duration.ofMinutes(5);

    private final Stack stack;
    private final Target target;
    private final Consumer<String> out;

    StormBench(Stack stack, Target target, Consumer<String> out) {
        this.stack = stack;
        this.target = target;
        this.out = out;
    }

    /**
     * Measures and prints the results.
     *
     * @param rate orders a second
     * @param refunds number of refunds in the backlog
     * @return whether the p99 latency stayed within the limit
     */
    boolean run(int rate, int refunds) {
        try (var arrivals = new Arrivals(target.system().bootstrapServers())) {
            int orders = refunds / REFUNDS_OF_AN_ORDER;
            out.accept(orders + " orders to be refunded " + REFUNDS_OF_AN_ORDER + " times each");
            var refunded = new Load(Shop.open(target));
            refunded.atFullSpeed(orders, CLIENTS);
            Measurement.of(refunded, arrivals, out);
            stack.pause("account");
            try {
                refunded.refund(REFUNDS_OF_AN_ORDER, CLIENTS);
            } finally {
                stack.resume("account");
            }

            LongSupplier waiting = () -> stack.inFlight().pending().lag().entrySet().stream()
                    .filter(group -> group.getKey().endsWith(".compensation"))
                    .mapToLong(java.util.Map.Entry::getValue)
                    .sum();
            measure(rate, FIRST_SECONDS, arrivals);
            out.accept("with a backlog of %,d compensating events".formatted(waiting.getAsLong()));
            Histogram storm = measure(rate, MEASURED, arrivals);
            out.accept("  POST to PAID            " + Measurement.milliseconds(storm));
            long waitingAfter = waiting.getAsLong();
            out.accept("  %,d compensating events are left".formatted(waitingAfter));

            InFlight.Pending pending = stack.inFlight().await(SETTLING);
            out.accept(pending.none() ? "without a backlog" : "with events in flight: " + pending);
            measure(rate, WARM_UP, arrivals);
            Histogram calm = measure(rate, MEASURED, arrivals);
            out.accept("  POST to PAID            " + Measurement.milliseconds(calm));
            double ratio = (double) storm.getValueAtPercentile(99) / calm.getValueAtPercentile(99);
            out.accept("p99 with the backlog is %.2f times the value without it; the limit is %.1f"
                    .formatted(ratio, LARGEST_RATIO));
            if (waitingAfter <= 0) {
                out.accept("INVALID: the backlog was empty before the end of the measurement; use more --refunds");
            }
            return waitingAfter > 0 && ratio <= LARGEST_RATIO;
        }
    }

    private Histogram measure(int rate, Duration duration, Arrivals arrivals) {
        return Measurement.atRate(Shop.open(target), rate, duration, arrivals, out)
                .postToPaid();
    }
}
