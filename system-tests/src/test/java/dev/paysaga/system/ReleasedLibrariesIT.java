package dev.paysaga.system;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringBootVersion;

/**
 * Follows docs/starter/add-a-service.md outside the checkout, with the published libraries only. The last release's applications must
 * work with them, too.
 */
@Tag("starter")
class ReleasedLibrariesIT {

    /** The published modules. The parent POM is one of them, because it defines the versions. */
    private static final String PUBLISHED = String.join(
            ",",
            ".",
            "shared-events/registry-client",
            "shared-events/wire",
            "shared-events",
            "saga-starter/core",
            "saga-starter/messaging",
            "saga-starter/idempotency",
            "saga-starter/tracing",
            "saga-starter",
            "saga-starter/testkit",
            "saga-starter/bom",
            "saga-starter/archetype",
            "simulation/explorer");

    private static final Path LOCAL_REPOSITORY = Path.of(System.getProperty("maven.repo.local"));
    private static final CommandLine PAYSAGA = new CommandLine("released")
            .with("JAVA_HOME", System.getProperty("java.home"))
            .with("MAVEN_OPTS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");

    @TempDir
    static Path folder;

    @BeforeAll
    static void a_new_project_compiles_and_passes_its_tests() throws Exception {
        Path release = folder.resolve("release");
        Path sources = folder.resolve("sources");
        Repository.copySources(sources);
        Path outdated = Files.createFile(
                Files.createDirectories(sources.resolve("saga-starter/target")).resolve("saga-starter-0.1.0.jar"));
        maven(
                LOCAL_REPOSITORY,
                "--file",
                sources.toString(),
                "-Prelease",
                "deploy",
                "-Dquick",
                "-pl",
                PUBLISHED,
                "-DaltDeploymentRepository=release::" + release.toUri());
        assertThat(release.resolve("dev/paysaga"))
                .isDirectoryNotContaining("glob:**/{*-service,cli,simulation,system-tests}");
        assertThat(release.resolve("dev/paysaga/saga-starter/" + Repository.version()))
                .isDirectoryContaining("glob:**-sources.jar")
                .isDirectoryContaining("glob:**-javadoc.jar")
                .isDirectoryContaining("glob:**-cyclonedx.json");
        assertThat(outdated).as("a jar that the build of another version left").doesNotExist();
        try (Stream<Path> files = Files.walk(release)) {
            assertThat(files.filter(file -> file.toString().endsWith(".pom")))
                    .hasSameSizeAs(PUBLISHED.split(","))
                    .allSatisfy(pom -> assertThat(pom).content().doesNotContain("${revision}"));
        }

        Files.writeString(folder.resolve("settings.xml"), settings(release));
        assertThat(guide(PAYSAGA).follow("Generate")).contains("ShippingIT");
    }

    @Test
    void beside_the_local_stack_an_order_that_cannot_be_shipped_is_refunded_once() throws IOException {
        PAYSAGA.stack().clear();
        try (var guide = guide(PAYSAGA)) {
            PAYSAGA.succeed("up", "--no-archiving");
            guide.follow("Start it");
            guide.awaitService(PAYSAGA.stack());
            guide.follow("Ship an order");
            guide.follow("Kill it");
            guide.assertRefundedOnce(PAYSAGA.stack());
        } finally {
            PAYSAGA.discard();
        }
    }

    @Test
    void the_bookshop_of_the_last_release_passes_its_tests_after_the_upgrade_steps() throws IOException {
        Path released = Release.last().extractTo(folder.resolve("released-bookshop"));
        // The bookshop takes the version of the libraries from its parent.
        Files.copy(Repository.ROOT.resolve("pom.xml"), released.resolve("pom.xml"), REPLACE_EXISTING);
        // The application itself needs no step. Some tests relied on the former default, or set the removed
        // explicit-saves.
        Path tests = released.resolve("examples/bookshop/after/src/test/java/dev/example/bookshop");
        for (String test : List.of("IdempotentPurchaseIT", "TransactionManagerIT")) {
            replace(tests.resolve(test + ".java"), "(idempotency.transactions\", )\"\"", "$1\"request\"");
        }
        for (String test : List.of("RequestTransactionIT", "TransactionManagerIT")) {
            replace(tests.resolve(test + ".java"), ".*properties.put.*explicit-saves.*", "");
        }
        String disabled = "@org.junit.jupiter.api.Disabled(\"tests explicit-saves\") $0";
        replace(tests.resolve("ExplicitSavesIT.java"), "final class ExplicitSavesIT", disabled);
        replace(tests.resolve("TransactionManagerIT.java"), "void a_subclass_stops_the_start", disabled);

        String output = asUser("--file", released + "/examples/bookshop/after", "verify", "-Dsuite=starter");

        assertThat(output)
                .containsPattern("Building Example: the bookshop .* " + Repository.version())
                .containsPattern(passed("SaleEventsTest"))
                .containsPattern(passed("KilledInMidFlowIT"));
    }

    @Test
    void a_service_from_the_archetype_of_the_last_release_passes_its_tests_unchanged() throws IOException {
        Release last = Release.last();
        Path released = last.extractTo(folder.resolve("released-archetype"));
        asUser("--file", released.toString(), "install", "-Dquick", "-pl", ".,saga-starter/archetype");
        asUser(
                "-N",
                "archetype:generate",
                "-DarchetypeGroupId=dev.paysaga",
                "-DarchetypeArtifactId=saga-service-archetype",
                "-DarchetypeVersion=" + last.version(),
                "-DgroupId=com.example",
                "-DartifactId=released-shipping",
                "-Dpackage=com.example.shipping",
                "-DoutputDirectory=" + folder);
        Path pom = folder.resolve("released-shipping/pom.xml");
        String version = "<paysaga.version>";
        assertThat(pom).content().containsOnlyOnce(version + last.version());
        Files.writeString(pom, Files.readString(pom).replace(version + last.version(), version + Repository.version()));

        assertThat(asUser("--file", pom.toString(), "verify")).containsPattern(passed("ShippingIT"));
    }

    @Test
    void a_copy_of_the_trips_example_passes_its_saga_test_with_the_parent_of_the_guide() throws IOException {
        Path copy = Files.move(folder.resolve("sources/examples/trips"), folder.resolve("my-saga"));
        String parent = Files.readString(Repository.ROOT.resolve("docs/starter/starter.md"))
                .split("```xml")[1]
                .split("```")[0];
        assertThat(parent).contains("<version>" + SpringBootVersion.getVersion() + "</version>");
        replace(copy.resolve("pom.xml"), "(?s)<parent>.*</parent>", parent);

        assertThat(asUser("--file", copy.toString(), "verify", "-Dit.test=TripSagaIT"))
                .containsPattern(passed("TripSagaIT"));
    }

    @Nested
    @ExtendWith(DockerEngine.class)
    class OnCompose {

        @Test
        void an_order_that_cannot_be_shipped_is_refunded_once() throws IOException {
            var paysaga = new CommandLine("released-compose")
                    .with("COMPOSE_PROJECT_NAME", "paysaga-guide")
                    .with("PAYSAGA_PROJECT", "paysaga-guide");
            paysaga.compose("down", "--volumes");
            try (var guide = guide(paysaga)) {
                guide.follow("In containers");
                guide.assertRefundedOnce(paysaga.containers());
            } finally {
                paysaga.program(
                        "docker",
                        "compose",
                        "-p",
                        ServiceGuide.PROJECT,
                        "-f",
                        folder + "/shipping/compose.yaml",
                        "down",
                        "--volumes");
                paysaga.compose("down", "--volumes");
            }
        }
    }

    private static void replace(Path file, String pattern, String replacement) throws IOException {
        assertThat(Files.readString(file)).containsPattern(pattern);
        Files.writeString(file, Files.readString(file).replaceAll(pattern, replacement));
    }

    private static ServiceGuide guide(CommandLine paysaga) {
        return new ServiceGuide(
                paysaga,
                folder,
                String.join(" ", command(folder.resolve("own-repository"), "--settings", folder + "/settings.xml")));
    }

    /** Paysaga's libraries come from the release only, all others from the local repository of this build, without the network. */
    private static String settings(Path release) {
        return """
                <settings>
                  <profiles>
                    <profile>
                      <id>released</id>
                      <repositories>
                        <repository><id>archetype</id><url>%1$s</url></repository>
                        <repository><id>known</id><url>%2$s</url></repository>
                      </repositories>
                      <pluginRepositories>
                        <pluginRepository><id>known</id><url>%2$s</url></pluginRepository>
                      </pluginRepositories>
                    </profile>
                  </profiles>
                  <activeProfiles><activeProfile>released</activeProfile></activeProfiles>
                </settings>
                """.formatted(release.toUri(), LOCAL_REPOSITORY.toUri());
    }

    /** Maven's line about a test class that ran completely. */
    private static String passed(String testClass) {
        return "Tests run: [1-9]\\d*, Failures: 0, Errors: 0, Skipped: 0, .*\\." + testClass;
    }

    /** Runs Maven with the {@link #settings} and the local repository of a user. */
    private static String asUser(String... arguments) {
        return maven(
                folder.resolve("own-repository"),
                Stream.concat(Stream.of("--settings", folder + "/settings.xml"), Stream.of(arguments))
                        .toArray(String[]::new));
    }

    private static String maven(Path repository, String... arguments) {
        List<String> command = command(repository, arguments);
        CommandLine.Result result = PAYSAGA.program(
                command.getFirst(), command.subList(1, command.size()).toArray(String[]::new));
        assertThat(result.code()).as(result.output()).isZero();
        return result.output();
    }

    private static List<String> command(Path repository, String... arguments) {
        var command = new ArrayList<>(List.of("mvn", "-B", "-Dstyle.color=never", "-Dmaven.repo.local=" + repository));
        command.addAll(List.of(arguments));
        return command;
    }
}
