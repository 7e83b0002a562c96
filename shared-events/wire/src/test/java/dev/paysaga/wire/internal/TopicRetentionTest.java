package dev.paysaga.wire.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TopicRetentionTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            delete         |   -1 | 604800000 | 3 |
            delete         |   -1 |        -1 | 3 |
                           |      |           | 3 |
            compact        |   -1 | 604800000 | 3 | cleanup.policy=delete
            delete,compact |   -1 | 604800000 | 3 | cleanup.policy=delete
            delete         | 1024 |  86400000 | 3 | retention.bytes=-1,retention.ms=604800000
            delete         |   -1 | 259200000 | 3 | retention.ms=604800000
            delete         |   -1 | 604800000 | 9 | retention.ms=864000000
            """)
    void a_topic_that_can_lose_events_of_the_outbox_gets_a_correction(
            @Nullable String policy,
            @Nullable String bytes,
            @Nullable String millis,
            int outboxDays,
            @Nullable String correction) {
        var config = new Config(List.of(
                new ConfigEntry("cleanup.policy", policy),
                new ConfigEntry("retention.bytes", bytes),
                new ConfigEntry("retention.ms", millis)));

        assertThat(TopicRetention.of("sales", config, () -> true)
                        .problem(Duration.ofDays(outboxDays))
                        .map(text -> text.replaceFirst(".* --topic sales --add-config ", "")))
                .isEqualTo(Optional.ofNullable(correction));
    }

    @ParameterizedTest
    @CsvSource({"true, true, true", "true, false, false", "false, true, false"})
    void unclean_election_is_a_problem_with_several_replicas_and_never_prevents_a_refill(
            String unclean, boolean replicated, boolean reported) {
        var config = new Config(List.of(new ConfigEntry("unclean.leader.election.enable", unclean)));

        var topic = TopicRetention.of("sales", config, () -> replicated);

        assertThat(topic.problem(Duration.ofDays(3)).isPresent()).isEqualTo(reported);
        assertThat(topic.keeps(Duration.ofDays(3))).isTrue();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            Kafka's defaults     |           604800000 |  604800000 | 15 |
            the correction       |           777600000 |  259200000 | 15 |
            a longer inbox       |          2592000000 |  604800000 | 38 |
            no limit             |                  -1 |  604800000 | 15 | retention.ms=777600000,segment.ms=259200000
            the largest number   | 9223372036854775807 |  604800000 | 15 | retention.ms=777600000,segment.ms=259200000
            a segment of 14 days |           604800000 | 1209600000 | 15 | retention.ms=777600000,segment.ms=259200000
            a shorter inbox      |           604800000 |  604800000 |  7 | retention.ms=432000000,segment.ms=86400000
            """)
    void a_topic_whose_segments_outlast_the_inbox_gets_a_correction(
            String name, String millis, String segment, int inboxDays, @Nullable String correction) {
        var config =
                new Config(List.of(new ConfigEntry("retention.ms", millis), new ConfigEntry("segment.ms", segment)));

        assertThat(TopicRetention.of("sales", config, () -> true)
                        .outlastsInbox(Duration.ofDays(3), Duration.ofDays(inboxDays))
                        .map(text -> text.replaceFirst(".* --topic sales --add-config ", "")))
                .isEqualTo(Optional.ofNullable(correction));
    }
}
