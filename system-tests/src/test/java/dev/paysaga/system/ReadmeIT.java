package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The quick commands of {@link Readme} work as printed, and the sample order is paid. The slow ones have their own tests. */
@OnSharedStack
class ReadmeIT {
    private static final Set<String> SLOW =
            Set.of("demo", "up", "down", "kill", "start", "restart", "lag", "failover", "bench", "chaos", "traffic");

    static List<List<String>> commands() throws IOException {
        List<List<String>> quick = Readme.commands().stream()
                .filter(command -> !SLOW.contains(command.getFirst()))
                .toList();
        assertThat(quick).as("the sample order").anyMatch(command -> command.contains("publish"));
        assertThat(quick).as("docs/operate/commands.md").anyMatch(command -> command.contains("hooks"));
        return quick;
    }

    @ParameterizedTest
    @MethodSource("commands")
    void a_command_works_as_printed(List<String> command) {
        Readme.check(SharedStack.PAYSAGA, command);
    }
}
