package org.springframework.samples.mailroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.paysaga.testkit.KafkaBroker;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.samples.mailroom.Mailroom.Letter;

/** What an application may publish, and what becomes of an existing topic with unsafe settings. */
final class PublishingIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @AutoClose
    private final Admin admin =
            Admin.create(Map.of("bootstrap.servers", KafkaBroker.shared().bootstrapServers()));

    interface Alphabet {
        record Letter(char symbol) {}
    }

    @Test
    void a_topic_is_corrected_and_publish_refuses_what_it_cannot_take_or_a_handler_would_mistake() throws Exception {
        create(
                "limited",
                Map.of("max.message.bytes", "100000", "retention.bytes", "1000000", "retention.ms", "3600000"));
        try (var mail = new RunningMailroom("limited").start()) {
            mail.publish("a", new Letter("x".repeat(98_000)));
            await().atMost(PATIENCE)
                    .until(() -> mail.bean(Mailroom.class).handled.size() == 1);

            var topic = new ConfigResource(ConfigResource.Type.TOPIC, "limited");
            var settings = admin.describeConfigs(List.of(topic)).all().get().get(topic);
            assertThat(settings.get("retention.bytes").value()).isEqualTo("-1");
            assertThat(settings.get("retention.ms").value()).isEqualTo("604800000");
            assertThatThrownBy(() -> mail.publish("a", new Letter("x".repeat(200_000))))
                    .hasMessageContaining("max.message.bytes of the topic limited");
            assertThatThrownBy(() -> mail.publish("a", new Alphabet.Letter('a')))
                    .hasMessageContainingAll("Mailroom$Letter", "Alphabet$Letter", "@EventType");
        }
    }

    @Test
    void a_compacted_topic_keeps_the_replica_unready() throws Exception {
        create("compacted", Map.of("cleanup.policy", "compact"));
        try (var mail = new RunningMailroom("compacted").start()) {
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(
                                    mail.actuator("GET", "health/peerAccess").body())
                            .contains("--topic compacted --add-config cleanup.policy=delete")
                            .doesNotContain("\"UP\""));
        }
    }

    private void create(String topic, Map<String, String> settings) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1).configs(settings)))
                .all()
                .get();
    }
}
