package dev.paysaga.saga.idempotency;

import static dev.paysaga.saga.jdbc.Rows.column;

import dev.paysaga.saga.idempotency.RequestReader.Keyed;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.jdbc.RoundTrip.RowsAreMissing;
import dev.paysaga.saga.jdbc.SynchronousCommit;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The keys in the database. Only the clock of the database decides whether a lease has ended, as the clocks of replicas differ.
 *
 * <p>Claiming and releasing are single statements that commit on their own and do not wait for the disk
 * ({@code synchronous_commit = off}). Only a crash of the server can lose a claim, and that also ends the holder's transaction. The
 * commit of the effect comes later in the same write-ahead log, and so makes the claim durable, too.
 */
final class KeyStore {

    /** After so many lost races for a key, another request is handling it. */
    private static final int MAX_ATTEMPTS = 5;

    /** The pool can hold so many sessions that the server has ended, without knowing it yet. */
    private static final int MAX_ENDED_SESSIONS = 10;

    /** The token of a row that only {@linkplain #reserve reserves} its key. */
    private static final UUID RESERVED = new UUID(0, 0);

    private static final Logger log = LoggerFactory.getLogger(KeyStore.class);

    private static final String COMPLETE = """
            update idempotency_keys
            set leased_until = null, finished_at = clock_timestamp(), status = ?::smallint, headers = ?::text[], body = ?::bytea
            where scope = ? and key = ? and token = ? and status is null and (select require_recovered(false))""";

    /**
     * It "finishes" one lease from now. Until then, a retry waits for the real response.
     * The transaction may have switched to a tenant's role or schema, which its deferred triggers still need. A scan of the table would
     * make SERIALIZABLE transactions conflict.
     */
    private static final String MARK = """
            select set_config('saga.own_role', current_setting('role'), true),
                   set_config('saga.own_path', current_setting('search_path'), true);
            select set_config('role', ?, true), set_config('search_path', ?, true), set_config('enable_seqscan', 'off', true);
            update idempotency_keys
            set leased_until = null, finished_at = clock_timestamp() + ? * interval '1 millisecond', status = ?, headers = ?, body = ?
            where scope = ? and key = ? and token = ? and status is null and (select require_recovered(false));
            select set_config('role', current_setting('saga.own_role'), true),
                   set_config('search_path', current_setting('saga.own_path'), true)""";

    private final JdbcClient jdbc;
    private final JdbcOperations operations;
    private final long leaseMillis;
    private final long retentionMillis;

    KeyStore(JdbcClient jdbc, JdbcOperations operations, Duration lease, Duration retention) {
        this.jdbc = jdbc;
        this.operations = operations;
        this.leaseMillis = lease.toMillis();
        this.retentionMillis = retention.toMillis();
    }

    /** The same keys in another data source. */
    KeyStore on(DataSource source) {
        var template = new JdbcTemplate(source);
        return new KeyStore(
                JdbcClient.create(template),
                template,
                Duration.ofMillis(leaseMillis),
                Duration.ofMillis(retentionMillis));
    }

    /** Runs the work in one transaction with these settings. */
    <T> T with(Access access, Function<KeyStore, T> work) {
        return operations.execute((Connection connection) -> {
            connection.setAutoCommit(false);
            try {
                KeyStore keys = on(new SingleConnectionDataSource(connection, true));
                keys.jdbc
                        .sql("select set_config('role', ?, true), set_config('search_path', ?, true)")
                        .params(access.role(), access.searchPath())
                        .query()
                        .singleRow();
                T result = work.apply(keys);
                connection.commit();
                return result;
            } finally {
                connection.rollback();
                connection.setAutoCommit(true);
            }
        });
    }

    /**
     * Begins a statement whose commit does not wait for the disk. It must select from {@code asynchronous}. A transaction of the
     * application's filters or interceptors still waits.
     */
    private static String asynchronousCommit() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                ? "with asynchronous as (select) "
                : "with asynchronous as materialized (select set_config('synchronous_commit', 'off', true)) ";
    }

    /** Claims a key. Of any number of concurrent claims, one is granted. */
    Claim claim(Keyed request) {
        for (String scope : request.formerScopes()) {
            if (reserve(scope, request) instanceof Claim earlier) {
                return earlier;
            }
        }
        UUID token = UUID.randomUUID();
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Claim claim = tryToClaim(request, token);
            if (claim != null) {
                return claim;
            }
        }
        return new Claim.InProgress();
    }

    /**
     * Keeps replicas that use a former scope from running this request, unless one has already. Its response is then not replayed,
     * because callers shared that scope.
     *
     * @return null if the request can be claimed in its own scope
     */
    private @Nullable Claim reserve(String formerScope, Keyed request) {
        Map<String, Object> values = Map.of(
                "scope", formerScope,
                "key", request.key().value(),
                "fingerprint", request.fingerprint(),
                "token", RESERVED,
                "retention", retentionMillis,
                "status", StoredResponse.ALREADY_EXECUTED.status(),
                "headers", flat(StoredResponse.ALREADY_EXECUTED.headers()),
                "body", StoredResponse.ALREADY_EXECUTED.body());
        int reserved = jdbc.sql(asynchronousCommit() + """
                        insert into idempotency_keys as k (scope, key, fingerprint, token, finished_at, status, headers, body)
                        select :scope, :key, :fingerprint, :token, clock_timestamp(), :status, :headers, :body from asynchronous
                        on conflict (scope, key) do update
                        set fingerprint = :fingerprint, token = :token, claimed_at = clock_timestamp(), leased_until = null,
                            finished_at = clock_timestamp(), status = :status, headers = :headers, body = :body
                        where k.leased_until < clock_timestamp() and k.fingerprint = :fingerprint
                           or coalesce(k.finished_at, k.leased_until) < clock_timestamp() - :retention * interval '1 millisecond'""").params(values).update();
        return reserved == 1
                ? null
                : jdbc.sql("""
                                select status is null from idempotency_keys
                                where scope = :scope and key = :key and fingerprint = :fingerprint and token <> :token""")
                        .params(values)
                        .query(Boolean.class)
                        .optional()
                        .<Claim>map(running ->
                                running ? new Claim.InProgress() : new Claim.Finished(StoredResponse.ALREADY_EXECUTED))
                        .orElse(null);
    }

    /** Null if the key changed at the same time. */
    private @Nullable Claim tryToClaim(Keyed request, UUID token) {
        ClaimResult result = insertOrRead(request, token);
        if (result.granted()) {
            return new Claim.Granted(token, false);
        }
        Row row = result.row();
        if (row == null) { // a group has the key, or a claim was committed during the statement
            return null;
        }
        if (row.expired()) {
            return takeOver(request, token) ? new Claim.Granted(token, false) : null;
        }
        if (!row.sameRequest()) {
            return new Claim.OtherRequest();
        }
        if (row.response() != null && !row.sameGrants()) {
            log.warn(
                    "A retry of {} gets already-executed, because it lacks an authority or the token issuer of the first request."
                            + " If users of different tenants can have one name, declare a KeyOwner bean",
                    request.key().scope());
            return new Claim.Finished(StoredResponse.ALREADY_EXECUTED);
        }
        if (row.response() != null) {
            // The first request may have lost its session while its commit waited for the standby.
            operations.execute((Connection connection) -> {
                SynchronousCommit.await(connection);
                return true;
            });
            return new Claim.Finished(row.response());
        }
        if (row.abandoned()) {
            return takeOver(request, token) ? new Claim.Granted(token, true) : null;
        }
        return new Claim.InProgress();
    }

    /**
     * @param granted whether the key was new and is claimed now
     * @param row the row of a known key; null if it was new
     */
    private record ClaimResult(boolean granted, @Nullable Row row) {}

    private record Row(
            boolean sameRequest,
            boolean sameGrants,
            boolean expired,
            boolean abandoned,
            @Nullable StoredResponse response) {}

    /** One statement, so that a new and a repeated request both need one round trip. */
    private ClaimResult insertOrRead(Keyed request, UUID token) {
        return jdbc.sql(asynchronousCommit() + """
                        , known as materialized (
                            select fingerprint = :fingerprint as same_request,
                                   coalesce(grants <@ :grants::text[], true) as same_grants,
                                   coalesce(finished_at, leased_until)
                                       < clock_timestamp() - :retention * interval '1 millisecond' as expired,
                                   status is null and leased_until < clock_timestamp() as abandoned,
                                   case when status < 500 or finished_at <= clock_timestamp() then status end as status,
                                   headers, body
                            from idempotency_keys
                            where scope = :scope and key = :key
                        ), claimed as (
                            insert into idempotency_keys (scope, key, fingerprint, token, grants, leased_until)
                            select :scope, :key, :fingerprint, :token, nullif(:grants::text[], '{}'),
                                   clock_timestamp() + :lease * interval '1 millisecond'
                            from asynchronous
                            where not exists (select from known) and (select require_recovered(false))
                              and pg_try_advisory_xact_lock_shared(hashtextextended(:scope || ' ' || :key, 0))
                            on conflict do nothing
                            returning token
                        )
                        select claimed.token is not null as granted, known.*
                        from (values (1)) as one left join known on true left join claimed on true""")
                .param("fingerprint", request.fingerprint())
                .param("grants", request.grants().toArray(String[]::new))
                .param("retention", retentionMillis)
                .param("scope", request.key().scope())
                .param("key", request.key().value())
                .param("token", token)
                .param("lease", leaseMillis)
                .query((result, number) -> new ClaimResult(result.getBoolean("granted"), row(result)))
                .single();
    }

    private static @Nullable Row row(ResultSet result) throws SQLException {
        boolean sameRequest = result.getBoolean("same_request");
        return result.wasNull()
                ? null
                : new Row(
                        sameRequest,
                        result.getBoolean("same_grants"),
                        result.getBoolean("expired"),
                        result.getBoolean("abandoned"),
                        response(result));
    }

    /** Checks the lease again under the row's lock, so that one of several concurrent claims is granted. */
    private boolean takeOver(Keyed request, UUID token) {
        return jdbc.sql(asynchronousCommit() + """
                        update idempotency_keys
                        set fingerprint = :fingerprint, token = :token, claimed_at = clock_timestamp(),
                            leased_until = clock_timestamp() + :lease * interval '1 millisecond',
                            finished_at = null, status = null, headers = null, body = null,
                            grants = nullif(:grants::text[], '{}')
                        from asynchronous
                        where scope = :scope and key = :key
                          and (status is null and leased_until < clock_timestamp() and fingerprint = :fingerprint
                               or coalesce(finished_at, leased_until)
                                   < clock_timestamp() - :retention * interval '1 millisecond')""")
                        .param("fingerprint", request.fingerprint())
                        .param("grants", request.grants().toArray(String[]::new))
                        .param("token", token)
                        .param("lease", leaseMillis)
                        .param("retention", retentionMillis)
                        .param("scope", request.key().scope())
                        .param("key", request.key().value())
                        .update()
                == 1;
    }

    /**
     * Stores the response, in the transaction of the effect if there is one.
     *
     * @throws RowsAreMissing if another request has taken over: then the effect must be rolled back
     */
    void complete(IdempotencyKey key, UUID token, StoredResponse response) {
        var trip = new RoundTrip(operations);
        trip.updateAll(
                1,
                "keys belong to another request now",
                COMPLETE,
                response.status(),
                flat(response.headers()),
                response.body(),
                key.scope(),
                key.value(),
                token);
        trip.send();
    }

    /**
     * Stores {@link StoredResponse#ALREADY_EXECUTED} in a transaction of the application.
     *
     * @return false if another request has taken over
     */
    boolean markExecuted(Connection transaction, Access access, IdempotencyKey key, UUID token) throws SQLException {
        try (PreparedStatement mark = transaction.prepareStatement(MARK)) {
            mark.setString(1, access.role());
            mark.setString(2, access.searchPath());
            mark.setLong(3, leaseMillis);
            mark.setInt(4, StoredResponse.ALREADY_EXECUTED.status());
            mark.setObject(5, flat(StoredResponse.ALREADY_EXECUTED.headers()));
            mark.setBytes(6, StoredResponse.ALREADY_EXECUTED.body());
            mark.setString(7, key.scope());
            mark.setString(8, key.value());
            mark.setObject(9, token);
            boolean isQuery = mark.execute();
            while (isQuery) {
                isQuery = mark.getMoreResults();
            }
            return mark.getUpdateCount() == 1;
        }
    }

    /** The settings with which a session reaches the keys. */
    record Access(String role, String searchPath) {}

    Access access() {
        return jdbc.sql("select current_setting('role'), current_setting('search_path')")
                .query((row, number) -> new Access(row.getString(1), row.getString(2)))
                .single();
    }

    /** It does not wait for the disk: if a crash of the server loses it, the mark remains. */
    void replaceMark(IdempotencyKey key, UUID token, StoredResponse response) {
        operations.update(
                asynchronousCommit() + """
                update idempotency_keys set finished_at = clock_timestamp(), status = ?, headers = ?::text[], body = ?
                from asynchronous where scope = ? and key = ? and token = ?""",
                response.status(),
                flat(response.headers()),
                response.body(),
                key.scope(),
                key.value(),
                token);
    }

    boolean transactionHasWritten() {
        return jdbc.sql("select pg_current_xact_id_if_assigned() is not null")
                .query(Boolean.class)
                .single();
    }

    /** For the rest of the transaction. SERIALIZABLE ones that scanned all keys would conflict with each other. */
    void avoidTableScans() {
        operations.execute("set local enable_seqscan = off");
    }

    /**
     * Locks those of these keys that are not stored, until the caller's transaction ends. Claims and other groups skip a locked key
     * instead of waiting for its row.
     */
    Pending<List<IdempotencyKey>> lockUnused(List<IdempotencyKey> keys, RoundTrip trip) {
        return trip.list(
                (row, number) -> new IdempotencyKey(row.getString(1), row.getString(2)),
                """
                select scope, key from unnest(?::text[], ?::text[]) as r (scope, key)
                where coalesce((select false from idempotency_keys k where k.scope = r.scope and k.key = r.key),
                               pg_try_advisory_xact_lock(hashtextextended(scope || ' ' || key, 0)))""",
                column(keys, String[]::new, IdempotencyKey::scope),
                column(keys, String[]::new, IdempotencyKey::value));
    }

    /** Stores new keys with their responses. The round trip throws {@link RowsAreMissing} if one has been claimed meanwhile. */
    void insertCompleted(List<Keyed> requests, List<StoredResponse> responses, RoundTrip trip) {
        trip.updateAll(
                requests.size(),
                "keys were claimed by concurrent requests",
                """
                insert into idempotency_keys (scope, key, fingerprint, token, finished_at, status, headers, body)
                select scope, key, fingerprint, ?, clock_timestamp(), status, string_to_array(headers, chr(10)), body
                from unnest(?::text[], ?::text[], ?::bytea[], ?::int[], ?::text[], ?::bytea[])
                    as r (scope, key, fingerprint, status, headers, body)
                where (select require_recovered(false))
                on conflict do nothing""",
                UUID.randomUUID(),
                column(requests, String[]::new, request -> request.key().scope()),
                column(requests, String[]::new, request -> request.key().value()),
                column(requests, byte[][]::new, Keyed::fingerprint),
                column(responses, Integer[]::new, StoredResponse::status),
                column(responses, String[]::new, response -> String.join("\n", flat(response.headers()))),
                column(responses, byte[][]::new, StoredResponse::body));
    }

    /**
     * Deletes a claim, unless the request was completed or another has taken over. Must not run in a transaction.
     *
     * <p>Often the effect failed because the server ended its session, and then it has ended the other sessions of the pool, too. The
     * deletion is retried on each of them, so that the key need not wait for the end of its lease.
     */
    void release(IdempotencyKey key, UUID token) {
        for (int ended = 0; ; ended++) {
            try {
                delete(key, token);
                return;
            } catch (CannotGetJdbcConnectionException e) { // the database is unavailable
                throw e;
            } catch (DataAccessResourceFailureException e) {
                if (ended == MAX_ENDED_SESSIONS) {
                    throw e;
                }
            }
        }
    }

    private void delete(IdempotencyKey key, UUID token) {
        jdbc.sql(asynchronousCommit() + """
                        delete from idempotency_keys using asynchronous
                        where scope = :scope and key = :key and token = :token and status is null""")
                .param("scope", key.scope())
                .param("key", key.value())
                .param("token", token)
                .update();
    }

    /**
     * Deletes keys after their retention, except those that another transaction has locked.
     *
     * @param limit maximum number of keys
     * @return the number of deleted keys
     */
    int deleteExpired(int limit) {
        return jdbc.sql(asynchronousCommit() + """
                        delete from idempotency_keys using asynchronous
                        where ctid = any (array(
                            select ctid from idempotency_keys
                            where claimed_at < clock_timestamp() - :retention * interval '1 millisecond'
                              and coalesce(finished_at, leased_until)
                                  < clock_timestamp() - :retention * interval '1 millisecond'
                            order by claimed_at
                            limit :limit
                            for update skip locked))""")
                .param("retention", retentionMillis)
                .param("limit", limit)
                .update();
    }

    private static @Nullable StoredResponse response(ResultSet row) throws SQLException {
        int status = row.getInt("status");
        if (row.wasNull()) {
            return null;
        }
        Array array = row.getArray("headers");
        String[] flat = (String[]) array.getArray();
        Map<String, String> headers = new LinkedHashMap<>();
        for (int i = 0; i < flat.length; i += 2) {
            headers.put(flat[i], flat[i + 1]);
        }
        return new StoredResponse(status, headers, row.getBytes("body"));
    }

    private static String[] flat(Map<String, String> headers) {
        String[] flat = new String[headers.size() * 2];
        int i = 0;
        for (Map.Entry<String, String> header : headers.entrySet()) {
            flat[i++] = header.getKey();
            flat[i++] = header.getValue();
        }
        return flat;
    }
}
