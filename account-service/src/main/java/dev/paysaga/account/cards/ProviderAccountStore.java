package dev.paysaga.account.cards;

import dev.paysaga.account.cards.domain.KeyState;
import dev.paysaga.account.provider.PaymentProvider;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.jdbc.Pending;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.jdbc.Rows;
import dev.paysaga.saga.lease.LeaseTable;
import dev.paysaga.saga.secret.KeyRotation;
import dev.paysaga.saga.secret.SecretSeal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** The table {@code provider_accounts}. */
@Component
public final class ProviderAccountStore {

    private static final JsonMapper JSON = JsonMapper.shared();

    /** If the previous check has failed, the key explains the refused pages, so they no longer count. */
    private static final String KEY_ACCEPTED = """
            update provider_accounts
            set key_checked_at = now(), key_check_due_at = now() + ? * interval '1 millisecond', key_rejected = false, can_charge = ?,
                refused_pages = case when key_rejected and key_checked_at is not null then 0 else refused_pages end
            where provider_account_id = ?
            """;

    /** Drops the result of a check if the key was replaced or rejected while it ran. */
    private static final String SAME_CHECK = " and key_check_due_at = ?";

    private final JdbcClient jdbc;
    private final JdbcOperations rows;
    private final SecretSeal seal;
    private final LeaseTable leases;

    @Bean
    static KeyRotation keyRotation(CardProperties properties, JdbcClient jdbc) {
        return KeyRotation.start(SecretSeal.of(properties.keyFile(), "account.cards.key-file"), jdbc);
    }

    @Bean
    static SecretSeal secretSeal(KeyRotation keys) {
        return keys.seal();
    }

    ProviderAccountStore(JdbcClient jdbc, JdbcOperations rows, SecretSeal seal) {
        this.jdbc = jdbc;
        this.rows = rows;
        this.seal = seal;
        this.leases = new LeaseTable(rows, "provider_accounts", "provider_account_id");
    }

    /**
     * What a request to the provider needs.
     *
     * @param fetching whether some replica is reading its transactions
     * @param now by the database's clock
     */
    public record Access(
            UUID id,
            String provider,
            ProviderSecrets secrets,
            Instant changesAt,
            boolean changesDue,
            boolean lostPaymentsDue,
            boolean keyRejected,
            @Nullable Instant keyCheckedAt,
            Instant keyCheckDueAt,
            boolean fetching,
            Instant now) {
        public boolean keyCheckDue() {
            return !keyCheckDueAt.isAfter(now);
        }
    }

    public Optional<ProviderAccount> find(UUID id) {
        return jdbc.sql("select * from provider_accounts where provider_account_id = ?")
                .param(id)
                .query(ProviderAccount.class)
                .optional();
    }

    public Optional<ProviderAccount> active(String merchantId) {
        return jdbc.sql("select * from provider_accounts where merchant_id = ? and active")
                .param(merchantId)
                .query(ProviderAccount.class)
                .optional();
    }

    /** @param merchantId null for all */
    List<ProviderAccount> list(@Nullable String merchantId) {
        return jdbc.sql(
                        "select * from provider_accounts where merchant_id = coalesce(?::text, merchant_id) order by merchant_id, created_at")
                .param(merchantId)
                .query(new SimplePropertyRowMapper<>(ProviderAccount.class))
                .list();
    }

    /** Fails while the database may be behind, so that no stale key is used. */
    public Optional<Access> access(UUID id) {
        return new RoundTrip(rows).read(trip -> access(id, trip));
    }

    Pending<Optional<Access>> access(UUID id, RoundTrip trip) {
        return access(id, "", trip);
    }

    /** @throws IllegalStateException if the key file cannot decrypt the secrets; the account is locked regardless */
    Optional<Access> lock(UUID id) {
        return new RoundTrip(rows).read(trip -> access(id, " for update", trip));
    }

    private Pending<Optional<Access>> access(UUID id, String locking, RoundTrip trip) {
        return trip.list(
                        (row, number) -> new Access(
                                id,
                                row.getString(1),
                                JSON.readValue(seal.open(row.getBytes(2), id), ProviderSecrets.class),
                                row.getTimestamp(3).toInstant(),
                                row.getBoolean(4),
                                row.getBoolean(10),
                                row.getBoolean(9),
                                Rows.instant(row.getTimestamp(5)),
                                row.getTimestamp(6).toInstant(),
                                row.getBoolean(8),
                                row.getTimestamp(7).toInstant()),
                        "select provider, secrets, changes_at, changes_due_at <= now() or not ("
                                + LostPaymentStore.START_SEARCHED
                                + " or key_rejected or search_due_at > now()),"
                                + " key_checked_at, key_check_due_at, now(),"
                                + " next_fetch_at > now() - interval '2 seconds', key_rejected, not key_rejected and exists ("
                                + "select from lost_payments l where l.provider_account_id = a.provider_account_id and due_at <= now())"
                                + " from provider_accounts a where provider_account_id = ? and (select require_recovered(false))"
                                + locking,
                        id)
                .map(found -> found.stream().findFirst());
    }

    /** Stores an inactive account, unless it exists. */
    void insert(UUID id, String merchantId, String provider, PaymentProvider.Identity identity, String apiKey) {
        jdbc.sql("""
                insert into provider_accounts (provider_account_id, merchant_id, provider, external_id, live, active, secrets, has_webhook_secret)
                values (?, ?, ?, ?, ?, false, ?, false) on conflict do nothing
                """)
                .params(
                        id,
                        merchantId,
                        provider,
                        identity.accountId(),
                        identity.live(),
                        sealed(id, new ProviderSecrets(apiKey, null, null, Instant.EPOCH)))
                .update();
    }

    /** @throws org.springframework.dao.DuplicateKeyException if the merchant has another active one */
    public void setActive(UUID id, boolean active) {
        jdbc.sql(
                        "update provider_accounts set active = ? where provider_account_id = ? and (select require_recovered(false))")
                .params(active, id)
                .update();
    }

    /** Also lists the changes soon, since callbacks or requests may have failed with the old secrets. */
    void saveSecrets(UUID id, ProviderSecrets secrets) {
        jdbc.sql(
                        "update provider_accounts set secrets = ?, has_webhook_secret = ?, changes_due_at = now() where provider_account_id = ?")
                .params(sealed(id, secrets), secrets.webhookSecret() != null, id)
                .update();
    }

    private byte[] sealed(UUID id, ProviderSecrets secrets) {
        return seal.seal(JSON.writeValueAsBytes(secrets), id);
    }

    /** Re-encrypts what an older key encrypted, and returns for how many accounts. */
    int reseal() {
        int renewed = 0;
        for (var stored : jdbc.sql("select provider_account_id, secrets from provider_accounts")
                .query((row, number) -> Map.entry(row.getObject(1, UUID.class), row.getBytes(2)))
                .list()) {
            UUID id = stored.getKey();
            if (!seal.isCurrent(stored.getValue())) {
                try {
                    renewed += jdbc.sql(
                                    "update provider_accounts set secrets = ? where provider_account_id = ? and secrets = ?")
                            .params(seal.seal(seal.open(stored.getValue(), id), id), id, stored.getValue())
                            .update();
                } catch (IllegalStateException e) {
                    recordError(id, "its secrets cannot be decrypted; register it again: " + e.getMessage(), true);
                }
            }
        }
        return renewed;
    }

    /** Leases accounts of these providers that have work now. */
    List<UUID> lease(UUID lease, Duration length, Set<String> providers, int limit) {
        return jdbc.sql("""
                update provider_accounts set lease = ?, leased_until = now() + ? * interval '1 millisecond'
                where provider_account_id = any(array(
                    select provider_account_id from provider_accounts a
                    where provider = any(?) and coalesce(leased_until, now()) <= now() and (select require_recovered(true))
                      and least(changes_due_at, key_check_due_at,
                                (select min(due_at) from lost_payments l where l.provider_account_id = a.provider_account_id and not key_rejected),
                                (select min(due_at) from card_payments p where p.provider_account_id = a.provider_account_id)) <= now()
                    order by leased_until nulls first limit ? for no key update skip locked))
                returning provider_account_id
                """)
                .params(lease, length.toMillis(), providers.toArray(String[]::new), limit)
                .query((row, number) -> row.getObject(1, UUID.class))
                .list();
    }

    LeaseTable leases() {
        return leases;
    }

    /** Keeps a listing that was requested meanwhile, as for a new key: the one that begins still uses the old key. */
    void scheduleChanges(Access begun, Duration pause) {
        jdbc.sql("""
                update provider_accounts set changes_due_at = now() + ? * interval '1 millisecond'
                where provider_account_id = ? and changes_due_at <= ?
                """)
                .params(pause.toMillis(), begun.id(), Timestamp.from(begun.now()))
                .update();
    }

    void listChangesWithin(UUID id, Duration pause) {
        jdbc.sql("""
                update provider_accounts set changes_due_at = least(changes_due_at, now() + ? * interval '1 millisecond')
                where provider_account_id = ?
                """).params(pause.toMillis(), id).update();
    }

    /** Lists the changes within seconds, but not more often than once a minute. */
    void listChangesSoon(UUID id) {
        jdbc.sql("""
                update provider_accounts set changes_due_at = greatest(now() + interval '2 seconds', changes_at + interval '1 minute')
                where provider_account_id = ? and changes_due_at > greatest(now() + interval '2 seconds', changes_at + interval '1 minute')
                """).param(id).update();
    }

    /**
     * Moves the cursor to the start of a complete listing, unless a recovery has begun since and may have lost its hints. Providers list
     * changes for 30 days, so an older cursor needs an inquiry about each captured payment.
     */
    void changesListed(Access begun) {
        jdbc.sql("""
                with listed as (
                    update provider_accounts set changes_at = :begun, searched_at = case when %s then :begun else searched_at end
                    where provider_account_id = :id and (select require_recovered(true))
                      and not exists (select from database_restores where restored_at > :begun)
                    returning true)
                update card_payments set due_at = now(), routine = true
                where provider_account_id = :id and due_at is null and shown = :captured
                  and (select :since::timestamptz < now() - interval '29 days' from listed)
                """.formatted(LostPaymentStore.START_SEARCHED))
                .param("begun", Timestamp.from(begun.now()))
                .param("id", begun.id())
                .param("since", Timestamp.from(begun.changesAt()))
                .param("captured", Snapshot.Status.CAPTURED.progress())
                .update();
    }

    /** The first rejection makes the key {@link KeyState#UNCHECKED}, and its check due. */
    void recordError(UUID id, String error, boolean keyRejected) {
        jdbc.sql("""
                update provider_accounts
                set last_error = :error, last_error_at = now(), key_rejected = key_rejected or :rejected,
                    key_checked_at = case when :rejected and not key_rejected then null else key_checked_at end,
                    key_check_due_at = case when :rejected and not key_rejected then now() else key_check_due_at end
                where provider_account_id = :id
                """)
                .param("error", StorableText.of(error))
                .param("rejected", keyRejected)
                .param("id", id)
                .update();
    }

    /** For a key that has passed its check and is stored in this transaction. */
    void keyAccepted(UUID id, PaymentProvider.Identity identity) {
        jdbc.sql(KEY_ACCEPTED)
                .params(KeyState.CHECK_INTERVAL.toMillis(), identity.canCharge(), id)
                .update();
    }

    void keyAccepted(Access begun, PaymentProvider.Identity identity) {
        jdbc.sql(KEY_ACCEPTED + SAME_CHECK)
                .params(
                        KeyState.CHECK_INTERVAL.toMillis(),
                        identity.canCharge(),
                        begun.id(),
                        Timestamp.from(begun.keyCheckDueAt()))
                .update();
    }

    void keyRejected(Access begun, String error, Duration pause) {
        checkFailed(begun, ", key_checked_at = now(), key_rejected = true", error, pause);
    }

    /** The provider was unavailable, which proves nothing about the key. */
    void postponeKeyCheck(Access begun, String error, Duration pause) {
        checkFailed(begun, "", error, pause);
    }

    private void checkFailed(Access begun, String result, String error, Duration pause) {
        jdbc.sql(
                        "update provider_accounts set last_error = ?, last_error_at = now(), key_check_due_at = now() + ? * interval '1 millisecond'"
                                + result + " where provider_account_id = ?" + SAME_CHECK)
                .params(StorableText.of(error), pause.toMillis(), begun.id(), Timestamp.from(begun.keyCheckDueAt()))
                .update();
    }

    void pageRefused(UUID id) {
        jdbc.sql("update provider_accounts set refused_pages = refused_pages + 1 where provider_account_id = ?")
                .param(id)
                .update();
    }

    void pageCreated(UUID id) {
        jdbc.sql("update provider_accounts set refused_pages = 0 where provider_account_id = ?")
                .param(id)
                .update();
    }

    /** Only every few seconds, so that callbacks do not wait for each other. */
    void recordCallback(UUID id) {
        jdbc.sql("""
                update provider_accounts set last_callback_at = now()
                where provider_account_id = ? and (last_callback_at is null or last_callback_at < now() - interval '5 seconds')
                """).param(id).update();
    }
}
