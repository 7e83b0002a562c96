package dev.paysaga.chaos.faults;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.Probe;
import dev.paysaga.cli.processes.embedded.Wiring;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Faults of the embedded stack: a {@link TcpProxy} between each service and its database and broker, and changed clocks. */
public final class Proxies implements NetworkFaults, Wiring {

    /** Below the ports that operating systems assign to connections, so that the broker's port stays free while it is down. */
    private static final int LOWEST_PORT = 30_000;

    private static final int HIGHEST_PORT = 32_000;

    /** The library for programs with threads, in the folders of the packages of Debian, Fedora, Arch and Homebrew. */
    private static final List<String> FAKETIME = List.of(
            "/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1",
            "/usr/lib/aarch64-linux-gnu/faketime/libfaketimeMT.so.1",
            "/usr/lib64/faketime/libfaketimeMT.so.1",
            "/usr/lib/faketime/libfaketimeMT.so.1");

    /** By link. The link to a database covers its primary and its standby. */
    private final Map<String, List<TcpProxy>> proxies = new LinkedHashMap<>();

    private final Map<String, TcpProxy> databases = new LinkedHashMap<>();
    private final List<Listener> listeners = new ArrayList<>();
    private final Map<String, Duration> clocks = new ConcurrentHashMap<>();
    private final Optional<String> faketime =
            FAKETIME.stream().filter(file -> Files.exists(Path.of(file))).findFirst();

    /** @param ports the ports of the stack */
    public Proxies(Ports ports) {
        this(ports, new Random());
    }

    Proxies(Ports ports, Random random) {
        // Nothing listens on these yet, so they would seem free.
        var taken = new HashSet<Integer>();
        ports.all().forEach(port -> taken.add(port.number()));
        for (String replica : replicas()) {
            taken.add(ports.of(replica).number());
            taken.add(ports.management(replica).number());
        }
        for (String service : Databases.SERVICES) {
            proxies.put(
                    service + "→" + service + "-db",
                    Stream.of(Databases.primary(service), Databases.standby(service))
                            .map(server -> databases.computeIfAbsent(
                                    server, name -> new TcpProxy(ports.of(name).number())))
                            .toList());
            int port = freePort(random, taken);
            var proxy = new TcpProxy(port);
            proxies.put(service + "→kafka", List.of(proxy));
            listeners.add(new Listener("FOR" + service.toUpperCase(Locale.ROOT), port, proxy.port()));
        }
    }

    private static int freePort(Random random, Set<Integer> taken) {
        while (true) {
            int port = LOWEST_PORT + random.nextInt(HIGHEST_PORT - LOWEST_PORT);
            if (taken.add(port) && Probe.isFree(port)) {
                return port;
            }
        }
    }

    @Override
    public List<String> links() {
        return List.copyOf(proxies.keySet());
    }

    @Override
    public void cut(String link) {
        proxies(link).forEach(TcpProxy::cut);
    }

    @Override
    public void mend(String link) {
        proxies(link).forEach(TcpProxy::mend);
    }

    @Override
    public void discard(String link) {
        proxies(link).forEach(TcpProxy::discard);
    }

    @Override
    public List<String> slowLinks() {
        return links();
    }

    @Override
    public void slow(String link, Duration by) {
        proxies(link).forEach(proxy -> proxy.slow(by));
    }

    private List<TcpProxy> proxies(String name) {
        List<TcpProxy> found = proxies.get(name);
        if (found == null) {
            throw new IllegalArgumentException("unknown connection: " + name);
        }
        return found;
    }

    @Override
    public int database(String server) {
        return Objects.requireNonNull(databases.get(server), server).port();
    }

    @Override
    public int kafka(String service) {
        return proxies(service + "→kafka").getFirst().port();
    }

    @Override
    public List<Listener> listeners() {
        return listeners;
    }

    @Override
    public List<String> replicas() {
        return Databases.SERVICES.stream().map(service -> service + "#2").toList();
    }

    @Override
    public boolean hasClocks() {
        return faketime.isPresent();
    }

    @Override
    public Map<String, String> environment(String process) {
        Duration by = clocks.getOrDefault(process, Duration.ZERO);
        if (faketime.isEmpty() || by.isZero()) {
            return Map.of();
        }
        return Map.of(
                "LD_PRELOAD",
                faketime.get(),
                "FAKETIME",
                "%+ds".formatted(by.toSeconds()),
                // Wait times use the monotonic clock, which an administrator cannot change.
                "FAKETIME_DONT_FAKE_MONOTONIC",
                "1",
                "DONT_FAKE_MONOTONIC",
                "1",
                // A correction for old versions of glibc. With newer ones, it ends all timed waits of the JVM at once,
                // so that idle threads use all processors.
                "FAKETIME_FORCE_MONOTONIC_FIX",
                "0",
                // File times stay correct: otherwise the JVM rejects its caches, because the jars seem to have changed.
                "NO_FAKE_STAT",
                "1");
    }

    @Override
    public List<String> limits() {
        return hasClocks()
                ? List.of()
                : List.of("No clock is changed: this needs libfaketime (package faketime or libfaketime).");
    }

    @Override
    public void moveClock(String process, Duration by) {
        clocks.put(process, by);
    }

    @Override
    public void close() {
        proxies.values().forEach(link -> link.forEach(TcpProxy::close));
    }
}
