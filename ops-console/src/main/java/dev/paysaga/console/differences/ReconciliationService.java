package dev.paysaga.console.differences;

import dev.paysaga.console.client.OpsToken;
import dev.paysaga.console.differences.OrdersToCompare.Pass;
import dev.paysaga.console.differences.ReconciliationStore.Lease;
import dev.paysaga.console.recording.EventStore;
import dev.paysaga.console.shared.ConsoleProperties;
import dev.paysaga.reconciliation.Comparison;
import dev.paysaga.reconciliation.Difference;
import dev.paysaga.reconciliation.Report;
import dev.paysaga.reconciliation.Statements;
import dev.paysaga.reconciliation.Window;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.PeriodicTask.FirstRun;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Runs one reconciliation: reads statements and events window by window, and saves the differences.
 *
 * <p>A requested reconciliation compares all orders. A scheduled one compares all new orders. Before those, as far as its share of the
 * time allows, it checks balances, older orders that have changed, and some of all others. If one of those parts fails,
 * the others still run.
 */
@Component
final class ReconciliationService {

    /** Changed orders that were placed within this time are compared at once. */
    private static final Duration LOOK_BACK = Duration.ofDays(1);

    /** From the end of one pass through all orders to the start of the next. */
    private static final Duration BETWEEN_PASSES = Duration.ofHours(1);

    /** How many events are compared at once, and so held in memory with the statements about their time. */
    private static final int WINDOW_EVENTS = 10_000;

    private static final Logger log = LoggerFactory.getLogger(ReconciliationService.class);

    /** Orders that were in flight when they were first compared count as new for this long. */
    private static final Duration IN_FLIGHT = Duration.ofMinutes(1);

    /** Windows of the pass that are planned at once, so that planning does not read all orders. */
    private static final int PLANNED_WINDOWS = 100;

    private final ReconciliationStore reconciliations;
    private final OrdersToCompare orders;
    private final DifferenceService differences;
    private final EventStore events;
    private final Comparison comparison;
    private final OrderWindows windows;
    private final TransactionTemplate transaction;
    private final ConsoleProperties properties;
    private final Clock clock = Clock.systemUTC();
    private final PassWindows pass = new PassWindows();

    ReconciliationService(
            ReconciliationStore reconciliations,
            OrdersToCompare orders,
            DifferenceService differences,
            EventStore events,
            OpsToken token,
            PlatformTransactionManager transactions,
            ConsoleProperties properties) {
        this.reconciliations = reconciliations;
        this.orders = orders;
        this.differences = differences;
        this.events = events;
        var statements = new Statements(properties.services(), token);
        this.comparison = new Comparison(statements, events, clock);
        this.windows = new OrderWindows(statements, events, WINDOW_EVENTS);
        this.transaction = new TransactionTemplate(transactions);
        this.properties = properties;
    }

    /**
     * Runs the next requested or due reconciliation, if there is one. A failure is logged and stored with it.
     *
     * @param progress called after each step; one of everything may take hours
     * @return whether there was one
     */
    public boolean runNext(Runnable progress) {
        Optional<Lease> next = reconciliations.startNext(properties.every());
        next.ifPresent(lease -> run(lease, () -> {
            reconciliations.recordProgress(lease);
            progress.run();
        }));
        return next.isPresent();
    }

    private void run(Lease lease, Runnable progress) {
        // On its own thread, because one statement can take longer than the lease.
        var renewal = new PeriodicTask(
                "reconciliation-lease",
                ReconciliationStore.RENEW_EVERY,
                FirstRun.AFTER_INTERVAL,
                () -> reconciliations.renew(lease));
        renewal.start();
        try {
            events.catchUp();
            Report report = lease.whole() ? compareAll(lease, progress) : compareSome(lease, progress);
            report.differences().forEach(difference -> log.warn("Found {}", difference));
        } catch (RuntimeException e) {
            log.warn("Reconciliation {} failed: {}", lease.reconciliationId(), e.toString());
            reconciliations.fail(lease, String.valueOf(e.getMessage()));
        } finally {
            renewal.stop();
        }
    }

    private Report compareAll(Lease lease, Runnable progress) {
        List<Window> all = windows.since(null, clock.instant(), Integer.MAX_VALUE, progress);
        Report report = comparison.run(all, progress);
        var parts = new Parts();
        parts.balances = true;
        parts.olderOrders = true;
        parts.compared.addAll(all);
        save(lease, report, parts, () -> orders.advancePass(null));
        return report;
    }

    private Report compareSome(Lease lease, Runnable progress) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        orders.addLatest(lease.reconciliationId());
        List<Instant> changed = orders.since(now.minus(LOOK_BACK));
        Instant newSince = orders.newSince().orElse(now).minus(IN_FLIGHT);
        List<Instant> older =
                changed.stream().takeWhile(second -> second.isBefore(newSince)).toList();
        Comparison.Run run = comparison.start();
        var parts = new Parts();
        boolean shared = orders.isShareLeft();
        if (shared) {
            parts.balances = parts.attempt("balances and stock", run::checkBalances);
            progress.run();
            parts.olderOrders = parts.attempt("older orders", () -> compareOlder(run, older, now, parts, progress));
        }
        Duration sharedTook = Duration.between(now, clock.instant());
        var newOrders = new NewOrderWindows(windows.of(changed.subList(older.size(), changed.size())), clock);
        run.compare(newOrders, progress);
        parts.compared.addAll(newOrders.compared());
        Report report = run.report();
        save(lease, report, parts, () -> {
            if (parts.passAdvanced) {
                orders.advancePass(parts.passUntil);
            }
            orders.advanceNew(newOrders.stillNewSince(now));
            if (shared) {
                orders.useShare(sharedTook, properties.share(), properties.every());
            }
        });
        return report;
    }

    private void compareOlder(Comparison.Run run, List<Instant> changed, Instant now, Parts parts, Runnable progress) {
        Instant end = now.plusMillis((long) (properties.every().toMillis() * properties.share()));
        var chosen = new ScheduledWindows(
                windows.of(changed).iterator(),
                continuePass(now, progress),
                () -> clock.instant().isBefore(end));
        run.compare(chosen, progress);
        parts.compared.addAll(chosen.compared());
        parts.passAdvanced = chosen.hadOthers();
        parts.passUntil = chosen.comparedUntil();
    }

    private Deque<Window> continuePass(Instant now, Runnable progress) {
        Pass due = orders.pass(BETWEEN_PASSES);
        return due.isDue()
                ? pass.after(
                        due.comparedUntil(),
                        now,
                        () -> windows.since(due.comparedUntil(), now, PLANNED_WINDOWS, progress))
                : new ArrayDeque<>();
    }

    private void save(Lease lease, Report report, Parts parts, Runnable advance) {
        Set<Instant> again = new HashSet<>(report.inProgress());
        report.differences().stream()
                .map(Difference::since)
                .filter(Objects::nonNull)
                .forEach(again::add);
        transaction.executeWithoutResult(status -> {
            reconciliations.recordProgress(lease);
            differences.save(report, parts.compared, parts.balances);
            orders.finish(lease.reconciliationId(), parts.compared, again);
            orders.recordChecked(parts.balances, parts.olderOrders);
            advance.run();
            // Otherwise the books would look clean whenever balances and older orders were skipped.
            int found = parts.balances && parts.olderOrders
                    ? Math.clamp(report.found(), 0, Integer.MAX_VALUE)
                    : differences.countOpen();
            reconciliations.finish(
                    lease, report.counts(), found, parts.failures.isEmpty() ? null : String.join("; ", parts.failures));
        });
    }

    /** The parts of one reconciliation that have succeeded. Only they can close a difference. */
    private static final class Parts {

        final List<Window> compared = new ArrayList<>();
        final List<String> failures = new ArrayList<>();
        boolean balances;
        boolean olderOrders;
        boolean passAdvanced;

        @Nullable
        Instant passUntil;

        /** @return whether the part succeeded */
        boolean attempt(String name, Runnable part) {
            try {
                part.run();
                return true;
            } catch (RuntimeException e) {
                log.warn(
                        "Reconciliation could not check {}, and continues with its other parts: {}",
                        name,
                        e.toString());
                failures.add(name + ": " + e.getMessage());
                return false;
            }
        }
    }
}
