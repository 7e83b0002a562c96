package dev.paysaga.cli.events;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.RegistryUnavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "tail", description = "Prints new events from any topics as JSON, or the timeline of one key.")
public final class TailCommand extends PaysagaCommand {

    /** A busy key always has new events. */
    private static final int MOST_PASSES = 10;

    @Parameters(paramLabel = "TOPIC", description = "order.events, account.events, ... With --key, the default is all.")
    private List<String> topics = List.of();

    @Option(names = "--key", description = "Print the stored events of this key, causes before effects, and exit.")
    private @Nullable String key;

    @Option(names = "--follow", description = "With --key: then wait for new events.")
    private boolean follow;

    @Option(names = "--from-beginning", description = "Start with the oldest event.")
    private boolean fromBeginning;

    @Option(names = "--no-follow", description = "Print the stored events from the oldest one, and exit.")
    private boolean noFollow;

    @Option(names = "--bootstrap-server", paramLabel = "HOST:PORT", description = "Another broker than the stack's.")
    private @Nullable String broker;

    @Option(names = "--registry-url", paramLabel = "URL", description = "That broker's schema registry, for Avro.")
    private @Nullable String registry;

    @Option(
            names = "--command-config",
            paramLabel = "FILE",
            description = "Properties of Kafka's client, as for TLS or SASL.")
    private @Nullable Path clientSettings;

    @Override
    public Integer call() {
        if (topics.isEmpty() && key == null) {
            throw usageError("Name a topic, or a key with --key.");
        }
        if (follow && noFollow) {
            throw usageError("--follow and --no-follow exclude each other.");
        }
        String servers = broker;
        String registryUrl = registry;
        if (servers == null) {
            PaymentSystem system = system();
            servers = system.bootstrapServers();
            registryUrl = registryUrl == null ? system.registryUrl() : registryUrl;
        }
        String hint = broker == null ? ". Is the stack up?" : ".";
        // The stack's registry would give the schema ids of another broker a wrong meaning.
        ConfluentWire wire = registryUrl == null ? null : ConfluentWire.of(registryUrl);
        RegisteredAvro avro = registryUrl == null ? null : new RegisteredAvro(registryUrl);
        try (var tail = new Tail(wire, connection(servers), topics, fromBeginning || noFollow || key != null, key)) {
            return key == null ? printJson(tail, avro) : printTimeline(tail, new KeyTimeline(avro));
        } catch (IllegalArgumentException e) {
            throw new StackFailure(String.valueOf(e.getMessage()), e);
        } catch (RegistryUnavailable e) {
            throw new StackFailure("Cannot decode an event: " + e.getMessage() + hint, e);
        } catch (KafkaException e) {
            // Of a wrong setting, the client says only that it could not be constructed.
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new StackFailure("Cannot read from Kafka at " + servers + ": " + cause.getMessage() + hint, e);
        }
    }

    private Map<String, String> connection(String servers) {
        var settings = new HashMap<String, String>();
        if (clientSettings != null) {
            try {
                settings.putAll(Utils.propsToStringMap(Utils.loadProps(clientSettings.toString())));
            } catch (IOException e) {
                throw new StackFailure("Cannot read the file " + clientSettings + ".", e);
            }
        }
        settings.put(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, servers);
        return settings;
    }

    private int printJson(Tail tail, @Nullable RegisteredAvro avro) {
        if (!fromBeginning && !noFollow) {
            note("Waiting for new events on " + String.join(", ", topics) + ". Press Ctrl-C to stop.");
        }
        BooleanSupplier more = noFollow ? tail.beforePresentEnd() : () -> true;
        tail.follow(
                seen -> Terminal.OUT.println(TailLine.of(seen, avro)),
                () -> !Terminal.OUT.checkError() && more.getAsBoolean());
        return 0;
    }

    private int printTimeline(Tail tail, KeyTimeline timeline) {
        boolean found = printStored(tail, timeline);
        if (follow) {
            note("Waiting for new events with this key. Press Ctrl-C to stop.");
            while (!Terminal.OUT.checkError()) {
                tail.awaitNext(timeline::add);
                printStored(tail, timeline);
            }
        } else if (!found) {
            note("No event has the key " + key + ". A key is usually an id, such as that of an order.");
            return 1;
        }
        return 0;
    }

    /** An event's cause is in Kafka before it, so none is missing after a pass that finds nothing new. */
    private static boolean printStored(Tail tail, KeyTimeline timeline) {
        int passes = 0;
        int before;
        do {
            before = timeline.unprinted();
            tail.readToEnd(timeline::add);
        } while (timeline.unprinted() > before && ++passes < MOST_PASSES);
        List<String> lines = timeline.takeLines();
        lines.forEach(Terminal.OUT::println);
        return !lines.isEmpty();
    }
}
