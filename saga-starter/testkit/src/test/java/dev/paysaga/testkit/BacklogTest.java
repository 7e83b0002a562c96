package dev.paysaga.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.Backlog.Move;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BacklogTest {

    private final Backlog backlog = new Backlog();

    @ParameterizedTest
    @CsvSource({
        "trip, requests, 1, First",
        "trip, requests, 2, First Second",
        "trip, outcomes, 1, First Second",
        "car,  requests, 1, First Second"
    })
    void an_event_waits_only_for_those_of_its_producer_topic_and_key(
            String producer, String topic, String key, String possible) {
        backlog.publish("trip", "requests", "1", "First", List.of("hotel"));
        backlog.publish(producer, topic, key, "Second", List.of("hotel"));

        assertThat(possible()).isEqualTo(possible);
    }

    @Test
    void a_reply_in_a_shared_topic_follows_the_events_that_its_producer_has_seen_there() {
        backlog.publish("trip", "shared", "1", "Noted", List.of("hotel"));
        backlog.publish("trip", "shared", "1", "Asked", List.of("car"));
        backlog.handled(backlog.possible().getLast());
        backlog.publish("car", "shared", "1", "Replied", List.of("hotel"));

        assertThat(possible()).isEqualTo("Noted");
    }

    @Test
    void a_deadline_can_overtake_all_events_except_its_applications_earlier_ones() {
        backlog.publish("trip", "requests", "1", "Own", List.of("trip"));
        backlog.publish("hotel", "rooms", "1", "Foreign", List.of("trip"));
        schedule("1", "TimedOut", 5);
        backlog.publish("trip", "outcomes", "1", "Later", List.of("trip"));
        assertThat(possible()).isEqualTo("Own Foreign Later");

        backlog.handled(backlog.possible().getFirst());

        assertThat(possible()).isEqualTo("Foreign Later TimedOut");
    }

    @ParameterizedTest
    @CsvSource({"1, 6, First", "1, 5, First", "1, 4, First Second", "2, 6, First Second"})
    void a_deadline_waits_for_one_of_its_key_that_must_be_due_before_it(String key, int minutes, String possible) {
        schedule("1", "First", 5);
        schedule(key, "Second", minutes);

        assertThat(possible()).isEqualTo(possible);
    }

    @Test
    void a_deadline_that_has_fired_three_times_waits_for_everything_else() {
        backlog.publish("hotel", "rooms", "1", "Reserved", List.of("trip"));
        for (int firing = 0; firing < 3; firing++) {
            Move reminder = schedule("1", "Reminder", 5);
            assertThat(possible()).isEqualTo("Reserved Reminder");
            backlog.handled(reminder);
        }
        assertThat(backlog.hasWithheldDeadline()).isFalse();
        schedule("1", "Reminder", 5);

        assertThat(possible()).isEqualTo("Reserved");
        assertThat(backlog.hasWithheldDeadline()).isTrue();
        backlog.handled(backlog.possible().getFirst());
        assertThat(possible()).isEqualTo("Reminder");
    }

    private Move schedule(String key, String type, int minutes) {
        return backlog.schedule("trip", "outcomes", key, type, type, Duration.ofMinutes(minutes));
    }

    private String possible() {
        return String.join(" ", backlog.possible().stream().map(Move::type).toList());
    }
}
