package dev.paysaga.chaos.bench;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Program;
import dev.paysaga.cli.processes.StackFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.zeroturnaround.exec.ProcessExecutor;
import org.zeroturnaround.exec.StartedProcess;
import org.zeroturnaround.exec.stream.PumpStreamHandler;

/** A process that a benchmark needs beside the stack. It ends when its input is closed. */
final class CommandProcess implements AutoCloseable {

    private final String name;
    private final Duration limit;
    private final StartedProcess process;
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    /** @param limit after this time the process is ended, with its descendants */
    CommandProcess(Duration limit, String name, ProcessExecutor program) {
        this.name = name;
        this.limit = limit;
        process = Program.start(program.streams(new PumpStreamHandler(output) {
            @Override
            public void setProcessInputStream(OutputStream input) {
                // The library would close it at once.
            }
        }));
        CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS)
                .execute(this::close);
    }

    /** A subcommand of {@code ./paysaga bench}, with both compilers. */
    static CommandProcess bench(Duration limit, String subcommand) {
        Layout layout = Layout.here();
        var command = List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Xmx512m",
                "-XX:+UseSerialGC",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dpaysaga.home=" + layout.home(),
                "-Dpaysaga.state=" + layout.state(),
                "-Dpaysaga.command=" + System.getProperty("paysaga.command", "./paysaga"),
                "-cp",
                System.getProperty("java.class.path"),
                "dev.paysaga.cli.Main",
                "bench",
                subcommand);
        return new CommandProcess(limit, "bench " + subcommand, new ProcessExecutor(command));
    }

    ProcessHandle handle() {
        return process.getProcess().toHandle();
    }

    /**
     * Waits for a line of the output.
     *
     * @throws StackFailure if the process ends without it, with everything that it has printed
     */
    Matcher await(Pattern line) {
        Await.holds(limit, () -> process.getFuture().isDone() || find(line).isPresent());
        return find(line).orElseThrow(() -> failure("ended early"));
    }

    /** Ignores a last line that is still incomplete. */
    private Optional<Matcher> find(Pattern line) {
        String text = output.toString(StandardCharsets.UTF_8);
        return text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(line::matcher)
                .filter(Matcher::matches)
                .findFirst();
    }

    /** Closes the input of the process, and waits until it has ended. */
    void end() {
        try {
            process.getProcess().getOutputStream().close();
        } catch (IOException e) {
            throw new StackFailure("Cannot end " + name + ": " + e.getMessage(), e);
        }
        if (!Await.holds(limit, process.getFuture()::isDone)
                || process.getProcess().exitValue() != 0) {
            throw failure("failed");
        }
    }

    private StackFailure failure(String what) {
        return new StackFailure(
                name + " " + what + ":" + System.lineSeparator() + output.toString(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        Program.kill(process);
    }
}
