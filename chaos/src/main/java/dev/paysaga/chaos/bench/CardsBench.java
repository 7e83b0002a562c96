package dev.paysaga.chaos.bench;

import dev.paysaga.chaos.bench.CardLoad.Completed;
import dev.paysaga.chaos.bench.ProcessorTime.Used;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.sandbox.SandboxAccount;
import dev.paysaga.sandbox.SandboxFault;
import dev.paysaga.sandbox.Traffic;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Measures card orders against a slow provider, and what waiting payments cost an idle stack. */
record CardsBench(PaymentSystem system, CardLoad load, PrintStream out) {

    private static final int COPIES_PER_STEP = 1000;
    private static final int SAMPLES = 20;
    private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(250);
    private static final Duration SETTLING = Duration.ofMinutes(1);

    /** Long enough for the first orders to reach their capture, so that every kind of request is in flight. */
    private static final int FILL_SECONDS = 4;

    /** @return whether all orders completed within Stripe's rate limits, and provider calls held no database connection */
    boolean run(int rate, int seconds, Duration latency, int waiting, Duration idle) throws SQLException {
        load.accounts().forEach(account -> account.latency(latency));
        load.accounts().forEach(account -> account.rateLimits(true));
        out.println("warm-up");
        boolean good = awaitAll(atRate(rate, Math.ceilDiv(seconds, 3)));
        out.printf(
                "%n%d card orders/s for %d s over %d merchants, %d ms per provider request%n",
                rate, seconds, load.accounts().size(), latency.toMillis());
        good &= measureOrders(rate, seconds);
        long limited = traffic(Traffic::rateLimited);
        row("rate-limited (429)", "%d requests, including the warm-up", limited);
        good &= measureConnections(rate) && limited == 0;
        load.accounts().forEach(account -> account.latency(Duration.ZERO));
        return (waiting == 0 || measureIdle(waiting, idle)) && good;
    }

    private boolean measureOrders(int rate, int seconds) {
        long requestsBefore = traffic(Traffic::requestCount);
        ProcessorTime before = ProcessorTime.now(system);
        List<CompletableFuture<Completed>> orders = atRate(rate, seconds);
        if (!awaitAll(orders)) {
            return false;
        }
        Used used = ProcessorTime.now(system).since(before);
        var done = orders.stream().mapToLong(order -> order.join().done()).summaryStatistics();
        long[] latencies = orders.stream()
                .map(CompletableFuture::join)
                .mapToLong(order -> order.done() - order.sent())
                .sorted()
                .toArray();
        int count = latencies.length;
        row("first to last PAID", "%.1f orders/s", (count - 1) * 1e9 / Math.max(1, done.getMax() - done.getMin()));
        row(
                "POST to PAID",
                "p50 %.0f ms, p99 %.0f ms",
                latencies[count / 2] / 1e6,
                latencies[(int) (count * 0.99)] / 1e6);
        row("provider requests", "%.1f per order", (traffic(Traffic::requestCount) - requestsBefore) / (double) count);
        row("CPU time", "%.1f ms per order", Used.millisOf(used.total(), count));
        used.byProcess().forEach((name, time) -> row("  " + name, "%.1f", Used.millisOf(time, count)));
        return true;
    }

    /** A call that held a connection would show in every sample, whereas other work shows only in some. */
    private boolean measureConnections(int rate) {
        out.printf("%nthe provider stops responding under load%n");
        List<CompletableFuture<Completed>> orders = atRate(rate, FILL_SECONDS);
        long fewest = Long.MAX_VALUE;
        long held;
        try {
            load.accounts().forEach(account -> account.failAlways(null, SandboxFault.HELD_RESPONSE));
            orders.addAll(atRate(rate, 1));
            Await.until("a provider request is in flight", 60, () -> traffic(Traffic::held) > 0);
            for (int sample = 0; sample < SAMPLES; sample++) {
                LockSupport.parkNanos(SAMPLE_INTERVAL.toNanos());
                fewest = Math.min(fewest, connectionsInUse());
            }
            held = traffic(Traffic::held);
        } finally {
            load.accounts().forEach(SandboxAccount::release);
        }
        row("requests in flight", "%d", held);
        row("connections held", "%d (fewest in use in %d samples of account-service's pools)", fewest, SAMPLES);
        return awaitAll(orders) && fewest == 0;
    }

    private long connectionsInUse() {
        URI metrics = URI.create(
                "http://127.0.0.1:" + system.ports().management("account").number() + "/actuator/prometheus");
        try (InputStream body = metrics.toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("hikaricp_connections_active{"))
                    .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                    .reduce(Long::sum)
                    .orElseThrow(() -> new StackFailure(metrics + " shows no connection pool."));
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + metrics + ": " + e.getMessage(), e);
        }
    }

    private boolean measureIdle(int waiting, Duration length) throws SQLException {
        Used without = idle(length);
        if (!leaveWaiting(waiting)) {
            return false;
        }
        settle();
        long requests = traffic(Traffic::requestCount);
        Used with = idle(length);
        requests = traffic(Traffic::requestCount) - requests;

        out.printf("%nidle for %d s, in %% of a core, without and with these payments%n", length.toSeconds());
        without.byProcess()
                .forEach((name, time) -> row(
                        name,
                        "%5.1f %5.1f",
                        100 * without.cores(time),
                        100 * with.cores(with.byProcess().getOrDefault(name, Duration.ZERO))));
        double before = without.cores(without.total());
        double after = with.cores(with.total());
        row("total", "%5.1f %5.1f: %.2f times", 100 * before, 100 * after, after / before);
        row("provider requests", "%d with these payments", requests);
        return true;
    }

    /** Places one waiting order per merchant, and copies it: placing thousands would take many minutes. */
    private boolean leaveWaiting(int waiting) throws SQLException {
        out.printf("%ncreating %,d %s%n", waiting, load.checkout() ? "processing debits" : "authorizations");
        int placed = Math.min(waiting, load.accounts().size());
        if (!awaitAll(IntStream.range(0, placed)
                .mapToObj(number -> load.placeWaiting())
                .toList())) {
            return false;
        }
        settle();
        long start = System.nanoTime();
        var copies = new WaitingAuthorizations(system.databases());
        List<SandboxAccount> accounts = List.copyOf(load.accounts());
        int step = Math.min(COPIES_PER_STEP, Math.ceilDiv(waiting, accounts.size()));
        for (int left = waiting - placed, turn = 0; left > 0; left -= step, turn++) {
            copies.copyLatest(accounts.get(turn % accounts.size()), Math.min(step, left));
        }
        copies.vacuum();
        row("copied", "%,d orders in %.1f s", waiting - placed, (System.nanoTime() - start) / 1e9);
        return true;
    }

    private void settle() {
        Await.holds(SETTLING, () -> traffic(Traffic::callbacksPending) == 0);
        system.inFlight().await(SETTLING);
    }

    private Used idle(Duration length) {
        settle();
        ProcessorTime before = ProcessorTime.now(system);
        Await.sleep(length);
        return ProcessorTime.now(system).since(before);
    }

    private List<CompletableFuture<Completed>> atRate(int rate, int seconds) {
        var orders = new ArrayList<CompletableFuture<Completed>>();
        long start = System.nanoTime();
        for (long i = 0; i < (long) rate * seconds; i++) {
            Await.nanoTime(start + TimeUnit.SECONDS.toNanos(i) / rate);
            orders.add(load.place());
        }
        return orders;
    }

    private boolean awaitAll(List<CompletableFuture<Completed>> orders) {
        List<String> failures = orders.stream()
                .map(order -> order.thenApply(done -> "")
                        .exceptionally(Throwable::toString)
                        .join())
                .filter(failure -> !failure.isEmpty())
                .toList();
        row("completed", "%,d of %,d orders", orders.size() - failures.size(), orders.size());
        failures.stream().findFirst().ifPresent(failure -> row("first failure", "%s", failure));
        return failures.isEmpty();
    }

    private long traffic(ToLongFunction<Traffic> count) {
        return load.accounts().stream()
                .map(SandboxAccount::traffic)
                .mapToLong(count)
                .sum();
    }

    private void row(String name, String format, Object... values) {
        out.printf("  %-22s %s%n", name, String.format(Locale.ROOT, format, values));
    }
}
