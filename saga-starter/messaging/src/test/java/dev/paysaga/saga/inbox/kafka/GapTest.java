package dev.paysaga.saga.inbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.kafka.Gap.Cause;
import dev.paysaga.saga.inbox.kafka.Gap.Finding;
import dev.paysaga.saga.inbox.kafka.Gap.State;
import dev.paysaga.saga.relay.internal.Resend;
import dev.paysaga.saga.relay.internal.TopicState;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GapTest {

    /** Partition 0 has the offsets 10 to 19, and partition 1 has no leader. */
    private static final TopicState TOPIC = new TopicState("new", 2, Map.of(0, 10L), Map.of(0, 20L));

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            at the first record                | 0 | new | 10 | false |
            at the end                         | 0 | new | 20 | false |
            before the first record            | 0 | new |  9 | false | DELETED
            behind the end                     | 0 | new | 21 | false | TRUNCATED
            already held                       | 0 | new |  9 | true  |
            without a leader                   | 1 | new | 99 | false |
            of another topic id                | 0 | old | 15 | false | RECREATED
            held, and of another topic id      | 0 | old | 15 | true  | RECREATED
            of release 0.5.0                   | 0 |     | 15 | false |
            of 0.5.0, before the first record  | 0 |     |  9 | false | DELETED
            of 0.5.0, behind the end           | 0 |     | 21 | false | RECREATED
            of 0.5.0, in a partition that went | 2 |     |  0 | false | RECREATED
            """)
    void a_position_that_does_not_fit_its_topic_is_a_gap(
            String name, int partition, @Nullable String topicId, long next, boolean held, @Nullable Cause cause) {
        var position = new Position(next, 0, topicId, 0, 0, held, Instant.EPOCH);

        assertThat(Gap.find(Map.of(partition, position), TOPIC))
                .isEqualTo(Optional.ofNullable(cause)
                        .map(found -> new Finding(found, found == Cause.RECREATED ? Set.of(0, 1) : Set.of(partition))));
    }

    /** The gap begins at second 100. The responses are the seconds from which the outboxes are complete. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WAITING    |        | UNANSWERED
            WAITING    | 100    | REPAIRED
            WAITING    | 101    | LOST
            UNANSWERED |        | UNANSWERED
            UNANSWERED | 50     | REPAIRED
            UNANSWERED | 101    | LOST
            REPAIRED   |        | REPAIRED
            REPAIRED   | 50 101 | LOST
            LOST       | 50     | LOST
            """)
    void a_gap_is_repaired_only_if_every_responding_outbox_reaches_back_to_it(
            State before, @Nullable String responses, State after) {
        UUID id = new UUID(0, 1);
        var gap = new Gap(id, "sales", Cause.DELETED, Instant.ofEpochSecond(100), Instant.MAX, id, before);

        assertThat(gap.after(Stream.ofNullable(responses)
                        .flatMap(all -> Stream.of(all.split(" ", -1)))
                        .map(second -> new Resend("a", "new", Map.of(), at(Long.valueOf(second)), null))
                        .toList()))
                .isEqualTo(after);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the oldest row            | a | 100 | 100 | true
            a row that was purged     | a |  99 | 100 | false
            of another publisher      | b | 200 | 100 | false
            without a source          |   | 200 | 100 | false
            without a time            | a |     | 100 | false
            the outbox was empty      | a | 200 |     | false
            """)
    void only_a_record_that_has_a_copy_is_left_to_the_resend(
            String name, @Nullable String source, @Nullable Long time, @Nullable Long oldest, boolean copied) {
        var resend = new Resend("a", "new", Map.of(), Instant.EPOCH, oldest == null ? null : at(oldest));

        assertThat(Gap.isPartOf(resend, source, time == null ? null : at(time))).isEqualTo(copied);
    }

    @ParameterizedTest
    @CsvSource({"new, 10, true", "new, 20, true", "new, 9, false", "new, 21, false", "old, 15, false"})
    void a_resend_counts_only_while_the_topic_has_its_beginning(String topicId, long begin, boolean retained) {
        assertThat(new Resend("a", topicId, Map.of(0, begin), Instant.EPOCH, null).isRetainedIn(TOPIC))
                .isEqualTo(retained);
    }

    private static Instant at(long second) {
        return Instant.ofEpochSecond(second);
    }
}
