package dev.paysaga.console.differences;

import dev.paysaga.console.differences.OrdersToCompare.Windows;
import dev.paysaga.reconciliation.Difference;
import dev.paysaga.reconciliation.Window;
import dev.paysaga.saga.EventIds;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.stereotype.Component;

/** Differences that reconciliations have found, open and closed. */
@Component
public final class DifferenceStore {

    private static final String COLUMNS =
            "id, rule, subject, detail, about, merchant_id, currency, amount, first_seen_at, reported_at";

    private static final String SELECT = "select " + COLUMNS + " from differences";

    private static final RowMapper<RecordedDifference> ROW = new SimplePropertyRowMapper<>(RecordedDifference.class);

    private final JdbcOperations jdbc;

    DifferenceStore(JdbcOperations jdbc) {
        this.jdbc = jdbc;
    }

    /** Open differences, oldest first. */
    public List<RecordedDifference> open() {
        return jdbc.query(SELECT + " where gone_at is null order by first_seen_at, id", ROW);
    }

    public Optional<RecordedDifference> find(UUID id) {
        return jdbc.query(SELECT + " where id = ?", ROW, id).stream().findFirst();
    }

    public int countOpen() {
        return Objects.requireNonNull(
                jdbc.queryForObject("select count(*) from differences where gone_at is null", Integer.class));
    }

    /** How many open differences have a work order. */
    public long countReported() {
        return Objects.requireNonNull(jdbc.queryForObject(
                "select count(*) from differences where gone_at is null and reported_at is not null", Long.class));
    }

    /** The open, reported difference with the same rule and subject, if it has another amount. */
    public List<RecordedDifference> reportedWithOtherAmount(Difference difference) {
        return jdbc.query(
                SELECT
                        + " where rule = ? and subject = ? and gone_at is null and reported_at is not null"
                        + " and amount is distinct from ?",
                ROW,
                difference.rule(),
                difference.subject(),
                difference.amount());
    }

    /** Inserts a difference, or updates detail and amount of the open one with the same rule and subject. */
    public RecordedDifference upsert(Difference difference) {
        long now = Objects.requireNonNull(
                jdbc.queryForObject("select (extract(epoch from now()) * 1000)::bigint", Long.class));
        String name = difference.rule() + " " + difference.subject();
        UUID about = difference.id() == null ? EventIds.named(0, difference.subject()) : difference.id();
        Instant since = difference.since();
        return Objects.requireNonNull(jdbc.queryForObject(
                """
                insert into differences as d (id, rule, subject, detail, about, since, merchant_id, currency, amount)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?)
                on conflict (rule, subject) where gone_at is null
                do update set detail = excluded.detail, amount = excluded.amount, seen = d.seen + 1
                returning %s
                """.formatted(COLUMNS),
                ROW,
                EventIds.named(now, name),
                difference.rule(),
                difference.subject(),
                difference.detail(),
                about,
                since == null ? null : since.atOffset(ZoneOffset.UTC),
                difference.merchantId(),
                difference.currency(),
                difference.amount()));
    }

    /**
     * Open differences that the last reconciliation did not find.
     *
     * @param found ids of those that it found
     * @param compared differences about other orders are left out
     * @param balances whether it checked what belongs to no order
     * @param incomplete rules of which it did not list all differences; they are left out
     */
    public List<RecordedDifference> notFoundAgain(
            Collection<UUID> found, Collection<Window> compared, boolean balances, Collection<String> incomplete) {
        Windows windows = Windows.of(compared);
        return jdbc.query(
                SELECT + """
                         where gone_at is null and id <> all(?) and rule <> all(?)
                           and (since is null and ?
                                or exists (select from unnest(?::timestamptz[], ?::timestamptz[]) as done (since, until)
                                            where differences.since is not null
                                              and (done.since is null or differences.since >= done.since)
                                              and (done.until is null or differences.since < done.until)))
                        """,
                ROW,
                found.toArray(UUID[]::new),
                incomplete.toArray(String[]::new),
                balances,
                windows.since(),
                windows.until());
    }

    /** Open differences without a work order that were found more than once, first this long ago or earlier. */
    public List<RecordedDifference> due(Duration settling) {
        return jdbc.query(SELECT + """
                 where gone_at is null and reported_at is null and seen > 1
                   and first_seen_at <= now() - ? * interval '1 millisecond'
                """, ROW, settling.toMillis());
    }

    public void markReported(UUID id) {
        jdbc.update("update differences set reported_at = now() where id = ?", id);
    }

    public void close(UUID id) {
        jdbc.update("update differences set gone_at = now() where id = ?", id);
    }

    /** Deletes differences that were closed longer ago than this. Their work orders stay. */
    public void deleteClosed(Duration retention) {
        jdbc.update("delete from differences where gone_at < now() - make_interval(secs => ?)", (double)
                retention.toSeconds());
    }
}
