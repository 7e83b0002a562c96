package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.compose.ComposeSystem;
import dev.paysaga.cli.processes.embedded.Stack;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code ./paysaga} with its own ports and folder, so that several stacks can run at the same time. */
final class CommandLine {

    /** Below the ports that operating systems assign to outgoing connections. */
    private static final int LOWEST_PORT = 20_000;

    private static final int HIGHEST_PORT = 30_000;

    /** Each port is assigned once: a port that is free now may belong to a stack that has yet to start. */
    private static final AtomicInteger NEXT_PORT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(LOWEST_PORT, HIGHEST_PORT));

    /** Twice what the longest chaos run takes on a loaded machine. */
    private static final int MINUTES = 30;

    static {
        // The tests stop servers on purpose, and Kafka's clients would log each lost connection.
        Logger.getLogger("").setLevel(Level.OFF);
    }

    private final Path state;
    private final Map<String, String> environment = new HashMap<>();
    private Path home = Repository.ROOT;
    private Path program = Repository.ROOT.resolve("paysaga");

    /** @param name of the folder under {@code target} that keeps data and logs */
    CommandLine(String name) {
        this.state = Path.of("target", name).toAbsolutePath();
        // Maven has built the jars; a second build in the same folders would disturb it.
        environment.put("PAYSAGA_BUILT", "yes");
        environment.put("PAYSAGA_STATE", state.toString());
        environment.put("PAYSAGA_GUEST_FILE", guest().toString());
        var variables = new ArrayList<String>();
        Ports.from(Map.of()).all().forEach(port -> variables.add(port.variable()));
        for (String service : List.of("ORDER", "INVENTORY", "ACCOUNT", "NOTIFICATION")) {
            variables.add("PAYSAGA_" + service + "_2_PORT");
            variables.add("PAYSAGA_" + service + "_2_MANAGEMENT_PORT");
        }
        int port;
        for (String variable : variables) {
            do {
                port = NEXT_PORT.getAndIncrement();
            } while (!isFree(port));
            environment.put(variable, Integer.toString(port));
        }
    }

    private CommandLine(CommandLine same, Path home) {
        this.state = same.state;
        this.home = home;
        this.program = home.resolve("paysaga");
        environment.putAll(same.environment);
    }

    private CommandLine(Path state) {
        this.state = state;
        environment.putAll(System.getenv());
        environment.put("PAYSAGA_BUILT", "yes");
    }

    /** The developer's own stack, with the ports and the folder of this process's environment. */
    static CommandLine ofEnvironment() {
        return new CommandLine(Repository.ROOT.resolve(System.getenv().getOrDefault("PAYSAGA_STATE", ".paysaga")));
    }

    /** The command of an earlier release, with the same ports and folder. */
    CommandLine of(Release release) throws IOException {
        return new CommandLine(this, release.checkout());
    }

    /**
     * The result of a command.
     *
     * @param output standard output and standard error together
     */
    record Result(int code, String output) {}

    /** Sets a variable for all later commands. */
    CommandLine with(String variable, String value) {
        environment.put(variable, value);
        return this;
    }

    /** Deletes the data of an earlier run, for a command that has no {@code --fresh}. */
    CommandLine fresh() {
        discard();
        Layout.delete(state);
        return this;
    }

    /** Shares unpacked programs and their class archives with other tests: only the first stack pays for creating them. */
    CommandLine sharingClasses() {
        try {
            Path shared = Files.createDirectories(state.resolveSibling("apps"));
            Path own = Files.createDirectories(state).resolve("apps");
            if (Files.notExists(own)) {
                Files.createSymbolicLink(own, shared);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return this;
    }

    /** Runs the command of the unpacked release instead, with a Java runtime that has no compiler. */
    CommandLine installed() {
        Path java = Path.of(System.getProperty("java.home"));
        Path runtime = state.resolveSibling("runtime");
        try (Stream<Path> releases = Files.list(Repository.ROOT.resolve("distribution/target/installation"))) {
            program = releases.findFirst().orElseThrow().resolve("bin/paysaga");
            Files.createDirectories(runtime.resolve("bin"));
            for (String file : List.of("bin/java", "release")) {
                Files.deleteIfExists(runtime.resolve(file));
                Files.createSymbolicLink(runtime.resolve(file), java.resolve(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        environment.remove("PAYSAGA_BUILT");
        environment.put("JAVA_HOME", runtime.toString());
        environment.put("PAYSAGA_JDK_PLACES", runtime.toString());
        return this;
    }

    /** The folder in which a process of the stack keeps its data. */
    Path log(String process) {
        return state.resolve("logs").resolve(process + ".log");
    }

    Path data(String process) {
        return state.resolve("data").resolve(process);
    }

    /** Replaces one data folder with a copy of another, with the same owner. */
    void copyData(String from, String to) {
        Layout.delete(data(to));
        Result copied = program("cp", "-a", data(from).toString(), data(to).toString());
        assertThat(copied.code()).as(copied.output()).isZero();
    }

    /** The settings for a service that runs beside this stack. */
    Path guest() {
        return state.resolve("guest.properties");
    }

    /** Runs a command and waits until it ends. */
    Result run(String... arguments) {
        return program(program.toString(), arguments);
    }

    /** Runs a command that must succeed, and returns its output. */
    String succeed(String... arguments) {
        Result result = run(arguments);
        assertThat(result.code()).as(result.output()).isZero();
        return result.output();
    }

    /** Starts a command that does not end by itself, and ends it after its first line. */
    String firstLine(String... arguments) {
        return secondLine(null, arguments);
    }

    /** The same for its second line, unless the action on the first one is null. */
    String secondLine(@Nullable Consumer<String> afterFirst, String... arguments) {
        var command = new ArrayList<String>();
        command.add(program.toString());
        command.addAll(List.of(arguments));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(Repository.ROOT.toFile()).redirectErrorStream(true);
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            try (var output = process.inputReader(StandardCharsets.UTF_8)) {
                if (afterFirst != null) {
                    afterFirst.accept(String.valueOf(output.readLine()));
                }
                return String.valueOf(output.readLine());
            } finally {
                process.descendants().forEach(ProcessHandle::destroy);
                process.destroy();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Runs {@code docker compose} on the repository's file, with these ports and this folder, and waits until it ends. */
    Result compose(String... arguments) {
        var command = new ArrayList<>(List.of(
                "compose",
                "--project-directory",
                Repository.ROOT.toString(),
                "--file",
                Repository.ROOT.resolve("docker-compose.yml").toString()));
        command.addAll(List.of(arguments));
        return program("docker", command.toArray(String[]::new));
    }

    /** Runs a program and waits until it ends. The exit code is 127 if it does not exist. */
    Result program(String program, String... arguments) {
        try {
            Path output = Files.createTempFile("paysaga-", ".out");
            Process process;
            try {
                process = start(output, program, arguments);
            } catch (IOException e) {
                return new Result(127, e.getMessage());
            }
            if (!process.waitFor(MINUTES, TimeUnit.MINUTES)) {
                process.destroyForcibly();
                throw new IllegalStateException(
                        program + List.of(arguments) + " did not end: " + Files.readString(output));
            }
            return new Result(process.exitValue(), Files.readString(output));
        } catch (IOException e) {
            throw new IllegalStateException("cannot run " + program, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    /** Starts a program in the repository's root, with its output in a file. */
    Process start(Path output, String program, String... arguments) throws IOException {
        var command = new ArrayList<String>();
        command.add(program);
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(Repository.ROOT.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        process.getOutputStream().close();
        return process;
    }

    /** The same stack, for direct calls. */
    Stack stack() {
        return new Stack(
                new Layout(home, state),
                Ports.from(environment),
                new PrintStream(System.out, true, StandardCharsets.UTF_8));
    }

    /** Ends the stack without the time that a graceful stop and class archives take. */
    void discard() {
        Stack stack = stack();
        // A killed PostgreSQL would leave its shared memory behind.
        stack.alive().stream().filter(name -> !name.contains("-db")).forEach(stack::kill);
        stack.down();
    }

    /** The same containers, for direct calls. */
    ComposeSystem containers() {
        return new ComposeSystem(
                new Layout(Repository.ROOT, state), Ports.from(environment), variable("COMPOSE_PROJECT_NAME"));
    }

    /** The value of a variable for the commands. */
    String variable(String name) {
        return environment.getOrDefault(name, "");
    }

    private static boolean isFree(int port) {
        try (var socket = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
