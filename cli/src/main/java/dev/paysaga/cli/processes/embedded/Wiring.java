package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Ports;
import java.util.List;
import java.util.Map;

/** The addresses under which services reach their servers, and their clocks. Chaos tests put proxies in between. */
public interface Wiring {

    /** The port through which a service reaches the port configured for {@code order-db}, {@code order-db-standby} and so on. */
    int database(String server);

    /** The port of the broker for a service. */
    int kafka(String service);

    /** Additional listeners of the broker. */
    List<Listener> listeners();

    /** Additional environment variables of a process. */
    Map<String, String> environment(String process);

    /**
     * A listener of the broker that advertises another port than its own: that of a proxy.
     *
     * @param name capital letters and digits
     */
    record Listener(String name, int port, int advertised) {}

    /** Direct connections, and no change of clocks. */
    static Wiring direct(Ports ports) {
        return new Wiring() {
            @Override
            public int database(String server) {
                return ports.of(server).number();
            }

            @Override
            public int kafka(String service) {
                return ports.of("kafka").number();
            }

            @Override
            public List<Listener> listeners() {
                return List.of();
            }

            @Override
            public Map<String, String> environment(String process) {
                return Map.of();
            }
        };
    }
}
