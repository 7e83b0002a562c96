package dev.paysaga.console.differences;

import dev.paysaga.console.client.OpsToken;
import dev.paysaga.console.client.ServiceClient;
import dev.paysaga.console.differences.OrdersToCompare.Checked;
import dev.paysaga.console.shared.ConsoleProperties;
import dev.paysaga.reconciliation.Statements;
import dev.paysaga.saga.PeriodicTask;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.stereotype.Component;

/** Starts reconciliations that are due or requested, measures them, and deletes old differences. */
@Component
final class ReconciliationJobs implements SchedulingConfigurer {

    private static final Logger log = LoggerFactory.getLogger(ReconciliationJobs.class);

    private static final Duration DELETE_EVERY = Duration.ofHours(1);

    /** A request wakes the task of its replica. A scheduled reconciliation can begin so many polls late. */
    private static final int IDLE_POLLS = 5;

    private static final String EMPTY_STATEMENT = "v1/statement?sections=&orderId=" + new UUID(0, 0);

    private final PeriodicTask task;
    private final StartingServices starting;
    private final ReconciliationService service;
    private final ReconciliationStore reconciliations;
    private final DifferenceStore differences;
    private final OrdersToCompare toCompare;
    private final ConsoleProperties properties;
    private final Clock clock = Clock.systemUTC();
    private final AtomicLong reported = new AtomicLong();
    private final Instant started = clock.instant();
    private final AtomicReference<Instant> lastProgress = new AtomicReference<>(started);
    private volatile Checked checked = new Checked(started, started, null);

    ReconciliationJobs(
            ReconciliationService service,
            ReconciliationStore reconciliations,
            DifferenceStore differences,
            OrdersToCompare toCompare,
            ServiceClient client,
            OpsToken token,
            ConsoleProperties properties,
            MeterRegistry meters) {
        this.service = service;
        this.reconciliations = reconciliations;
        this.differences = differences;
        this.toCompare = toCompare;
        this.properties = properties;
        this.starting = new StartingServices(
                Statements.SERVICES,
                names -> client.getAll(names, name -> EMPTY_STATEMENT, Object.class, token.get()),
                clock);
        Duration poll = properties.poll();
        this.task = PeriodicTask.backingOff("reconciliation", poll, poll.multipliedBy(IDLE_POLLS), this::reconcile);
        Gauge.builder("paysaga.reconciliation.differences", reported, AtomicLong::get)
                .description("Differences that were found twice and are still there")
                .register(meters);
        Gauge.builder("paysaga.reconciliation.age", lastProgress, last -> age(last.get()))
                .description("Time since a reconciliation was last done, or got on")
                .baseUnit("seconds")
                .register(meters);
        registerAge("balances", () -> checked.balances(), meters);
        registerAge("older_orders", () -> checked.olderOrders(), meters);
        registerAge("new_orders", () -> Objects.requireNonNullElse(checked.newOrders(), started), meters);
    }

    private void registerAge(String check, Supplier<Instant> last, MeterRegistry meters) {
        Gauge.builder("paysaga.reconciliation.check.age", () -> age(last.get()))
                .description("Time since a part of reconciliation last succeeded")
                .tag("check", check)
                .baseUnit("seconds")
                .register(meters);
    }

    @Bean
    PeriodicTask reconciliationTask() {
        return task;
    }

    /** Requests a reconciliation of everything, which starts at the next poll. Call it outside a transaction. */
    Reconciliation request(String by) {
        Reconciliation requested = reconciliations.request(by);
        task.wake();
        return requested;
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar registrar) {
        registrar.addFixedDelayTask(() -> differences.deleteClosed(properties.keepEvents()), DELETE_EVERY);
    }

    private boolean reconcile() {
        try {
            boolean tooEarly = starting.areAwaited() && !reconciliations.isRequested();
            boolean ran = !tooEarly && service.runNext(() -> lastProgress.set(clock.instant()));
            reported.set(differences.countReported());
            lastProgress.set(reconciliations.lastDone().orElse(started));
            checked = toCompare.checked();
            return ran;
        } catch (RuntimeException e) {
            log.warn("Could not start a reconciliation, trying again in {}: {}", properties.poll(), e.toString());
            return true;
        }
    }

    private double age(Instant time) {
        return Duration.between(time, clock.instant()).toMillis() / 1000.0;
    }
}
