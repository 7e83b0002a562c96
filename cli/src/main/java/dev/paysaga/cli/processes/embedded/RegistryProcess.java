package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.cli.processes.StackFailure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The schema registry: Apicurio with Confluent's API. */
public final class RegistryProcess implements StackProcess {

    private final Layout layout;
    private final Ports ports;
    private final boolean archiving;

    /** @param archiving whether to create the {@link ClassArchive} if there is none */
    RegistryProcess(Layout layout, Ports ports, boolean archiving) {
        this.layout = layout;
        this.ports = ports;
        this.archiving = archiving;
    }

    @Override
    public String name() {
        return "registry";
    }

    @Override
    public List<Ports.Port> ports() {
        return List.of(ports.of(name()), ports.management(name()));
    }

    @Override
    public Command prepare() {
        Path program = layout.registry().resolve("quarkus-run.jar");
        if (!Files.exists(program)) {
            throw new StackFailure("The schema registry is not unpacked: " + program + " is missing. Build again, "
                    + "with: touch pom.xml && " + Layout.command("up"));
        }
        Path data = layout.data(name());
        Layout.createDirectories(data);
        return new JavaCommand(layout, name(), 192)
                .withClassesOf(new BuildFolder(layout, name(), program), archiving)
                .add("-Dquarkus.http.host=127.0.0.1")
                .add("-Dquarkus.http.port=" + ports.of(name()).number())
                .add("-Dquarkus.management.host=127.0.0.1")
                .add("-Dquarkus.management.port=" + ports.management(name()).number())
                .add("-Dquarkus.banner.enabled=false")
                // The services check their schema ids every few seconds.
                .add("-Dquarkus.http.access-log.enabled=false")
                .add("-Dapicurio.rules.global.compatibility=FULL_TRANSITIVE")
                .add("-jar", program.toString())
                // Otherwise H2 acknowledges a schema before it is on disk, and can assign its id again after a crash.
                .in(
                        data,
                        Map.of(
                                "APICURIO_DATASOURCE_URL",
                                "jdbc:h2:file:" + data.resolve("registry") + ";WRITE_DELAY=0"));
    }

    @Override
    public boolean ready() {
        return Probe.healthy(ports.management(name()).number(), "/health/ready");
    }
}
