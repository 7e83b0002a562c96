package dev.paysaga.console.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class StackCommandTest {

    @Test
    void a_command_that_hangs_is_ended_with_its_descendants(@TempDir Path folder) throws Exception {
        Path pids = folder.resolve("pids");

        assertThat(StackCommand.start(
                                Duration.ofSeconds(2),
                                "sh",
                                "-c",
                                "sleep 90 & echo $$ $! > \"$0\"; wait",
                                pids.toString())
                        .get())
                .contains("did not finish within 2 s");
        for (String pid : Files.readString(pids).strip().split(" ", -1)) {
            // A zombie has no command.
            await().until(() -> ProcessHandle.of(Long.parseLong(pid))
                    .flatMap(process -> process.info().command())
                    .isEmpty());
        }
    }

    @Test
    void only_a_command_that_fails_reports_its_output() throws Exception {
        assertThat(StackCommand.start(Duration.ofMinutes(1), "sh", "-c", "echo fine")
                        .get())
                .isEmpty();
        assertThat(StackCommand.start(Duration.ofMinutes(1), "sh", "-c", "echo broken >&2; exit 1")
                        .get())
                .isEqualTo("broken");
    }
}
