package dev.paysaga.account.store;

import static dev.paysaga.saga.jdbc.Rows.column;

import dev.paysaga.account.domain.Account;
import dev.paysaga.account.domain.Account.Kind;
import dev.paysaga.account.domain.Account.Status;
import dev.paysaga.account.domain.AccountBalance;
import dev.paysaga.account.domain.Payment;
import dev.paysaga.account.store.LockedPayments.MerchantCurrency;
import dev.paysaga.events.StockReserved;
import dev.paysaga.saga.Names;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The table {@code accounts}: wallets with their balances, and all other accounts with their status. */
@Component
public final class AccountStore {

    private static final String ACCOUNT =
            "select merchant_id, account_id, kind, currency, status, posted, held, overdrawn from accounts a ";

    /** The states in which money is held or captured, so that transfers can follow. */
    private static final String MOVING = Stream.of(Payment.Status.values())
            .filter(Payment.Status::canMoveMoney)
            .map(status -> String.valueOf(status.code()))
            .collect(Collectors.joining(", ", "(", ")"));

    /**
     * The wallets of new payments, and those of payments whose money can still move. It reads the payments that the statement
     * before it has locked.
     */
    private static final String LOCK_WALLETS = ACCOUNT + """
             where kind = %s
               and account_key in (
                       select w.account_key from unnest(?::uuid[], ?::text[]) as w (order_id, account_key)
                        where not exists (select from payments p where p.order_id = w.order_id)
                       union
                       select p.payer_account from payments p where p.order_id = any(?) and p.state in %s)
             order by account_key for update
            """.formatted(SqlConstants.text(Kind.WALLET), MOVING);

    /**
     * The same for merchants' accounts. The kind is a constant, because the partial index {@code accounts_one_merchant_account}
     * needs one.
     */
    private static final String LOCK_MERCHANT_ACCOUNTS =
            ACCOUNT + """
              join (select r.merchant_id, r.currency
                      from unnest(?::uuid[], ?::text[], ?::text[]) as r (order_id, merchant_id, currency)
                     where not exists (select from payments p where p.order_id = r.order_id)
                    union
                    select p.merchant_id, p.currency from payments p where p.order_id = any(?) and p.state in %s)
                   as wanted using (merchant_id, currency)
             where kind = %s order by account_key for share of a
            """.formatted(MOVING, SqlConstants.text(Kind.MERCHANT));

    private final JdbcClient jdbc;
    private final LedgerStore ledger;

    AccountStore(JdbcClient jdbc, LedgerStore ledger) {
        this.jdbc = jdbc;
        this.ledger = ledger;
    }

    /**
     * A change of an account's status.
     *
     * @param actor subject of the token with which it was requested
     */
    public record StatusChange(Status from, Status to, String actor, Instant at) {}

    // ---- reading ----

    /** The key under which a merchant's account is stored, or would be, in the spelling that is stored. */
    public String resolveKey(String merchantId, String accountId) {
        return Account.key(merchantId, Names.resolve(accountId, name -> exists(Account.key(merchantId, name))));
    }

    public boolean exists(String key) {
        return find(key).isPresent();
    }

    public Optional<Account> find(String key) {
        return jdbc.sql(ACCOUNT + "where account_key = ?")
                .param(key)
                .query(AccountStore::account)
                .optional();
    }

    /**
     * Accounts, by merchant and name.
     *
     * @param merchantId only this merchant's; null for all, the ledger's own included
     * @param kind only accounts of this kind; null for all
     * @param after key of the last account of the page before; null for the first page
     */
    public List<Account> list(@Nullable String merchantId, @Nullable Kind kind, @Nullable String after, int limit) {
        var conditions = new ArrayList<String>(List.of("true"));
        var values = new ArrayList<Object>();
        if (merchantId != null) {
            conditions.add("merchant_id = ?");
            values.add(merchantId);
        }
        if (kind != null) {
            conditions.add("kind = " + SqlConstants.text(kind));
            if (kind == Kind.SUSPENSE || kind == Kind.EXTERNAL) {
                conditions.add("merchant_id = ?"); // spares reading the accounts of all merchants
                values.add(Account.SYSTEM);
            }
        }
        if (after != null) {
            int slash = after.indexOf('/');
            conditions.add("(merchant_id, account_id) > (?, ?)");
            values.add(after.substring(0, slash));
            values.add(after.substring(slash + 1));
        }
        values.add(limit);
        return jdbc.sql(ACCOUNT + "where " + String.join(" and ", conditions)
                        + " order by merchant_id, account_id limit ?")
                .params(values)
                .query(AccountStore::account)
                .list();
    }

    /** Adds balances: that of a wallet's row, otherwise the sum of the account's transfers. */
    public List<AccountBalance> withBalances(List<Account> accounts) {
        Map<String, BigInteger> sums = ledger.posted(accounts.stream()
                .filter(account -> account.kind() != Kind.WALLET)
                .map(Account::key)
                .toList());
        return accounts.stream()
                .map(account -> new AccountBalance(
                        account, sums.getOrDefault(account.key(), BigInteger.valueOf(account.posted()))))
                .toList();
    }

    /** Adds the balance of one account. */
    public AccountBalance withBalance(Account account) {
        return withBalances(List.of(account)).getFirst();
    }

    /** The latest changes of an account's status, newest first. */
    public List<StatusChange> statusChanges(String key, int limit) {
        return jdbc.sql("""
                        select from_status, to_status, actor, at from account_changes
                         where account_key = ? order by version desc limit ?
                        """)
                .params(key, limit)
                .query((row, number) -> new StatusChange(
                        Status.valueOf(row.getString("from_status")),
                        Status.valueOf(row.getString("to_status")),
                        row.getString("actor"),
                        row.getObject("at", OffsetDateTime.class).toInstant()))
                .list();
    }

    // ---- locking ----

    /** Locks an account for update: concurrent payments that need its status wait. */
    public Optional<Account> lock(String key) {
        return jdbc.sql(ACCOUNT + "where account_key = ? for update")
                .param(key)
                .query(AccountStore::account)
                .optional();
    }

    /** Locks an account for a deposit: a wallet for update, because its balance changes, any other in share mode. */
    public Optional<Account> lockForDeposit(String key) {
        Optional<Account> shared = jdbc.sql(ACCOUNT + "where account_key = ? and kind <> ? for share")
                .params(key, Kind.WALLET.name())
                .query(AccountStore::account)
                .optional();
        return shared.isPresent() ? shared : lock(key);
    }

    /**
     * Locks the wallets that these requests may change, when this round trip is sent.
     *
     * @param adjusted the keys of further wallets
     * @param found by key
     */
    static void lockWallets(
            Collection<LockRequest> requests, Collection<String> adjusted, Map<String, Account> found, RoundTrip trip) {
        record Wanted(@Nullable UUID orderId, String key) {}
        var wanted = new ArrayList<Wanted>();
        adjusted.forEach(key -> wanted.add(new Wanted(null, key)));
        for (LockRequest request : requests) {
            StockReserved reserved = request.reserved();
            if (reserved != null) {
                Names.spellings(reserved.getPayerAccountId())
                        .forEach(name ->
                                wanted.add(new Wanted(request.orderId(), Account.key(reserved.getMerchantId(), name))));
            }
        }
        trip.query(
                row -> {
                    Account account = account(row, 0);
                    found.put(account.key(), account);
                },
                LOCK_WALLETS,
                column(wanted, UUID[]::new, Wanted::orderId),
                column(wanted, String[]::new, Wanted::key),
                withoutTerms(requests));
    }

    /** Locks those of these accounts that are merchants' accounts, for update, when this round trip is sent. */
    static void lockMerchantAccountsForUpdate(Collection<String> keys, Map<String, Account> found, RoundTrip trip) {
        trip.query(
                row -> {
                    Account account = account(row, 0);
                    found.put(account.key(), account);
                },
                ACCOUNT + "where account_key = any(?) and kind = ? order by account_key for update",
                keys.toArray(String[]::new),
                Kind.MERCHANT.name());
    }

    /** Locks the merchants' accounts that these requests need, in share mode, when this round trip is sent. */
    static void lockMerchantAccounts(
            Collection<LockRequest> requests, Map<MerchantCurrency, Account> found, RoundTrip trip) {
        List<StockReserved> reserved = requests.stream()
                .map(LockRequest::reserved)
                .filter(Objects::nonNull)
                .toList();
        trip.query(
                row -> {
                    Account account = account(row, 0);
                    found.put(new MerchantCurrency(account.merchantId(), account.currency()), account);
                },
                LOCK_MERCHANT_ACCOUNTS,
                column(reserved, UUID[]::new, StockReserved::getOrderId),
                column(reserved, String[]::new, StockReserved::getMerchantId),
                column(reserved, String[]::new, StockReserved::getCurrency),
                withoutTerms(requests));
    }

    /** The orders of requests that name no accounts: those of the payment are meant. */
    private static UUID[] withoutTerms(Collection<LockRequest> requests) {
        return requests.stream()
                .filter(request -> request.reserved() == null)
                .map(LockRequest::orderId)
                .toArray(UUID[]::new);
    }

    // ---- writing ----

    /**
     * Creates an account. The first account in a currency also creates the SUSPENSE and EXTERNAL accounts of that currency.
     *
     * @return false if the name is in use, or the merchant has a MERCHANT account in this currency
     */
    public boolean create(Account account) {
        boolean created = insert(account);
        if (created) {
            insert(systemAccount(Kind.SUSPENSE, account.currency()));
            insert(systemAccount(Kind.EXTERNAL, account.currency()));
        }
        return created;
    }

    private static Account systemAccount(Kind kind, String currency) {
        return Account.open(Account.SYSTEM, kind + "-" + currency, kind, currency);
    }

    private boolean insert(Account account) {
        return jdbc.sql("""
                                insert into accounts (account_key, merchant_id, account_id, kind, currency)
                                values (?, ?, ?, ?, ?) on conflict do nothing
                                """)
                        .params(
                                account.key(),
                                account.merchantId(),
                                account.accountId(),
                                account.kind().name(),
                                account.currency())
                        .update()
                == 1;
    }

    /** Changes the status of a locked account, and records who did it. */
    public void changeStatus(Account account, Status next, String actor) {
        jdbc.sql("""
                        with changed as (
                            update accounts set status = ?, version = version + 1, updated_at = now()
                             where account_key = ? returning account_key, version, status
                        )
                        insert into account_changes (account_key, version, from_status, to_status, actor)
                        select account_key, version, ?, status, ? from changed
                        """)
                .params(next.name(), account.key(), account.status().name(), actor)
                .update();
    }

    /** Writes the balances of locked wallets. */
    static void updateBalances(List<Account> wallets, RoundTrip trip) {
        if (wallets.isEmpty()) {
            return;
        }
        trip.updateAll(
                wallets.size(),
                "wallets do not exist",
                """
                update accounts a
                   set posted = w.posted, held = w.held, overdrawn = w.overdrawn, version = a.version + 1, updated_at = now()
                  from unnest(?::text[], ?::bigint[], ?::bigint[], ?::boolean[]) as w (account_key, posted, held, overdrawn)
                 where a.account_key = w.account_key
                """,
                column(wallets, String[]::new, Account::key),
                column(wallets, Long[]::new, Account::posted),
                column(wallets, Long[]::new, Account::held),
                column(wallets, Boolean[]::new, Account::overdrawn));
    }

    private static Account account(ResultSet row, int number) throws SQLException {
        return new Account(
                row.getString("merchant_id"),
                row.getString("account_id"),
                Kind.valueOf(row.getString("kind")),
                row.getString("currency"),
                Status.valueOf(row.getString("status")),
                row.getLong("posted"),
                row.getLong("held"),
                row.getBoolean("overdrawn"));
    }
}
