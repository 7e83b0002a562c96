package dev.paysaga.console.shared;

import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the web console.
 *
 * @param instances addresses of the management ports of each service's replicas, by service name; a host name with several addresses
 *     stands for a replica at each. For a service without any, the System page shows one row instead of one per replica
 * @param traceUrl link from an order's page to your trace viewer, with {traceId} in place of the id; without it the page shows the
 *     id only
 * @param apiUrl the base URL at which shops reach the API, for the sample order on the set-up page
 * @param composeDemo whether pages name the commands of Docker Compose, for outages and advice; set by docker-compose.yml
 * @param localStack set by {@code ./paysaga}; null elsewhere
 */
@ConfigurationProperties("paysaga.console")
public record SystemProperties(
        @DefaultValue Map<String, List<URI>> instances,
        @Nullable String traceUrl,
        @DefaultValue("https://pay.example.com") String apiUrl,
        @DefaultValue("false") boolean composeDemo,
        @Nullable LocalStack localStack) {

    private static final String TRACE_ID = "{traceId}";

    public SystemProperties {
        traceUrl = traceUrl == null || traceUrl.isBlank() ? null : traceUrl.strip();
        if (traceUrl != null && !(traceUrl.matches("(?i)https?://.+") && traceUrl.contains(TRACE_ID))) {
            throw new IllegalArgumentException(
                    "paysaga.console.trace-url must begin with http:// or https:// and contain " + TRACE_ID
                            + ", such as https://jaeger.example/trace/" + TRACE_ID + ".");
        }
    }

    /** The address of a trace in the viewer; null if there is no viewer. */
    public @Nullable String traceLink(String traceId) {
        return traceUrl == null ? null : traceUrl.replace(TRACE_ID, traceId);
    }

    /**
     * The embedded stack on this machine, whose processes the page can kill and start.
     *
     * @param command the program that kills and starts processes; set by the local stack only
     * @param ports the ports of all processes by name; set by the local stack only
     * @param failovers the port of each database after a failover; set by the local stack only
     */
    public record LocalStack(
            Path command,
            @DefaultValue Map<String, Integer> ports,
            @DefaultValue Map<String, Failover> failovers) {

        /** The port on which a process listens now. */
        public int port(String name) {
            Failover failover = failovers.get(name);
            return failover != null && Files.exists(failover.marker())
                    ? failover.port()
                    : Objects.requireNonNull(ports.get(name));
        }
    }

    /** While the file {@code marker} exists, a database listens on {@code port}. */
    public record Failover(Path marker, int port) {}
}
