package dev.paysaga.cli.demo;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.events.Tail;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.wire.RegistryUnavailable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The container {@code saga} of docker-compose.yml. */
@Command(name = "narrate", hidden = true, description = "Prints one line per event, for docker compose up.")
public final class NarrateCommand extends PaysagaCommand {

    /** Events come from several topics, so they are collected for this time and sorted. */
    private static final Duration SORTING_WINDOW = Duration.ofMillis(200);

    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(3);

    private final Narration narration = new Narration(Terminal.OUT);

    @Mixin
    private Welcome welcome = new Welcome();

    @Override
    public Integer call() {
        PaymentSystem system = system();
        try (Tail tail = subscribe(system)) {
            Thread.ofPlatform().daemon().start(() -> welcome.play(system, narration, Terminal.OUT));
            Thread.ofPlatform().daemon().start(() -> report(system));
            while (!Terminal.OUT.checkError()) {
                printNext(tail);
            }
        }
        return 0;
    }

    /** After a reboot, Docker starts all containers at once. */
    private static Tail subscribe(PaymentSystem system) {
        Instant end = Instant.now().plus(Duration.ofMinutes(5));
        while (true) {
            try {
                return Tail.ofNew(system, PaymentSaga.topics());
            } catch (IllegalArgumentException | KafkaException e) {
                if (Instant.now().isAfter(end)) {
                    throw new StackFailure("Cannot read from Kafka: " + e.getMessage(), e);
                }
                LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            }
        }
    }

    private void printNext(Tail tail) {
        var records = new ArrayList<Tail.Seen>();
        try {
            tail.awaitNext(records::add);
            Instant end = Instant.now().plus(SORTING_WINDOW);
            tail.follow(records::add, () -> Instant.now().isBefore(end));
        } catch (RegistryUnavailable e) {
            Terminal.OUT.println(
                    "==> Waiting for the schema registry. If it is stopped, run: docker compose start registry");
            LockSupport.parkNanos(Duration.ofSeconds(5).toNanos());
        }
        records.sort(Comparator.comparing(Tail.Seen::time));
        records.forEach(record -> narration.print(record, Instant.now()));
    }

    private void report(PaymentSystem system) {
        while (true) {
            LockSupport.parkNanos(REPORT_INTERVAL.toNanos());
            narration.report(Instant.now(), () -> unavailable(system));
        }
    }

    /** No order waits for notification-service. */
    private static List<String> unavailable(PaymentSystem system) {
        return Databases.SERVICES.stream()
                .filter(service -> !service.equals("notification"))
                .filter(service -> !system.isHealthy(service))
                .toList();
    }
}
