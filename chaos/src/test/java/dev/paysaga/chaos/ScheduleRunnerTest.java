package dev.paysaga.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.chaos.faults.Fault;
import dev.paysaga.chaos.faults.RunLog;
import dev.paysaga.chaos.faults.ScheduledFault;
import dev.paysaga.chaos.verdict.Evidence;
import dev.paysaga.reconciliation.Difference;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ScheduleRunnerTest {

    private static final List<ScheduledFault> SCHEDULE = List.of(
            new ScheduledFault(Duration.ZERO, Fault.KILL, "order", Duration.ZERO),
            new ScheduledFault(Duration.ZERO, Fault.FAILOVER, "order-db", Duration.ZERO));

    private final ScheduleRunner runner = new ScheduleRunner(
            new RunLog(), new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));

    @Test
    void injected_faults_have_their_recovery_times() {
        Evidence.Faults faults = runner.run(SCHEDULE, fault -> {}, () -> Duration.ofSeconds(2), () -> {});

        assertThat(faults).isEqualTo(Evidence.Faults.injected(2));
        assertThat(runner.recoveries()).hasSize(2).containsEntry(Fault.KILL, List.of(Duration.ofSeconds(2)));
    }

    @Test
    void a_fault_that_cannot_be_injected_is_missing_evidence_and_a_failed_failover_is_a_finding() {
        Evidence.Faults faults = runner.run(
                SCHEDULE,
                fault -> {
                    throw new IllegalStateException("no such process");
                },
                () -> Duration.ZERO,
                () -> {});

        assertThat(faults.notInjected()).hasSize(2).contains("order killed (no such process)");
        assertThat(runner.recoveries()).isEmpty();
        assertThat(runner.failedFailovers()).map(Difference::subject).containsExactly("order-db");
    }

    @Test
    void a_recovery_that_reaches_the_time_limit_is_missing_evidence() {
        Evidence.Faults faults = runner.run(SCHEDULE, fault -> {}, () -> Duration.ofMinutes(5), () -> {});

        assertThat(faults.notRecovered()).hasSize(2).contains("order killed");
    }

    @Test
    void a_crash_of_the_load_ends_the_run() {
        var crash = new IllegalArgumentException("crash");

        assertThatThrownBy(() -> runner.run(SCHEDULE, fault -> {}, () -> Duration.ZERO, () -> {
                    throw crash;
                }))
                .isSameAs(crash);
    }
}
