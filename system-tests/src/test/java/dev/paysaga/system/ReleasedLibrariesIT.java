package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.stack.processes.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creates a new service outside the checkout, with the released libraries only, and runs it. */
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

    @AfterAll
    static void down() {
        PAYSAGA.discard();
    }

    @Test
    void a_new_project_compiles_passes_its_tests_and_runs_beside_the_stack() throws Exception {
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
                .isDirectoryNotContaining("glob:**/{*-service,local-stack,simulation,system-tests}");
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

        Path own = folder.resolve("own-repository");
        Path settings = Files.writeString(folder.resolve("settings.xml"), settings(release));
        maven(
                own,
                "--settings",
                settings.toString(),
                "archetype:generate",
                "-DoutputDirectory=" + folder,
                "-DarchetypeGroupId=dev.paysaga",
                "-DarchetypeArtifactId=saga-service-archetype",
                "-DarchetypeVersion=" + Repository.version(),
                "-DgroupId=com.example",
                "-DartifactId=shipping",
                "-Dpackage=com.example.shipping");
        Path project = folder.resolve("shipping");
        String tests = maven(own, "--settings", settings.toString(), "--file", project.toString(), "verify");
        assertThat(tests).contains("ReactionsTest", "InterleavingsTest", "ShippingIT");

        assertThat(PAYSAGA.run("up", "--servers-only").code()).isZero();
        ProcessBuilder run = new ProcessBuilder(command(
                        own, "--settings", settings.toString(), "--file", project.toString(), "spring-boot:run"))
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("run.log").toFile());
        run.environment().put("JAVA_HOME", System.getProperty("java.home"));
        run.environment().put("PAYSAGA_GUEST_FILE", PAYSAGA.guest().toString());
        Process service = run.start();
        try {
            String token = PAYSAGA.run("token", "--merchant", "acme", "--scope", "shipments:write")
                    .output()
                    .strip();
            boolean created = Await.holds(Duration.ofMinutes(3), () -> createsShipment(token));
            assertThat(created).as(() -> read(folder.resolve("run.log"))).isTrue();
        } finally {
            service.descendants().forEach(ProcessHandle::destroy);
            service.destroy();
            service.waitFor();
        }
    }

    private static boolean createsShipment(String token) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:8090/v1/shipments"))
                .timeout(Duration.ofSeconds(10))
                .header("Authorization", "Bearer " + token)
                .header("Idempotency-Key", "first")
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(
                        "{\"orderId\": \"01900000-0000-7000-8000-000000000001\", \"address\": \"New Street 2\"}"))
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> answer = client.send(request, BodyHandlers.ofString());
            return answer.statusCode() == 200 && answer.body().contains("WAITS_FOR_PAYMENT");
        } catch (IOException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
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

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            return e.toString();
        }
    }
}
