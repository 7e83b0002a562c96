package dev.paysaga.console.status.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackupStatusTest {

    private static final Instant NOW = Instant.parse("2026-01-10T12:00:00Z");

    /** Backups are hourly. The numbers are minutes before now. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case                             | expected | succeeded | failed | started | written off | healthy | opens
            recent success                     | 9000     | 120       |        | 9000    |             | true    | false
            overdue                            | 9000     | 121       |        | 9000    |             | false   | true
            overdue, scheduler keeps starting  | 1        | 121       |        | 9000    |             | false   | true
            first backup is running            | 120      |           |        | 9000    |             | false   | false
            first backup never ended           | 121      |           |        | 9000    |             | false   | true
            last attempt failed                | 9000     | 61        | 1      | 9000    |             | false   | true
            just switched on                   | 9000     | 900       |        | 10      |             | false   | false
            no backup since the start          | 9000     | 900       |        | 11      |             | false   | true
            restored with an old failure       | 9000     | 900       | 800    | 5       |             | false   | false
            failed after the start             | 9000     | 900       | 1      | 5       |             | false   | true
            written off today                  | 9000     | 2000      | 1      | 9000    | 1439        | false   | false
            written off, never succeeded       | 9000     |           | 1      | 9000    | 1439        | false   | false
            written off a day ago              | 9000     | 2000      | 1      | 9000    | 1440        | false   | true
            written off before the last success| 9000     | 61        | 1      | 9000    | 90          | false   | true
            """)
    void a_work_order_opens_for_a_failed_or_overdue_backup(
            String name,
            int expected,
            @Nullable Integer succeeded,
            @Nullable Integer failed,
            int started,
            @Nullable Integer writtenOff,
            boolean healthy,
            boolean opens) {
        var status = new BackupStatus(NOW, Duration.ofHours(1), ago(expected), ago(succeeded), ago(failed), null);

        assertThat(status.isHealthy()).isEqualTo(healthy);
        assertThat(status.needsWorkOrder(ago(started), ago(writtenOff))).isEqualTo(opens);
    }

    @Test
    void the_detail_has_a_short_cause_without_a_password() {
        String error = "cannot open\nrest:https://me:hunter2@store.example/ " + "x".repeat(100_000);

        assertThat(new BackupStatus(NOW, Duration.ofHours(1), NOW, ago(60), NOW, error).detail())
                .contains("cannot open rest:https://store.example/", "from 2026-01-10T11:00:00Z")
                .hasSizeLessThan(1000);
    }

    private static @Nullable Instant ago(@Nullable Integer minutes) {
        return minutes == null ? null : NOW.minus(Duration.ofMinutes(minutes));
    }
}
