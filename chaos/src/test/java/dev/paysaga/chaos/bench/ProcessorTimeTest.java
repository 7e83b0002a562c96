package dev.paysaga.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.chaos.bench.ProcessorTime.Used;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProcessorTimeTest {

    private static final Duration SECOND = Duration.ofSeconds(1);

    @Test
    void a_machine_is_busy_unless_it_is_idle_or_waits_for_a_disk() {
        String stat = """
                cpu  100 20 30 9000 800 4 5 6 0 0
                cpu0 50 10 15 4500 400 2 2 3 0 0
                """;

        assertThat(ProcessorTime.busy(stat)).isEqualTo(Duration.ofMillis(1650));
    }

    @Test
    void time_that_no_measured_process_has_used_belongs_to_other_programs() {
        var before = new ProcessorTime(0, Map.of("order", SECOND), SECOND, SECOND.multipliedBy(10));
        var after = new ProcessorTime(
                2 * SECOND.toNanos(),
                Map.of("order", SECOND.multipliedBy(2)),
                SECOND.multipliedBy(2),
                SECOND.multipliedBy(14));

        Used used = after.since(before);

        assertThat(used.total()).isEqualTo(SECOND);
        assertThat(used.load()).isEqualTo(SECOND);
        assertThat(used.others()).isEqualTo(SECOND.multipliedBy(2));
        assertThat(used.cores(used.total())).isEqualTo(0.5);
    }

    @Test
    void a_process_that_was_restarted_counts_from_its_start() {
        var before = new ProcessorTime(0, Map.of("order", SECOND.multipliedBy(60)), SECOND, null);
        var after = new ProcessorTime(1, Map.of("order", SECOND, "order#2", SECOND), SECOND, null);

        assertThat(after.since(before).byProcess()).isEqualTo(Map.of("order", SECOND, "order#2", SECOND));
    }
}
