package dev.paysaga.cli.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.zeroturnaround.exec.ProcessExecutor;

@Timeout(60)
final class ProgramTest {

    @Test
    void a_program_that_hangs_with_its_output_open_is_ended_with_its_descendants(@TempDir Path folder)
            throws Exception {
        var hanging = new ProcessExecutor("sh", "-c", "sleep 90 & echo $$ $! > pids; wait").directory(folder.toFile());

        Program result = Program.run(hanging, Duration.ofSeconds(2));

        assertThatThrownBy(() -> result.orFail("It failed")).hasMessageContaining("no result after 2 s");
        for (String pid : Files.readString(folder.resolve("pids")).strip().split(" ", -1)) {
            // A zombie has no command.
            await().until(() -> ProcessHandle.of(Long.parseLong(pid))
                    .flatMap(process -> process.info().command())
                    .isEmpty());
        }
    }

    @Test
    void a_program_gets_its_environment_and_no_input() {
        assertThat(Program.run(List.of("sh", "-c", "cat; echo $WORD; echo no >&2; exit 3"), Map.of("WORD", "yes")))
                .isEqualTo(new Program("sh", 3, "yes\n", "no\n"));
    }

    @Test
    void a_missing_program_is_named_without_its_environment() {
        assertThatThrownBy(() -> Program.run(List.of("/missing/restic"), Map.of("PASSWORD", "hidden")))
                .hasMessageStartingWith("Cannot run /missing/restic.")
                .hasMessageNotContaining("hidden")
                .hasNoCause();
    }
}
