package dev.example.trips.local;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringApplication;

/** A service in a process of its own, which can be started again after it has ended. */
final class ServiceProcess {
    final URI url;
    final PostgresDatabase database;
    private final Path log;
    private final ProcessBuilder launcher;
    private volatile @Nullable Process process;

    ServiceProcess(Class<?> application, int port, String... arguments) throws IOException {
        this.url = URI.create("http://127.0.0.1:" + port);
        this.database = PostgresServer.shared().createDatabase("trips");
        this.log = Files.writeString(Path.of("target", application.getSimpleName() + ".log"), "");
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                // These shorten the start.
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:MetaspaceSize=256m",
                "--enable-native-access=ALL-UNNAMED",
                application.getName(),
                "--server.address=127.0.0.1",
                "--server.port=" + port,
                // Serves /readyz on that port, even if the actuator has its own.
                "--management.endpoint.health.probes.add-additional-paths=true",
                "--spring.datasource.url=" + database.url(),
                "--spring.datasource.username=" + database.username(),
                "--saga.relay.username=" + database.relayUsername(),
                "--spring.kafka.bootstrap-servers=" + KafkaBroker.shared().bootstrapServers()));
        command.addAll(List.of(arguments));
        launcher =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(Redirect.appendTo(log.toFile()));
        set("CLASSPATH", classPath(application));
        set("DATABASE_PASSWORD", database.password());
        set("RELAY_PASSWORD", database.relayPassword());
        // The testkit runs these handlers before it stops its servers.
        SpringApplication.getShutdownHandlers().add(this::stop);
    }

    /** Leaves out tests, and the other services, whose properties and migrations have the same names. */
    private static String classPath(Class<?> application) {
        List<File> others = LocalTrips.APPLICATIONS.stream()
                .filter(other -> !other.equals(application))
                .map(other -> new File(URI.create(other.getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toString())))
                .toList();
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> !entry.endsWith("test-classes"))
                .filter(entry -> !others.contains(new File(entry).getAbsoluteFile()))
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Starts those that do not run, and waits until all are ready. */
    static void start(ServiceProcess... services) throws IOException {
        for (ServiceProcess service : services) {
            if (!service.isAlive()) {
                service.process = service.launcher.start();
            }
        }
        for (ServiceProcess service : services) {
            await().atMost(Duration.ofMinutes(3))
                    .failFast("The service has ended. See " + service.log.toAbsolutePath(), () -> !service.isAlive())
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .untilAsserted(() ->
                            service.url.resolve("/readyz").toURL().openStream().close());
        }
    }

    /** Sets an environment variable for the next start. */
    void set(String variable, String value) {
        launcher.environment().put(variable, value);
    }

    long pid() {
        return Objects.requireNonNull(process).pid();
    }

    /** Like {@code kill -9}. */
    void kill() {
        if (process instanceof Process started) {
            started.destroyForcibly().onExit().join();
        }
    }

    private void stop() {
        if (process instanceof Process started) {
            started.destroy();
            started.onExit().completeOnTimeout(started, 4, SECONDS).join();
        }
        kill();
    }

    private boolean isAlive() {
        return process instanceof Process started && started.isAlive();
    }
}
