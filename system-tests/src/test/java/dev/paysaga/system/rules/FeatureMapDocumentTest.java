package dev.paysaga.system.rules;

import static java.util.Comparator.comparingInt;
import static java.util.stream.Collectors.joining;

import dev.paysaga.system.Repository;
import dev.paysaga.testtools.GeneratedDocument;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Draws the feature map. */
final class FeatureMapDocumentTest {

    private static final String PAGE = "docs/reference/feature-map.md";
    private static final String START = "<!-- generated: features -->\n";
    private static final String END = "<!-- end: features -->";

    @Test
    void the_page_shows_the_declared_features() throws IOException {
        String page = Files.readString(Repository.ROOT.resolve(PAGE));
        var text = new StringBuilder(page.substring(0, page.indexOf(START) + START.length()));
        FeatureMap.programs().forEach((module, map) -> text.append(section(module, map)));

        GeneratedDocument.verify(PAGE, text + "\n" + page.substring(page.indexOf(END)));
    }

    private static String section(String module, FeatureMap map) {
        List<String> usersFirst = map.features().keySet().stream()
                .sorted(comparingInt(name -> -map.reachableFrom(name).size()))
                .toList();
        boolean hasTables = map.features().values().stream()
                .anyMatch(feature -> !feature.owns().isEmpty());
        var text = new StringBuilder("\n### %s\n\n```mermaid\nflowchart LR\n".formatted(module));
        usersFirst.forEach(name -> text.append(arrows(name, map)));
        text.append("```\n\n| `%s.` | purpose |".formatted(map.rootPackage()));
        text.append(hasTables ? " tables |\n| --- | --- | --- |\n" : "\n| --- | --- |\n");
        String folder =
                "../../%s/src/main/java/%s".formatted(module, map.rootPackage().replace('.', '/'));
        for (String name : usersFirst) {
            Feature feature = map.features().get(name);
            text.append("| [%s](%s/%s) | %s |".formatted(name, folder, name, feature.summary()));
            text.append(
                    hasTables
                            ? feature.owns().stream().map(" `%s`"::formatted).collect(joining(",", "", " |\n"))
                            : "\n");
        }
        return text.toString();
    }

    /** Leaves out each arrow that a longer path implies. */
    private static String arrows(String name, FeatureMap map) {
        Set<String> uses = map.features().get(name).uses();
        String nearest = uses.stream()
                .filter(used -> uses.stream()
                        .noneMatch(other -> map.reachableFrom(other).contains(used)))
                .collect(joining(" & "));
        return "    " + name + (nearest.isEmpty() ? "" : " --> " + nearest) + "\n";
    }
}
