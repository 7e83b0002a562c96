package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What the console's page "System" needs: the replicas of all services, a guest, and the program that kills and starts processes. They
 * are arguments, because the processes that the console starts inherit its environment.
 */
final class ConsoleArguments {

    private static final String PREFIX = "--paysaga.console.";

    private final Layout layout;
    private final Ports ports;

    ConsoleArguments(Layout layout, Ports ports) {
        this.layout = layout;
        this.ports = ports;
    }

    /** @param starting processes that are being started and may not be known yet */
    List<String> with(Collection<String> starting) {
        var names = new TreeSet<>(Databases.SERVICES);
        Stream.concat(RunningProcess.names(layout).stream(), starting.stream())
                .filter(name -> Databases.SERVICES.contains(service(name)))
                .forEach(names::add);
        var arguments = new ArrayList<String>();
        arguments.add(PREFIX + "local-stack.command=" + layout.program());
        var instances = new TreeMap<String, String>();
        for (String name : names) {
            int port = ports.management(name).number();
            arguments.add(port(name, port));
            instances.merge(service(name), address(port), (some, next) -> some + "," + next);
        }
        instances.put(
                Databases.CONSOLE, address(ports.management(Databases.CONSOLE).number()));
        instances.forEach((service, addresses) -> arguments.add(PREFIX + "instances." + service + "=" + addresses));
        arguments.add(PREFIX + "guest.url=" + address(ports.of(Guest.NAME).number()));
        arguments.add(PREFIX + "guest.management-url="
                + address(ports.management(Guest.NAME).number()));
        arguments.add(PREFIX + "guest.topics=.+");
        for (String server : List.of("kafka", "registry", "sandbox")) {
            arguments.add(port(server, ports.of(server).number()));
        }
        for (String service : Databases.SERVICES) {
            String database = service + "-db";
            String failover = PREFIX + "local-stack.failovers[" + database + "].";
            arguments.add(port(database, ports.of(database).number()));
            arguments.add(failover + "marker=" + new Topology(layout, ports).swapMarker(service));
            arguments.add(
                    failover + "port=" + ports.of(Databases.standby(service)).number());
        }
        return arguments;
    }

    private static String service(String name) {
        return name.replaceFirst("#.*", "");
    }

    private static String port(String name, int number) {
        return PREFIX + "local-stack.ports[" + name + "]=" + number;
    }

    private static String address(int port) {
        return "http://127.0.0.1:" + port + "/";
    }
}
