package dev.paysaga.console.differences;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.jdbc.Rows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Requested, running and finished reconciliations. One runs at a time over all replicas. */
@Component
public class ReconciliationStore {

    private static final TypeReference<Map<String, Long>> COUNTS = new TypeReference<>() {};

    /** Several renewals long, so that a pause of the process or a busy connection pool ends no reconciliation. */
    private static final Duration LEASE = Duration.ofSeconds(15);

    /** How often a worker must call {@link #renew}. */
    public static final Duration RENEW_EVERY = Duration.ofSeconds(2);

    private static final String HELD = " where id = ? and lease = ? and status = 'RUNNING'";

    private final JdbcOperations jdbc;
    private final JsonMapper json;

    ReconciliationStore(JdbcOperations jdbc, JsonMapper json) {
        this.jdbc = jdbc;
        this.json = json;
    }

    /**
     * The right to run a reconciliation. A failover can undo its start, so the id alone does not identify the worker.
     *
     * @param whole whether it compares everything
     */
    public record Lease(UUID reconciliationId, UUID token, boolean whole) {}

    /** Requests a reconciliation of everything. It starts at the next poll. */
    public Reconciliation request(String by) {
        UUID id = EventIds.next(System.currentTimeMillis());
        jdbc.update(
                "insert into reconciliations (id, whole, requested_by, status) values (?, true, ?, 'REQUESTED')",
                id,
                by);
        return find(id).orElseThrow();
    }

    /** Whether a requested one has not started yet. */
    boolean isRequested() {
        return Boolean.TRUE.equals(jdbc.queryForObject(
                "select exists (select from reconciliations where status = 'REQUESTED')", Boolean.class));
    }

    public Optional<Reconciliation> find(UUID id) {
        return jdbc.query("select * from reconciliations where id = ?", this::read, id).stream()
                .findFirst();
    }

    /** The last finished one, done or failed. */
    public Optional<Reconciliation> latest() {
        return jdbc
                .query(
                        "select * from reconciliations where finished_at is not null order by finished_at desc limit 1",
                        this::read)
                .stream()
                .findFirst();
    }

    /**
     * Reconciliations, latest first.
     *
     * @param after the last one of the page before; null for the first page
     */
    public List<Reconciliation> list(@Nullable UUID after, int limit) {
        return jdbc.query("""
                select * from reconciliations
                 where ?::uuid is null
                    or (requested_at, id) < (select r.requested_at, r.id from reconciliations r where r.id = ?)
                 order by requested_at desc, id desc
                 limit ?
                """, this::read, after, after, limit);
    }

    /** When the last successful one finished. */
    public Optional<Instant> lastDone() {
        return jdbc
                .query(
                        "select finished_at from reconciliations where status = 'DONE' order by finished_at desc limit 1",
                        (row, number) -> row.getObject(1, OffsetDateTime.class).toInstant())
                .stream()
                .findFirst();
    }

    /**
     * Starts the next requested or due reconciliation, unless one is running.
     *
     * <p>A running one counts as failed when its lease has expired, or after ten minutes without progress.
     *
     * @param every from the start of one to the start of the next
     */
    @Transactional
    public Optional<Lease> startNext(Duration every) {
        jdbc.query("select pg_advisory_xact_lock('reconciliations'::regclass::oid::bigint)", row -> {});
        jdbc.update("""
                update reconciliations set status = 'FAILED', finished_at = now(), failure = 'it was interrupted'
                 where status = 'RUNNING' and (leased_until < now() or alive_at < now() - interval '10 minutes')
                """);
        jdbc.update("""
                insert into reconciliations (id, whole, status)
                select ?, false, 'REQUESTED'
                 where not exists (select from reconciliations where status in ('REQUESTED', 'RUNNING'))
                   and coalesce((select max(requested_at) from reconciliations) <= now() - ? * interval '1 millisecond', true)
                """, EventIds.next(System.currentTimeMillis()), every.toMillis());
        UUID token = UUID.randomUUID();
        return jdbc
                .query(
                        """
                        update reconciliations
                           set status = 'RUNNING', started_at = now(), alive_at = now(),
                               lease = ?, leased_until = clock_timestamp() + ? * interval '1 second'
                         where id = (select id from reconciliations where status = 'REQUESTED' order by requested_at limit 1)
                           and not exists (select from reconciliations where status = 'RUNNING')
                        returning id, whole
                        """,
                        (row, number) -> new Lease(row.getObject(1, UUID.class), token, row.getBoolean(2)),
                        token,
                        LEASE.toSeconds())
                .stream()
                .findFirst();
    }

    /** Records that its worker still exists. */
    public void renew(Lease lease) {
        jdbc.update(
                "update reconciliations set leased_until = now() + ? * interval '1 second'" + HELD,
                LEASE.toSeconds(),
                lease.reconciliationId(),
                lease.token());
    }

    /**
     * Records that it has finished a step. In a transaction, the lease cannot be lost until the commit.
     *
     * @throws IllegalStateException if the lease is lost: another reconciliation may be running
     */
    public void recordProgress(Lease lease) {
        if (jdbc.update("update reconciliations set alive_at = now()" + HELD, lease.reconciliationId(), lease.token())
                == 0) {
            throw new IllegalStateException("it has lost its lease");
        }
    }

    /**
     * Call it in the transaction that saves the differences.
     *
     * @param failure of the parts that failed; null if there is none
     */
    public void finish(Lease lease, Map<String, Long> counts, int found, @Nullable String failure) {
        jdbc.update(
                "update reconciliations set status = ?, finished_at = now(), counts = ?::jsonb, found = ?, failure = ?"
                        + HELD,
                failure == null ? "DONE" : "FAILED",
                json.writeValueAsString(counts),
                found,
                failure,
                lease.reconciliationId(),
                lease.token());
        jdbc.update("delete from reconciliations where finished_at < now() - interval '30 days'");
    }

    public void fail(Lease lease, String reason) {
        jdbc.update(
                "update reconciliations set status = 'FAILED', finished_at = now(), failure = ?" + HELD,
                reason,
                lease.reconciliationId(),
                lease.token());
    }

    private Reconciliation read(ResultSet row, int number) throws SQLException {
        String counts = row.getString("counts");
        return new Reconciliation(
                row.getObject("id", UUID.class),
                row.getBoolean("whole"),
                row.getString("status"),
                row.getString("requested_by"),
                row.getObject("requested_at", OffsetDateTime.class).toInstant(),
                Rows.instant(row.getTimestamp("finished_at")),
                counts == null ? Map.of() : json.readValue(counts, COUNTS),
                row.getObject("found", Integer.class),
                row.getString("failure"));
    }
}
