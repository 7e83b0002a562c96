package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Program;
import dev.paysaga.cli.processes.Programs;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.zeroturnaround.exec.ProcessExecutor;

/** Information about processes that Java does not provide: from {@code /proc} on Linux, from {@code ps} and {@code kill} elsewhere. */
final class OperatingSystem {

    private static final Path PROC = Path.of("/proc");
    private static final boolean LINUX = System.getProperty("os.name").equals("Linux");

    /** The unit of times in /proc/PID/stat: 1/100 s on every platform that Java runs on (USER_HZ). */
    private static final Duration TICK = Duration.ofMillis(10);

    /** Only for a command that hangs: on a busy machine, unpacking a service can take a minute. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private OperatingSystem() {}

    static boolean isLinux() {
        return LINUX;
    }

    static boolean isRoot() {
        return "root".equals(System.getProperty("user.name"));
    }

    /**
     * The start time of a process as the kernel states it, which tells it from a later process with the same pid.
     *
     * @return null if there is no such process; a zombie counts as none
     */
    static @Nullable String identity(long pid) {
        if (LINUX) {
            String[] fields = stat(pid);
            return fields == null || isOver(fields) ? null : bootId() + "/" + fields[19];
        }
        return ProcessHandle.of(pid)
                .filter(ProcessHandle::isAlive)
                .flatMap(process -> process.info().startInstant())
                .map(Object::toString)
                .orElse(null);
    }

    /** Fields of /proc/PID/stat beginning with the state, the third field in the manual; null if there is no such process. */
    private static String @Nullable [] stat(long pid) {
        try {
            String line = Files.readString(PROC.resolve(pid + "/stat"));
            return line.substring(line.lastIndexOf(')') + 2).split(" ");
        } catch (IOException e) {
            return null;
        }
    }

    /** A zombie that still has threads also still has its ports, so it counts as running. */
    private static boolean isOver(String[] stat) {
        return stat[0].equals("Z") && Integer.parseInt(stat[17]) <= 1;
    }

    private static String bootId() {
        try {
            return Files.readString(PROC.resolve("sys/kernel/random/boot_id")).strip();
        } catch (IOException e) {
            return "";
        }
    }

    /**
     * The memory of a process and its children, in bytes. Shared memory, such as PostgreSQL's buffers, counts once: the sum of proportional
     * set sizes if the kernel provides them, otherwise of resident set sizes.
     */
    static long memory(long pid) {
        return ProcessHandle.of(pid)
                .map(process -> {
                    List<ProcessHandle> children = process.descendants().toList();
                    long own = children.isEmpty() ? resident(pid) : shared(pid);
                    return own
                            + children.stream()
                                    .mapToLong(child -> shared(child.pid()))
                                    .sum();
                })
                .orElse(0L);
    }

    private static long shared(long pid) {
        long proportional = kilobytes(PROC.resolve(pid + "/smaps_rollup"), "Pss:");
        return proportional > 0 ? proportional : resident(pid);
    }

    private static long resident(long pid) {
        return LINUX
                ? kilobytes(PROC.resolve(pid + "/status"), "VmRSS:")
                : output(List.of("ps", "-o", "rss=", "-p", Long.toString(pid)))
                        .map(String::strip)
                        .filter(text -> !text.isEmpty())
                        .map(text -> Long.parseLong(text) * 1024)
                        .orElse(0L);
    }

    private static long kilobytes(Path file, String label) {
        try {
            for (String line : Files.readAllLines(file)) {
                if (line.startsWith(label)) {
                    return Long.parseLong(line.substring(label.length())
                                    .replace("kB", "")
                                    .strip())
                            * 1024;
                }
            }
        } catch (IOException e) {
            // the process has ended, or belongs to another user
        }
        return 0;
    }

    /** The processor time of a process and its children. On Linux it includes children that have ended. */
    static Duration processorTime(long pid) {
        return family(pid).stream().map(OperatingSystem::ownProcessorTime).reduce(Duration.ZERO, Duration::plus);
    }

    private static Duration ownProcessorTime(long pid) {
        if (!LINUX) {
            return ProcessHandle.of(pid)
                    .flatMap(process -> process.info().totalCpuDuration())
                    .orElse(Duration.ZERO);
        }
        String[] fields = stat(pid);
        if (fields == null) {
            return Duration.ZERO;
        }
        // utime, stime, cutime, cstime
        long ticks = 0;
        for (int i = 11; i <= 14; i++) {
            ticks += Long.parseLong(fields[i]);
        }
        return TICK.multipliedBy(ticks);
    }

    /**
     * Sends SIGKILL to a process and its children. It is stopped first, so that it cannot start another child in the meantime.
     */
    static void kill(long pid) {
        if (ProcessHandle.of(pid).isEmpty()) {
            return;
        }
        signal("STOP", List.of(pid));
        signal("KILL", family(pid));
    }

    /** The pids of a process and its children. */
    static List<Long> family(long pid) {
        var members = new ArrayList<Long>();
        members.add(pid);
        ProcessHandle.of(pid).ifPresent(process -> process.descendants().forEach(child -> members.add(child.pid())));
        return members;
    }

    /** Sends a signal, such as {@code INT}. Ignores processes that have ended. */
    static void signal(String name, List<Long> pids) {
        var command = new ArrayList<>(List.of("kill", "-" + name));
        pids.forEach(pid -> command.add(Long.toString(pid)));
        output(command);
    }

    /**
     * The processes whose working directory is this folder, to find children of a killed PostgreSQL. Empty on other systems than Linux.
     */
    static List<Long> workingIn(Path directory) {
        var found = new ArrayList<Long>();
        if (!LINUX) {
            return found;
        }
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
            for (Path process : processes) {
                try {
                    if (Files.readSymbolicLink(process.resolve("cwd")).equals(directory)) {
                        found.add(Long.parseLong(process.getFileName().toString()));
                    }
                } catch (IOException e) {
                    // it has ended, or belongs to another user
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return found;
    }

    /** The program that uses a port; empty if unknown. */
    static Optional<String> listener(int port) {
        Optional<String> pid = Optional.empty();
        if (Programs.exists("lsof")) {
            pid = output(List.of("lsof", "-nP", "-iTCP:" + port, "-sTCP:LISTEN", "-t"))
                    .flatMap(t -> t.lines().findFirst());
        } else if (Programs.exists("ss")) {
            pid = output(List.of("ss", "-Hltnp", "sport = :" + port))
                    .filter(text -> text.contains("pid="))
                    .map(text -> text.replaceAll("(?s).*?pid=(\\d+).*", "$1"));
        }
        return pid.map(Long::parseLong)
                .flatMap(ProcessHandle::of)
                .map(process -> process.info().command().orElse("a program") + ", pid " + process.pid());
    }

    /** The output of a short command; empty if it fails. */
    static Optional<String> output(List<String> command) {
        // An interrupted command must still send its signals: a process would stay suspended between STOP and KILL.
        boolean interrupted = Thread.interrupted();
        try {
            Program result = Program.run(new ProcessExecutor(command), TIMEOUT);
            return result.exitCode() == 0 ? Optional.of(result.output()) : Optional.empty();
        } catch (StackFailure e) {
            return Optional.empty();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
