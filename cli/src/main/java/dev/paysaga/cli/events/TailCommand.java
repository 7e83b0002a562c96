package dev.paysaga.cli.events;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.RegistryUnavailable;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "tail", description = "Prints new events from any topics as JSON, one per line.")
public final class TailCommand extends PaysagaCommand {

    @Parameters(arity = "1..*", paramLabel = "TOPIC", description = "order.events, account.events, ...")
    private List<String> topics = List.of();

    @Option(names = "--from-beginning", description = "Start with the oldest event.")
    private boolean fromBeginning;

    @Option(names = "--no-follow", description = "Print the stored events from the oldest one, and exit.")
    private boolean noFollow;

    @Override
    public Integer call() {
        PaymentSystem system = system();
        try (var tail = new Tail(
                ConfluentWire.of(system.registryUrl()), system.bootstrapServers(), topics, fromBeginning || noFollow)) {
            var avro = new RegisteredAvro(system.registryUrl());
            if (!fromBeginning && !noFollow) {
                note("Waiting for new events on " + String.join(", ", topics) + ". Press Ctrl-C to stop.");
            }
            BooleanSupplier more = noFollow ? tail.beforePresentEnd() : () -> true;
            tail.follow(
                    seen -> Terminal.OUT.println(TailLine.of(seen, avro)),
                    () -> !Terminal.OUT.checkError() && more.getAsBoolean());
        } catch (IllegalArgumentException e) {
            throw new StackFailure(String.valueOf(e.getMessage()), e);
        } catch (RegistryUnavailable e) {
            throw new StackFailure("Cannot decode an event: " + e.getMessage() + ". Is the stack up?", e);
        } catch (KafkaException e) {
            throw new StackFailure("Cannot read from Kafka: " + e.getMessage() + ". Is the stack up?", e);
        }
        return 0;
    }
}
