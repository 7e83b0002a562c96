package dev.paysaga.cli.processes.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.processes.Layout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.AutoComplete;

class ClassArchiveTest {

    /** Any program in a jar: the JVM does not archive classes from folders. */
    private static final Path PROGRAM = Path.of(AutoComplete.class
            .getProtectionDomain()
            .getCodeSource()
            .getLocation()
            .getPath());

    @TempDir
    private Path state;

    private BuildFolder build;

    @BeforeEach
    void findBuild() {
        build = new BuildFolder(new Layout(state, state), "order", PROGRAM);
    }

    @Test
    void theJvmStartsWithWhatItHasArchived() throws Exception {
        ClassArchive archive = ClassArchive.of(build, "order");
        assertThat(archive.options(false)).isEmpty();

        assertThat(run(archive.options(true))).isZero();
        archive.keep();

        var required = new ArrayList<>(ClassArchive.of(build, "order#2").options(false));
        assertThat(required).hasSize(1);
        required.add("-Xshare:on");
        assertThat(run(required)).isZero();
    }

    @Test
    void theArchiveOfAKilledProcessIsNotUsed() throws IOException {
        ClassArchive archive = ClassArchive.of(build, "order");
        Path draft = Path.of(archive.options(true).getFirst().replaceFirst(".*=", ""));
        Files.writeString(draft, "incomplete");

        assertThat(archive.exists()).isFalse();
        assertThat(archive.options(false)).isEmpty();
    }

    @Test
    void onlyTheNewestOfTheOtherBuildsIsKept() throws IOException {
        for (String other : List.of("old", "older", "newest")) {
            Path folder = Files.createDirectories(build.path().resolveSibling(other));
            assertThat(folder.toFile().setLastModified(other.equals("newest") ? 2_000_000 : 1_000_000))
                    .isTrue();
        }

        build.deleteOthers();

        assertThat(build.path().resolveSibling("newest")).exists();
        assertThat(build.path().resolveSibling("old")).doesNotExist();
        assertThat(build.path().resolveSibling("older")).doesNotExist();
    }

    private static int run(List<String> options) throws IOException, InterruptedException {
        var command = new ArrayList<String>();
        command.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
        command.addAll(options);
        command.addAll(List.of("-cp", PROGRAM.toString(), AutoComplete.class.getName(), "--help"));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .waitFor();
    }
}
