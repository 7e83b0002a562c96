package dev.paysaga.account.ledger;

import dev.paysaga.account.shared.AccountProperties;
import dev.paysaga.saga.PeriodicTask;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataAccessException;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.stereotype.Component;

/** Adds new transfers to the balances and sums, and measures the time since the last check of the whole ledger. */
@Component
final class LedgerJobs implements SchedulingConfigurer {

    private static final Duration CHECK_AGE_POLL = Duration.ofMinutes(1);

    /** Readers add the transfers that the sums lack, so a longer pause changes no result. */
    private static final int IDLE_INTERVALS = 5;

    private static final Logger log = LoggerFactory.getLogger(LedgerJobs.class);

    private final BalanceRollup rollup;
    private final LedgerSums sums;
    private final PeriodicTask periodSums;
    private final AccountProperties properties;
    private volatile Instant checkedAt = Instant.now();

    LedgerJobs(
            BalanceRollup rollup,
            LedgerSums sums,
            PeriodSums periods,
            AccountProperties properties,
            MeterRegistry meters) {
        this.rollup = rollup;
        this.sums = sums;
        this.properties = properties;
        this.periodSums = task("period-sums", properties, () -> {
            periods.run();
            return false; // the roll-up wakes it
        });
        Gauge.builder(
                        "paysaga.sums.check.age",
                        () -> Duration.between(checkedAt, Instant.now()).toSeconds())
                .description("Time since the kept sums were last checked against all rows")
                .baseUnit("seconds")
                .register(meters);
    }

    @Bean
    PeriodicTask ledgerRollupTask() {
        return task("ledger-rollup", properties, this::addUpTransfers);
    }

    @Bean
    PeriodicTask periodSumsTask() {
        return periodSums;
    }

    private static PeriodicTask task(String name, AccountProperties properties, BooleanSupplier work) {
        return PeriodicTask.backingOff(
                name, properties.rollup(), properties.rollup().multipliedBy(IDLE_INTERVALS), work);
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
        tasks.addFixedDelayTask(this::refreshCheckAge, CHECK_AGE_POLL);
    }

    private boolean addUpTransfers() {
        boolean added = rollup.run();
        sums.run(properties.ledgerCheck());
        if (added) {
            periodSums.wake();
        }
        return added || sums.isChecking();
    }

    /** The age keeps growing while the database cannot be read. */
    void refreshCheckAge() {
        try {
            checkedAt = sums.checkedAt();
        } catch (DataAccessException e) {
            log.debug("Could not read when the ledger was last checked", e);
        }
    }
}
