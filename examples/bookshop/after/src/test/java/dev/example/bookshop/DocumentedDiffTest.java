package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The diff in docs/starter/starter.md is the whole difference between the two applications. */
@Tag("starter")
final class DocumentedDiffTest {
    /** Hunks by file name. */
    private final Map<String, String> diff = new HashMap<>();

    DocumentedDiffTest() throws IOException {
        String block = Files.readString(Path.of("../../../docs/starter/starter.md"))
                .split("```diff")[1]
                .split("```")[0];
        Stream.of(block.split("(?m)^--- "))
                .skip(1)
                .map(file -> file.split("\n", 2))
                .forEach(file -> diff.put(file[0], file[1]));
    }

    @Test
    void applying_it_to_the_earlier_sources_gives_the_later_ones() throws IOException {
        Map<String, String> sources = files("../before/src/main");
        diff.forEach((file, hunks) -> {
            for (String hunk : hunks.split("(?m)^@@\n")) {
                assertThat(sources.get(file)).containsOnlyOnce(without("+", hunk));
                sources.put(file, sources.get(file).replace(without("+", hunk), without("-", hunk)));
            }
        });

        assertThat(sources).isEqualTo(files("src/main"));
    }

    @Test
    void it_adds_or_changes_at_most_ten_lines_of_java_and_three_of_configuration() {
        assertThat(added(file -> file.endsWith(".java"))).hasSizeBetween(1, 10);
        assertThat(added(file -> !file.endsWith(".java"))).hasSizeBetween(1, 3);
    }

    @Test
    void the_earlier_tests_are_unchanged() throws IOException {
        assertThat(files("src/test")).containsAllEntriesOf(files("../before/src/test"));
    }

    /** Imports count, empty lines do not. */
    private Stream<String> added(Predicate<String> files) {
        return diff.keySet().stream()
                .filter(files)
                .flatMap(file -> diff.get(file).lines())
                .filter(line -> line.matches("\\+.+"));
    }

    private static String without(String sign, String hunk) {
        return hunk.lines()
                .filter(line -> !line.startsWith(sign))
                .map(line -> line.replaceFirst(".", "") + "\n")
                .collect(Collectors.joining());
    }

    private static Map<String, String> files(String folder) throws IOException {
        var files = new TreeMap<String, String>();
        try (Stream<Path> paths = Files.walk(Path.of(folder))) {
            for (Path file : paths.filter(Files::isRegularFile).toList()) {
                files.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return files;
    }
}
