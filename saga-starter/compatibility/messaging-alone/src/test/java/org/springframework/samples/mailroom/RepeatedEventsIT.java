package org.springframework.samples.mailroom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.testkit.KafkaBroker;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.springframework.samples.mailroom.Mailroom.Letter;

/** What has taken effect does not take effect again. */
final class RepeatedEventsIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final Map<String, Object> kafka =
            Map.of("bootstrap.servers", KafkaBroker.shared().bootstrapServers());

    @Test
    void a_renamed_application_starts_only_as_the_service_that_its_database_knows() {
        try (var mailroom = new RunningMailroom("postoffice").start()) {
            mailroom.publish("a", new Letter("before"));
            awaitHandled(mailroom, "before");
            mailroom.stop();

            mailroom.properties.put("spring.application.name", "post-office");
            assertThatThrownBy(mailroom::start).hasStackTraceContaining("saga.service-name=postoffice");

            // As an earlier release left it.
            mailroom.jdbc.update("delete from saga_service");
            assertThatThrownBy(mailroom::start).hasStackTraceContaining("saga.service-name=postoffice");

            mailroom.properties.put("saga.service-name", "postoffice");
            mailroom.start().publish("a", new Letter("after"));
            assertThat(awaitHandled(mailroom, "after")).containsExactly(new Letter("after"));
        }
    }

    @Test
    void the_events_of_an_earlier_release_that_only_published_reveal_a_rename() {
        try (var mailroom = new RunningMailroom("sender")) {
            mailroom.properties.put("saga.consumer.enabled", false);
            mailroom.start().publish("a", new Letter("before"));
            mailroom.stop();
            mailroom.jdbc.update("delete from saga_service");

            mailroom.properties.put("spring.application.name", "dispatcher");
            assertThatThrownBy(mailroom::start).hasStackTraceContaining("saga.service-name to its earlier name");

            mailroom.properties.put("saga.service-name", "sender");
            mailroom.start();
        }
    }

    @Test
    void a_reset_repeats_no_event_that_the_inbox_has_purged_and_an_unread_one_of_that_age_is_handled()
            throws Exception {
        try (var mailroom = new RunningMailroom("reset").start();
                Admin admin = Admin.create(kafka)) {
            mailroom.publish("a", new Letter("recent"));
            awaitHandled(mailroom, "recent");
            sendOfOldSaga("read");
            awaitHandled(mailroom, "read");
            mailroom.stop();
            mailroom.jdbc.update("update inbox_default set received_at = now() - interval '30 days'");

            sendOfOldSaga("unread");
            var start = Map.of(new TopicPartition("reset", 0), new OffsetAndMetadata(0));
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> admin.alterConsumerGroupOffsets("reset.forward", start)
                            .all()
                            .get());
            mailroom.start();

            assertThat(awaitHandled(mailroom, "unread")).containsExactly(new Letter("unread"));
            assertThat(mailroom.bean(ParkedEvents.class).waiting()).isZero();
        }
    }

    private void sendOfOldSaga(String text) throws Exception {
        long began = Instant.now().minus(Duration.ofDays(30)).toEpochMilli();
        var record = new ProducerRecord<>("reset", "a", "{\"text\": \"" + text + "\"}");
        Map.of("ce_id", EventIds.next(began).toString(), "ce_source", "/test", "ce_type", "Letter")
                .forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));
        try (var producer = new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer())) {
            producer.send(record).get();
        }
    }

    private static List<Object> awaitHandled(RunningMailroom mailroom, String text) {
        List<Object> handled = mailroom.bean(Mailroom.class).handled;
        await().atMost(PATIENCE).until(() -> handled.contains(new Letter(text)));
        return handled;
    }
}
