package dev.paysaga.saga.inbox.kafka;

import static dev.paysaga.saga.jdbc.Rows.column;

import dev.paysaga.saga.inbox.DatabaseBehind;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;

/** The table {@code lane_positions}: the offset up to which the database has the effects, for each partition of one lane. */
record LanePositions(JdbcOperations jdbc, String lane) {

    /** The partitions whose position is lower than confirmed, or was set or deleted since the lane was placed by it. */
    private static final String BEHIND = """
            select s.topic, s.partition, coalesce(p.next_offset, s.confirmed), coalesce(p.updated_at, now())
            from unnest(?::text[], ?::int[], ?::bigint[], ?::bigint[]) as s (topic, partition, generation, confirmed)
            left join lane_positions p on p.lane = ? and p.topic = s.topic and p.partition = s.partition
            where p.generation is distinct from s.generation or p.next_offset < s.confirmed
            """;

    /**
     * An upsert, because that locks rows in the order of their keys. A position never decreases: a replica that has lost its partition
     * may commit late.
     */
    private static final String STORE = """
            insert into lane_positions as p (lane, topic, partition, generation, next_offset)
            select known.lane, s.topic, s.partition, s.generation, s.next
            from unnest(?::text[], ?::int[], ?::bigint[], ?::bigint[], ?::bigint[], ?::text[])
                 as s (topic, partition, generation, confirmed, next, run)
            join lane_positions known on known.lane = ? and known.topic = s.topic and known.partition = s.partition
            where known.generation = s.generation and known.next_offset >= s.confirmed and known.next_offset < s.next
                and (s.run is null or s.run = database_run())
            order by s.topic, s.partition
            on conflict (lane, topic, partition) do update
                set next_offset = excluded.next_offset, updated_at = now()
                where p.generation = excluded.generation and p.next_offset < excluded.next_offset
            """;

    private static final String RUN_UNLESS_BEHIND = """
            select database_run() from lane_positions
            where lane = ? and topic = ? and partition = ? and generation = ? and next_offset >= ?""";

    /** Compares and stores in one statement. */
    private static final String ADVANCE = "with stored as (" + STORE + ")\n" + BEHIND;

    /**
     * The progress in one partition.
     *
     * @param generation of the position that the lane was placed by
     * @param confirmed the offset that the database had stored; if it has a lower one now, it was replaced by an older copy
     * @param next the offset to store with this transaction
     * @param run of the database, in which the effects before that offset were committed; null if they are part of this transaction
     */
    record Step(
            TopicPartition partition,
            long generation,
            long confirmed,
            long next,
            @Nullable String run) {

        Step(TopicPartition partition, long generation, long confirmed, long next) {
            this(partition, generation, confirmed, next, null);
        }

        Step withoutProgress() {
            return new Step(partition, generation, confirmed, confirmed);
        }
    }

    /** The inbox has the events of all sagas that began after this time. */
    Instant inboxSince() {
        return Objects.requireNonNull(jdbc.queryForObject(
                        "select coalesce(max(inbox_since), 'epoch') from saga_service", Timestamp.class))
                .toInstant();
    }

    /** Stores the ends of a catch-up, so that it is continued after a restart. */
    void catchUpBegins(Map<TopicPartition, Long> passed) {
        passed.forEach((partition, offset) -> jdbc.update(
                "update lane_positions set passed = ? where lane = ? and topic = ? and partition = ?",
                offset,
                lane,
                partition.topic(),
                partition.partition()));
    }

    /** Stores the ends of a catch-up as positions, unless the database was replaced again and may lack the events before them. */
    void catchUpEnds(Collection<Step> ends) {
        var trip = new RoundTrip(jdbc);
        trip.query(row -> {}, "select require_recovered(true)");
        store(ends, trip);
        trip.update("update lane_positions set passed = null where lane = ? and passed is not null", lane);
        trip.send();
    }

    /**
     * Stores the progress of the lane, in the caller's transaction if there is one.
     *
     * @return the steps that were not stored, because they belong to another run of the database
     * @throws DatabaseBehind if the database has a lower offset than it confirmed; nothing is stored for those partitions
     */
    List<Step> advance(Collection<Step> steps) {
        if (steps.isEmpty()) {
            return List.of();
        }
        var trip = new RoundTrip(jdbc);
        refuseRows(
                ADVANCE,
                Stream.concat(advanced(steps).stream(), compared(steps).stream())
                        .toList(),
                trip);
        List<Step> ofRuns = steps.stream().filter(step -> step.run() != null).toList();
        Pending<List<String>> present =
                ofRuns.isEmpty() ? List::of : trip.list((row, number) -> row.getString(1), "select database_run()");
        trip.send();
        return ofRuns.stream()
                .filter(step -> !present.get().contains(step.run()))
                .toList();
    }

    /** The present run of the database; empty if it has a lower offset than it confirmed, or the position was set since. */
    Pending<List<String>> runUnlessBehind(Step step, RoundTrip trip) {
        return trip.list(
                (row, number) -> row.getString(1),
                RUN_UNLESS_BEHIND,
                lane,
                step.partition().topic(),
                step.partition().partition(),
                step.generation(),
                step.confirmed());
    }

    /** Has the round trip throw {@link DatabaseBehind} if the database has a lower offset than it confirmed. */
    void compare(Collection<Step> steps, RoundTrip trip) {
        refuseRows(BEHIND, compared(steps), trip);
    }

    /** Stores the progress of the lane when this round trip is sent, except for partitions with a lower offset than confirmed. */
    void store(Collection<Step> steps, RoundTrip trip) {
        if (!steps.isEmpty()) {
            trip.update(STORE, advanced(steps).toArray());
        }
    }

    private List<Object> compared(Collection<Step> steps) {
        return List.of(
                column(steps, String[]::new, step -> step.partition().topic()),
                column(steps, Integer[]::new, step -> step.partition().partition()),
                column(steps, Long[]::new, Step::generation),
                column(steps, Long[]::new, Step::confirmed),
                lane);
    }

    private List<Object> advanced(Collection<Step> steps) {
        var parameters = new ArrayList<>(compared(steps));
        parameters.add(parameters.size() - 1, column(steps, Long[]::new, Step::next));
        parameters.add(parameters.size() - 1, column(steps, String[]::new, Step::run));
        return parameters;
    }

    /** @param sql finds the partitions of which the database has a lower offset */
    private static void refuseRows(String sql, List<Object> parameters, RoundTrip trip) {
        Map<TopicPartition, Long> behind = new HashMap<>();
        var learned = new ArrayList<Instant>();
        trip.query(
                row -> {
                    behind.put(new TopicPartition(row.getString(1), row.getInt(2)), row.getLong(3));
                    learned.add(row.getTimestamp(4).toInstant());
                },
                sql,
                parameters.toArray());
        trip.afterwards(() -> {
            if (!behind.isEmpty()) {
                throw new DatabaseBehind(behind, Collections.max(learned));
            }
        });
    }
}
