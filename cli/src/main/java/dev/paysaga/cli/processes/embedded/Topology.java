package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.cli.processes.StandbyMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Which database servers exist, and on which ports. It is stored with the data, so that all commands agree.
 *
 * <p>Names and data folders follow the role: {@code order-db} is always the primary. A promoted standby keeps its port, so the two
 * roles swap ports in each failover.
 */
record Topology(Layout layout, Ports ports) {

    StandbyMode mode() {
        Path file = modeFile();
        try {
            return Files.exists(file)
                    ? StandbyMode.valueOf(Files.readString(file).strip())
                    : StandbyMode.NONE;
        } catch (IOException | IllegalArgumentException e) {
            throw new StackFailure("Cannot read " + file + ": it must contain NONE, SYNC or ASYNC.", e);
        }
    }

    boolean hasStandbys() {
        return mode() != StandbyMode.NONE;
    }

    /** Stores the mode, and gives each primary its original port. No server may be running. */
    void reset(StandbyMode mode) {
        Databases.ALL.forEach(service -> Layout.delete(swapMarker(service)));
        Layout.write(modeFile(), mode.name());
    }

    /** Whether the services' pools connect through {@link PoolerProcess}. */
    boolean hasPooler() {
        return Files.exists(poolerMarker());
    }

    /** No process may be running. */
    void usePooler(boolean pooled) {
        if (pooled) {
            Layout.write(poolerMarker(), "");
        } else {
            Layout.delete(poolerMarker());
        }
    }

    /** The names of a service's database servers, the primary first. */
    List<String> servers(String service) {
        return hasStandbys()
                ? List.of(Databases.primary(service), Databases.standby(service))
                : List.of(Databases.primary(service));
    }

    /** The JDBC URL of a database on a service's servers. It stays valid after a failover. */
    String url(String service, String database, Wiring wiring) {
        return Databases.url(servers(service).stream().map(wiring::database).toList(), database);
    }

    Ports.Port primaryPort(String service) {
        return ports.of(primaryPortName(service));
    }

    /** The port through which a service reaches its current primary. */
    int primaryPort(String service, Wiring wiring) {
        return wiring.database(primaryPortName(service));
    }

    private String primaryPortName(String service) {
        return isSwapped(service) ? Databases.standby(service) : Databases.primary(service);
    }

    Ports.Port standbyPort(String service) {
        return ports.of(isSwapped(service) ? Databases.primary(service) : Databases.standby(service));
    }

    void swapPorts(String service) {
        if (isSwapped(service)) {
            Layout.delete(swapMarker(service));
        } else {
            Layout.write(swapMarker(service), "");
        }
    }

    private boolean isSwapped(String service) {
        return Files.exists(swapMarker(service));
    }

    /** This file exists while the primary has the port of the standby. */
    Path swapMarker(String service) {
        return layout.data(Databases.primary(service) + ".swapped");
    }

    private Path poolerMarker() {
        return layout.data("pooled");
    }

    private Path modeFile() {
        return layout.data("standbys");
    }
}
