package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.cli.processes.Secrets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A replica of a service. */
final class ServiceProcess implements StackProcess {
    private static final String API_BASE = "ACCOUNT_STRIPE_API_BASE";
    private static final String CHANGES = "ORDER_REQUESTS_CHANGES";
    private static final String QUICK_TAKEOVER = "SAGA_TAKEOVER_QUICK";
    private static final String SINGLE_REPLICA = "SAGA_TAKEOVER_SINGLEREPLICA";

    private final Layout layout;
    private final Ports ports;
    private final Secrets secrets;
    private final Wiring wiring;
    private final String service;
    private final String name;
    private final ServiceProgram program;
    private final boolean archiving;
    private List<String> replicas = List.of();

    /**
     * @param name the service, or {@code service#N} for an additional replica
     * @param archiving whether to create the {@link ClassArchive} if there is none
     */
    ServiceProcess(Layout layout, Ports ports, Secrets secrets, Wiring wiring, String name, boolean archiving) {
        this.layout = layout;
        this.ports = ports;
        this.secrets = secrets;
        this.name = name;
        this.service = name.replaceFirst("#.*", "");
        this.program = new ServiceProgram(layout, service);
        this.archiving = archiving;
        // Chaos tests do not disturb the console, which only records events.
        this.wiring = isConsole() ? Wiring.direct(ports) : wiring;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public List<Ports.Port> ports() {
        return List.of(ports.of(name), ports.management(name));
    }

    @Override
    public List<String> needs() {
        var topology = new Topology(layout, ports);
        var servers = new ArrayList<>(topology.servers(service));
        if (topology.hasPooler()) {
            servers.add(PoolerProcess.NAME);
        }
        servers.addAll(List.of("kafka", "registry"));
        return servers;
    }

    /** Tells this process of replicas that are started together with it. */
    void show(List<String> names) {
        replicas = List.copyOf(names);
    }

    private boolean isConsole() {
        return service.equals(Databases.CONSOLE);
    }

    @Override
    public void prepareFiles() {
        // Unpacking deletes older builds, which a running process may still use.
        if (RunningProcess.find(layout, name) == null) {
            program.jar();
            secrets.publicKey();
        }
    }

    @Override
    public Command prepare() {
        Path application = program.jar();
        var command = new JavaCommand(layout, name, 176)
                .withClassesOf(program.build(), archiving)
                .add(new Tuning(layout).options())
                .add(JavaCommand.extraOptions())
                .add("-jar", application.toString());
        if (isConsole()) {
            command.add(new ConsoleArguments(layout, ports).with(replicas));
        }
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("SERVER_PORT", Integer.toString(ports.of(name).number()));
        environment.put("SERVER_ADDRESS", "127.0.0.1");
        environment.put(
                "MANAGEMENT_SERVER_PORT",
                Integer.toString(ports.management(name).number()));
        environment.put("MANAGEMENT_SERVER_ADDRESS", "127.0.0.1");
        environment.putAll(databaseUrls());
        environment.put("SPRING_DATASOURCE_USERNAME", Databases.owner(service));
        environment.put("SPRING_DATASOURCE_PASSWORD", secrets.password(Databases.owner(service)));
        environment.put("SAGA_RELAY_USERNAME", Databases.relay(service));
        environment.put("SAGA_RELAY_PASSWORD", secrets.password(Databases.relay(service)));
        environment.put("SPRING_KAFKA_BOOTSTRAP_SERVERS", "127.0.0.1:" + wiring.kafka(service));
        environment.put(QUICK_TAKEOVER, System.getenv().getOrDefault(QUICK_TAKEOVER, "true"));
        String single = Boolean.toString(replicasOf(service).allMatch(name::equals));
        environment.put(SINGLE_REPLICA, System.getenv().getOrDefault(SINGLE_REPLICA, single));
        environment.put("SAGA_SCHEMA_REGISTRY_URL", ports.registryUrl());
        environment.put(
                "SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_PUBLIC_KEY_LOCATION",
                secrets.publicKey().toUri().toString());
        if (service.equals("order")) {
            environment.put(CHANGES, System.getenv().getOrDefault(CHANGES, "true"));
            environment.putAll(new DemoDeadlines(layout).environment(System.getenv()));
            for (String other : List.of("inventory", "account", "notification")) {
                environment.put(
                        "ORDER_GATEWAY_" + other.toUpperCase(Locale.ROOT) + "_URL",
                        ports.url(other).toString());
            }
        }
        if (!service.equals("order") && !isConsole()) {
            environment.put("SAGA_WEB_APIKEYURLS", orderReplicas());
        }
        if (service.equals("account")) {
            environment.put(
                    "ACCOUNT_CARDS_KEY_FILE",
                    secrets.providerKeys().toAbsolutePath().toString());
            environment.put(
                    API_BASE,
                    System.getenv().getOrDefault(API_BASE, ports.sandboxUrl().toString()));
            environment.put("ACCOUNT_CARDS_BASEURL", ports.url("order").toString());
        }
        if (service.equals("notification")) {
            environment.put(
                    "PAYSAGA_WEBHOOKS_KEY_FILE",
                    secrets.webhookKeys().toAbsolutePath().toString());
        }
        if (service.equals("notification") || service.equals("order")) {
            // Merchants on this machine only: see HooksCommand.
            environment.put("PAYSAGA_WEBHOOKS_ALLOW", "127.0.0.0/8");
        }
        environment.putAll(wiring.environment(name));
        if (isConsole()) {
            configureConsole(environment);
        }
        return command.in(layout.state(), environment);
    }

    private String orderReplicas() {
        return replicasOf("order").map(process -> ports.url(process).toString()).collect(Collectors.joining(","));
    }

    /** The first replica, those that are started together with this process, and those that have been started. */
    private Stream<String> replicasOf(String wanted) {
        return Stream.of(List.of(wanted), replicas, RunningProcess.names(layout))
                .flatMap(Collection::stream)
                .filter(process -> process.equals(wanted) || process.startsWith(wanted + "#"))
                .distinct();
    }

    private Map<String, String> databaseUrls() {
        var topology = new Topology(layout, ports);
        String database = Databases.database(service);
        String direct = topology.url(service, database, wiring);
        if (!topology.hasPooler()) {
            return Map.of("SPRING_DATASOURCE_URL", direct);
        }
        String pooled = Databases.url(ports.of(PoolerProcess.NAME).number(), database);
        return Map.of("SPRING_DATASOURCE_URL", pooled, "SAGA_RELAY_URL", direct);
    }

    boolean hasClassArchive() {
        return ClassArchive.of(program.build(), name).exists();
    }

    /** The addresses of the services, and the key for their tokens. */
    private void configureConsole(Map<String, String> environment) {
        for (String each : Databases.SERVICES) {
            environment.put(
                    "PAYSAGA_RECONCILIATION_SERVICES_" + each.toUpperCase(Locale.ROOT),
                    "http://127.0.0.1:" + ports.of(each).number() + "/");
        }
        environment.put(
                "PAYSAGA_RECONCILIATION_SIGNING_KEY",
                secrets.signingKey().toAbsolutePath().toString());
        environment.put("PAYSAGA_CONSOLE_APIURL", ports.url("order").toString());
        // Passkeys need a host name.
        environment.put(
                "PAYSAGA_CONSOLE_PUBLICURL",
                "http://localhost:" + ports.of(Databases.CONSOLE).number());
        // For the program that the console kills and starts processes with. It must not build anything.
        environment.put("PAYSAGA_STATE", layout.state().toString());
        environment.put("PAYSAGA_BUILT", "yes");
        for (String setting : List.of(
                "PAYSAGA_RECONCILIATION_EVERY", "PAYSAGA_RECONCILIATION_SETTLING", "PAYSAGA_RECONCILIATION_SHARE")) {
            String value = System.getenv(setting);
            if (value != null) {
                environment.put(setting, value);
            }
        }
    }

    @Override
    public boolean ready() {
        return Probe.healthy(ports.management(name).number(), "/actuator/health/readiness");
    }
}
