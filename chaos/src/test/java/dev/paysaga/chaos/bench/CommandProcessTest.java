package dev.paysaga.chaos.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.zeroturnaround.exec.ProcessExecutor;

@Timeout(60)
final class CommandProcessTest {

    private static final Pattern READY = Pattern.compile("ready (\\d+)");

    @Test
    void a_process_runs_until_its_input_is_closed() {
        try (var process = start(Duration.ofMinutes(1), "echo ready 80; cat; echo closed; exit 1")) {
            assertThat(process.await(READY).group(1)).isEqualTo("80");
            assertThat(process.handle().isAlive()).isTrue();
            assertThatThrownBy(process::end).hasMessageContainingAll("it failed", "closed");
        }
    }

    @Test
    void a_process_that_hangs_is_ended_with_its_descendants() {
        try (var process = start(Duration.ofSeconds(2), "sleep 90 & echo ready $!; wait")) {
            long child = Long.parseLong(process.await(READY).group(1));

            assertThatThrownBy(process::end).hasMessageStartingWith("it failed");
            // A zombie has no command.
            await().until(() -> ProcessHandle.of(child)
                    .flatMap(found -> found.info().command())
                    .isEmpty());
        }
    }

    private static CommandProcess start(Duration limit, String script) {
        return new CommandProcess(limit, "it", new ProcessExecutor("sh", "-c", script));
    }
}
