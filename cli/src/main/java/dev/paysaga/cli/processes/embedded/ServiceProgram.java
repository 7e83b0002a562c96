package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;

/**
 * The program of a service. In a release, its jar is next to its libraries. In a checkout, the jar contains the libraries; it is unpacked
 * once, so that the service starts faster.
 */
final class ServiceProgram {

    private final Layout layout;
    private final String service;

    ServiceProgram(Layout layout, String service) {
        this.layout = layout;
        this.service = service;
    }

    /** The argument of {@code java -jar}. */
    Path jar() {
        Path jar = layout.serviceJar(module());
        return layout.isInstallation() ? jar : unpacked(jar).resolve(jar.getFileName());
    }

    /** The build that runs. */
    BuildFolder build() {
        return new BuildFolder(layout, service, layout.serviceJar(module()));
    }

    private String module() {
        return service.equals(Databases.CONSOLE) ? "ops-console" : service + "-service";
    }

    /** The unpacked application of this build. Replicas that start concurrently unpack it once. */
    private Path unpacked(Path jar) {
        synchronized (ServiceProgram.class) {
            BuildFolder build = build();
            if (!Files.exists(build.path())) {
                unpack(jar, build);
            }
            return build.path();
        }
    }

    private void unpack(Path jar, BuildFolder build) {
        build.deleteOthers();
        try {
            Path draft = Files.createTempDirectory(layout.state().resolve("apps"), service + "-");
            extract(jar, draft.resolve("app"));
            Files.move(draft.resolve("app"), build.path(), StandardCopyOption.ATOMIC_MOVE);
            Files.delete(draft);
        } catch (IOException e) {
            throw new StackFailure("Cannot unpack " + jar + ": " + e.getMessage(), e);
        }
    }

    private static void extract(Path jar, Path target) {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djarmode=tools",
                "-jar",
                jar.toString(),
                "extract",
                "--destination",
                target.toString());
        if (OperatingSystem.output(command).isEmpty()) {
            throw new StackFailure("Cannot unpack " + jar + " with: " + String.join(" ", command));
        }
    }
}
