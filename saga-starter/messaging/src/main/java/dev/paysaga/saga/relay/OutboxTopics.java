package dev.paysaga.saga.relay;

import dev.paysaga.saga.relay.internal.TopicState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.springframework.jdbc.core.JdbcOperations;

/** The table {@code outbox_topics}: what Kafka is expected to have of the service's topics. */
final class OutboxTopics {

    private final JdbcOperations jdbc;

    OutboxTopics(JdbcOperations jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * @param keptFrom by partition, the offset of the first record that is too young to expire
     * @param outdated whether that was noted over an hour ago
     */
    record Expected(String topicId, List<Long> keptFrom, boolean outdated) {

        boolean lacksRecords(TopicState topic) {
            return topic.firsts().entrySet().stream()
                    .anyMatch(first ->
                            first.getValue() > (first.getKey() < keptFrom.size() ? keptFrom.get(first.getKey()) : 0));
        }
    }

    Map<String, Expected> read() {
        var expected = new HashMap<String, Expected>();
        jdbc.query(
                "select topic, topic_id, kept_from, noted_at < now() - interval '1 hour' from outbox_topics", row -> {
                    expected.put(
                            row.getString(1),
                            new Expected(
                                    row.getString(2),
                                    List.of((Long[]) row.getArray(3).getArray()),
                                    row.getBoolean(4)));
                });
        return expected;
    }

    /** @param keptFrom by partition; one that it lacks is expected from its present end */
    void note(String topic, TopicState state, Map<Integer, Long> keptFrom) {
        jdbc.update(
                """
                insert into outbox_topics (topic, topic_id, kept_from) values (?, ?, ?::bigint[])
                on conflict (topic) do update set topic_id = excluded.topic_id, kept_from = excluded.kept_from, noted_at = now()
                """,
                topic,
                state.id(),
                IntStream.range(0, state.partitions())
                        .mapToObj(partition ->
                                keptFrom.getOrDefault(partition, state.ends().getOrDefault(partition, 0L)))
                        .toArray(Long[]::new));
    }
}
