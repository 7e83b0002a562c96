package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.cli.processes.Programs;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.cli.processes.StopResult;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Starts, stops and kills processes, which keep running after the command has ended. Never signals a process that it has not started. */
final class Launcher {

    /** Longer than any successful start on a busy machine. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);

    /** Each probe opens a connection, and takes CPU time from the processes that are starting. */
    private static final Duration PROBE_INTERVAL = Duration.ofMillis(250);

    /** Longer than the graceful shutdown of a service. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(25);

    /** Longer than it takes all processes of a stack to archive their classes at the same time on a busy machine. */
    private static final Duration ARCHIVE_TIMEOUT = Duration.ofMinutes(2);

    /** A port can stay in use for a moment after its process was killed. */
    private static final Duration PORT_TIMEOUT = Duration.ofSeconds(2);

    private static final int LOG_LINES = 15;

    private static final Pattern STACK_FRAME = Pattern.compile("^\\s+(at |\\.\\.\\. \\d+ )");

    private final Layout layout;

    /** By pid. The operating system tells the exit code only to the program that has started the process. */
    private final Map<Long, Process> started = new ConcurrentHashMap<>();

    Launcher(Layout layout) {
        this.layout = layout;
    }

    /** Starts a process unless it runs, and waits until it is ready. */
    void start(StackProcess process) {
        RunningProcess running = RunningProcess.find(layout, process.name());
        if (running == null) {
            running = spawn(process);
        }
        awaitReady(process, running);
        process.complete();
    }

    /**
     * Starts a process unless it runs, without waiting until it is ready.
     *
     * @return false if it was running already
     */
    boolean launch(StackProcess process) {
        if (RunningProcess.find(layout, process.name()) != null) {
            return false;
        }
        spawn(process);
        return true;
    }

    /** A message for each port of this process that another program uses. */
    List<String> portsInUse(StackProcess process) {
        if (RunningProcess.find(layout, process.name()) != null) {
            return List.of();
        }
        return process.ports().stream()
                .filter(port -> !Await.holds(PORT_TIMEOUT, () -> Probe.isFree(port.number())))
                .map(port -> "Port " + port.number() + " (" + process.name() + ") is taken"
                        + OperatingSystem.listener(port.number())
                                .map(program -> " by " + program)
                                .orElse("")
                        + ". Stop that, or choose another port with " + port.variable() + ".")
                .toList();
    }

    private RunningProcess spawn(StackProcess process) {
        StackProcess.Command command = process.prepare();
        Path log = layout.log(process.name());
        Layout.createParentOf(log);
        Layout.createParentOf(layout.run(process.name()));
        var commandLine = new ArrayList<>(Programs.newSession());
        commandLine.addAll(command.words());
        var builder = new ProcessBuilder(commandLine)
                .directory(command.directory().toFile())
                .redirectInput(new File("/dev/null"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(command.environment());
        try {
            Process child = builder.start();
            String identity = OperatingSystem.identity(child.pid());
            var running = new RunningProcess(
                    process.name(),
                    child.pid(),
                    identity == null ? "ended at once" : identity,
                    process.ports().getFirst().number(),
                    command.archive());
            running.store(layout);
            started.put(child.pid(), child);
            return running;
        } catch (IOException e) {
            throw new StackFailure("Cannot start " + process.name() + ": " + e.getMessage(), e);
        }
    }

    private void awaitReady(StackProcess process, RunningProcess running) {
        boolean ready = Await.holds(START_TIMEOUT, PROBE_INTERVAL, () -> {
            if (!running.isAlive()) {
                throw new StackFailure(process.name() + " ended before it was ready. " + endOfLog(process.name()));
            }
            return process.ready();
        });
        if (!ready) {
            throw new StackFailure(process.name() + " is not ready after " + START_TIMEOUT.toSeconds() + " s. "
                    + endOfLog(process.name()));
        }
    }

    /** The last lines of the log, without the frames of stack traces. */
    private String endOfLog(String name) {
        try {
            List<String> lines = Files.readAllLines(layout.log(name)).stream()
                    .filter(line ->
                            !line.isBlank() && !STACK_FRAME.matcher(line).find())
                    .toList();
            return "The end of " + layout.log(name) + ":\n  "
                    + String.join("\n  ", lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size()));
        } catch (IOException e) {
            return "There is no log at " + layout.log(name) + ".";
        }
    }

    /**
     * Requests a stop, and kills the process if it does not stop in time.
     *
     * @return empty if it was not running
     */
    Optional<StopResult> stop(String name, String signal) {
        RunningProcess running = RunningProcess.find(layout, name);
        if (running == null) {
            new RunningProcess(name, 0, "", 0, null).delete(layout);
            return Optional.empty();
        }
        long asked = System.nanoTime();
        OperatingSystem.signal(signal, List.of(running.pid()));
        ClassArchive archive = running.archive();
        boolean graceful = Await.holds(archive == null ? STOP_TIMEOUT : ARCHIVE_TIMEOUT, () -> !running.isAlive());
        if (!graceful) {
            kill(running);
        } else if (archive != null) {
            archive.keep();
        }
        running.delete(layout);
        var took = Duration.ofNanos(System.nanoTime() - asked);
        return Optional.of(new StopResult(took, graceful, exitCode(running.pid())));
    }

    private @Nullable Integer exitCode(long pid) {
        Process process = started.remove(pid);
        try {
            return process != null && process.waitFor(1, TimeUnit.SECONDS) ? process.exitValue() : null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    /**
     * Sends SIGKILL.
     *
     * @return the pid; null if it was not running
     */
    @Nullable
    Long kill(String name) {
        RunningProcess running = RunningProcess.find(layout, name);
        if (running == null) {
            return null;
        }
        kill(running);
        return running.pid();
    }

    private static void kill(RunningProcess running) {
        OperatingSystem.kill(running.pid());
        Await.until(running.name() + " (pid " + running.pid() + ") is dead", 60, () -> !running.isAlive());
    }
}
