package dev.paysaga.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressLinesTest {

    private final List<String> lines = new ArrayList<>();
    private int second;
    private final ProgressLines progress = new ProgressLines(lines::add, () -> TimeUnit.SECONDS.toNanos(second));

    @Test
    void a_quick_command_prints_nothing() {
        runUntil(1);

        assertThat(lines).isEmpty();
    }

    @Test
    void lines_begin_every_two_seconds_and_slow_down_to_one_per_minute() {
        runUntil(600);
        assertThat(lines).startsWith("[0:02] step 2", "[0:04] step 4");

        lines.clear();
        runUntil(1_200);
        assertThat(lines).hasSize(10);
    }

    private void runUntil(int end) {
        while (second < end) {
            progress.accept("step " + ++second);
        }
    }
}
