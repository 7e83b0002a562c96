package dev.paysaga.wire.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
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

        assertThat(TopicRetention.of("sales", config, 2)
                        .problem(Duration.ofDays(outboxDays))
                        .map(text -> text.replaceFirst(".* --topic sales --add-config ", "")))
                .isEqualTo(Optional.ofNullable(correction));
    }

    @ParameterizedTest
    @CsvSource({"true, true, true", "true, false, false", "false, true, false"})
    void unclean_election_is_a_problem_with_several_replicas_and_never_prevents_a_refill(
            String unclean, boolean replicated, boolean reported) {
        var config = new Config(List.of(new ConfigEntry("unclean.leader.election.enable", unclean)));

        var topic = TopicRetention.of("sales", config, replicated ? 2 : 1);

        assertThat(topic.problem(Duration.ofDays(3)).isPresent()).isEqualTo(reported);
        assertThat(topic.keeps(Duration.ofDays(3))).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"1, 1, false", "2, 1, false", "3, 1, true", "3, 2, false"})
    void from_three_replicas_on_two_must_have_each_record(int replicas, String inSync, boolean corrected) {
        var config = new Config(List.of(new ConfigEntry("min.insync.replicas", inSync)));

        assertThat(TopicRetention.of("sales", config, replicas).corrections(Duration.ofDays(3)))
                .isEqualTo(corrected ? Map.of("min.insync.replicas", "2") : Map.of());
    }
}
