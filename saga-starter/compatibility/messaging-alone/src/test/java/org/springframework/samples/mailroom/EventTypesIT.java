package org.springframework.samples.mailroom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.testkit.KafkaBroker;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.samples.mailroom.Mailroom.Appointment;
import org.springframework.samples.mailroom.Mailroom.Envelope;
import org.springframework.samples.mailroom.Mailroom.Letter;

/** No handler, event or field is dropped silently. */
@ExtendWith(OutputCaptureExtension.class)
final class EventTypesIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    record Parcel(int grams) {}

    static class Parcels {
        final List<Parcel> handled = new CopyOnWriteArrayList<>();

        @EventHandler(topic = "${mail.topic}")
        void weigh(Parcel parcel) {
            handled.add(parcel);
        }
    }

    sealed interface Postage {
        record Stamp(int value) implements Postage {}
    }

    record Franked(List<Postage> postage) {}

    static class Franking {
        final List<Franked> handled = new CopyOnWriteArrayList<>();

        @EventHandler(topic = "${mail.topic}")
        void check(Franked letter) {
            handled.add(letter);
        }
    }

    @Test
    void handlers_in_any_package_are_logged_and_get_equal_records(CapturedOutput log) {
        var at = OffsetDateTime.parse("2027-01-01T00:30+02:00");
        List<ZonedDateTime> reminders = List.of(
                at.atZoneSameInstant(ZoneId.of("Europe/Helsinki")),
                at.atZoneSameInstant(ZoneId.of("Europe/Athens")),
                at.toZonedDateTime());
        var appointment = new Appointment(at, reminders, new BigDecimal("1.50"));
        var envelope = new Envelope<>(new Letter("inside"));
        try (var mailroom = new RunningMailroom("equal").start()) {
            mailroom.publish("a", appointment);
            mailroom.publish("a", envelope);

            List<Object> handled = mailroom.bean(Mailroom.class).handled;
            await().atMost(PATIENCE).until(() -> handled.size() == 2);
            assertThat(handled).containsExactly(appointment, envelope);
            assertThat(KafkaBroker.shared().read(List.of("equal")).getFirst().value())
                    .as("RFC 3339, for consumers in other languages")
                    .asString(UTF_8)
                    .contains("\"reminders\":[\"2027-01-01T00:30:00+02:00\",");
            assertThat(log).contains("Mailroom.read handles Letter from the topic equal");
            assertThat(log.getOut().lines()).noneMatch(line -> line.matches(".* WARN +(io.debezium|org.flywaydb).*"));
        }
    }

    @Test
    void a_type_that_never_had_a_handler_is_ignored_quietly_and_can_be_read_again(CapturedOutput log) throws Exception {
        try (var mailroom = new RunningMailroom("renamed").start();
                Admin admin = Admin.create(
                        Map.of("bootstrap.servers", KafkaBroker.shared().bootstrapServers()))) {
            mailroom.publish("a", new Parcel(1));
            mailroom.publish("a", new Parcel(2));
            mailroom.publish("a", new Letter("handled"));
            List<Object> before = mailroom.bean(Mailroom.class).handled;
            await().atMost(PATIENCE).until(() -> before.size() == 1);
            mailroom.stop();
            assertThat(log).doesNotContain("Parcel");

            var start = Map.of(new TopicPartition("renamed", 0), new OffsetAndMetadata(0));
            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(() -> admin.alterConsumerGroupOffsets("renamed.forward", start)
                            .all()
                            .get());
            mailroom.start(Parcels.class).publish("a", new Letter("new"));

            List<Object> after = mailroom.bean(Mailroom.class).handled;
            await().atMost(PATIENCE).until(() -> !after.isEmpty());
            assertThat(after).containsExactly(new Letter("new"));
            assertThat(mailroom.bean(Parcels.class).handled).containsExactly(new Parcel(1), new Parcel(2));
        }
    }

    @Test
    void a_field_that_cannot_be_read_is_named_at_start_and_parks_only_events_that_use_it(CapturedOutput log) {
        try (var mailroom = new RunningMailroom("sealed").start(Franking.class)) {
            mailroom.publish("a", new Franked(List.of(new Postage.Stamp(1))));
            mailroom.publish("b", new Franked(List.of()));

            await().atMost(PATIENCE)
                    .until(() -> mailroom.bean(Franking.class).handled.size() == 1
                            && mailroom.bean(ParkedEvents.class).waiting() == 1);
            assertThat(mailroom.bean(Franking.class).handled).containsExactly(new Franked(List.of()));
            assertThat(log).contains("Franking.check", "Franked.postage[]", "@JsonTypeInfo");
        }
    }
}
