package dev.paysaga.cli.processes;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The ports of all processes. Each has a default, which an environment variable can change. Commands that run in a container
 * reach the other containers by name, on fixed ports.
 */
public final class Ports {

    /** The distance of a management port from the port of its service. */
    private static final int MANAGEMENT = 1000;

    /** The distance between the ports of two replicas. */
    private static final int REPLICA = 100;

    private static final String OFFSET = "PAYSAGA_PORT_OFFSET";

    private static final int LARGEST_OFFSET = 50_000;

    private static final Map<String, Integer> DEFAULTS = Map.ofEntries(
            Map.entry("order", 8081),
            Map.entry("inventory", 8082),
            Map.entry("account", 8083),
            Map.entry("notification", 8084),
            Map.entry("console", 8080),
            Map.entry("registry", 8085),
            Map.entry("sandbox", 8087),
            Map.entry("shop", 8088),
            Map.entry("guest", 8090),
            Map.entry("kafka", 9092),
            Map.entry("pooler", 5438),
            Map.entry("order-db", 5433),
            Map.entry("inventory-db", 5434),
            Map.entry("account-db", 5435),
            Map.entry("notification-db", 5436),
            Map.entry("console-db", 5437));

    private final Map<String, String> environment;

    private Ports(Map<String, String> environment) {
        this.environment = Map.copyOf(environment);
    }

    /** @param environment variables by name, such as {@code System.getenv()} */
    public static Ports from(Map<String, String> environment) {
        return new Ports(environment);
    }

    /** Whether this program runs in a container of a server installation. */
    public boolean onServer() {
        return !environment.getOrDefault("PAYSAGA_DOMAIN", "").isBlank();
    }

    /** Whether this program runs in a container beside the system: on a server, or by {@code docker compose run}. */
    public boolean inContainer() {
        return onServer() || environment.containsKey("PAYSAGA_IN_CONTAINER");
    }

    /** Whether this program runs in a container of {@code docker compose up}. */
    public boolean inDemoContainer() {
        return inContainer() && !onServer();
    }

    /** The host of a process for its clients. */
    public String host(String process) {
        return inContainer() ? process : "127.0.0.1";
    }

    /**
     * A port and the variable that changes it.
     *
     * @param number 1 to 65535
     */
    public record Port(String variable, int number) {}

    /**
     * The port of a process for its clients.
     *
     * @param process such as {@code order}, {@code order#2} or {@code order-db}
     */
    public Port of(String process) {
        if (process.endsWith(Databases.STANDBY)) {
            String primary = process.substring(0, process.length() - Databases.STANDBY.length());
            return read(variable(process, "PORT"), of(primary).number() + REPLICA);
        }
        int hash = process.indexOf('#');
        String name = hash < 0 ? process : process.substring(0, hash);
        Integer base = DEFAULTS.get(name);
        if (base == null) {
            throw new StackFailure("There is no process called " + process + ".");
        }
        if (inContainer()) {
            return new Port(
                    variable(process, "PORT"), name.equals("kafka") ? 19_092 : name.endsWith("-db") ? 5432 : 8080);
        }
        int replica = hash < 0 ? 1 : Integer.parseInt(process.substring(hash + 1));
        return read(
                variable(process, "PORT"),
                replica == 1 ? base + offset() : of(name).number() + (replica - 1) * REPLICA);
    }

    /** Shifts all defaults, so that several stacks can run side by side. */
    private int offset() {
        String text = environment.getOrDefault(OFFSET, "").strip();
        if (text.isEmpty()) {
            return 0;
        }
        if (!text.matches("[0-9]{1,5}") || Integer.parseInt(text) > LARGEST_OFFSET) {
            throw new StackFailure(
                    OFFSET + "=" + text + " is not an offset: give a number from 0 to " + LARGEST_OFFSET + ".");
        }
        return Integer.parseInt(text);
    }

    /** The management port of a service or the registry. */
    public Port management(String process) {
        return read(
                variable(process, "MANAGEMENT_PORT"),
                inContainer() && process.equals("registry") ? 9000 : of(process).number() + MANAGEMENT);
    }

    /** The port of Kafka's controller. Only the broker itself connects to it. */
    public Port controller() {
        return read("PAYSAGA_KAFKA_CONTROLLER_PORT", of("kafka").number() + 1);
    }

    /** The address of the broker for Kafka clients. */
    public String bootstrapServers() {
        return host("kafka") + ":" + of("kafka").number();
    }

    /** The address of the schema registry for Confluent's client. */
    public String registryUrl() {
        return url("registry") + "/apis/ccompat/v7";
    }

    /** The address of the stand-in for Stripe. */
    public URI sandboxUrl() {
        return url("sandbox");
    }

    /** The base URL of a process, without a slash at the end. That of {@code order} serves the whole merchant API. */
    public URI url(String process) {
        return URI.create("http://" + host(process) + ":" + of(process).number());
    }

    /** All variables with their current values, for the help text. */
    public List<Port> all() {
        var ports = new ArrayList<Port>();
        for (String service : List.of("order", "inventory", "account", "notification", "console")) {
            ports.add(of(service));
            ports.add(management(service));
            ports.add(of(service + "-db"));
            ports.add(of(Databases.standby(service)));
        }
        ports.add(of("registry"));
        ports.add(management("registry"));
        ports.add(of("kafka"));
        ports.add(controller());
        ports.add(of("sandbox"));
        ports.add(of("shop"));
        ports.add(of("guest"));
        ports.add(management("guest"));
        ports.add(of("pooler"));
        return ports;
    }

    private Port read(String variable, int defaultNumber) {
        String text = environment.get(variable);
        if (text == null || text.isBlank()) {
            return new Port(variable, defaultNumber);
        }
        try {
            int number = Integer.parseInt(text.strip());
            if (number >= 1 && number <= 65_535) {
                return new Port(variable, number);
            }
        } catch (NumberFormatException e) {
            // reported below, like a number that is not a port
        }
        throw new StackFailure(variable + "=" + text + " is not a port: give a number from 1 to 65535.");
    }

    private static String variable(String process, String suffix) {
        return "PAYSAGA_" + process.toUpperCase(Locale.ROOT).replace('-', '_').replace('#', '_') + "_" + suffix;
    }
}
