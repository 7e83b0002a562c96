package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The class archives of the images. A failed training does not fail the build, so only this test notices one. */
@ExtendWith(DockerEngine.class)
@Tag("containers")
final class ClassArchiveImageIT {

    private static final String IMAGE = "paysaga-test-archive/";
    private static final List<String> SERVICES = List.of("order", "inventory", "account", "notification", "console");
    private static final CommandLine SHELL = new CommandLine("class-archive");

    @BeforeAll
    static void build() {
        for (String service : SERVICES) {
            CommandLine.Result built = SHELL.program(
                    "docker",
                    "build",
                    "--build-arg",
                    "SERVICE=" + service,
                    "--tag",
                    IMAGE + service,
                    Repository.ROOT.toString());
            assertThat(built.code()).as(built.output()).isZero();
        }
    }

    @AfterAll
    static void remove() {
        SERVICES.forEach(service -> SHELL.program("docker", "image", "rm", IMAGE + service));
    }

    /** The JVM never recompiles a method of level 1, and takes that level from a training that had only the first compiler. */
    @Test
    void the_training_keeps_no_method_from_the_optimizing_compiler() {
        String output = SHELL.program(
                        "docker",
                        "run",
                        "--rm",
                        "--network=none",
                        "--env=JDK_JAVA_OPTIONS=-XX:+PrintCompilation",
                        IMAGE + "order",
                        "--spring.config.location=absent.yml")
                .output();

        assertThat(output.lines().filter(line -> line.contains(" java.util.HashMap::putVal ")))
                .isNotEmpty()
                .noneMatch(line -> line.matches(".* 1 +java.*"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            order        | --read-only                                                  | shared objects file
            inventory    | --read-only                                                  | shared objects file
            account      | --memory=448m                                                | shared objects file
            notification | --user=12345                                                 | shared objects file
            console      | --env=JDK_JAVA_OPTIONS=-XX:TieredStopAtLevel=1               | shared objects file
            order        | --env=JDK_JAVA_OPTIONS=-Xshare:off                           | file:/app/lib/
            order        | --env=JAVA_TOOL_OPTIONS=-XX:SharedArchiveFile=/tmp/own.jsa   | file:/app/lib/
            order        | --env=JDK_JAVA_OPTIONS=-XX:AOTCache=/tmp/own.aot             | file:/app/lib/
            order        | --env=JDK_JAVA_OPTIONS=-XX:-UseCompressedOops                | file:/app/lib/
            order        | --volume=/dev/null:/app/archive/classes                      | file:/app/lib/
            order        | --tmpfs=/app/archive                                         | file:/app/lib/
            """)
    void a_service_uses_its_archive_if_it_fits_and_else_starts_without_it(
            String service, String option, String source) {
        // The missing file ends the start before it needs a database.
        String output = SHELL.program(
                        "docker",
                        "run",
                        "--rm",
                        "--network=none",
                        "--env=_JAVA_OPTIONS=-Xlog:class+load",
                        option,
                        IMAGE + service,
                        "--spring.config.location=absent.yml")
                .output();

        assertThat(output.lines().filter(line -> line.contains("boot.SpringApplication source: ")))
                .singleElement()
                .asString()
                .contains(source);
        assertThat(output.lines().filter(line -> !line.contains(" source: ")))
                .anyMatch(line -> line.contains("absent.yml"));
    }
}
