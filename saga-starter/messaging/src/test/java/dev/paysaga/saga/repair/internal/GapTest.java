package dev.paysaga.saga.repair.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.inbox.internal.Position;
import dev.paysaga.saga.repair.internal.Gap.Cause;
import dev.paysaga.saga.repair.internal.Gap.Finding;
import dev.paysaga.saga.repair.internal.Gap.Loss;
import dev.paysaga.saga.repair.internal.Gap.Outcome;
import dev.paysaga.saga.repair.internal.Gap.State;
import dev.paysaga.saga.repair.internal.RepairTopic.Message;
import dev.paysaga.wire.internal.TopicState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class GapTest {

    /** Partition 0 has the offsets 10 to 19, and partition 1 has no leader. */
    private static final TopicState TOPIC = new TopicState("new", 2, Map.of(0, 10L), Map.of(0, 20L));

    private static final UUID FIRST = new UUID(0, 1);
    private static final UUID SECOND = new UUID(0, 2);

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # case                     | partition | stored id | present id | next | refused at | held | cause
            at the first record                | 0 | new  | new  | 10 |    | false |
            at the end                         | 0 | new  | new  | 20 |    | false |
            before the first record            | 0 | new  | new  |  9 |    | false | DELETED
            refused there                      | 0 | new  | new  |  9 |  9 | false | DELETED
            only the group offset is refused   | 0 | new  | new  | 15 |  9 | false |
            behind the end of a deposed leader | 0 | new  | new  | 21 |    | false |
            refused behind the end             | 0 | new  | new  | 21 | 21 | false | TRUNCATED
            refused, and grown back since      | 0 | new  | new  | 15 | 15 | false | TRUNCATED
            already held                       | 0 | new  | new  |  9 |    | true  |
            without a leader                   | 1 | new  | new  | 99 | 99 | false |
            of another topic id                | 0 | old  | new  | 15 |    | false | RECREATED
            held, and of another topic id      | 0 | old  | new  | 15 |    | true  | RECREATED
            the broker gains topic ids         | 0 | zero | new  | 15 |    | false |
            the broker reports none            | 0 | old  | zero | 15 |    | false |
            of release 0.5.0                   | 0 |      | new  | 15 |    | false |
            of 0.5.0, before the first record  | 0 |      | new  |  9 |    | false | DELETED
            of 0.5.0, behind the end           | 0 |      | new  | 21 |    | false | RECREATED
            of 0.5.0, in a partition that went | 2 |      | new  |  0 |    | false | RECREATED
            """)
    void a_position_that_does_not_fit_its_topic_is_a_gap(
            String name,
            int partition,
            @Nullable String storedId,
            String presentId,
            long next,
            @Nullable Long refused,
            boolean held,
            @Nullable Cause cause) {
        String zero = Uuid.ZERO_UUID.toString();
        var position = new Position(next, 0, "zero".equals(storedId) ? zero : storedId, 7, 0, held, Instant.EPOCH);
        var topic = new TopicState(presentId.replace("zero", zero), 2, TOPIC.firsts(), TOPIC.ends());
        // A refusal of an earlier generation has been dealt with.
        var refusal = refused == null ? new Gap.Refusal(6, Long.MAX_VALUE) : new Gap.Refusal(7, refused);

        assertThat(Gap.find(Map.of(partition, position), Map.of(partition, refusal), topic))
                .isEqualTo(Optional.ofNullable(cause)
                        .map(found -> new Finding(found, found == Cause.RECREATED ? Set.of(0, 1) : Set.of(partition))));
    }

    /** A "short" response is from an outbox that does not reach back to the gap, and the copies of a "gone" one are deleted. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # state | resends | facts | next state | resends | outcome | request
            WAITING    | 0 | nothing         | WAITING    | 0 |           | 1
            WAITING    | 0 | overdue         | UNANSWERED | 0 | SILENCE   | 1
            WAITING    | 0 | denied          | UNANSWERED | 0 | DENIED    | 1
            WAITING    | 0 | open full       | LOST       | 0 | NO_OUTBOX |
            WAITING    | 0 | full            | REPAIRED   | 1 | ANSWERED  |
            WAITING    | 0 | full overdue    | REPAIRED   | 1 | ANSWERED  |
            WAITING    | 0 | full leaderless | WAITING    | 0 |           | 1
            WAITING    | 0 | short           | LOST       | 1 | ANSWERED  |
            WAITING    | 0 | gone            | WAITING    | 1 |           | 2
            WAITING    | 1 | full            | REPAIRED   | 2 | ANSWERED  |
            WAITING    | 1 | gone            | LOST       | 2 | REPEATED  |
            WAITING    | 2 | nothing         | LOST       | 2 | REPEATED  |
            WAITING    | 2 | leaderless      | WAITING    | 2 |           |
            UNANSWERED | 0 | nothing         | UNANSWERED | 0 |           | 1
            UNANSWERED | 0 | full            | REPAIRED   | 0 | ANSWERED  |
            UNANSWERED | 0 | short           | LOST       | 0 | ANSWERED  |
            REPAIRED   | 1 | nothing         | REPAIRED   | 1 |           |
            REPAIRED   | 1 | full short      | LOST       | 1 | ANSWERED  |
            LOST       | 1 | full            | LOST       | 1 |           |
            """)
    void a_gap_is_repaired_or_reported_after_at_most_two_resends(
            State state,
            int resends,
            String facts,
            State next,
            int counted,
            @Nullable Outcome outcome,
            @Nullable Long request) {
        List<Resend> responses = Stream.of("full", "short", "gone")
                .filter(facts::contains)
                .map(kind -> new Resend(
                        "a",
                        "new",
                        Map.of(0, kind.equals("gone") ? 9L : 15L),
                        at(kind.equals("short") ? 101 : 100),
                        null))
                .toList();
        var given = new Gap.Facts(
                facts.contains("open"),
                facts.contains("denied") ? null : responses,
                facts.contains("overdue"),
                facts.contains("leaderless") ? null : TOPIC);

        Gap.Step step = gap(FIRST, Cause.DELETED, state, new Loss(null, resends, Map.of()))
                .on(given, SECOND);

        assertThat(step.gap().state()).isEqualTo(next);
        assertThat(step.gap().loss().resends()).isEqualTo(counted);
        assertThat(step.outcome()).isEqualTo(outcome);
        assertThat(step.resend() != null).isEqualTo(state == State.WAITING && outcome == Outcome.ANSWERED);
        assertThat(step.gap().requestOf("group").map(Message::request))
                .isEqualTo(Optional.ofNullable(request).map(id -> new UUID(0, id)));
    }

    /** The latest gap began at offset 5, and its one resend ended at 20. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # latest | cause | lost from | joined | asks from | resends
            REPAIRED | DELETED   | 19 | true  |  5 | 1
            LOST     | DELETED   | 19 | true  |  5 | 1
            REPAIRED | DELETED   | 20 | false | 20 | 0
            REPAIRED | TRUNCATED | 19 | false | 19 | 0
            REPAIRED | RECREATED |    | false |    | 0
            WAITING  | DELETED   | 30 | true  |  5 | 1
            WAITING  | RECREATED |    | true  |    | 0
            """)
    void unread_copies_that_are_deleted_are_the_same_loss(
            State state, Cause cause, @Nullable Long lost, boolean joined, @Nullable Long from, int resends) {
        Gap latest = gap(FIRST, Cause.DELETED, state, new Loss(Map.of(0, 5L), 1, Map.of(0, 20L)));

        Gap gap = gap(SECOND, cause, State.WAITING, new Loss(lost == null ? null : Map.of(0, lost), 0, Map.of()))
                .following(latest);

        assertThat(gap.id()).isEqualTo(joined ? FIRST : SECOND);
        assertThat(gap.request()).isEqualTo(SECOND);
        assertThat(gap.loss()).isEqualTo(new Loss(from == null ? null : Map.of(0, from), resends, Map.of()));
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

    @Test
    void a_partition_is_repaired_whatever_kafka_does_to_the_others() {
        Gap exhausted = gap(FIRST, Cause.DELETED, State.LOST, new Loss(Map.of(0, 5L), 2, Map.of(0, 20L, 1, 20L)));
        Gap other = gap(SECOND, Cause.DELETED, State.WAITING, new Loss(Map.of(1, 5L), 0, Map.of()));
        var goneFromFirst = new Resend("a", "new", Map.of(0, 9L, 1, 20L), Instant.EPOCH, null);

        assertThat(other.following(exhausted).requestOf("group")).isPresent();
        assertThat(other.on(new Gap.Facts(false, List.of(goneFromFirst), false, TOPIC), FIRST)
                        .resend())
                .isEqualTo(goneFromFirst);
    }

    private static Instant at(long second) {
        return Instant.ofEpochSecond(second);
    }

    private static Gap gap(UUID id, Cause cause, State state, Loss loss) {
        return new Gap(id, "sales", cause, at(100), Instant.MAX, id, state, loss);
    }
}
