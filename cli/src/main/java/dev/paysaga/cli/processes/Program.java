package dev.paysaga.cli.processes;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.zeroturnaround.exec.ProcessExecutor;
import org.zeroturnaround.exec.StartedProcess;

/** The result of a child process. Secrets are passed in the environment, so they are in no message. */
public record Program(String name, int exitCode, String output, String errors) {

    /** The exit code of a program that was ended because it took too long. */
    private static final int TIMED_OUT = -1;

    /** Enough for a backup of a large database. */
    private static final Duration LONGEST_RUN = Duration.ofHours(12);

    /** A daemon that the program has started can keep the output open. */
    private static final int OUTPUT_SECONDS = 10;

    private static final int LONGEST_MESSAGE = 1_000;

    public static Program run(List<String> command, Map<String, String> environment) {
        return run(new ProcessExecutor(command).environment(environment), LONGEST_RUN);
    }

    /**
     * Ends the program and its descendants at the time limit, or when this thread is interrupted.
     *
     * @throws StackFailure if it cannot be started, or this thread is interrupted
     */
    public static Program run(ProcessExecutor program, Duration atMost) {
        String name = program.getCommand().getFirst();
        var output = new ByteArrayOutputStream();
        var errors = new ByteArrayOutputStream();
        StartedProcess started = start(
                program.redirectOutput(output).redirectError(errors).closeTimeout(OUTPUT_SECONDS, TimeUnit.SECONDS));
        try {
            int exitCode = started.getFuture()
                    .get(atMost.toMillis(), TimeUnit.MILLISECONDS)
                    .getExitValue();
            return new Program(name, exitCode, output.toString(UTF_8), errors.toString(UTF_8));
        } catch (TimeoutException e) {
            return new Program(
                    name, TIMED_OUT, "", errors.toString(UTF_8) + "(no result after " + atMost.toSeconds() + " s)");
        } catch (ExecutionException e) {
            throw new StackFailure("Cannot read the output of " + name + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            throw StackFailure.interrupted(e);
        } finally {
            kill(started);
        }
    }

    public static StartedProcess start(ProcessExecutor program) {
        try {
            return program.start();
        } catch (IOException e) {
            // The library's own message lists the environment.
            String cause = e.getCause() instanceof IOException refusal ? " " + refusal.getMessage() : "";
            throw new StackFailure("Cannot run " + program.getCommand().getFirst() + ". Is it installed?" + cause);
        }
    }

    /** Ends its descendants too, which the library would leave running. */
    public static void kill(StartedProcess started) {
        if (started.getProcess().isAlive()) {
            List<ProcessHandle> descendants = started.getProcess().descendants().toList();
            started.getProcess().toHandle().destroyForcibly();
            descendants.forEach(ProcessHandle::destroyForcibly);
        }
    }

    /** @return its standard output */
    public String orFail(String what) {
        if (exitCode != 0) {
            String cause = errors.strip();
            throw new StackFailure(
                    what + ". " + name + " reports: " + cause.substring(Math.max(0, cause.length() - LONGEST_MESSAGE)));
        }
        return output;
    }
}
