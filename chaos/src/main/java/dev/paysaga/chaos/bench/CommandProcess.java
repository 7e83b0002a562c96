package dev.paysaga.chaos.bench;

import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.StackFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A process that a benchmark needs beside the stack. It ends when its input is closed. */
final class CommandProcess implements AutoCloseable {

    private final String name;
    private final Process process;
    private final BufferedReader output;
    private final StringBuilder text = new StringBuilder();

    /** @param limit after this time the process is ended */
    CommandProcess(Duration limit, String name, ProcessBuilder program) {
        this.name = name;
        try {
            process = program.redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new StackFailure("Cannot start " + name + ": " + e.getMessage(), e);
        }
        output = process.inputReader(StandardCharsets.UTF_8);
        CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS)
                .execute(process::destroyForcibly);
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
        return new CommandProcess(limit, "bench " + subcommand, new ProcessBuilder(command));
    }

    /** Keeps reading, so that a full pipe cannot block the process. */
    void discardOutput() {
        Thread.ofPlatform().daemon().start(() -> {
            try {
                output.transferTo(Writer.nullWriter());
            } catch (IOException ended) {
                // closed with the process
            }
        });
    }

    ProcessHandle handle() {
        return process.toHandle();
    }

    /**
     * Waits for a line of the output.
     *
     * @throws StackFailure if the process ends without it, with everything that it has printed
     */
    Matcher await(Pattern line) {
        try {
            for (String next = output.readLine(); next != null; next = output.readLine()) {
                text.append(next).append(System.lineSeparator());
                Matcher matcher = line.matcher(next);
                if (matcher.matches()) {
                    return matcher;
                }
            }
        } catch (IOException e) {
            text.append(e.getMessage());
        }
        throw new StackFailure(name + " ended early:" + System.lineSeparator() + text);
    }

    /** Closes the input of the process, and waits until it has ended. */
    void end() {
        try {
            process.getOutputStream().close();
            output.lines().forEach(next -> text.append(next).append(System.lineSeparator()));
            if (process.waitFor() != 0) {
                throw new StackFailure(name + " failed:" + System.lineSeparator() + text);
            }
        } catch (IOException e) {
            throw new StackFailure("Cannot end " + name + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StackFailure("Interrupted.", e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
