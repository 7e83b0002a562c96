package dev.paysaga.cli.processes.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TuningTest {

    @Test
    void the_optimizing_compiler_is_used_until_the_stack_stops_and_later_options_win(@TempDir Path state)
            throws IOException {
        var layout = new Layout(state, state);
        var stack = new Stack(layout, Ports.from(Map.of()), System.out);

        stack.tune();

        List<String> command = new JavaCommand(layout, "order", 176)
                .add(new Tuning(layout).options())
                .add("-Xmx64m", "-XX:+PrintCommandLineFlags", "--version")
                .in(state, Map.of())
                .words();
        assertThat(new String(
                        new ProcessBuilder(command).start().getInputStream().readAllBytes(), UTF_8))
                .contains("TieredStopAtLevel=4", "InitialHeapSize=67108864", "MaxHeapSize=67108864");

        stack.down();

        assertThat(new Tuning(layout).options()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"image/start", "server/docker-compose.tuned.yml"})
    void the_compiler_has_the_options_of_a_server(String file) {
        assertThat(Path.of("../deploy", file)).content().contains(Tuning.COMPILER);
    }
}
