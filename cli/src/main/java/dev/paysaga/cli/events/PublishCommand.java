package dev.paysaga.cli.events;

import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.ProgressLines;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.events.EventFile.Entry;
import dev.paysaga.cli.events.Publisher.Receipt;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.Topics;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.RegistryUnavailable;
import dev.paysaga.wire.SchemaRefused;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "publish",
        description =
                "Publishes events from a JSON file, or lines of tail, to a topic. Exit code 1 if a request is rejected or fails.")
public final class PublishCommand extends PaysagaCommand {

    private static final int HINT_SECONDS = 15;

    @Parameters(index = "0", paramLabel = "TOPIC", description = "order.requests, ...")
    private String topic = "";

    @Parameters(
            index = "1",
            paramLabel = "FILE.json",
            description =
                    "JSON objects, one per line, indented or in an array; up to 100,000 and 16 MiB; - for standard input. If the topic has several event types, each object needs a \"type\" field.")
    private Path file = Path.of("");

    @Option(
            names = "--key",
            paramLabel = "K",
            description = "The Kafka key for all events. Default: each event's own key.")
    private @Nullable String key;

    @Option(
            names = "--charset",
            paramLabel = "NAME",
            description = "The charset of input without a byte order mark. Default: UTF-8.")
    private @Nullable Charset charset;

    @Option(names = "--no-wait", description = "Do not wait for the outcome.")
    private boolean noWait;

    @Option(
            names = "--as",
            paramLabel = "SERVICE",
            description =
                    "Publish as this service, such as inventory, or with this ce_source, such as /warehouse. The consumers apply such events, even if that leaves the books wrong.")
    private @Nullable String sender;

    @Override
    public Integer call() throws InterruptedException {
        PaymentSystem system = system();
        ConfluentWire wire = ConfluentWire.of(system.registryUrl());
        requireTopic(system, wire);
        // The whole input is read first, so that an error in it publishes nothing.
        List<Entry<Outgoing>> entries =
                read(new InputEvents(topic, wire, new RegisteredAvro(system.registryUrl()), key, source()));
        List<Outgoing> records = entries.stream().map(Entry::event).toList();
        var progress = new ProgressLines();
        SenderCheck.check(system.ports(), topic, records).ifPresent(this::note);
        Duplicates duplicates = duplicates(system, wire, records);
        List<Receipt> receipts;
        try (var publisher = new Publisher(wire, system.bootstrapServers())) {
            receipts = publisher.publish(topic, records, progress);
        } catch (Publisher.Incomplete e) {
            throw new StackFailure(
                    "Cannot publish to " + topic + ": "
                            + String.valueOf(e.getMessage()).replaceFirst("\\.$", "") + ". "
                            + Delivery.describe(
                                    e.deliveries,
                                    entries.stream().map(Entry::line).toList())
                            + (e.deliveries.contains(Delivery.UNKNOWN) ? " Is the stack up?" : ""),
                    e);
        } catch (KafkaException e) {
            throw unavailable(e);
        }
        Terminal.OUT.println(
                records.size() + (records.size() == 1 ? " event" : " events") + " published to " + topic + ".");
        try {
            if (!noWait && duplicates != null) {
                duplicates.report(receipts, progress);
            }
            return noWait || !topic.equals(Topics.ORDER_REQUESTS) || succeed(system, wire, records, receipts, progress)
                    ? 0
                    : 1;
        } catch (SQLException | StackFailure | RegistryUnavailable | IllegalStateException e) {
            throw new StackFailure(
                    "The outcome is unknown: " + e.getMessage()
                            + ". The events stay in the topic, and publishing them again is safe.",
                    e);
        }
    }

    private void requireTopic(PaymentSystem system, ConfluentWire wire) {
        if (!PaymentSaga.topics().contains(topic)) {
            try {
                new Tail(wire, system.bootstrapServers(), List.of(topic), false).close();
            } catch (IllegalArgumentException e) {
                throw new StackFailure(String.valueOf(e.getMessage()), e);
            } catch (KafkaException e) {
                throw unavailable(e);
            }
        }
    }

    private @Nullable String source() {
        if (sender == null || sender.contains("/") || sender.contains(":")) {
            return sender;
        }
        String service = sender.strip().toLowerCase(Locale.ROOT).replaceFirst("-service$", "");
        return "/paysaga/" + (Databases.SERVICES.contains(service) ? service : sender.strip());
    }

    private List<Entry<Outgoing>> read(InputEvents events) {
        boolean piped = file.toString().equals("-");
        var hint = new CompletableFuture<Boolean>();
        var unused = hint.completeOnTimeout(piped, HINT_SECONDS, TimeUnit.SECONDS)
                .thenAccept(waiting -> {
                    if (waiting) {
                        note("Waiting for the end of standard input. If it comes from tail, give that --no-follow.");
                    }
                });
        try {
            return piped
                    ? EventFile.read(System.in, charset, events::read)
                    : EventFile.read(file, charset, events::read);
        } catch (WrongEvent wrong) {
            throw new StackFailure(
                    (piped ? "Standard input" : file) + ", " + Terminal.plain(String.valueOf(wrong.getMessage()))
                            + ". Nothing was published.",
                    wrong);
        } catch (RegistryUnavailable | SchemaRefused e) {
            throw unavailable(e);
        } catch (NoSuchFileException e) {
            throw new StackFailure(
                    "Cannot read " + file + ": there is no such file. To read standard input, give -.", e);
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + file + ": " + e.getMessage(), e);
        } finally {
            hint.complete(false);
        }
    }

    /** Null unless lines of tail have the source of the topic's service. */
    private @Nullable Duplicates duplicates(PaymentSystem system, ConfluentWire wire, List<Outgoing> records) {
        String owner = new PaymentSaga().senderOf(topic).orElse(null);
        if (sender != null
                || owner == null
                || records.stream().noneMatch(record -> record.source().equals(owner))) {
            return null;
        }
        try {
            var duplicates = new Duplicates(system.databases(), topic, records);
            duplicates.requireOriginals(owner, wire);
            return duplicates;
        } catch (SQLException | RegistryUnavailable e) {
            throw unavailable(e);
        }
    }

    private static boolean succeed(
            PaymentSystem system,
            ConfluentWire wire,
            List<Outgoing> requests,
            List<Receipt> receipts,
            ProgressLines progress)
            throws SQLException {
        try (Connection orders = system.databases().connect("order")) {
            return new RequestReport(requests, receipts, OrderOutcomes.await(orders, wire, receipts, progress))
                    .print(new FinalStatuses(new Services(system), progress));
        }
    }

    private StackFailure unavailable(Exception e) {
        return new StackFailure("Cannot publish to " + topic + ": " + e.getMessage() + ". Is the stack up?", e);
    }
}
