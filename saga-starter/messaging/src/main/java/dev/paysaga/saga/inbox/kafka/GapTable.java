package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.kafka.Gap.Cause;
import dev.paysaga.saga.inbox.kafka.Gap.State;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;

/** The rows of {@code lane_gaps} that belong to one consumer group. */
final class GapTable {

    private final JdbcOperations jdbc;
    private final String lane;

    GapTable(JdbcOperations jdbc, String lane) {
        this.jdbc = jdbc;
        this.lane = lane;
    }

    /** Those that wait, and all that were found after this time. */
    List<Gap> recent(Instant after) {
        return jdbc.query(
                "select * from lane_gaps where lane = ? and (state = ? or found_at > ?) order by found_at",
                (row, number) -> new Gap(
                        row.getObject("id", UUID.class),
                        row.getString("topic"),
                        Cause.valueOf(row.getString("cause")),
                        row.getTimestamp("since").toInstant(),
                        row.getTimestamp("found_at").toInstant(),
                        row.getObject("request", UUID.class),
                        State.valueOf(row.getString("state"))),
                lane,
                State.WAITING.name(),
                Timestamp.from(after));
    }

    /** Opens a gap, or widens the one that waits in this topic. The caller has locked the topic's positions. */
    UUID open(String topic, Cause cause, Instant since) {
        List<UUID> widened = jdbc.query(
                """
                update lane_gaps set since = least(since, ?), found_at = now(), request = ?, cause = coalesce(?, cause)
                where lane = ? and topic = ? and state = ? returning id
                """,
                (row, number) -> row.getObject(1, UUID.class),
                Timestamp.from(since),
                UUID.randomUUID(),
                cause == Cause.DELETED ? null : cause.name(),
                lane,
                topic,
                State.WAITING.name());
        if (!widened.isEmpty()) {
            return widened.getFirst();
        }

        UUID id = EventIds.next(System.currentTimeMillis());
        jdbc.update(
                "insert into lane_gaps (id, lane, topic, cause, since, request, state) values (?, ?, ?, ?, ?, ?, ?)",
                id,
                lane,
                topic,
                cause.name(),
                Timestamp.from(since),
                UUID.randomUUID(),
                State.WAITING.name());
        return id;
    }

    /** Gives the gap a new request, because Kafka has lost the events of its responses, too. */
    void askAgain(Gap gap) {
        jdbc.update(
                "update lane_gaps set request = ? where id = ? and request = ?",
                UUID.randomUUID(),
                gap.id(),
                gap.request());
    }

    /** @return false if another replica has changed the gap since it was read */
    boolean change(Gap gap, State to) {
        return jdbc.update(
                        "update lane_gaps set state = ? where id = ? and state = ? and request = ?",
                        to.name(),
                        gap.id(),
                        gap.state().name(),
                        gap.request())
                == 1;
    }
}
