package dev.paysaga.account.settlement.proof;

import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.ledger.AccountStore;
import dev.paysaga.account.ledger.LedgerStore;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.settlement.SourceStore;
import dev.paysaga.account.settlement.domain.CashPosition;
import dev.paysaga.account.settlement.domain.CashPosition.SourceItems;
import dev.paysaga.account.settlement.domain.ProofOfCash;
import dev.paysaga.account.settlement.domain.StatementLine.Status;
import dev.paysaga.events.WorkOrderKind;
import java.math.BigInteger;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/** Reads the proof of cash in one snapshot. */
@Component
final class ProofStore {

    private static final String OPEN_NOW = "with "
            + OpenItemQuery.of(
                    """
                    select l.*, s.currency, booking_date as day
                    from statement_lines l join statement_sources s on s.name = l.source where status in (%s, %s)
                    """.formatted(text(Status.OPEN), text(Status.SUSPENDED)),
                    SettlementStatement.OPEN_TRANSFERS,
                    "false");

    /** The currencies that still have money in suspense from the date or before, which is no stored line's. */
    private static final String OTHER_SUSPENSE = """
            select distinct currency from work_orders w
            where status = 'OPEN' and kind in (%s, %s, %s, %s) and (opened_at at time zone :zone)::date <= :last::date
              and not exists (select from statement_lines l where l.line_id = w.aggregate_id and l.work_order_id = w.id)
            """.formatted(
                    text(WorkOrderKind.CAPTURE_SUSPENDED),
                    text(WorkOrderKind.REFUND_SUSPENDED),
                    text(WorkOrderKind.DIFFERENCE_SUSPENDED),
                    text(WorkOrderKind.LINE_SUSPENDED));

    private final JdbcClient jdbc;
    private final SourceStore sources;
    private final LedgerStore ledger;
    private final BookingDates dates;
    private final TransactionTemplate snapshot;

    ProofStore(
            JdbcClient jdbc,
            SourceStore sources,
            LedgerStore ledger,
            BookingDates dates,
            PlatformTransactionManager transactions) {
        this.jdbc = jdbc;
        this.sources = sources;
        this.ledger = ledger;
        this.dates = dates;
        this.snapshot = new TransactionTemplate(transactions);
    }

    /** @param date its end counts, by {@link BookingDates}; null for the present */
    ProofOfCash read(@Nullable LocalDate date) {
        ZoneId zone = dates.zone();
        boolean ended = date != null && dates.hasEnded(date, zone);
        return snapshot.execute(status -> {
            jdbc.sql("set transaction isolation level repeatable read, read only")
                    .update();
            jdbc.sql("set local jit = off").update();
            return date == null ? present(zone) : dated(date, zone, ended);
        });
    }

    private ProofOfCash present(ZoneId zone) {
        return position(Map.of())
                .prove(
                        null,
                        false,
                        sources.list(),
                        sourceItems(jdbc.sql("select *, unproven_payouts as still_unproven from ("
                                + SettlementStatement.SOURCES_NOW + ") s")),
                        OpenItemQuery.read(jdbc.sql(OPEN_NOW), LocalDate.ofInstant(sources.now(), zone)),
                        Set.of());
    }

    private ProofOfCash dated(LocalDate date, ZoneId zone, boolean ended) {
        // The best plan depends on how long ago the date is.
        jdbc.sql("set local plan_cache_mode = force_custom_plan").update();
        Map<String, Object> parameters = dates.parameters(date.plusDays(1), zone);
        parameters.put("last", date);
        var later = new HashMap<String, BigInteger>();
        jdbc.sql(DatedProof.SINCE).params(parameters).query(row -> {
            JsonMapper.shared()
                    .readTree(row.getString("gains"))
                    .properties()
                    .forEach(gain -> later.put(gain.getKey(), gain.getValue().bigIntegerValue()));
            parameters.put("open_lines", row.getString("open_lines"));
            parameters.put("open_transfers", row.getString("open_transfers"));
        });
        return position(later)
                .prove(
                        date,
                        ended && dates.isStated(date),
                        sources.list().stream()
                                .filter(source -> !source.startDate().isAfter(date))
                                .toList(),
                        sourceItems(jdbc.sql(DatedProof.SOURCES).params(parameters)),
                        OpenItemQuery.read(jdbc.sql(DatedProof.OPEN_ITEMS).params(parameters), date),
                        jdbc.sql(OTHER_SUSPENSE)
                                .params(parameters)
                                .query((row, number) -> row.getString(1))
                                .set());
    }

    /** @param later what the ledger's own accounts have gained after the proof's date */
    private CashPosition position(Map<String, BigInteger> later) {
        List<Account> own = jdbc.sql(AccountStore.ACCOUNT + "where merchant_id = ?")
                .param(Account.SYSTEM)
                .query(AccountStore::account)
                .list();
        Map<String, BigInteger> posted =
                ledger.posted(own.stream().map(Account::key).toList());
        List<String> currencies = own.stream().map(Account::currency).distinct().toList();
        var since = new HashMap<String, Instant>();
        jdbc.sql("""
                select account_key, coalesce((select created_at from transfers where debit_account = a.account_key order by tx, seq limit 1), now())
                from accounts a where merchant_id = ?
                """).param(Account.SYSTEM).query(row -> {
            since.put(row.getString(1), row.getTimestamp(2).toInstant());
        });
        // A debit's line precedes its transfer by days, so a provider's first source must start earlier.
        jdbc.sql("""
                select provider_account_id, created_at from provider_accounts p
                where not exists (select from statement_sources s where s.provider_account_id = p.provider_account_id)
                """).query(row -> {
            Instant registered = row.getTimestamp(2).toInstant();
            for (String currency : currencies) {
                since.computeIfPresent(
                        Account.clearing(row.getObject(1, UUID.class), currency),
                        (key, first) -> first.isBefore(registered) ? first : registered);
            }
        });
        var merchants = new HashMap<String, String>();
        jdbc.sql("select provider_account_id::text, merchant_id from provider_accounts")
                .query(row -> {
                    merchants.put(row.getString(1), row.getString(2));
                });
        return new CashPosition(
                own.stream()
                        .map(account -> new CashPosition.OwnAccount(
                                account.key(),
                                account.currency(),
                                posted.getOrDefault(account.key(), BigInteger.ZERO)
                                        .add(later.getOrDefault(account.key(), BigInteger.ZERO))
                                        .negate(),
                                Objects.requireNonNull(since.get(account.key()))))
                        .toList(),
                merchants);
    }

    private static Map<String, SourceItems> sourceItems(JdbcClient.StatementSpec query) {
        return query
                .query((row, number) -> new SourceItems(
                        row.getString("source"),
                        row.getObject("stated_on", LocalDate.class),
                        row.getObject("stated") == null ? null : row.getLong("stated"),
                        sum(row, "lines_not_posted"),
                        sum(row, "transfers_not_stated"),
                        sum(row, "reserves"),
                        sum(row, "unproven_payouts"),
                        sum(row, "still_unproven"),
                        row.getLong("pending_lines"),
                        row.getBoolean("statement_missing")))
                .list()
                .stream()
                .collect(Collectors.toMap(SourceItems::source, Function.identity()));
    }

    private static BigInteger sum(ResultSet row, String column) throws SQLException {
        return row.getBigDecimal(column).toBigIntegerExact();
    }
}
