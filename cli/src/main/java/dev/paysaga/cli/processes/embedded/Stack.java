package dev.paysaga.cli.processes.embedded;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Secrets;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.cli.processes.StandbyMode;
import dev.paysaga.cli.processes.Standbys;
import dev.paysaga.cli.processes.StopResult;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The embedded stack: databases, a broker, a schema registry, four services and the console as separate processes. */
public final class Stack implements PaymentSystem, Standbys {

    /** The name of the sample shop's process. */
    public static final String SHOP = "shop";

    private final Layout layout;
    private final Ports ports;
    private final Topology topology;
    private final Secrets secrets;
    private final PostgresBinaries binaries;
    private final Wiring wiring;
    private final Launcher launcher;
    private final PrintStream out;
    private final boolean archiving;

    /** @param out receives a line for each started process */
    public Stack(Layout layout, Ports ports, PrintStream out) {
        this(layout, ports, Wiring.direct(ports), out, false);
    }

    private Stack(Layout layout, Ports ports, Wiring wiring, PrintStream out, boolean archiving) {
        this.layout = layout;
        this.ports = ports;
        this.topology = new Topology(layout, ports);
        this.wiring = wiring;
        this.secrets = new Secrets(layout);
        this.binaries = new PostgresBinaries(layout, secrets);
        this.launcher = new Launcher(layout);
        this.out = out;
        this.archiving = archiving;
    }

    /** The same stack with other connections, which each service and the broker use from their next start on. */
    public Stack withWiring(Wiring other) {
        return new Stack(layout, ports, other, out, archiving);
    }

    /**
     * The same stack, whose processes archive their classes when they stop, if their builds have no archive yet. That makes the first
     * stop slower and all later starts faster.
     */
    public Stack archivingClasses() {
        return new Stack(layout, ports, wiring, out, true);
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
    public Databases databases() {
        return new Databases(topology::primaryPort, secrets);
    }

    /** Chooses the standbys for all later starts. A change stops the stack, because standbys are seeded from stopped primaries. */
    public void useStandbys(StandbyMode mode) {
        locked(() -> {
            if (mode != topology.mode()) {
                stopAll();
                Databases.ALL.forEach(service -> new StandbyProcess(topology, secrets, binaries, service).remove());
                topology.reset(mode);
            }
        });
    }

    /**
     * Chooses for all later starts whether the services connect through PgBouncer. A change stops the stack.
     *
     * @throws StackFailure if it is wanted and not installed
     */
    public void usePooler(boolean pooled) {
        if (pooled) {
            PoolerProcess.program();
        }
        locked(() -> {
            if (pooled != topology.hasPooler()) {
                stopAll();
                topology.usePooler(pooled);
            }
        });
    }

    /** Uses the optimizing compiler until the stack stops. A stack that runs without it is stopped first. */
    public void tune() {
        var tuning = new Tuning(layout);
        locked(() -> {
            if (!tuning.isEnabled()) {
                stopAll();
                tuning.enable();
            }
        });
    }

    /** Gives orders more time during an outage, from the next start of order-service until the stack stops. */
    public void useDemoDeadlines() {
        new DemoDeadlines(layout).enable();
    }

    @Override
    public void lag(String database) {
        standbyOf(database).disconnect();
    }

    @Override
    public void endLag(String database) {
        standbyOf(database).connect();
    }

    @Override
    public void failOver(String database) {
        locked(() -> {
            StandbyProcess standby = standbyOf(database);
            if (RunningProcess.find(layout, standby.name()) == null) {
                throw standby.notRunning();
            }
            launcher.kill(database);
            launcher.stop(standby.name(), standby.stopSignal());
            standby.replacePrimary();
            launcher.start(process(database));
            if (topology.hasPooler()) {
                new PoolerProcess(topology, secrets, wiring).followPrimaries();
            }
            launcher.start(standby);
        });
    }

    private StandbyProcess standbyOf(String database) {
        String service = database.replaceFirst("-db$", "");
        if (service.equals(database) || !hasDatabase(service)) {
            throw new StackFailure("There is no database called " + database + ". There are: "
                    + Databases.ALL.stream().map(Databases::primary).collect(Collectors.joining(", ")) + ".");
        }
        if (!topology.hasStandbys()) {
            throw new StackFailure(
                    database + " has no standby. Start one with: " + Layout.command("up --standbys sync"));
        }
        return new StandbyProcess(topology, secrets, binaries, service);
    }

    /**
     * Starts all processes that do not run, and waits until all are ready.
     *
     * @param replicas number of replicas by service; 1 for services that are not listed. The {@link #SHOP} starts only if it is listed
     */
    public void up(Map<String, Integer> replicas) {
        locked(() -> {
            List<StackProcess> processes = processes(replicas);
            checkPorts(processes);
            startTogether(processes);
        });
    }

    /**
     * Prepares a database and a settings file for a service that the user develops and runs beside this stack.
     *
     * @return the file; empty if there is no folder for it
     */
    public Optional<Path> prepareGuest() {
        return new Guest(topology, secrets).prepare(System.getenv());
    }

    /** Archives the classes of services that have no archive, by starting and stopping an additional replica of each. */
    public void archiveClasses() {
        locked(() -> {
            for (String service : Databases.SERVICES) {
                var extra = new ServiceProcess(layout, ports, secrets, wiring, service + "#12", true);
                if (!extra.hasClassArchive()) {
                    launcher.start(extra);
                    launcher.stop(extra.name(), extra.stopSignal());
                }
            }
        });
    }

    /** Stops the stack and deletes its data and logs. Secrets and unpacked files stay. */
    public void clear() {
        locked(() -> {
            stopAll();
            Layout.delete(layout.state().resolve("data"));
            Layout.delete(layout.state().resolve("logs"));
        });
    }

    /**
     * Deletes the data of one server, as the loss of its disk does.
     *
     * @param name {@code kafka} or {@code registry}
     * @throws StackFailure if it is running
     */
    public void deleteData(String name) {
        if (RunningProcess.find(layout, process(name).name()) != null) {
            throw new StackFailure("Cannot delete the data of " + name + " while it is running.");
        }
        Layout.delete(layout.data(name));
    }

    /** Whether any process was started and not stopped, even if it was killed. */
    public boolean isRunning() {
        return !RunningProcess.names(layout).isEmpty();
    }

    /** Stops all processes, the services first. */
    public void down() {
        locked(this::stopAll);
    }

    @Override
    public void start(String name) {
        locked(() -> {
            StackProcess process = process(name);
            checkPorts(List.of(process));
            launcher.start(process);
        });
    }

    @Override
    public boolean launch(String name) {
        return launcher.launch(process(name));
    }

    @Override
    public Optional<StopResult> stop(String name) {
        return launcher.stop(name, process(name).stopSignal());
    }

    @Override
    public boolean isReady(String name) {
        return process(name).ready();
    }

    @Override
    public Set<String> alive() {
        return RunningProcess.names(layout).stream()
                .filter(name -> RunningProcess.find(layout, name) != null)
                .collect(Collectors.toSet());
    }

    @Override
    public boolean kill(String name) {
        process(name);
        return launcher.kill(name) != null;
    }

    @Override
    public boolean pause(String name) {
        return signal(name, "STOP");
    }

    @Override
    public boolean resume(String name) {
        return signal(name, "CONT");
    }

    private boolean signal(String name, String signal) {
        RunningProcess running = RunningProcess.find(layout, process(name).name());
        if (running == null) {
            return false;
        }
        OperatingSystem.signal(signal, OperatingSystem.family(running.pid()));
        return true;
    }

    @Override
    public void printLog(String name, boolean follow, PrintStream to) {
        process(name);
        new ProcessLog(layout, name).print(follow, to);
    }

    @Override
    public Map<String, Duration> processorTimes() {
        var times = new TreeMap<String, Duration>();
        for (String name : RunningProcess.names(layout)) {
            RunningProcess running = RunningProcess.find(layout, name);
            if (running != null) {
                times.put(name, OperatingSystem.processorTime(running.pid()));
            }
        }
        return times;
    }

    @Override
    public List<State> states() {
        List<String> started = RunningProcess.names(layout);
        var names = new ArrayList<String>();
        processes(Map.of()).forEach(process -> names.add(process.name()));
        started.stream().filter(name -> !names.contains(name)).forEach(names::add);
        try (ExecutorService threads = threadPerProcess()) {
            return names.stream()
                    .map(name -> CompletableFuture.supplyAsync(() -> state(name, started.contains(name)), threads))
                    .toList()
                    .stream()
                    .map(CompletableFuture::join)
                    .toList();
        }
    }

    /**
     * Not virtual threads: one that waits for a class's initializer keeps its carrier. These tasks initialize the same drivers and
     * loggers all at once, so on two cores no carrier may be left for the thread that holds the initializer's lock.
     */
    private static ExecutorService threadPerProcess() {
        return Executors.newThreadPerTaskExecutor(Thread.ofPlatform().daemon().factory());
    }

    private State state(String name, boolean started) {
        StackProcess process = process(name);
        int port = process.ports().getFirst().number();
        Integer management = process.ports().stream()
                .filter(other -> other.variable().endsWith("MANAGEMENT_PORT"))
                .map(Ports.Port::number)
                .findFirst()
                .orElse(null);
        RunningProcess running = RunningProcess.find(layout, name);
        if (running == null) {
            return new State(name, started ? "dead" : "stopped", null, port, management, 0);
        }
        String state = process.ready() ? "ready" : "starting";
        return new State(name, state, running.pid(), running.port(), management, OperatingSystem.memory(running.pid()));
    }

    /** @throws StackFailure if another program uses a port that {@link #up} would need for these replicas */
    public void checkPorts(Map<String, Integer> replicas) {
        checkPorts(processes(replicas));
    }

    private void checkPorts(List<StackProcess> processes) {
        List<String> taken = processes.stream()
                .flatMap(process -> launcher.portsInUse(process).stream())
                .toList();
        if (!taken.isEmpty()) {
            throw new StackFailure(String.join("\n", taken));
        }
    }

    /** Starts each process as soon as those that it needs are ready. */
    private void startTogether(List<StackProcess> processes) {
        long begin = System.nanoTime();
        Map<String, CompletableFuture<Void>> started = new LinkedHashMap<>();
        try (ExecutorService threads = threadPerProcess()) {
            for (StackProcess process : processes) {
                CompletableFuture<?>[] needed =
                        process.needs().stream().map(started::get).toArray(CompletableFuture<?>[]::new);
                CompletableFuture<Void> files = CompletableFuture.runAsync(process::prepareFiles, threads);
                started.put(
                        process.name(),
                        CompletableFuture.allOf(needed)
                                .runAfterBothAsync(files, () -> startAndReport(process, begin), threads));
            }
            joinAll(started.values());
        }
    }

    private static void joinAll(Collection<CompletableFuture<Void>> all) {
        try {
            CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof StackFailure failure ? failure : e;
        }
    }

    private void startAndReport(StackProcess process, long begin) {
        if (RunningProcess.find(layout, process.name()) != null && process.ready()) {
            process.complete();
            return;
        }
        long own = System.nanoTime();
        launcher.start(process);
        long now = System.nanoTime();
        out.printf(
                "  %-23s ready after %4.1f s, started at %4.1f s%n",
                process.name(), (now - own) / 1e9, (own - begin) / 1e9);
    }

    private void stopAll() {
        new DemoDeadlines(layout).disable();
        new Tuning(layout).disable();
        List<String> names = RunningProcess.names(layout);
        if (names.stream().map(name -> RunningProcess.find(layout, name)).anyMatch(Stack::isArchiving)) {
            out.println("This first stop takes longer, so that later starts are faster ...");
        }
        List<String> services = names.stream().filter(Stack::isService).toList();
        stopTogether(services);
        stopTogether(names.stream().filter(name -> !services.contains(name)).toList());
    }

    private static boolean isArchiving(@Nullable RunningProcess process) {
        return process != null && process.archive() != null;
    }

    private static boolean isService(String name) {
        return hasDatabase(name.replaceFirst("#.*", ""));
    }

    private static boolean hasDatabase(String service) {
        return Databases.ALL.contains(service);
    }

    private void stopTogether(List<String> names) {
        try (ExecutorService threads = threadPerProcess()) {
            joinAll(names.stream()
                    .map(name -> CompletableFuture.runAsync(
                            () -> launcher.stop(name, process(name).stopSignal()), threads))
                    .toList());
        }
    }

    private List<StackProcess> processes(Map<String, Integer> replicas) {
        var processes = new ArrayList<StackProcess>();
        Databases.ALL.forEach(service -> topology.servers(service).forEach(server -> processes.add(process(server))));
        if (topology.hasPooler()) {
            processes.add(process(PoolerProcess.NAME));
        }
        List.of("kafka", "registry", "sandbox").forEach(server -> processes.add(process(server)));
        for (String service : Databases.SERVICES) {
            int count = replicas.getOrDefault(service, 1);
            for (int number = 1; number <= count; number++) {
                processes.add(process(number == 1 ? service : service + "#" + number));
            }
        }
        if (replicas.getOrDefault(Databases.CONSOLE, 1) > 0) {
            processes.add(process(Databases.CONSOLE));
        }
        List<String> names = processes.stream().map(StackProcess::name).toList();
        for (StackProcess process : processes) {
            if (process instanceof ServiceProcess service) {
                service.show(names);
            }
        }
        if (replicas.getOrDefault(SHOP, 0) > 0) {
            processes.add(process(SHOP));
        }
        return processes;
    }

    private StackProcess process(String name) {
        if (name.equals("kafka")) {
            return new KafkaProcess(layout, ports, wiring, archiving);
        }
        if (name.equals("registry")) {
            return new RegistryProcess(layout, ports, archiving);
        }
        if (name.equals("sandbox")) {
            return new SandboxProcess(layout, ports);
        }
        if (name.equals(PoolerProcess.NAME)) {
            return new PoolerProcess(topology, secrets, wiring);
        }
        if (name.equals(SHOP)) {
            return new ShopProcess(layout, ports, secrets);
        }
        if (name.endsWith("-db") && hasDatabase(name.substring(0, name.length() - "-db".length()))) {
            String service = name.substring(0, name.length() - "-db".length());
            return new PostgresProcess(topology, secrets, binaries, service);
        }
        if (name.endsWith(Databases.STANDBY)) {
            return standbyOf(name.substring(0, name.length() - Databases.STANDBY.length()));
        }
        if (name.matches("[a-z]+(#([2-9]|1[0-2]))?") && isService(name)) {
            return new ServiceProcess(layout, ports, secrets, wiring, name, archiving);
        }
        throw new StackFailure(
                "There is no process called " + name + ". There are: order, inventory, account, notification "
                        + "(and order#2 and so on), console, kafka, registry, sandbox, shop, pooler, order-db, inventory-db, account-db, "
                        + "notification-db, console-db (and order-db-standby and so on).");
    }

    /** Lets only one command at a time start or stop processes. */
    private void locked(Runnable action) {
        Layout.createDirectories(layout.state());
        synchronized (Stack.class) {
            try (FileChannel file = FileChannel.open(
                    layout.state().resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                boolean held = Await.holds(Duration.ofMinutes(5), () -> {
                    try {
                        return file.tryLock() != null;
                    } catch (IOException e) {
                        throw new StackFailure(
                                "Cannot lock " + layout.state().resolve("lock") + ": " + e.getMessage(), e);
                    }
                });
                if (!held) {
                    throw new StackFailure("Another ./paysaga is starting or stopping this stack.");
                }
                action.run();
            } catch (IOException e) {
                throw new StackFailure("Cannot lock " + layout.state().resolve("lock") + ": " + e.getMessage(), e);
            }
        }
    }
}
