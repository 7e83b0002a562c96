package dev.paysaga.chaos.faults;

import static dev.paysaga.chaos.faults.FaultInjector.requireRunning;

import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.embedded.Stack;
import dev.paysaga.events.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Causes the faults that delete data or add partitions. */
final class PermanentFaults {

    private static final int ADDED_PARTITIONS = 2;

    /** Kafka cannot remove partitions, and each one costs the broker files and memory. */
    private static final int MOST_PARTITIONS = 64;

    /** A paused producer collects work for this long, so that it still publishes when the consumer, often its only source, has stopped. */
    private static final Duration BACKLOG = Duration.ofSeconds(3);

    private static final int RECORD_TIMEOUT_SECONDS = 20;

    private static final int START_TIMEOUT_SECONDS = 120;

    private final PaymentSystem system;
    private final ProcessSupervisor supervisor;
    private final RequestGaps gaps;

    PermanentFaults(PaymentSystem system, ProcessSupervisor supervisor, RequestGaps gaps) {
        this.system = system;
        this.supervisor = supervisor;
        this.gaps = gaps;
    }

    /**
     * Stops a consumer of the topic, and deletes records that arrived since then.
     *
     * @param lasting how long records arrive: half of it before the deletion, half after it
     */
    void deleteUnread(TargetTopic topic, Duration lasting, Consumer<TopicAdmin> deletion) {
        topic.services().forEach(this::awaitReady);
        Instant from = topic.name().equals(Topics.ORDER_REQUESTS) ? awaitRequestsHandled() : null;
        List<String> producers = replicas(topic.producer());
        List<String> consumers = replicas(topic.consumer());
        // A consumer finds the gap at its start after a kill, and in a fetch after a pause.
        boolean kill = lasting.toMillis() % 2 == 0;
        try (var admin = new TopicAdmin(system.bootstrapServers(), topic.name())) {
            Map<TopicPartition, Long> readable;
            try {
                producers.forEach(system::pause);
                Await.sleep(BACKLOG);
                consumers.forEach(supervisor::holdDown);
                consumers.forEach(consumer -> requireRunning(kill ? system.kill(consumer) : system.pause(consumer)));
                Await.sleep(PaymentSystem.OPEN_FETCH);
                readable = admin.ends();
            } finally {
                producers.forEach(system::resume);
            }
            Await.until(
                    "a record arrives in " + topic.name(),
                    RECORD_TIMEOUT_SECONDS,
                    () -> !admin.ends().equals(readable));
            Await.sleep(lasting.dividedBy(2));
            deletion.accept(admin);
            Await.sleep(lasting.dividedBy(2));
            if (from != null) {
                gaps.add(from, Instant.now());
            }
        } finally {
            consumers.forEach(supervisor::release);
            if (!kill) {
                consumers.forEach(system::resume);
            }
        }
    }

    void addPartitions(TargetTopic topic) {
        try (var admin = new TopicAdmin(system.bootstrapServers(), topic.name())) {
            int count = admin.partitions() + ADDED_PARTITIONS;
            if (count > MOST_PARTITIONS) {
                throw new IllegalStateException("it would have more than " + MOST_PARTITIONS
                        + " partitions; start again with " + Layout.command("up --fresh"));
            }
            admin.increasePartitionsTo(count);
        }
        // After a restart the producer uses the new partitions at once, while the consumers may not know them yet.
        for (String producer : replicas(topic.producer())) {
            supervisor.holdDown(producer);
            try {
                system.stop(producer);
            } finally {
                supervisor.release(producer);
            }
        }
    }

    void emptyKafka() {
        Instant from = awaitRequestsHandled();
        empty("kafka");
        gaps.addWithCommands(from, Instant.now());
    }

    /** Kills the server, deletes its files, and starts it again. */
    void empty(String server) {
        if (!(system instanceof Stack stack)) {
            throw new IllegalStateException("only the embedded stack can delete the files of " + server);
        }
        supervisor.holdDown(server);
        try {
            requireRunning(stack.kill(server));
            stack.deleteData(server);
        } finally {
            supervisor.release(server);
        }
        // Must not throw: another attempt would delete the files again.
        Await.holds(Duration.ofSeconds(START_TIMEOUT_SECONDS), () -> system.isReady(server));
    }

    /** Returns a time before which no order request is unread. Clients do not send those again, so the verdict still finds their loss. */
    private Instant awaitRequestsHandled() {
        Instant now = Instant.now();
        try (var admin = new TopicAdmin(system.bootstrapServers(), Topics.ORDER_REQUESTS)) {
            Map<TopicPartition, Long> ends = admin.ends();
            Await.until(
                    "order-service has handled the earlier requests",
                    RECORD_TIMEOUT_SECONDS,
                    () -> admin.hasCommitted("order.forward", ends));
        }
        return now;
    }

    private void awaitReady(String service) {
        Await.until(service + " is ready", START_TIMEOUT_SECONDS, () -> system.isReady(service));
    }

    private List<String> replicas(@Nullable String service) {
        return service == null
                ? List.of()
                : Stream.of(service, service + "#2").filter(supervisor::expects).toList();
    }
}
