package dev.paysaga.cli.processes;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A running system: its addresses, and control of its processes. Embedded and containerized systems have the same ports and secrets, so
 * clients need not know which one runs.
 */
public interface PaymentSystem {

    /** Longer than the services' {@code fetch.max.wait.ms}. For so long, a paused consumer still receives the response to its last fetch. */
    Duration OPEN_FETCH = Duration.ofMillis(2_250);

    /** Passwords, and the key for tokens. */
    Secrets secrets();

    /** The ports of all processes on this machine. */
    Ports ports();

    /** The address of the broker for Kafka clients. */
    default String bootstrapServers() {
        return ports().bootstrapServers();
    }

    /** The address of the schema registry for Confluent's client. */
    default String registryUrl() {
        return ports().registryUrl();
    }

    /** The databases of the services. */
    default Databases databases() {
        return new Databases(ports(), secrets());
    }

    /** Whether its services can send requests to the {@link #webhookHost}. */
    default boolean reachesLoopback() {
        return true;
    }

    /** The IPv4 address at which this program receives webhooks. */
    default String webhookHost() {
        return "127.0.0.1";
    }

    /** The address of a service for the other processes of this system. */
    default URI internalAddress(String service) {
        return URI.create("http://127.0.0.1:" + ports().of(service).number());
    }

    /** Events that are still in flight. */
    default InFlight inFlight() {
        return new InFlight(databases(), bootstrapServers());
    }

    /**
     * Starts a process and waits until it is ready.
     *
     * @param name such as {@code order}, {@code order#2}, {@code kafka} or {@code order-db}
     */
    void start(String name);

    /**
     * Sends SIGKILL to a process; for PostgreSQL, to the whole instance.
     *
     * @return false if it was not running
     */
    boolean kill(String name);

    /**
     * Stops the execution of a process until it is killed or {@link #resume resumed}.
     *
     * @return false if it was not running
     */
    boolean pause(String name);

    /**
     * Continues a paused process.
     *
     * @return false if it was not running
     */
    boolean resume(String name);

    /**
     * Requests a graceful stop, as a rolling update does, and waits for it. Kills the process if it does not stop in time.
     *
     * @return empty if it was not running
     */
    Optional<StopResult> stop(String name);

    /**
     * Starts a process without waiting until it is ready, because a server that it needs may be down.
     *
     * @return false if it was running already
     */
    boolean launch(String name);

    /** Whether the process is ready to serve. */
    boolean isReady(String name);

    /** Whether a service can do all of its work: answer requests, consume events, and relay its outbox or stand by for it. */
    default boolean isHealthy(String service) {
        return Probe.healthy(ports().host(service), ports().management(service).number(), "/actuator/health");
    }

    /** The names of all processes that exist: paused, starting or ready. */
    Set<String> alive();

    /**
     * The processor time that each running process and its children have used since their start, by name; empty if this system does not
     * tell.
     */
    default Map<String, Duration> processorTimes() {
        return Map.of();
    }

    /** All processes of the system, running or not, in the order in which they are started. */
    List<State> states();

    /**
     * Prints the log of a process.
     *
     * @param follow continue with new lines until the output is closed
     */
    void printLog(String name, boolean follow, PrintStream out);

    /**
     * The current state of a process.
     *
     * @param state {@code ready}, {@code starting} (or unable to serve), {@code dead} (killed or crashed) or {@code stopped}
     * @param pid null if it does not run
     * @param managementPort null if it has none
     * @param rssBytes memory of the process and its children; shared memory counts once
     */
    record State(
            String name,
            String state,
            @Nullable Long pid,
            int port,
            @Nullable Integer managementPort,
            long rssBytes) {

        /** Whether it is ready to serve. */
        @JsonIgnore
        public boolean isReady() {
            return state.equals("ready");
        }
    }
}
