package dev.paysaga.saga.inbox.internal;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A row of {@code lane_positions}.
 *
 * @param next the first offset whose effects the database lacks
 * @param passed the end of a catch-up that has not finished; 0 if there is none
 * @param topicId of the topic that the offsets belong to; null if an earlier release stored them
 * @param generation changes whenever the position is set instead of advanced
 * @param first a repair has dealt with the records before this offset
 * @param held whether the partition waits for the repair of a gap
 * @param readUpTo all that was published before this time is processed; the epoch if that is not known
 */
public record Position(
        long next, long passed, @Nullable String topicId, long generation, long first, boolean held, Instant readUpTo) {

    public static Position read(ResultSet row) throws SQLException {
        Timestamp readUpTo = row.getTimestamp("read_up_to");
        return new Position(
                row.getLong("next_offset"),
                row.getLong("passed"),
                row.getString("topic_id"),
                row.getLong("generation"),
                row.getLong("first_offset"),
                row.getObject("gap") != null,
                readUpTo == null ? Instant.EPOCH : readUpTo.toInstant());
    }
}
