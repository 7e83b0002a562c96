package dev.paysaga.stack;

import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.Topics;
import dev.paysaga.stack.events.EventFile;
import dev.paysaga.stack.events.JsonEvents;
import dev.paysaga.stack.events.OrderOutcomes;
import dev.paysaga.stack.events.Publisher;
import dev.paysaga.stack.events.Publisher.Receipt;
import dev.paysaga.stack.events.WrongEvent;
import dev.paysaga.stack.processes.PaymentSystem;
import dev.paysaga.stack.processes.StackFailure;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.RegistryUnavailable;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "publish",
        description =
                "Publishes events from a JSON file to a topic, encoded as Avro. Exit code 1 if an order is rejected.")
final class PublishCommand extends PaysagaCommand {

    @Parameters(index = "0", paramLabel = "TOPIC", description = "order.requests, ...")
    private String topic = "";

    @Parameters(
            index = "1",
            paramLabel = "FILE.json",
            description =
                    "JSON objects, one a line or indented, or a list of them; up to 16 MiB. For a topic with several kinds of events, each needs a field \"type\" with its name.")
    private Path file = Path.of("");

    @Option(
            names = "--key",
            paramLabel = "K",
            description = "The Kafka key for all events; by default each event's own.")
    private @Nullable String key;

    @Option(names = "--no-wait", description = "Do not wait until order-service has accepted or rejected the orders.")
    private boolean noWait;

    @Override
    public Integer call() throws InterruptedException {
        var saga = new PaymentSaga();
        if (saga.schemasOf(topic).isEmpty()) {
            throw new StackFailure("There is no topic " + topic + "; there are "
                    + PaymentSaga.topics().stream().sorted().toList() + ".");
        }
        // The whole file is read first, so that an error in it publishes nothing.
        List<SpecificRecord> events = events(new JsonEvents(saga));
        PaymentSystem system = system();
        ConfluentWire wire = ConfluentWire.of(system.registryUrl());
        List<Receipt> receipts;
        try (var publisher = new Publisher(saga, wire, system.bootstrapServers())) {
            receipts = publisher.publish(topic, events, key);
        } catch (ExecutionException | RuntimeException e) {
            throw new StackFailure("Cannot publish to " + topic + ": " + e.getMessage() + ". Is the stack up?", e);
        }
        Terminal.OUT.println(
                events.size() + (events.size() == 1 ? " event" : " events") + " published to " + topic + ".");
        if (noWait || !topic.equals(Topics.ORDER_REQUESTS)) {
            return 0;
        }
        try (var orders = system.databases().connect("order")) {
            return report(events, receipts, new OrderOutcomes(orders, wire).awaitFailures(receipts));
        } catch (SQLException | StackFailure | RegistryUnavailable e) {
            throw new StackFailure(
                    "The outcome is unknown: " + e.getMessage()
                            + ". The orders stay in the topic, and publishing the file again is safe.",
                    e);
        }
    }

    private static int report(List<SpecificRecord> orders, List<Receipt> receipts, Map<String, String> failures) {
        for (int i = 0; i < orders.size(); i++) {
            String failure = failures.get(receipts.get(i).traceId());
            if (failure != null) {
                Terminal.OUT.println("Order " + (i + 1) + " ("
                        + JsonEvents.write(orders.get(i)).get("outTradeNo") + ") " + failure);
            }
        }
        Terminal.OUT.println((orders.size() - failures.size()) + " of " + orders.size() + " orders accepted.");
        return failures.isEmpty() ? 0 : 1;
    }

    private List<SpecificRecord> events(JsonEvents json) {
        try {
            return EventFile.read(file, event -> json.read(topic, event));
        } catch (WrongEvent wrong) {
            throw new StackFailure(file + ", " + wrong.getMessage() + ". Nothing was published.", wrong);
        } catch (IOException e) {
            throw new StackFailure("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
