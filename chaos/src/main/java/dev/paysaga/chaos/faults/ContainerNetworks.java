package dev.paysaga.chaos.faults;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.compose.ComposeSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Faults of container networks: a container is removed from a network of the compose file and added again. Its connections stay open, but no
 * packets arrive.
 */
public final class ContainerNetworks implements NetworkFaults {

    private static final String BUS = "bus";

    private final ComposeSystem system;
    private final Set<String> cut = ConcurrentHashMap.newKeySet();

    public ContainerNetworks(ComposeSystem system) {
        this.system = system;
    }

    @Override
    public List<String> links() {
        var links = new ArrayList<String>();
        for (String service : Databases.SERVICES) {
            links.add(service + "→" + service + "-db");
            links.add(service + "→kafka");
        }
        return links;
    }

    @Override
    public void cut(String link) {
        cut.add(link);
        system.disconnect(service(link), network(link));
    }

    @Override
    public void mend(String link) {
        system.connect(service(link), network(link));
        cut.remove(link);
    }

    private static String service(String link) {
        int arrow = link.indexOf('→');
        if (arrow < 0) {
            throw new IllegalArgumentException("unknown connection: " + link);
        }
        return link.substring(0, arrow);
    }

    /** Each service has one network with its database, and one with the broker and all others. */
    private static String network(String link) {
        return link.endsWith("-db") ? service(link) + "-data" : BUS;
    }

    @Override
    public List<String> slowLinks() {
        return List.of();
    }

    @Override
    public void slow(String link, Duration by) {
        throw new IllegalArgumentException("connections of containers cannot be delayed");
    }

    /** The replicas of {@code docker-compose.replicas.yml}, if it was used. */
    @Override
    public List<String> replicas() {
        return system.states().stream()
                .map(PaymentSystem.State::name)
                .filter(name -> name.endsWith("#2") && !name.startsWith("kafka"))
                .toList();
    }

    @Override
    public boolean hasClocks() {
        return false;
    }

    @Override
    public void moveClock(String process, Duration by) {
        if (!by.isZero()) {
            throw new IllegalArgumentException("clocks of containers cannot be changed");
        }
    }

    @Override
    public List<String> limits() {
        var limits = new ArrayList<String>();
        limits.add("No clock is changed: all containers use the clock of this machine.");
        limits.add("No connection is delayed: the containers lack the privileges for it.");
        if (replicas().isEmpty()) {
            limits.add("No replica is added or removed: there are none without docker-compose.replicas.yml.");
        }
        return limits;
    }

    /** After Ctrl-C, both the run and the shutdown hook call this. */
    @Override
    public synchronized void close() {
        Set.copyOf(cut).forEach(this::mend);
    }
}
