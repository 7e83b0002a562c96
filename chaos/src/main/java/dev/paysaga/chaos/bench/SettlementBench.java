package dev.paysaga.chaos.bench;

import static dev.paysaga.cli.client.LedgerClient.accepted;

import dev.paysaga.cli.client.LedgerClient;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.HdrHistogram.Histogram;

/** Measures how importing and matching a bank statement grows with its size, and how much it delays orders. */
final class SettlementBench {

    /** For a statement with ten times the entries. */
    private static final double LARGEST_GROWTH = 12;

    private static final double LARGEST_DELAY = 2;
    private static final Duration SLICE = Duration.ofSeconds(2);
    private static final Duration SHORTEST_BASELINE = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration GIVE_UP = Duration.ofMinutes(20);
    private static final int WARM_UP_ORDERS = 1000;
    private static final int WARM_UP_CLIENTS = 32;

    private final Target target;
    private final LedgerClient ledger;
    private final Connection account;
    private final Arrivals arrivals;
    private final int rate;
    private final Consumer<String> out;

    SettlementBench(
            Target target, LedgerClient ledger, Connection account, Arrivals arrivals, int rate, Consumer<String> out) {
        this.target = target;
        this.ledger = ledger;
        this.account = account;
        this.arrivals = arrivals;
        this.rate = rate;
        this.out = out;
    }

    private record Timing(Duration imported, Duration total) {}

    private record Run(Timing timing, Histogram orders) {}

    /** @return whether both ratios are within their limits */
    boolean run(int entries) throws SQLException {
        Shop shop = Shop.open(target);
        out.accept("warm-up");
        Measurement.burst(shop, WARM_UP_ORDERS, WARM_UP_CLIENTS, arrivals, out);
        measure(shop, entries / 10);
        out.accept("with " + rate + " orders/s");
        Run small = measure(shop, entries / 10);
        Run large = measure(shop, entries);

        Histogram baseline = Measurement.atRate(
                        shop,
                        rate,
                        Collections.max(
                                List.of(SHORTEST_BASELINE, large.timing().total())),
                        arrivals,
                        out)
                .postToPaid();
        out.accept("without an import");
        out.accept("    POST to PAID          " + Measurement.milliseconds(baseline));
        double growth = seconds(large.timing().total()) / seconds(small.timing().total());
        double delay = (double) large.orders().getValueAtPercentile(99) / baseline.getValueAtPercentile(99);
        out.accept(String.format(
                Locale.ROOT,
                "ten times the entries take %.1f times as long; the limit is %.0f",
                growth,
                LARGEST_GROWTH));
        out.accept(String.format(
                Locale.ROOT,
                "p99 of orders during the large import is %.2f times the value without it; the limit is %.0f",
                delay,
                LARGEST_DELAY));
        return growth <= LARGEST_GROWTH && delay <= LARGEST_DELAY;
    }

    private Run measure(Shop shop, int entries) throws SQLException {
        String merchant = "bank-" + Long.toString(System.currentTimeMillis(), 36);
        accepted(new LedgerClient(
                        target.services().address("account").resolve("/"),
                        () -> target.services().token(merchant, List.of("accounts:write")))
                .post("v1/accounts", Map.of("accountId", "shop", "kind", "MERCHANT", "currency", "EUR")));
        BankDeposits deposits = BankDeposits.make(account, merchant, entries);
        byte[] file = deposits.statement().camt().getBytes(StandardCharsets.UTF_8);
        var load = new Load(shop);
        CompletableFuture<Timing> settling =
                CompletableFuture.supplyAsync(() -> settle(deposits, file), Thread::startVirtualThread);
        while (!settling.isDone()) {
            load.atRate(rate, SLICE);
        }
        if (settling.isCompletedExceptionally() && settling.exceptionNow() instanceof StackFailure failure) {
            throw failure;
        }
        var run = new Run(settling.join(), Measurement.of(load, arrivals, out).postToPaid());
        long matched = number("select count(*) from statement_lines where source = ? and status = 'MATCHED'", merchant);
        accepted(ledger.post(LedgerClient.SOURCES + "/" + merchant + "/changes", Map.of("retired", true)));
        if (matched != entries) {
            throw new StackFailure(
                    "Only " + matched + " of " + entries + " lines of source " + merchant + " were matched.");
        }
        out.accept(String.format(
                Locale.ROOT,
                "  %,d entries, %.1f MB: imported after %.1f s, matched after %.1f s",
                entries,
                file.length / 1e6,
                seconds(run.timing().imported()),
                seconds(run.timing().total())));
        out.accept("    POST to PAID          " + Measurement.milliseconds(run.orders()));
        return run;
    }

    /** Includes the search of the ledger for the deposits, which begins with the source. */
    private Timing settle(BankDeposits deposits, byte[] file) {
        String source = deposits.merchant();
        long began = System.nanoTime();
        ledger.createBankSource(source, "EUR", deposits.date().toString(), source);
        accepted(ledger.post(
                LedgerClient.SOURCES + "/" + source + "/imports",
                "application/xml",
                HttpRequest.BodyPublishers.ofByteArray(file)));
        Duration imported = Duration.ofNanos(System.nanoTime() - began);
        String pending =
                "select count(*) from (select from statement_lines where source = ? and due_at <= now() order by due_at limit 1) l";
        while (number(pending, source) > 0 && System.nanoTime() - began < GIVE_UP.toNanos()) {
            LockSupport.parkNanos(POLL.toNanos());
        }
        return new Timing(imported, Duration.ofNanos(System.nanoTime() - began));
    }

    private long number(String query, String source) {
        try {
            return Sql.number(account, query, source);
        } catch (SQLException e) {
            throw new StackFailure("Cannot read the database of account-service: " + e.getMessage(), e);
        }
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1e3;
    }
}
