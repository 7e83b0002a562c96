package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Layout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The command line of a Java process: the JDK of this command, little memory, a fast start. */
final class JavaCommand {

    private final String name;
    private final List<String> words = new ArrayList<>();
    private @Nullable ClassArchive archive;

    /**
     * Begins with the JVM and its options.
     *
     * @param name the name of the process, which {@code ps} and {@code jps} then show
     */
    JavaCommand(Layout layout, String name, int heapMegabytes) {
        this.name = name;
        add(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-Dpaysaga.process=" + name,
                "-Xms32m",
                "-Xmx" + heapMegabytes + "m",
                "-Xss512k",
                "-XX:+UseSerialGC",
                // The first compiler only: C2 would take twice the processor time of a start. It is worth that after
                // minutes of load.
                "-XX:TieredStopAtLevel=1",
                // By default, loaded classes and compiled code cause full collections of up to half a second.
                "-XX:MetaspaceSize=128m",
                "-XX:ReservedCodeCacheSize=240m",
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:-UsePerfData",
                "-Duser.timezone=UTC",
                "-Dfile.encoding=UTF-8",
                "-Djava.net.preferIPv4Stack=true",
                "-XX:ErrorFile=" + layout.log(name).resolveSibling(name + "-crash.log"));
    }

    JavaCommand add(String... more) {
        return add(List.of(more));
    }

    JavaCommand add(Collection<String> more) {
        words.addAll(more);
        return this;
    }

    /**
     * Uses the archived classes of this build.
     *
     * @param create whether the process archives them when it stops, if there are none
     */
    JavaCommand withClassesOf(BuildFolder build, boolean create) {
        ClassArchive known = ClassArchive.of(build, name);
        if (create && !known.exists()) {
            build.deleteOthers();
            archive = known;
        } else if (!known.exists()) {
            // Archived classes are verified once, when they are recorded. Verifying at every start is slow.
            add("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote");
        }
        return add(known.options(create));
    }

    StackProcess.Command in(Path directory, Map<String, String> environment) {
        return new StackProcess.Command(List.copyOf(words), environment, directory, archive);
    }

    /** JVM options for the services from {@code PAYSAGA_SERVICE_OPTS}, separated by spaces. They come last, and so override others. */
    static List<String> extraOptions() {
        String options = System.getenv("PAYSAGA_SERVICE_OPTS");
        return options == null || options.isBlank()
                ? List.of()
                : List.of(options.strip().split("\\s+"));
    }
}
