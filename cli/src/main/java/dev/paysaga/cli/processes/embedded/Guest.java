package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Secrets;
import dev.paysaga.cli.processes.StackFailure;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * A service that the user develops and runs beside the stack. It gets a database, and a file for Spring Boot with the settings of the
 * database, Kafka, the registry and tokens, and with the ports at which the console looks for it.
 */
final class Guest {

    static final String NAME = "guest";

    private final Databases databases;
    private final Topology topology;
    private final Ports ports;
    private final Secrets secrets;

    Guest(Topology topology, Secrets secrets) {
        this.databases = new Databases(topology::primaryPort, secrets);
        this.topology = topology;
        this.ports = topology.ports();
        this.secrets = secrets;
    }

    /**
     * Creates the database if it is missing, and writes the file.
     *
     * @return the file with the settings; empty if there is no folder for it
     */
    Optional<Path> prepare(Map<String, String> environment) {
        Optional<Path> file = file(environment);
        file.ifPresent(settings -> {
            try {
                // In the console's PostgreSQL instance: an abandoned replication slot affects no saga there.
                databases.create(Databases.CONSOLE, NAME);
                write(settings, settings());
            } catch (SQLException | IOException e) {
                throw new StackFailure(
                        "Cannot prepare a database for a service of your own: " + e.getMessage()
                                + ". Set PAYSAGA_GUEST_FILE= (empty) to start without it",
                        e);
            }
        });
        return file;
    }

    private static Optional<Path> file(Map<String, String> environment) {
        String chosen = environment.get("PAYSAGA_GUEST_FILE");
        if (chosen != null) {
            return chosen.isBlank() ? Optional.empty() : Optional.of(Path.of(chosen));
        }
        return Optional.ofNullable(environment.get("HOME"))
                .map(Path::of)
                .filter(Files::isWritable)
                .map(home -> home.resolve(".paysaga/guest.properties"));
    }

    private Map<String, String> settings() {
        var settings = new LinkedHashMap<String, String>();
        settings.put(
                "spring.datasource.url",
                topology.url(Databases.CONSOLE, Databases.database(NAME), Wiring.direct(ports)));
        settings.put("spring.datasource.username", Databases.owner(NAME));
        settings.put("spring.datasource.password", secrets.password(Databases.owner(NAME)));
        settings.put("saga.relay.username", Databases.relay(NAME));
        settings.put("saga.relay.password", secrets.password(Databases.relay(NAME)));
        // The names of slots are unique in a PostgreSQL instance, and the console's relay uses the default name.
        settings.put("saga.relay.slot-name", Databases.database(NAME));
        settings.put("spring.kafka.bootstrap-servers", ports.bootstrapServers());
        settings.put("saga.schema-registry-url", ports.registryUrl());
        settings.put(
                "spring.security.oauth2.resourceserver.jwt.public-key-location",
                secrets.publicKey().toUri().toString());
        // Not as server.port, which would override a port that the service has chosen.
        settings.put("paysaga.guest.port", Integer.toString(ports.of(NAME).number()));
        settings.put(
                "paysaga.guest.management-port",
                Integer.toString(ports.management(NAME).number()));
        return settings;
    }

    private static void write(Path file, Map<String, String> settings) throws IOException {
        var properties = new Properties();
        properties.putAll(settings);
        var text = new StringWriter();
        properties.store(text, "Written by paysaga up: for a service of your own on this machine");
        Path folder = file.toAbsolutePath().getParent();
        Files.createDirectories(folder);
        // The file contains passwords: only its owner may read it, from the moment it exists.
        Path draft = Files.createTempFile(
                folder,
                "guest",
                ".tmp",
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(draft, text.toString());
        Files.move(draft, file, StandardCopyOption.REPLACE_EXISTING);
    }
}
