package org.springframework.samples.mailroom;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.springframework.samples.mailroom.Reminders.NAME;

import dev.paysaga.saga.deadline.Deadline;
import dev.paysaga.saga.deadline.Deadlines;
import dev.paysaga.saga.deadline.PendingDeadlines;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.outbox.EventPublisher;
import dev.paysaga.testkit.KafkaBroker;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.samples.mailroom.Reminders.Overdue;
import org.springframework.samples.mailroom.Reminders.Question;
import org.springframework.transaction.support.TransactionTemplate;

final class DeadlinesIT {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration DAY = Duration.ofDays(1);
    private static final String TOPIC = "reminders";
    private static final String REPLIES = "reminder-replies";

    private static RunningMailroom mailroom;

    @BeforeAll
    static void start() {
        mailroom = new RunningMailroom(TOPIC);
        mailroom.properties.putAll(
                Map.of("mail.replies", REPLIES, "saga.handlers.attempts", 1, "saga.deadlines.max-grace", "1s"));
        mailroom.start(Reminders.class);
    }

    @AfterAll
    static void stop() {
        mailroom.close();
    }

    @BeforeEach
    void reset() {
        reminders().broken = false;
        reminders().sent.clear();
    }

    @Test
    void headers_travel_through_handlers_and_deadlines_and_end_with_their_transaction() {
        inTransaction(() -> {
            events().setHeader("tenant", "Müller & Söhne");
            events().publish(TOPIC, "a", new Question(0));
        });
        mailroom.publish("b", new Question(1));

        awaitOnly("a asked Müller & Söhne", "b asked null");
    }

    @Test
    void a_header_of_another_producer_can_be_read_but_does_not_travel_on() {
        produce(TOPIC, "direct", "Reminder", "{\"text\":\"foreign\"}");
        produce(TOPIC, "indirect", "Question", "{\"seconds\":0}");

        awaitOnly("direct foreign other", "indirect asked null");
    }

    @Test
    void a_deadline_that_is_canceled_or_moved_after_it_fired_takes_no_effect() {
        inTransaction(() -> {
            for (String key : List.of("canceled", "moved", "kept")) {
                deadlines().schedule(TOPIC, key, NAME, DAY, new Overdue("first"));
                assertThat(pending().fire(new Deadline(TOPIC, key, NAME, DAY))).isTrue();
            }
            assertThat(deadlines().cancel(TOPIC, "canceled", NAME)).isTrue();
            deadlines().schedule(TOPIC, "moved", NAME, Duration.ZERO, new Overdue("second"));
        });

        awaitOnly("kept first null", "moved second null");
        inTransaction(() -> assertThat(deadlines().cancel(TOPIC, "kept", NAME)).isFalse());
    }

    @Test
    void a_parked_reply_in_another_topic_holds_back_the_deadline_of_its_key() throws Exception {
        reminders().broken = true;
        produce(REPLIES, "replied", "Reply", "{}");
        awaitParked();
        inTransaction(() -> List.of("replied", "silent")
                .forEach(key -> deadlines().schedule(TOPIC, key, NAME, Duration.ZERO, new Overdue("late"))));

        await().atMost(PATIENCE).until(() -> reminders().sent.contains("silent late null"));
        assertThat(pending().list()).containsExactly(new Deadline(TOPIC, "replied", NAME, Duration.ZERO));

        redrive();
        awaitOnly("silent late null");
    }

    @Test
    void a_reply_in_flight_holds_back_a_deadline_although_later_events_are_handled() {
        inTransaction(() -> deadlines().schedule(TOPIC, "slow", NAME, DAY, new Overdue("late")));
        Delivery delivery = mailroom.bean(Delivery.class);
        await().atMost(PATIENCE).until(() -> delivery.state().hasWorkedFor(Duration.ofSeconds(1)));

        reminders().replying.lock();
        try {
            produce(REPLIES, "slow", "Reply", "{}");
            await().atMost(PATIENCE).until(reminders().replying::hasQueuedThreads);
            mailroom.jdbc.update("update saga_deadlines set due_at = now()");
            produce(REPLIES, "later", "Unhandled", "{}");

            // The gauge rises only with runs of the job that find the deadline due and not fired.
            var meters = mailroom.bean(MeterRegistry.class);
            await().atMost(PATIENCE)
                    .until(() -> meters.get("paysaga.deadlines.overdue").gauge().value() > 4);
        } finally {
            reminders().replying.unlock();
        }

        awaitOnly();
    }

    @Test
    void a_parked_deadline_keeps_its_headers_and_takes_effect_once_after_a_redrive() throws Exception {
        reminders().broken = true;
        inTransaction(() -> {
            events().setHeader("tenant", "acme");
            deadlines().schedule(TOPIC, "parked", NAME, Duration.ZERO, new Overdue("fragile"));
        });
        awaitParked();

        redrive();

        awaitOnly("parked fragile acme");
    }

    @Test
    void replies_that_arrive_while_the_application_is_down_win_and_two_replicas_fire_the_rest_once() {
        List<String> keys = IntStream.range(0, 20).mapToObj(i -> "k" + i).toList();
        inTransaction(() -> keys.forEach(key -> deadlines().schedule(TOPIC, key, NAME, DAY, new Overdue("down"))));
        mailroom.stop();
        keys.subList(2, keys.size()).forEach(key -> produce(REPLIES, key, "Reply", "{}"));
        mailroom.jdbc.update("update saga_deadlines set due_at = now()");

        mailroom.start(Reminders.class);
        try (var second = mailroom.replica().start(Reminders.class)) {
            List<String> ofSecond = second.bean(Reminders.class).sent;
            await().atMost(PATIENCE).until(() -> count("saga_deadlines") == 0);
            await().atMost(PATIENCE).until(() -> reminders().sent.size() + ofSecond.size() >= 2);
        }

        assertThat(mailroom.jdbc.queryForList(
                        "select event_type || ' ' || aggregate_id from outbox where aggregate_id = any(?)",
                        String.class,
                        (Object) keys.toArray(String[]::new)))
                .containsExactlyInAnyOrder("Overdue k0", "Overdue k1", "Reminder k0", "Reminder k1");
    }

    @Test
    void a_deadline_of_another_application_runs_no_handler() {
        produce(
                TOPIC,
                "theirs",
                "Overdue",
                "{\"text\":\"theirs\"}",
                "paysaga_deadline",
                UUID.randomUUID().toString());
        produce(TOPIC, "theirs", "Overdue", "{\"text\":\"plain\"}");

        awaitOnly("theirs plain null");
    }

    @Test
    void a_rollback_a_missing_handler_or_too_large_an_event_schedules_nothing() {
        record Unhandled() {}

        assertThatThrownBy(() -> inTransaction(() -> {
                    deadlines().schedule(TOPIC, "gone", NAME, DAY, new Overdue("never"));
                    deadlines().schedule(TOPIC, "gone", "other", DAY, new Unhandled());
                }))
                .hasMessageContaining("none takes Unhandled from reminders");
        assertThatThrownBy(() -> inTransaction(
                        () -> deadlines().schedule(TOPIC, "large", NAME, DAY, new Overdue("x".repeat(900_000)))))
                .hasMessageContaining("too large");

        assertThat(pending().list()).isEmpty();
    }

    /** Without a deadline left, a last event through the topic's one partition shows that no further reminder follows. */
    private static void awaitOnly(String... expected) {
        List<String> sent = reminders().sent;
        await().atMost(PATIENCE).until(() -> sent.size() >= expected.length && count("saga_deadlines") == 0);
        mailroom.publish("end", new Reminders.Reminder("end"));
        await().atMost(PATIENCE).until(() -> sent.remove("end end null"));
        assertThat(sent).containsExactlyInAnyOrder(expected);
    }

    private static void awaitParked() {
        await().atMost(PATIENCE).until(() -> count("parked_events where closed_at is null") == 1);
    }

    private static void redrive() throws Exception {
        reminders().broken = false;
        assertThat(mailroom.actuator("POST", "parkedevents").statusCode()).isEqualTo(200);
    }

    private static int count(String rows) {
        return mailroom.jdbc.queryForObject("select count(*) from " + rows, Integer.class);
    }

    private static void produce(String topic, String key, String type, String json) {
        produce(topic, key, type, json, "tenant", "other");
    }

    private static void produce(String topic, String key, String type, String json, String header, String value) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", KafkaBroker.shared().bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            var record = new ProducerRecord<>(topic, key, json);
            record.headers().add("ce_type", type.getBytes(UTF_8)).add(header, value.getBytes(UTF_8));
            assertThat(producer.send(record)).succeedsWithin(PATIENCE);
        }
    }

    private static void inTransaction(Runnable work) {
        mailroom.bean(TransactionTemplate.class).executeWithoutResult(status -> work.run());
    }

    private static Reminders reminders() {
        return mailroom.bean(Reminders.class);
    }

    private static EventPublisher events() {
        return mailroom.bean(EventPublisher.class);
    }

    private static Deadlines deadlines() {
        return mailroom.bean(Deadlines.class);
    }

    private static PendingDeadlines pending() {
        return mailroom.bean(PendingDeadlines.class);
    }
}
