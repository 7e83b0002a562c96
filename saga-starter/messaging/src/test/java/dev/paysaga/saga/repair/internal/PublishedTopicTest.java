package dev.paysaga.saga.repair.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.repair.internal.PublishedTopic.Facts;
import dev.paysaga.saga.repair.internal.RepairTopic.Message;
import dev.paysaga.saga.repair.internal.Scope.Checkpoint;
import dev.paysaga.wire.internal.TopicState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PublishedTopicTest {

    /** At minute n, the watermark was n * 100, and both partitions ended at n * 10. */
    private static final List<Checkpoint> CHECKPOINTS = LongStream.rangeClosed(1, 4)
            .mapToObj(n -> new Checkpoint(minute(n), n * 100, List.of(n * 10, n * 10)))
            .toList();

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case | first offset | partitions | loss | from offset | resend from transaction | until minute | only its partition
            nothing is lost              |  0 | 2 | none      |    |     |   | false
            a request                    | 35 | 2 | asked     | 25 | 200 |   | true
            at a checkpoint              | 35 | 2 | asked     | 20 | 200 |   | true
            just before it               | 35 | 2 | asked     | 19 | 100 |   | true
            before all checkpoints       | 35 | 2 | asked     |  9 |   0 |   | false
            a request of 0.6.0           | 35 | 2 | asked     |    |   0 |   | false
            keys have moved              | 35 | 3 | asked     | 25 | 200 |   | false
            truncated after minute 2     |  0 | 2 | truncated | 45 | 100 |   | false
            the oldest were deleted      | 15 | 2 | deleted   | 10 | 100 | 2 | true
            nearly all were deleted      | 40 | 2 | deleted   | 10 | 100 |   | true
            the topic was created again  |  0 | 2 | recreated |    |   0 |   | false
            """)
    void a_resend_covers_the_loss(
            String name,
            long first,
            int partitions,
            String loss,
            @Nullable Long offset,
            @Nullable Long fromTx,
            @Nullable Long until,
            boolean onePartition) {
        List<Message> requests = Set.of("asked", "truncated").contains(loss)
                ? List.of(request(1, 0, offset, loss.equals("truncated")))
                : List.of();
        Map<Integer, Long> deleted = loss.equals("deleted") ? Map.of(0, offset) : Map.of();

        var step = PublishedTopic.IDLE.on(new Facts(
                topic(first, partitions), loss.equals("recreated"), deleted, requests, CHECKPOINTS, minute(60)));

        assertThat(step.responses()).isEmpty();
        assertThat(Optional.ofNullable(step.next().due()).map(PublishedTopic.Job::scope))
                .isEqualTo(Optional.ofNullable(fromTx)
                        .map(tx -> new Scope(
                                tx, until == null ? Instant.MAX : minute(until), onePartition ? Set.of(0) : null)));
    }

    /** Request 1 had partition 0 sent again from offset 25 on. The copies begin at 50. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            # case | request | partition | from offset | truncated | first offset | answered
            its own request            | 1 | 0 | 25 | false | 35 | true
            although its copies went   | 1 | 0 | 25 | false | 51 | true
            another that it covers     | 2 | 0 | 20 | false | 35 | true
            another, and they went     | 2 | 0 | 20 | false | 51 | false
            one that begins earlier    | 2 | 0 | 19 | false | 35 | false
            one for another partition  | 2 | 1 | 25 | false | 35 | false
            one of 0.6.0               | 2 | 0 |    | false | 35 | false
            one after a truncation     | 2 | 0 | 25 | true  | 35 | false
            """)
    void a_resend_answers_the_requests_that_it_covers(
            String name, int id, int partition, @Nullable Long from, boolean truncated, long first, boolean answered) {
        var resend = new Resend("a", "id", Map.of(0, 50L), Instant.EPOCH, null);
        PublishedTopic sent = PublishedTopic.IDLE
                .on(asked(35, request(1, 0, 25L, false)))
                .next()
                .sent(resend);
        Message request = request(id, partition, from, truncated);

        var step = sent.on(asked(first, request));

        assertThat(step.responses()).isEqualTo(answered ? List.of(request.answeredBy(resend)) : List.of());
        assertThat(step.next().due() == null).isEqualTo(answered);
    }

    @Test
    void records_that_keep_being_deleted_are_refilled_twice() {
        PublishedTopic topic = PublishedTopic.IDLE;
        var refilled = new ArrayList<Integer>();
        for (int minute : List.of(60, 65, 70, 80, 90, 110)) {
            topic = topic.on(new Facts(topic(35, 2), false, Map.of(0, 10L), List.of(), CHECKPOINTS, minute(minute)))
                    .next();
            if (topic.due() != null) {
                refilled.add(minute);
                topic = topic.sent(new Resend("a", "id", Map.of(), Instant.EPOCH, null));
            }
        }

        assertThat(refilled).containsExactly(60, 65, 110);
    }

    private static Facts asked(long first, Message request) {
        return new Facts(topic(first, 2), false, Map.of(), List.of(request), CHECKPOINTS, minute(60));
    }

    private static Message request(int id, int partition, @Nullable Long from, boolean truncated) {
        return new Message(
                new UUID(0, id),
                "group",
                "sales",
                truncated,
                null,
                from == null ? null : Map.of(partition, from),
                truncated ? minute(2) : null);
    }

    private static TopicState topic(long first, int partitions) {
        return new TopicState("id", partitions, Map.of(0, first, 1, 0L), Map.of(0, 60L, 1, 60L));
    }

    private static Instant minute(long minute) {
        return Instant.ofEpochSecond(minute * 60);
    }
}
