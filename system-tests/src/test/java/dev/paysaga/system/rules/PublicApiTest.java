package dev.paysaga.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.system.Release;
import dev.paysaga.system.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Each name in the lists of the last release still exists. Those lists include the names of all earlier releases, and are never edited.
 * A new release replaces them with the files that this test writes to {@code target/public-api}.
 *
 * <p>{@link PublicApiIT} finds the incompatible changes that keep a name, such as a class made final.
 */
@Tag("rules")
final class PublicApiTest {

    @Test
    void released_types_and_members_still_exist() throws IOException {
        compare(".txt", PublicApi.ofThisBuild().lines());
    }

    @Test
    void released_commands_and_flags_still_exist() throws IOException {
        compare("-commands.txt", PublicNames.commands());
    }

    @Test
    void released_properties_and_environment_variables_still_exist() throws IOException {
        compare("-properties.txt", PublicNames.properties());
    }

    @Test
    void released_metrics_and_their_tags_still_exist() throws IOException {
        compare("-metrics.txt", PublicNames.metrics());
    }

    private static void compare(String suffix, SortedSet<String> current) throws IOException {
        Path output = Files.createDirectories(Path.of("target/public-api"));
        Files.write(output.resolve(Repository.version() + suffix), current);
        Path list =
                Path.of("src/test/resources/public-api", Release.all().getLast().version() + suffix);
        List<String> released = Files.readAllLines(list);

        assertThat(released).isNotEmpty();
        assertThat(released.stream().filter(line -> !current.contains(line)))
                .as("Missing lines of %s. Keep each released name, and deprecate it if it has a successor", list)
                .isEmpty();
    }
}
