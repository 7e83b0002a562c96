package dev.paysaga.chaos.steps;

import dev.paysaga.cli.events.Tail;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.events.PaymentSaga;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** What Kafka has received since the run began. */
final class Broker implements AutoCloseable {

    private final Tail tail;
    private final Admin admin;
    private final Map<String, Tail.Seen> records = new HashMap<>();

    Broker(PaymentSystem system) {
        tail = Tail.ofNew(system, PaymentSaga.topics());
        admin = Admin.create(Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, system.bootstrapServers()));
    }

    /** How many of these events it has now. */
    int count(List<String> ids) {
        if (!records.keySet().containsAll(ids)) {
            tail.readToEnd(seen -> records.putIfAbsent(String.valueOf(seen.id()), seen));
        }
        return (int) ids.stream().filter(records::containsKey).count();
    }

    boolean has(List<String> ids) {
        return count(ids) == ids.size();
    }

    /** Whether it has this event, and the group's committed offset is not past it. */
    boolean wouldRedeliver(String group, String id) {
        if (!has(List.of(id))) {
            return false;
        }
        Tail.Seen event = Objects.requireNonNull(records.get(id));
        OffsetAndMetadata committed = admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .get(new TopicPartition(event.topic(), event.partition()));
        return committed == null || committed.offset() <= event.offset();
    }

    @Override
    public void close() {
        tail.close();
        admin.close();
    }
}
