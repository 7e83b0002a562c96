package dev.paysaga.saga.outbox.internal;

import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * The periods in which the service ran and its outbox was relayed. Retentions count only this time: Kafka deletes records during a
 * long stop, and their repair needs the outbox and the inbox as they were before it.
 *
 * @param periods oldest first
 * @param now by the database's clock
 */
public record RunningTime(List<Period> periods, Instant now) {

    /** Shorter pauses count as running. */
    private static final Duration TOLERATED = Duration.ofHours(1);

    /** A relay counts as current if it has sent all rows of this age. */
    private static final Duration RELAYED_WITHIN = Duration.ofMinutes(10);

    /** A row has the time at which its transaction began. */
    private static final Duration LONGEST_TRANSACTION = Duration.ofHours(1);

    private static final String RECORD = """
            with current as (
                select where not exists (select from outbox where tx >= (select watermark from relay_state)
                                                              and created_at < now() - make_interval(secs => ?))
            ), extended as (
                update relay_periods set ended_at = greatest(ended_at, now())
                where began_at = (select max(began_at) from relay_periods)
                  and ended_at > now() - make_interval(secs => ?) and exists (select from current)
                returning 1
            )
            insert into relay_periods (began_at, ended_at) select now(), now() from current where not exists (select from extended)
            on conflict do nothing
            """;

    /** After a stop, the state of the relay still shows how far it had come in its last minutes. */
    private static final String CLOSE = """
            update relay_periods
            set relayed_at = updated_at,
                relayed_before = least(now() - make_interval(secs => ?), (select min(created_at) from outbox where tx >= watermark))
            from relay_state
            where began_at = (select max(began_at) from relay_periods)
              and ended_at <= now() - make_interval(secs => ?) and relayed_at is null
            """;

    /**
     * The relay was current at both ends, and at least once an hour between them.
     *
     * @param relayed null unless a stop has followed
     */
    public record Period(
            Instant began, Instant ended, @Nullable Relayed relayed) {}

    /** Kafka had all rows that were created before the first time at the second. */
    public record Relayed(Instant before, Instant at) {}

    /** Records that the service runs, unless its relay is behind. To be called before the relay starts, and several times an hour. */
    public static RunningTime record(JdbcOperations jdbc) {
        jdbc.update(CLOSE, (double) LONGEST_TRANSACTION.toSeconds(), (double) TOLERATED.toSeconds());
        jdbc.update(RECORD, (double) RELAYED_WITHIN.toSeconds(), (double) TOLERATED.toSeconds());
        return read(jdbc);
    }

    public static RunningTime read(JdbcOperations jdbc) {
        List<Period> periods = jdbc.query(
                "select began_at, ended_at, relayed_before, relayed_at from relay_periods order by began_at",
                (row, number) -> new Period(
                        row.getTimestamp(1).toInstant(),
                        row.getTimestamp(2).toInstant(),
                        row.getTimestamp(4) instanceof Timestamp at
                                ? new Relayed(row.getTimestamp(3).toInstant(), at.toInstant())
                                : null));
        Instant now = jdbc.queryForObject(
                "select now()", (row, number) -> row.getTimestamp(1).toInstant());
        return new RunningTime(periods, Objects.requireNonNull(now));
    }

    /** The retention, plus the stops that fall into it. */
    public Duration extended(Duration retention) {
        Duration extended = retention;
        for (Period stop : stops().reversed()) {
            if (stop.ended().isAfter(now.minus(extended))) {
                extended = extended.plus(Duration.between(stop.began(), stop.ended()));
            }
        }
        return extended;
    }

    /** Rows from this time on are within the retention. */
    public Instant start(Duration retention) {
        return now.minus(extended(retention));
    }

    /** A time by which Kafka had acknowledged an outbox row; null if none is known yet. */
    public @Nullable Instant sentBy(Instant created) {
        Instant due = created.plus(LONGEST_TRANSACTION).plus(RELAYED_WITHIN);
        for (Period period : periods) {
            if (!period.ended().isBefore(due)) {
                return period.began().isAfter(due)
                        ? period.began()
                        : Collections.min(List.of(due.plus(TOLERATED), period.ended()));
            }
            if (period.relayed() instanceof Relayed relayed && created.isBefore(relayed.before())) {
                return relayed.at();
            }
        }
        return null;
    }

    private List<Period> stops() {
        var stops = new ArrayList<Period>();
        for (int i = 0; i < periods.size(); i++) {
            Instant stopped = periods.get(i).ended();
            Instant resumed = i + 1 < periods.size() ? periods.get(i + 1).began() : now;
            if (resumed.isAfter(stopped.plus(TOLERATED))) {
                stops.add(new Period(stopped, resumed, null));
            }
        }
        return stops;
    }
}
