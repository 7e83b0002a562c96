package dev.paysaga.cli.loss;

import dev.paysaga.cli.command.KafkaOptions;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.loss.ServiceDatabase.Loss;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.wire.AdminClients;
import dev.paysaga.wire.ConfluentWire;
import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "accept-loss",
        description =
                "Gives up the changes that databases lack since they went back in time, so that their services open again."
                        + " Access and spending stay suspended until you confirm them.")
public final class AcceptLossCommand extends PaysagaCommand {

    @Option(names = "--yes", description = "Do not ask.")
    private boolean yes;

    @Option(
            names = "--database",
            paramLabel = "SERVICE=JDBC_URL",
            description =
                    "A database of a deployed system; give all five. Passwords come from ~/.pgpass or PGPASSFILE.")
    private Map<String, String> urls = new LinkedHashMap<>();

    @Mixin
    private KafkaOptions kafka = new KafkaOptions();

    @Option(names = "--registry", paramLabel = "URL", description = "The schema registry of a deployed system.")
    private @Nullable String registry;

    @Override
    public Integer call() throws SQLException, IOException, InterruptedException {
        boolean deployed = !urls.isEmpty() || kafka.isGiven() || registry != null;
        if (deployed && !urls.keySet().equals(Set.copyOf(Databases.ALL))) {
            throw usageError("Give one --database for each of " + String.join(", ", Databases.ALL) + ".");
        }

        var databases = new ArrayList<ServiceDatabase>();
        try {
            for (String service : Databases.ALL) {
                databases.add(connect(service));
                databases.getLast().requirePrimaryOfService();
            }
            return accept(databases);
        } finally {
            for (ServiceDatabase database : databases) {
                database.connection().close();
            }
        }
    }

    private ServiceDatabase connect(String service) {
        try {
            return new ServiceDatabase(
                    service,
                    urls.isEmpty()
                            ? system().databases().administer(service)
                            : DriverManager.getConnection(urls.get(service)));
        } catch (SQLException e) {
            // The driver manager's message would repeat the URL, which may have a password.
            String reason = e instanceof PSQLException ? e.getMessage() : "this is no jdbc:postgresql: URL";
            throw new StackFailure("Cannot connect to the database of " + service + ": " + reason);
        }
    }

    private static Map<ServiceDatabase, Loss> losses(List<ServiceDatabase> databases)
            throws SQLException, InterruptedException {
        // All waiting comes first, as a service may find out more while the command waits for another.
        for (ServiceDatabase database : databases) {
            database.awaitCompared();
        }
        var losses = new LinkedHashMap<ServiceDatabase, Loss>();
        for (ServiceDatabase database : databases) {
            if (!database.isCompared()) {
                throw new StackFailure(
                        "The database of " + database.service() + " has not been compared with Kafka since it"
                                + " started. Start its service and Kafka, and try again.");
            }
            database.loss().ifPresent(loss -> losses.put(database, loss));
        }
        return losses;
    }

    private int accept(List<ServiceDatabase> databases) throws SQLException, IOException, InterruptedException {
        Map<ServiceDatabase, Loss> losses = losses(databases);
        if (losses.isEmpty()) {
            Terminal.OUT.println("No database went back in time, so nothing was changed.");
            return 0;
        }
        losses.forEach((database, loss) -> Terminal.OUT.println("  " + database.service() + " lacks "
                + (loss.from() == null ? "all changes" : "the changes from " + loss.from()) + " until " + loss.until()
                + (loss.events() == 0 ? "" : ". Published events among them: " + loss.events())));

        boolean hasEvents = losses.values().stream().anyMatch(loss -> loss.events() > 0);
        if (hasEvents) {
            requireNoneAhead(databases, losses);
            requireStopped(databases);
        }
        if (!yes
                && !confirms(
                        "Give up these changes" + (hasEvents ? ", and recreate the topics of their events?" : "?"))) {
            throw new StackFailure("Nothing was changed.");
        }

        // The question may have waited for long.
        if (!losses.equals(losses(databases))) {
            throw new StackFailure("A service has found out more meanwhile, so nothing was changed. Try again.");
        }
        if (hasEvents) {
            requireStopped(databases);
            requireNoneAhead(databases, losses);
            Map<String, Object> settings = urls.isEmpty()
                    ? Map.of(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, system().bootstrapServers())
                    : kafka.settings();
            String registryUrl = urls.isEmpty() ? system().registryUrl() : registry;
            var file = LostEventsFile.write(
                    List.copyOf(losses.keySet()), registryUrl == null ? null : ConfluentWire.of(registryUrl));
            Terminal.OUT.println("The lost events are in " + file.path().getFileName() + ".");
            delete(file.topics(), settings);
        }
        for (var loss : losses.entrySet()) {
            loss.getKey().accept(loss.getValue());
        }
        for (ServiceDatabase database : losses.keySet()) {
            database.awaitOpen();
        }
        Terminal.OUT.println("The loss is accepted. " + (hasEvents ? "Start the services. " : "")
                + "Access and spending are suspended. To see what, and the steps that end it, run: "
                + Layout.command("confirm"));
        return 0;
    }

    /** An effect without its cause, such as a charge without its order, could never be settled. */
    private static void requireNoneAhead(List<ServiceDatabase> databases, Map<ServiceDatabase, Loss> losses)
            throws SQLException {
        var ahead = new LinkedHashSet<String>();
        for (ServiceDatabase behind : losses.keySet()) {
            behind.readLostEvents(events -> {
                for (ServiceDatabase other : databases) {
                    if (!ahead.contains(other.service()) && other.hasAny(events)) {
                        ahead.add(other.service());
                    }
                }
            });
        }
        if (!ahead.isEmpty()) {
            Instant first = losses.values().stream()
                    .map(Loss::firstEvent)
                    .filter(Objects::nonNull)
                    .min(Comparator.naturalOrder())
                    .orElseThrow();
            throw new StackFailure("Nothing was changed, because other databases have processed lost events: "
                    + String.join(", ", ahead)
                    + ". Put back a copy that lacks nothing, or restore all five databases to "
                    + first + " or one earlier time. See docs/operate/recovery.md.");
        }
    }

    /** A running consumer may hold a lost event in memory, and would process it once its database opens. */
    private static void requireStopped(List<ServiceDatabase> databases) throws SQLException {
        var running = new ArrayList<String>();
        for (ServiceDatabase database : databases) {
            if (database.isInUse()) {
                running.add(database.service());
            }
        }
        if (!running.isEmpty()) {
            throw new StackFailure("Kafka still has the lost events, which no service may read. Stop every replica of "
                    + String.join(", ", running)
                    + " and any PgBouncer, leave the databases and Kafka running, and try again.");
        }
    }

    /** The services create the topics again, and refill them from their outboxes. */
    private static void delete(Set<String> topics, Map<String, Object> settings) throws InterruptedException {
        try (Admin admin = AdminClients.create(settings)) {
            for (var deletion : admin.deleteTopics(topics).topicNameValues().entrySet()) {
                try {
                    deletion.getValue().get();
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                        throw new StackFailure(
                                "Could not delete the topic " + deletion.getKey() + ", so the loss is not accepted: "
                                        + e.getCause(),
                                e);
                    }
                }
            }
        }
    }
}
