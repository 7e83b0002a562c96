package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Layout;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Runs another program with a service's libraries and JVM options, so that benchmarks compare like with like. */
public final class ServiceJvm {

    private ServiceJvm() {}

    /** @param jar contains the main class */
    public static List<String> command(Layout layout, String service, Path jar, String mainClass) {
        return new JavaCommand(layout, mainClass.substring(mainClass.lastIndexOf('.') + 1), 176)
                .add(new Tuning(layout).options())
                .add(JavaCommand.extraOptions())
                .add("-cp", new ServiceProgram(layout, service).jar() + File.pathSeparator + jar, mainClass)
                .in(layout.state(), Map.of())
                .words();
    }
}
