package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.repair.internal.Gap.Cause;
import dev.paysaga.saga.repair.internal.Gap.Loss;
import dev.paysaga.saga.repair.internal.Gap.State;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;
import tools.jackson.databind.json.JsonMapper;

/** The rows of {@code lane_gaps} that belong to one consumer group. Callers that write have locked the topic's positions. */
record GapTable(JdbcOperations jdbc, String lane) {

    private static final String SELECT =
            "select *, loss ->> request::text as valid_loss from lane_gaps where lane = ? and ";

    /** Those that wait, and all that were found after this time. */
    List<Gap> recent(Instant after) {
        return jdbc.query(
                SELECT + "(state = ? or found_at > ?) order by found_at",
                GapTable::read,
                lane,
                State.WAITING.name(),
                Timestamp.from(after));
    }

    /** Opens a gap, or widens the topic's latest one. A loss whose work order has been closed is over. */
    UUID open(Gap found) {
        String latest = """
                select * from (%s topic = ? order by state = ? desc, found_at desc limit 1) g
                where state = ? or not exists (select from work_orders w where w.id = g.id and status <> 'OPEN')
                """.formatted(SELECT);
        String waiting = State.WAITING.name();
        Gap gap = jdbc.query(latest, GapTable::read, lane, found.topic(), waiting, waiting).stream()
                .reduce(found, Gap::following);
        jdbc.update(
                """
                insert into lane_gaps (id, lane, topic, cause, since, request, state, loss) values (?, ?, ?, ?, ?, ?, ?, ?::jsonb)
                on conflict (id) do update set found_at = now(),
                    (cause, since, request, state, loss) = (excluded.cause, excluded.since, excluded.request, excluded.state, excluded.loss)
                """,
                gap.id(),
                lane,
                gap.topic(),
                gap.cause().name(),
                Timestamp.from(gap.since()),
                gap.request(),
                waiting,
                loss(gap));
        return gap.id();
    }

    /** Returns false if another replica has changed the gap since it was read. */
    boolean change(Gap gap, Gap to) {
        String sql =
                "update lane_gaps set state = ?, request = ?, loss = ?::jsonb where id = ? and state = ? and request = ?";
        return jdbc.update(
                        sql,
                        to.state().name(),
                        to.request(),
                        loss(to),
                        gap.id(),
                        gap.state().name(),
                        gap.request())
                == 1;
    }

    private static String loss(Gap gap) {
        return JsonMapper.shared().writeValueAsString(Map.of(gap.request(), gap.loss()));
    }

    private static Gap read(ResultSet row, int number) throws SQLException {
        String loss = row.getString("valid_loss");
        return new Gap(
                row.getObject("id", UUID.class),
                row.getString("topic"),
                Cause.valueOf(row.getString("cause")),
                row.getTimestamp("since").toInstant(),
                row.getTimestamp("found_at").toInstant(),
                row.getObject("request", UUID.class),
                State.valueOf(row.getString("state")),
                loss == null ? new Loss(null, 0, Map.of()) : JsonMapper.shared().readValue(loss, Loss.class));
    }
}
