package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.testkit.KafkaBroker;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** What time and operators do to a broker's topics. */
record TopicDamage(KafkaBroker broker) {

    /** As when all records have expired. */
    void deleteRecords(String topic) throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            var description =
                    admin.describeTopics(List.of(topic)).allTopicNames().get();
            admin.deleteRecords(description.values().stream()
                            .flatMap(one -> one.partitions().stream())
                            .collect(Collectors.toMap(
                                    partition -> new TopicPartition(topic, partition.partition()),
                                    partition -> RecordsToDelete.beforeOffset(-1))))
                    .all()
                    .get();
        }
    }

    void deleteRecords(TopicPartition partition, long before) throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(before)))
                    .all()
                    .get();
        }
    }

    /** With one partition. */
    void create(String topic, Map<String, String> settings) throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(settings)))
                    .all()
                    .get();
        }
    }

    /** Changes a setting behind the back of a running publisher, which corrects it only at its start. */
    void set(String topic, String name, String value) throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.TOPIC, topic),
                            List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }

    void delete(String topic) throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }

    void recreate(String topic, int partitions) throws ExecutionException, InterruptedException {
        delete(topic);
        broker.createTopics(List.of(topic), partitions);
    }

    void addPartitions(String topic, int inAll) throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(inAll)))
                    .all()
                    .get();
        }
    }

    /** As when its offsets have expired. */
    void deleteGroup(String group) throws ExecutionException, InterruptedException {
        try (Admin admin = admin()) {
            admin.deleteConsumerGroups(List.of(group)).all().get();
        }
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }
}
