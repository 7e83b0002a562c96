package dev.paysaga.saga.inbox.kafka;

import static dev.paysaga.saga.inbox.Counters.BUMPS;
import static dev.paysaga.saga.inbox.Counters.UNDOS;
import static dev.paysaga.saga.inbox.kafka.Replica.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.KafkaBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicReference;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Topics are checked in the order of their names, so the last one's warning shows that the others got none. */
@Timeout(600)
@ExtendWith(OutputCaptureExtension.class)
final class TopicSettingsIT extends PublisherAndConsumer {

    private static final String UNCLEAN = "unclean.leader.election.enable";

    @Test
    void unclean_leader_election_is_reported_for_a_topic_with_several_replicas(CapturedOutput log, @TempDir Path data)
            throws Exception {
        var controller = new AtomicReference<String>();
        try (var first = KafkaBroker.startEmbedded(listeners -> {
                    controller.set(listeners.replaceFirst(".*CONTROLLER://", ""));
                    return Map.of(UNCLEAN, "true");
                });
                var admin = Admin.create(Map.of("bootstrap.servers", first.bootstrapServers()))) {
            broker = first;
            var second = secondBroker(
                    controller.get(), admin.describeCluster().clusterId().get(), data);
            try {
                admin.createTopics(List.of(new NewTopic(BUMPS, 1, (short) 1), new NewTopic(UNDOS, 1, (short) 2)))
                        .all()
                        .get();

                try (var consumer = consumer(Map.of())) {
                    await(
                            "the warning",
                            () -> log.getAll().contains("--topic undos --add-config " + UNCLEAN + "=false"));
                    assertThat(log.getAll()).doesNotContain("--topic bumps");
                    assertThat(workOrders(consumer)).isEmpty();
                }
            } finally {
                second.shutdown();
                second.awaitShutdown();
            }
        }
    }

    @Test
    void created_topics_do_not_inherit_unsafe_defaults() throws Exception {
        try (var unsafe = KafkaBroker.startEmbedded(listeners -> Map.of(
                        "log.cleanup.policy",
                        "compact",
                        "log.retention.bytes",
                        "1000000",
                        "log.retention.hours",
                        "1"));
                var admin = Admin.create(Map.of("bootstrap.servers", unsafe.bootstrapServers()))) {
            broker = unsafe;
            try (var consumer = consumer(Map.of())) {
                await("listening", consumer.consumers::isListening);
            }

            var topic = new ConfigResource(ConfigResource.Type.TOPIC, BUMPS);
            assertThat(admin.describeConfigs(List.of(topic))
                            .all()
                            .get()
                            .get(topic)
                            .entries())
                    .map(setting -> setting.name() + "=" + setting.value())
                    .contains(
                            "cleanup.policy=delete",
                            "retention.bytes=-1",
                            "retention.ms=604800000",
                            "min.insync.replicas=1");
        }
    }

    private static KafkaRaftServer secondBroker(String controller, String cluster, Path data) throws IOException {
        var settings = new Properties();
        settings.putAll(Map.of(
                "process.roles",
                "broker",
                "node.id",
                "2",
                "listeners",
                "PLAINTEXT://127.0.0.1:0",
                "controller.listener.names",
                "CONTROLLER",
                "controller.quorum.voters",
                "1@" + controller,
                "log.dirs",
                data.resolve("logs").toString(),
                "log.cleaner.dedupe.buffer.size",
                "4194304",
                "offsets.topic.replication.factor",
                "1",
                "offsets.topic.num.partitions",
                "4",
                UNCLEAN,
                "true"));
        Path file = data.resolve("server.properties");
        try (var out = Files.newOutputStream(file)) {
            settings.store(out, null);
        }
        StorageTool.execute(new String[] {"format", "-c", file.toString(), "-t", cluster}, System.out);
        var server = new KafkaRaftServer(KafkaConfig.fromProps(settings, false), Time.SYSTEM);
        server.startup();
        return server;
    }
}
