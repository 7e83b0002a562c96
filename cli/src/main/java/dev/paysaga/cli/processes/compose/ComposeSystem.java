package dev.paysaga.cli.processes.compose;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.cli.processes.Programs;
import dev.paysaga.cli.processes.Secrets;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.cli.processes.StopResult;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.zeroturnaround.exec.ProcessExecutor;

/**
 * The system in containers that {@code docker compose up} has started. The second replica {@code order#2} is the compose service
 * {@code order-2}.
 */
public final class ComposeSystem implements PaymentSystem {

    /** Several services may start concurrently on a busy machine. */
    private static final int START_SECONDS = 300;

    /** 128 + 9: Docker has killed the container, because it did not stop in time. */
    private static final int KILLED = 137;

    /** The states of a container that has a process, or will have one again. */
    private static final Set<String> ALIVE = Set.of("running", "paused", "restarting");

    /** The order of the containers in lists, by the end of their names: as in the embedded stack. */
    private static final List<String> ORDER = List.of("-db", "kafka", "registry", "sandbox", "");

    private static final String ROW = "{{.ID}}\t{{.Label \"com.docker.compose.service\"}}\t{{.State}}\t{{.Status}}";

    /** Excludes the containers of {@code docker compose run}. */
    private static final String LASTING = "label=com.docker.compose.oneoff=False";

    private final Layout layout;
    private final Ports ports;
    private final Secrets secrets;
    private @Nullable String project;

    /** Uses the project name of {@code docker compose}: {@code COMPOSE_PROJECT_NAME}, or that of the file. */
    public ComposeSystem(Layout layout, Ports ports) {
        this.layout = layout;
        this.ports = ports;
        this.secrets = new Secrets(layout);
    }

    /** @param project the name of the compose project */
    public ComposeSystem(Layout layout, Ports ports, String project) {
        this(layout, ports);
        this.project = project;
    }

    /** Whether this machine has containers of the compose file, running or not. */
    public boolean exists() {
        try {
            return !containers().isEmpty();
        } catch (StackFailure noDocker) {
            return false;
        }
    }

    @Override
    public boolean reachesLoopback() {
        return false;
    }

    @Override
    public URI internalAddress(String name) {
        return URI.create("http://" + service(name) + ":8080");
    }

    @Override
    public Secrets secrets() {
        return secrets;
    }

    @Override
    public Ports ports() {
        return ports;
    }

    @Override
    public void start(String name) {
        Container container = container(name);
        docker("start", container.id());
        boolean ready = Await.holds(
                Duration.ofSeconds(START_SECONDS), () -> container(name).state().equals("ready"));
        if (!ready) {
            throw new StackFailure(
                    name + " is not ready after " + START_SECONDS + " s. See: docker compose logs " + service(name));
        }
    }

    @Override
    public boolean launch(String name) {
        Container container = container(name);
        if (container.running()) {
            return false;
        }
        docker("start", container.id());
        return true;
    }

    @Override
    public Optional<StopResult> stop(String name) {
        Container container = container(name);
        if (!container.running()) {
            return Optional.empty();
        }
        long begin = System.nanoTime();
        docker("stop", container.id());
        var took = Duration.ofNanos(System.nanoTime() - begin);
        int exitCode = Integer.parseInt(docker("inspect", "--format", "{{.State.ExitCode}}", container.id())
                .strip());
        return Optional.of(new StopResult(took, exitCode != KILLED, exitCode));
    }

    @Override
    public boolean isReady(String name) {
        return container(name).state().equals("ready");
    }

    @Override
    public Set<String> alive() {
        if (ports.inContainer()) {
            // The container of the command line has no access to Docker.
            return Stream.concat(
                            Stream.of("kafka", "registry"),
                            Databases.ALL.stream().flatMap(service -> Stream.of(service, Databases.primary(service))))
                    .filter(name ->
                            Probe.listens(ports.host(name), ports.of(name).number()))
                    .collect(Collectors.toSet());
        }
        return containers().stream()
                .filter(Container::running)
                .map(Container::name)
                .collect(Collectors.toSet());
    }

    @Override
    public boolean kill(String name) {
        return signal(name, "kill");
    }

    @Override
    public boolean pause(String name) {
        return signal(name, "pause");
    }

    @Override
    public boolean resume(String name) {
        Container container = container(name);
        if (!container.running()) {
            return false;
        }
        if (inspect(container, "State.Paused").asBoolean()) {
            docker("unpause", container.id());
        }
        return true;
    }

    private boolean signal(String name, String verb) {
        Container container = container(name);
        if (!container.running()) {
            return false;
        }
        docker(verb, container.id());
        return true;
    }

    /**
     * Removes a container from a network. Its connections there stay open, but no packets arrive.
     *
     * @param network the name in the compose file
     */
    public void disconnect(String name, String network) {
        Container container = container(name);
        docker("network", "disconnect", networkOf(network), container.id());
    }

    /**
     * Adds a container to a network, under the name of its service, unless it is there.
     *
     * @param network the name in the compose file
     */
    public void connect(String name, String network) {
        Container container = container(name);
        if (!inspect(container, "NetworkSettings.Networks").has(networkOf(network))) {
            docker("network", "connect", "--alias", service(name), networkOf(network), container.id());
        }
    }

    private static JsonNode inspect(Container container, String field) {
        return Docker.parse(docker("inspect", "--format", "{{json ." + field + "}}", container.id()));
    }

    private String networkOf(String network) {
        return project() + "_" + network;
    }

    @Override
    public List<State> states() {
        Map<String, Long> memory = Docker.memory();
        return containers().stream()
                .map(container -> new State(
                        container.name(),
                        container.state(),
                        container.running() ? pid(container) : null,
                        ports.of(container.name()).number(),
                        container.name().endsWith("-db")
                                        || Set.of("kafka", "sandbox", "shop").contains(container.name())
                                ? null
                                : ports.management(container.name()).number(),
                        memory.getOrDefault(container.id().substring(0, 12), 0L)))
                .toList();
    }

    @Override
    public void printLog(String name, boolean follow, PrintStream out) {
        Container container = container(name);
        var command = new ArrayList<>(List.of("docker", "logs"));
        if (follow) {
            command.add("--follow");
        }
        command.add(container.id());
        try {
            new ProcessExecutor(command).redirectOutput(out).destroyOnExit().execute();
        } catch (IOException | TimeoutException e) {
            throw new StackFailure("Cannot read the log of " + name + ": " + e.getMessage(), e);
        } catch (InterruptedException e) {
            throw StackFailure.interrupted(e);
        }
    }

    /**
     * A container of the compose project.
     *
     * @param name the name on the command line
     * @param running whether its process exists, even if it is paused
     */
    private record Container(String name, String id, boolean running, String state) {}

    private Container container(String name) {
        return containers().stream()
                .filter(container -> container.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new StackFailure(
                        "There is no container for " + name + ". Start the system with: docker compose up --wait"));
    }

    private List<Container> containers() {
        if (ports.inContainer()) {
            throw new StackFailure(
                    "This container has no access to Docker. Use docker compose ps, logs, kill or start instead.");
        }
        var found = new ArrayList<Container>();
        String ofTheProject = "label=com.docker.compose.project=" + project();
        for (String line : docker(
                        "ps", "--all", "--no-trunc", "--filter", ofTheProject, "--filter", LASTING, "--format", ROW)
                .split("\n")) {
            if (line.isBlank()) {
                continue;
            }
            String[] column = line.split("\t");
            String name = name(column[1]);
            if (isPartOfTheSystem(name)) {
                String state = column[2];
                boolean running = ALIVE.contains(state);
                boolean healthy = column[3].contains("(healthy)");
                String ready = state.equals("running") && healthy ? "ready" : running ? "starting" : "dead";
                found.add(new Container(name, column[0], running, ready));
            }
        }
        found.sort(Comparator.comparingInt(ComposeSystem::rank).thenComparing(Container::name));
        return found;
    }

    /** The project name, read once: finding containers by label is faster than the compose plug-in. */
    private synchronized String project() {
        if (project == null) {
            project = Docker.parse(compose("config", "--format", "json"))
                    .path("name")
                    .asText();
        }
        return project;
    }

    private boolean isPartOfTheSystem(String name) {
        try {
            ports.of(name);
            return true;
        } catch (StackFailure other) {
            return false;
        }
    }

    private static int rank(Container container) {
        for (int i = 0; i < ORDER.size(); i++) {
            if (container.name().endsWith(ORDER.get(i))) {
                return i;
            }
        }
        return ORDER.size();
    }

    private static String service(String name) {
        return name.replace('#', '-');
    }

    private static String name(String service) {
        return service.replaceFirst("-(\\d+)$", "#$1");
    }

    private static Long pid(Container container) {
        return Long.valueOf(
                docker("inspect", "--format", "{{.State.Pid}}", container.id()).strip());
    }

    private String compose(String... arguments) {
        var command = new ArrayList<>(List.of(
                "docker",
                "compose",
                "--project-directory",
                layout.home().toString(),
                "--file",
                layout.home().resolve("docker-compose.yml").toString()));
        command.addAll(List.of(arguments));
        return Docker.output(command);
    }

    /** Ctrl-C must not reach these commands: the caller would not know whether a container is paused or disconnected. */
    private static String docker(String... arguments) {
        var command = new ArrayList<>(Programs.newSession());
        command.add("docker");
        command.addAll(List.of(arguments));
        return Docker.output(command);
    }
}
