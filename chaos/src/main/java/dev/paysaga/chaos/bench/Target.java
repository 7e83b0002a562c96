package dev.paysaga.chaos.bench;

import dev.paysaga.cli.client.Services;
import java.net.URI;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/**
 * The system that is measured.
 *
 * @param order base addresses of order-service's replicas, which get new orders in turn
 * @param services the client for requests that are not measured
 * @param bootstrapServers the Kafka brokers
 * @param databases the services' databases by service name, opened as an administrator
 * @param references whether each wallet order gets a new {@code reference}
 */
public record Target(
        List<URI> order,
        Services services,
        String bootstrapServers,
        Map<String, Database> databases,
        ResidentMemory residentMemory,
        boolean references) {

    Target withReferences(boolean wanted) {
        return new Target(order, services, bootstrapServers, databases, residentMemory, wanted);
    }

    /** Opens a connection that the caller closes. */
    @FunctionalInterface
    public interface Database {
        Connection open() throws SQLException;
    }

    /** Resident memory in bytes, by process. */
    @FunctionalInterface
    public interface ResidentMemory {
        Map<String, Long> byProcess();
    }
}
