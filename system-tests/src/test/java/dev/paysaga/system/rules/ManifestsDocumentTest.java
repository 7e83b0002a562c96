package dev.paysaga.system.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.paysaga.system.Repository;
import dev.paysaga.testtools.GeneratedDocument;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rendered Kubernetes overlays are generated from their sources, where {@code kubectl} is installed. */
@Tag("rules")
final class ManifestsDocumentTest {

    @ParameterizedTest
    @ValueSource(strings = {"local", "production"})
    void a_rendered_overlay_is_current(String overlay) throws Exception {
        assumeTrue(isInstalled("kubectl"), "kubectl is not installed: k8s/rendered is not compared with its sources");
        String path = "k8s/rendered/" + overlay + ".yaml";
        String committed = Files.readString(GeneratedDocument.locate(path));
        String rendered = render("k8s/overlays/" + overlay);

        // Versions of kubectl differ in the order of objects and in white space.
        GeneratedDocument.verify(path, isEquivalent(committed, rendered) ? committed : rendered);
    }

    static String render(String folder) throws Exception {
        Process kustomize = new ProcessBuilder("kubectl", "kustomize", folder)
                .directory(Repository.ROOT.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String rendered = new String(kustomize.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(kustomize.waitFor()).isZero();
        return rendered;
    }

    private static boolean isEquivalent(String one, String other) {
        return ManifestsTest.byName(ManifestsTest.objects(one))
                .equals(ManifestsTest.byName(ManifestsTest.objects(other)));
    }

    static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
}
