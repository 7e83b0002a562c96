package dev.paysaga.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What an owner does to a server, against a simulated Docker. After each step, the shop runs on a release that works and has its
 * orders, or the last message names the command that brings it back. {@code -Dpaysaga.sequences=N} runs more seeds.
 */
@EnabledOnOs(OS.LINUX)
@Tag("containers")
class ServerSequencesTest {

    private static final String BAD_LIMIT = "SAGA_OPS_APPROVALLIMITS_EUR=1,000.00";
    private static final List<String> SETTINGS = List.of(
            BAD_LIMIT, BAD_LIMIT, "A='unclosed", "PAYSAGA_DOMAIN=a b", "PAYSAGA_BACKUP_FOLDER=relative", "GOOD=1");
    private static final String DELETE = "down --volumes --domain a.example";
    private static final List<String> COMMANDS =
            List.of("up", "up", "down", DELETE, "upgrade", "upgrade", "upgrade", "backup", "restore");
    private static final List<String> SERVICES = List.of("order", "inventory", "account", "notification", "console");
    private static final Pattern ADVICE = Pattern.compile("\\./paysaga (\\w+)");
    private static final int KILLED = 137;

    private final StringBuilder history = new StringBuilder();

    @TempDir
    Path folder;

    @BeforeEach
    void install() throws Exception {
        shell("""
                mkdir -p bin engine/images engine/containers
                cp -R "$SOURCE"/{paysaga,Dockerfile,docker-compose.yml,deploy} .
                install "$SOURCE/cli/src/test/resources/simulated-docker.sh" bin/docker
                ln -s /bin/true bin/sleep && ln -s /bin/true bin/lscpu
                """);
        pull("first");
        assertThat(paysaga("install --domain a.example").code).as("%s", history).isZero();
        Files.writeString(engine("data"), "orders");
        paysaga("backup");
    }

    @Test
    void the_checkout_is_installed_only_on_request_and_if_it_works() throws Exception {
        pull("broken");
        assertThat(paysaga("up").code).isZero();
        assertRuns("first");

        edit(BAD_LIMIT);
        Result up = paysaga("up");
        assertThat(up.output).contains("The explanation of order", "with its previous settings");
        assertThat(up.code).isOne();
        assertThat(folder.resolve(".paysaga/server.env.failed")).content().contains(BAD_LIMIT);
        assertRuns("first");

        assertThat(paysaga("upgrade").output).contains("The explanation of account");
        paysaga(DELETE);
        assertThat(paysaga("restore").code).as("%s", history).isZero();
        assertRuns("first");

        edit("A='unclosed");
        assertThat(paysaga("backup").code).isZero();
        assertThat(paysaga("up").output).contains("unterminated");
        pull("second");
        assertThat(paysaga("upgrade").code).as("%s", history).isZero();
        assertRuns("second");

        pull("third");
        paysaga(DELETE);
        assertThat(paysaga("restore --build").code).as("%s", history).isZero();
        assertRuns("third");

        pull("on-a-new-server");
        shell("rm -r .paysaga engine/{data,images/*,containers/*} && echo passphrase | ./paysaga restore");
        assertRuns("on-a-new-server");
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Integer.getInteger("paysaga.sequences", 2));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void the_shop_runs_after_each_step_or_the_last_message_brings_it_back(int seed) throws Exception {
        var random = new SplittableRandom(seed);
        String release = "first";
        for (int step = 0; step < 8; step++) {
            if (random.nextBoolean()) {
                release = (random.nextBoolean() ? "broken-" : "good-") + step;
                pull(release);
            }
            if (random.nextInt(3) == 0) {
                edit(SETTINGS.get(random.nextInt(SETTINGS.size())));
            }
            String before = running();
            String command = COMMANDS.get(random.nextInt(COMMANDS.size()));

            Result result = perhapsRebooting(command, random);
            if (command.equals(DELETE) && random.nextBoolean()) {
                result = perhapsRebooting("restore", random);
            }
            if (running().isEmpty()) {
                // A reboot leaves no message.
                followAdvice(result.code == KILLED ? paysaga("status") : result);
            }

            boolean upgraded = command.equals("upgrade")
                    && (result.code == 0 || (result.code == KILLED && running().equals(release)));
            assertRuns(upgraded ? release : before);
        }
    }

    private Result perhapsRebooting(String command, SplittableRandom random) throws Exception {
        if (random.nextInt(3) == 0) {
            int calls = random.nextInt(command.equals("upgrade") ? 90 : 35);
            history.append("a reboot after ").append(calls).append(" calls\n");
            Files.writeString(engine("reboot-in"), Integer.toString(calls));
        }
        Result result = paysaga(command);
        Files.deleteIfExists(engine("reboot-in"));
        return result;
    }

    private void followAdvice(Result result) throws Exception {
        Matcher advice = ADVICE.matcher(result.output.lines().toList().getLast());
        assertThat(advice.find()).as("advice at the end of:%n%s", history).isTrue();
        paysaga(advice.group(1));
    }

    private void assertRuns(String release) throws IOException {
        assertThat(running()).as("%s", history).isEqualTo(release);
        assertThat(engine("data")).as("%s", history).hasContent("orders");
    }

    /** The release of all services' images and Compose files; empty if they differ, or the shop does not work. */
    private String running() throws IOException {
        String release = container("order").split(" ", -1)[0];
        boolean works = !container("caddy").isEmpty() && Files.notExists(engine("closed"));
        for (String service : SERVICES) {
            works &= container(service).equals(release + " " + release + " healthy");
        }
        return works ? release : "";
    }

    private String container(String name) throws IOException {
        Path file = engine("containers/" + name);
        return Files.exists(file) ? Files.readString(file).strip() : "";
    }

    private Path engine(String file) {
        return folder.resolve("engine").resolve(file);
    }

    private void pull(String release) throws IOException {
        history.append("git pull: ").append(release).append('\n');
        Files.writeString(folder.resolve("docker-compose.yml"), "# " + release + "\n", APPEND);
    }

    private void edit(String setting) throws IOException {
        history.append("server.env: ").append(setting).append('\n');
        Files.writeString(folder.resolve(".paysaga/server.env"), setting + "\n", APPEND);
    }

    private record Result(int code, String output) {}

    private Result paysaga(String arguments) throws Exception {
        Result result = shell("exec ./paysaga " + arguments);
        history.append("$ ./paysaga ").append(arguments).append('\n').append(result.output);
        return result;
    }

    /** In a process group of its own, which a simulated reboot kills. */
    private Result shell(String script) throws Exception {
        var builder = new ProcessBuilder("setsid", "bash", "-ec", script)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment()
                .putAll(Map.of(
                        "PATH",
                        folder.resolve("bin") + ":/usr/bin:/bin",
                        "ENGINE",
                        engine("").toString(),
                        "SOURCE",
                        Path.of("..").toAbsolutePath().toString(),
                        "PAYSAGA_HTTP_PORT",
                        "4",
                        "PAYSAGA_HTTPS_PORT",
                        "6"));
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Result(process.waitFor(), output);
    }
}
