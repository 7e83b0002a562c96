package dev.paysaga.cli.backup;

import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The result of restic or a PostgreSQL tool. Secrets are passed in the environment, so they are in no message. */
record Program(String name, int exitCode, String output, String errors) {

    /** The exit code of a program that was ended because it took too long. */
    private static final int TIMED_OUT = -1;

    /** A program that hangs must not end the scheduled backups. */
    private static final Duration LONGEST_RUN = Duration.ofHours(12);

    private static final int LONGEST_MESSAGE = 1_000;

    static Program run(List<String> command, Map<String, String> environment) throws IOException, InterruptedException {
        return run(command, environment, LONGEST_RUN);
    }

    static Program run(List<String> command, Map<String, String> environment, Duration atMost)
            throws IOException, InterruptedException {
        Path output = Files.createTempFile("paysaga-", ".out");
        Path errors = Files.createTempFile("paysaga-", ".err");
        var builder =
                new ProcessBuilder(command).redirectOutput(output.toFile()).redirectError(errors.toFile());
        builder.environment().putAll(environment);
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            if (!process.waitFor(atMost.toSeconds(), TimeUnit.SECONDS)) {
                String soFar = read(errors) + "(no result after " + atMost.toSeconds() + " s)";
                return new Program(command.getFirst(), TIMED_OUT, "", soFar);
            }
            return new Program(command.getFirst(), process.exitValue(), read(output), read(errors));
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
            Files.delete(output);
            Files.delete(errors);
        }
    }

    /** @return its standard output */
    String orFail(String what) {
        if (exitCode != 0) {
            String cause = errors.strip();
            throw new StackFailure(
                    what + ". " + name + " reports: " + cause.substring(Math.max(0, cause.length() - LONGEST_MESSAGE)));
        }
        return output;
    }

    private static String read(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    }
}
