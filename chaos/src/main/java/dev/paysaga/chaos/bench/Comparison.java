package dev.paysaga.chaos.bench;

import dev.paysaga.chaos.bench.ProcessorTime.Used;
import dev.paysaga.chaos.bench.yardstick.Yardstick;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;

/**
 * Runs Paysaga and the yardsticks in turn, several times, and compares them within each pass: a machine that is slower for a minute is
 * slower for all of them.
 */
final class Comparison {

    /** Orders that are placed before each measurement, as a part of the measured ones. */
    private static final int WARM_UP_PART = 8;

    private static final Duration POLLER_LIMIT = Duration.ofMinutes(10);

    private static final Pattern RELAYING = Pattern.compile("relaying.*");

    private final PaymentSystem system;
    private final Target target;
    private final Arrivals arrivals;
    private final Bench.Plan plan;
    private final Consumer<String> out;

    private final Map<Candidate, List<Double>> perSecond = new EnumMap<>(Candidate.class);
    private final List<Used> used = new ArrayList<>();
    private final Map<String, Long> walBytes = new LinkedHashMap<>();
    private long measuredOrders;
    private boolean complete = true;

    Comparison(PaymentSystem system, Target target, Arrivals arrivals, Bench.Plan plan, Consumer<String> out) {
        this.system = system;
        this.target = target;
        this.arrivals = arrivals;
        this.plan = plan;
        this.out = out;
    }

    /** What is compared. */
    enum Candidate {
        PAYSAGA("Paysaga"),
        POLLER("with polling relays"),
        TWO_PHASE_COMMIT("two-phase commit"),
        ONE_DATABASE("one database");

        private final String text;

        Candidate(String text) {
            this.text = text;
        }
    }

    /** @return whether all accepted orders were paid */
    boolean run() throws SQLException {
        boolean possible = Yardstick.TWO_PHASE_COMMIT.isPossible(system.databases());
        if (!possible) {
            out.accept("");
            out.accept("without two-phase commit: the databases have a low max_prepared_transactions");
        }
        try (var twoPhase = possible ? new RunningYardstick(Yardstick.TWO_PHASE_COMMIT, system) : null;
                var oneDatabase = new RunningYardstick(Yardstick.ONE_DATABASE, system)) {
            for (int pass = 1; pass <= plan.passes(); pass++) {
                out.accept("");
                out.accept("pass " + pass + " of " + plan.passes());
                measure(Candidate.PAYSAGA, Map.of());
                measureWithPollers();
                Duration warmUp = pass == 1 ? plan.yardstickWarmUp() : Duration.ofSeconds(1);
                PausedStack.during(system, () -> {
                    if (twoPhase != null) {
                        measure(Candidate.TWO_PHASE_COMMIT, twoPhase, warmUp);
                    }
                    measure(Candidate.ONE_DATABASE, oneDatabase, warmUp);
                });
            }
            oneDatabase.verify();
            if (twoPhase != null) {
                twoPhase.verify();
            }
        }
        printRatios();
        return complete;
    }

    /** The processor time of Paysaga in all passes. */
    List<Used> used() {
        return used;
    }

    /** What Paysaga has written to the write-ahead logs in all passes, by service. */
    Map<String, Long> walBytes() {
        return walBytes;
    }

    /** The orders of Paysaga in all passes. */
    long measuredOrders() {
        return measuredOrders;
    }

    private void measure(Candidate candidate, Map<String, ProcessHandle> relays) throws SQLException {
        Shop shop = Shop.open(target);
        complete &= Measurement.burst(
                        shop, Math.max(plan.clients(), plan.orders() / WARM_UP_PART), plan.clients(), arrivals, out)
                .complete();

        Map<String, Long> written = writeAheadLogs();
        ProcessorTime before = ProcessorTime.now(system, relays);
        Measurement measurement = Measurement.burst(shop, plan.orders(), plan.clients(), arrivals, out);
        Used spent = ProcessorTime.now(system, relays).since(before);
        complete &= measurement.complete();
        if (candidate == Candidate.PAYSAGA) {
            used.add(spent);
            measuredOrders += measurement.orders();
            writeAheadLogs()
                    .forEach((service, bytes) ->
                            walBytes.merge(service, bytes - written.getOrDefault(service, 0L), Long::sum));
        }
        Histogram latencies = measurement.postToPaid();
        print(candidate, plan.clients(), measurement.completedPerSecond(), measurement.orders(), spent);
        out.accept("                          POST to PAID " + Measurement.milliseconds(latencies));
    }

    /** The bytes that each server has written since it was created, by service. */
    private Map<String, Long> writeAheadLogs() throws SQLException {
        var bytes = new LinkedHashMap<String, Long>();
        for (String service : Databases.ALL) {
            bytes.put(
                    service,
                    system.databases()
                            .number(service, "select pg_wal_lsn_diff(pg_current_wal_insert_lsn(), '0/0')::bigint"));
        }
        return bytes;
    }

    private void measureWithPollers() throws SQLException {
        try (var pollers = CommandProcess.bench(POLLER_LIMIT, "poll-outboxes")) {
            pollers.await(RELAYING);
            measure(Candidate.POLLER, Map.of("polling relays", pollers.handle()));
            pollers.end();
        }
    }

    private void measure(Candidate candidate, RunningYardstick yardstick, Duration warmUp) {
        yardstick.load(warmUp, plan.clients());
        Map<String, ProcessHandle> front = Map.of("yardstick", yardstick.handle());
        ProcessorTime before = ProcessorTime.now(system, front);
        RunningYardstick.Result result = yardstick.load(plan.yardstick(), plan.clients());
        Used spent = ProcessorTime.now(system, front).since(before);
        print(candidate, plan.clients(), result.perSecond(), result.orders(), spent);
    }

    private void print(Candidate candidate, int clients, double ordersPerSecond, long orders, Used spent) {
        perSecond.computeIfAbsent(candidate, first -> new ArrayList<>()).add(ordersPerSecond);
        String others = spent.others() == null
                ? ""
                : String.format(Locale.ROOT, "; other programs %.2f cores", spent.cores(spent.others()));
        out.accept(String.format(
                Locale.ROOT,
                "  %-20s %3d clients %,7.0f orders/s, %.2f ms of CPU per order%s",
                candidate.text,
                clients,
                ordersPerSecond,
                Used.millisOf(spent.total(), orders),
                others));
    }

    private void printRatios() {
        out.accept("");
        out.accept("median of " + plan.passes() + " passes (lowest to highest)");
        perSecond.forEach((candidate, speeds) -> out.accept("  %-34s %s orders/s"
                .formatted(candidate.text, Spread.of(speeds).text("%.0f"))));
        for (Candidate other : perSecond.keySet()) {
            if (other != Candidate.PAYSAGA) {
                out.accept("  %-34s %s"
                        .formatted(
                                "Paysaga / " + other.text,
                                Spread.of(ratios(other)).text("%.2f")));
            }
        }
    }

    /** Paysaga's speed as a multiple of another's, in each pass. */
    private List<Double> ratios(Candidate other) {
        List<Double> own = perSecond.getOrDefault(Candidate.PAYSAGA, List.of());
        List<Double> others = perSecond.getOrDefault(other, List.of());
        var ratios = new ArrayList<Double>();
        for (int pass = 0; pass < own.size(); pass++) {
            ratios.add(own.get(pass) / others.get(pass));
        }
        return ratios;
    }
}
