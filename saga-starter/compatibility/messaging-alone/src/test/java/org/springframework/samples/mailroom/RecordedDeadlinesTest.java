package org.springframework.samples.mailroom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.springframework.samples.mailroom.Reminders.NAME;

import dev.paysaga.saga.deadline.Deadline;
import dev.paysaga.saga.deadline.Deadlines;
import dev.paysaga.saga.outbox.EventPublisher;
import dev.paysaga.saga.test.RecordedEvents;
import dev.paysaga.saga.test.RecordedEvents.Published;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.samples.mailroom.Reminders.Overdue;
import org.springframework.samples.mailroom.Reminders.Question;
import org.springframework.samples.mailroom.Reminders.Reminder;
import org.springframework.samples.mailroom.Reminders.Reply;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;
import org.springframework.test.context.transaction.TestTransaction;
import org.springframework.transaction.annotation.Transactional;

/** Deadlines and headers in a slice on H2. */
@Tag("starter")
@SpringJUnitConfig(Reminders.class)
@ImportAutoConfiguration({
    DataSourceAutoConfiguration.class,
    DataSourceTransactionManagerAutoConfiguration.class,
    TransactionAutoConfiguration.class
})
@TestPropertySource(properties = {"mail.topic=mail", "saga.produces=mail"})
@Transactional
final class RecordedDeadlinesTest {
    private static final Overdue LATE = new Overdue("late");

    @Autowired
    RecordedEvents events;

    @Autowired
    EventPublisher publisher;

    @Autowired
    Deadlines deadlines;

    @Test
    void a_test_sees_deadlines_and_fires_them_with_their_headers() {
        events.deliver("mail", 1, new Question(5));
        events.deliver("mail", 1, new Question(45), Map.of("tenant", "acme"));
        events.deliver("mail", 2, new Question(45));
        events.deliver("mail", 2, new Reply());
        assertThat(events.deadlines()).containsExactly(new Deadline("mail", "1", NAME, Duration.ofSeconds(45)));

        events.fire("mail", 1, NAME);
        publisher.publish("mail", 3, LATE);

        assertThat(events.all())
                .containsExactly(
                        new Published("mail", "1", new Reminder("asked"), Map.of("tenant", "acme")),
                        new Published("mail", "3", LATE));
        assertThatIllegalStateException().isThrownBy(() -> events.fire("mail", 1, NAME));
    }

    @Test
    void a_rollback_removes_deadlines_and_headers() {
        publisher.setHeader("tenant", "acme");
        deadlines.schedule("mail", 1, NAME, Duration.ZERO, LATE);

        TestTransaction.end();

        assertThat(events.deadlines()).isEmpty();
        assertThatIllegalStateException().isThrownBy(() -> publisher.setHeader("tenant", "acme"));
        assertThatIllegalStateException().isThrownBy(() -> deadlines.cancel("mail", 1, NAME));
        TestTransaction.start();
        publisher.setHeader("user", "removed");
        publisher.setHeader("user", null);
        publisher.publish("mail", 1, LATE);
        assertThat(events.all()).containsExactly(new Published("mail", "1", LATE));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ce_id",
                "CE-type",
                "paysaga_deadline",
                "Content-Type",
                "traceparent",
                "id",
                "__TypeId__",
                "a,b",
                "ä",
                ""
            })
    void a_reserved_or_invalid_header_name_is_refused(String name) {
        assertThatIllegalArgumentException().isThrownBy(() -> publisher.setHeader(name, "x"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a\0", "\uD800", "base64:AA=="})
    void a_value_that_would_not_arrive_unchanged_is_refused(String value) {
        assertThatIllegalArgumentException().isThrownBy(() -> publisher.setHeader("tenant", value));
    }

    @Test
    void headers_are_limited_in_size_and_number() {
        publisher.setHeader("a", "x".repeat(4_095));
        assertThatIllegalArgumentException().isThrownBy(() -> publisher.setHeader("b", ""));

        publisher.setHeader("a", null);
        IntStream.range(0, 32).forEach(i -> publisher.setHeader("h" + i, ""));
        assertThatIllegalArgumentException().isThrownBy(() -> publisher.setHeader("b", ""));
    }

    @Test
    void a_deadline_that_could_not_be_stored_or_published_is_refused() {
        Duration now = Duration.ZERO;
        var refused = assertThatIllegalArgumentException();

        refused.isThrownBy(() -> deadlines.schedule("other", 1, NAME, now, LATE));
        refused.isThrownBy(() -> deadlines.schedule("mail", "k".repeat(501), NAME, now, LATE));
        refused.isThrownBy(() -> deadlines.schedule("mail", 1, " ", now, LATE));
        refused.isThrownBy(() -> deadlines.schedule("mail", 1, NAME, Duration.ofDays(36_501), LATE));
    }
}
