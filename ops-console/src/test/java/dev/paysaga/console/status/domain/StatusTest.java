package dev.paysaga.console.status.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusTest {

    private static final Instant NOW = Instant.parse("2026-01-10T12:00:00Z");

    /** Backups are hourly, and the last attempt has failed. Times are seconds before now. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # failing | timeout | free MiB | backup | problem
            ''        |         |          |        |
            ''        | 120     | 1024     | 7200   |
            account   |         |          |        | Not healthy: account.
            ''        | 119     |          |        | timed out
            ''        |         | 1023     |        | nearly full
            ''        |         |          | 7201   | overdue
            """)
    void each_cause_is_one_problem(
            String failing,
            @Nullable Integer timeout,
            @Nullable Long free,
            @Nullable Integer backup,
            @Nullable String problem) {
        var status = new Status(
                NOW,
                failing.isEmpty() ? List.of() : List.of(failing),
                timeout == null ? null : NOW.minusSeconds(timeout),
                free == null ? null : new DiskSpace(free << 20, 40L << 30),
                backup == null
                        ? null
                        : new BackupStatus(
                                NOW, Duration.ofHours(1), Instant.EPOCH, NOW.minusSeconds(backup), NOW, "?"));

        if (problem == null) {
            assertThat(status.problems()).isEmpty();
        } else {
            assertThat(status.problems()).singleElement().asString().contains(problem);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            # free GiB, total GiB, written off hours ago, opens, closes
            4,  40,  ,   true,  false
            5,  40,  ,   false, false
            6,  40,  ,   false, true
            19, 200, ,   true,  false
            21, 200, ,   false, true
            4,  40,  23, false, false
            4,  40,  24, true,  false
            """)
    void a_work_order_warns_before_the_disk_is_full(
            long free, long total, @Nullable Integer writtenOff, boolean opens, boolean closes) {
        var disk = new DiskSpace(free << 30, total << 30);

        assertThat(disk.needsWorkOrder(NOW, writtenOff == null ? null : NOW.minus(Duration.ofHours(writtenOff))))
                .isEqualTo(opens);
        assertThat(disk.isAmple()).isEqualTo(closes);
    }
}
