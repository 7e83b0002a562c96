package dev.paysaga.system.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.system.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The quick tier stays a short list: a tag alone does not admit a test. */
final class QuickTierTest {

    private static final Pattern SMOKE = Pattern.compile("(?m)^ *@Tag\\(\"smoke\"\\)");
    private static final Pattern LISTED = Pattern.compile("(?m)^\\| `(\\w+(?:IT|Test))` \\|");

    @Test
    void the_classes_with_smoke_tests_are_those_that_the_manual_lists() throws IOException {
        var tagged = new ArrayList<String>();
        for (Path source : Repository.sources("**/src/test/java/**.java")) {
            if (SMOKE.matcher(Files.readString(source)).find()) {
                tagged.add(source.getFileName().toString().replace(".java", ""));
            }
        }
        List<String> listed = LISTED.matcher(Files.readString(Repository.ROOT.resolve("docs/development.md")))
                .results()
                .map(row -> row.group(1))
                .toList();

        assertThat(tagged)
                .as("classes with the tag smoke, which docs/development.md must list under \"The quick tier\"")
                .isNotEmpty()
                .containsExactlyInAnyOrderElementsOf(listed);
    }
}
