package dev.paysaga.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.processes.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** {@code docker compose up} in the foreground, and what it has printed. It ends with {@code docker compose down}. */
final class ComposeTerminal {

    /** Includes a first build with its downloads. */
    private static final Duration START = Duration.ofMinutes(30);

    private static final String CONTAINER_LINE = "[a-z-]+-\\d+ +\\| .*";

    private final Path output;
    private final Process up;

    ComposeTerminal(CommandLine paysaga, Path output) throws IOException {
        this.output = output;
        this.up = paysaga.start(output, "docker", "compose", "--ansi", "never", "up", "--quiet-pull");
    }

    /** Waits for the last line of the start, and returns the containers' lines up to there. */
    List<String> awaitStart() {
        String last = "# nothing was lost";
        await(last, START);
        List<String> lines =
                text().lines().filter(line -> line.matches(CONTAINER_LINE)).toList();
        int count = (int) lines.stream().takeWhile(line -> !line.contains(last)).count();
        return lines.subList(0, count + 1);
    }

    void await(String text, Duration atMost) {
        Await.holds(atMost, Duration.ofMillis(500), () -> !up.isAlive() || text().contains(text));
        assertThat(text()).contains(text);
    }

    String text() {
        try {
            // The last character may be incomplete.
            return new String(Files.readAllBytes(output), UTF_8).replace("\u001b[2K", "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
