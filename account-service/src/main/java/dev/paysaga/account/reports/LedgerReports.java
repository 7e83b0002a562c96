package dev.paysaga.account.reports;

import static dev.paysaga.account.ledger.SqlConstants.KINDS_WITHOUT_MOVEMENT;

import dev.paysaga.account.invoices.ShareStore;
import dev.paysaga.account.invoices.domain.Shares;
import dev.paysaga.account.ledger.AccountStore;
import dev.paysaga.account.ledger.LedgerStore;
import dev.paysaga.account.ledger.SqlConstants;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.reports.domain.Balances;
import dev.paysaga.account.reports.domain.ChartOfAccounts;
import dev.paysaga.account.reports.domain.Entry;
import dev.paysaga.account.reports.domain.Report;
import dev.paysaga.account.reports.domain.ReportPeriod;
import dev.paysaga.account.settlement.proof.BookingDates;
import java.math.BigInteger;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Reads account statements and the journal, each in one snapshot. Opening and closing balances are the stored balances less later
 * transfers, so a report does not read the ledger before its period.
 */
@Component
final class LedgerReports {

    private static final int FETCH_SIZE = 1000;

    private static final String OF_ACCOUNT = "(debit_account = :key or credit_account = :key)";

    /** The reference and number of the order of an entry {@code t}. The assignment of a line has shares instead. */
    private static final String ORDER_NAMES = """
            case when t.order_id is not null then (select reference from payment_references r where r.order_id = t.order_id) end as reference,
            case when t.order_id is null and t.work_order_id is not null
                 then array(select array[s.reference, s.amount::text] from %s where s.work_order_id = t.work_order_id) end as shares,
            (select order_no from payments p where p.order_id = t.order_id) as order_no""".formatted(ShareStore.REPORTED);

    private static final String ENTRIES = """
            select t.*, %s, %s as refund,
                   case when t.line_id is not null
                        then coalesce((select l.booking_date from statement_lines l where l.line_id = t.line_id),
                                      (select l.booking_date from reversed_lines l where l.line_id = t.line_id)) end as booking_date
              from transfers t
             where created_at >= :from and created_at < :to and kind not in %s and %%s
             order by created_at, seq limit :limit
            """.formatted(ORDER_NAMES, SqlConstants.REFUND_NO, KINDS_WITHOUT_MOVEMENT);

    private static final String LATER_GAINS = """
            select coalesce(sum(gain), 0) as since_from, coalesce(sum(gain) filter (where created_at >= :to), 0) as since_to
              from (select created_at, case when credit_account = :key then amount else -amount end as gain
                      from transfers where created_at >= :from and kind not in %s and %s) t
            """.formatted(KINDS_WITHOUT_MOVEMENT, OF_ACCOUNT);

    private static final String BOOKED_ENTRIES = BookingDates.JOURNAL
            + "select *, %s, %s as refund from entries t where day < :end order by day, created_at, seq, transfer_id, kind"
                    .formatted(ORDER_NAMES, SqlConstants.REFUND_NO);

    /** Continues a {@code with} that defines the entries {@code moved} since the start, and accounts' {@code regrouped} gains. */
    private static final String CHART = """
            , later as (
                select p.account_key, sum(p.gain) as since_from, sum(p.gain) filter (where t.after_end) as since_to,
                       bool_or(not t.after_end) as used
                  from moved t, lateral (values (t.debit_account, -t.amount), (t.credit_account, t.amount)) p (account_key, gain)
                 group by 1
            ), not_rolled_up as (
                select p.account_key, sum(p.gain) as gain
                  from ledger_rollup r, transfers_between(r.upto, null) t,
                       lateral (values (t.debit_account, -t.amount), (t.credit_account, t.amount)) p (account_key, gain)
                 where t.kind not in %1$s
                 group by 1
            ), summed as (
                select case when a.kind = :wallet then a.merchant_id || '/' else a.account_key end as key, a.kind, a.currency,
                       sum(case when a.kind = :wallet then a.posted else coalesce(r.posted, 0) + coalesce(n.gain, 0) + a.gain end) as posted,
                       coalesce(sum(l.since_from), 0) as since_from, coalesce(sum(l.since_to), 0) as since_to, bool_or(l.used) as used
                  from (select account_key, merchant_id, coalesce(kind, :external) as kind, currency, posted, coalesce(gain, 0) as gain
                          from accounts full join regrouped using (account_key, currency)) a
                  left join balance_rollups r using (account_key)
                  left join not_rolled_up n using (account_key)
                  left join later l using (account_key)
                 group by 1, 2, 3
            )
            select b.*, s.name as source
              from summed b
              left join (select name, unnest(array[account_key, transit_account, fees_account]) as key
                           from statement_sources) s using (key)
            """.formatted(KINDS_WITHOUT_MOVEMENT);

    private static final String POSTED_CHART = """
            with moved as (select *, created_at >= :to as after_end from transfers where created_at >= :since and kind not in %s),
                 regrouped (account_key, currency, gain) as (select '', '', 0 where false)
            """.formatted(KINDS_WITHOUT_MOVEMENT) + CHART;

    private static final String BOOKED_CHART =
            BookingDates.JOURNAL + ", moved as (select *, day >= :end as after_end from entries)" + CHART;

    private final JdbcClient jdbc;
    private final TransactionOperations transaction;
    private final AccountStore accounts;
    private final LedgerStore ledger;
    private final BookingDates dates;

    LedgerReports(
            JdbcClient jdbc,
            TransactionOperations transaction,
            AccountStore accounts,
            LedgerStore ledger,
            BookingDates dates) {
        this.jdbc = jdbc;
        this.transaction = transaction;
        this.accounts = accounts;
        this.ledger = ledger;
        this.dates = dates;
    }

    /** @param limit the most entries to read; null for all */
    void statement(String key, ReportPeriod period, @Nullable Long limit, Report<Balances> report) {
        Map<String, Object> parameters = parameters(period, limit);
        parameters.put("key", key);
        Supplier<Balances> balances = () -> {
            Account account = accounts.find(key).orElseThrow();
            BigInteger posted = accounts.withBalance(account).posted();
            return jdbc.sql(LATER_GAINS)
                    .params(parameters)
                    .query((row, number) -> balances(account.currency(), posted, row))
                    .single();
        };
        read(period, balances, OF_ACCOUNT, parameters, report);
    }

    /** Without a start, the opening balances are 0, so the closing balances also reveal a transfer that was deleted. */
    void journal(ReportPeriod period, Report<ChartOfAccounts> report) {
        Map<String, Object> parameters = parameters(period, null);
        parameters.put("since", Objects.requireNonNull(parameters.get(period.from() == null ? "to" : "from")));
        read(period, () -> chart(POSTED_CHART, parameters, period, true), "true", parameters, report);
    }

    /** Leaves out idle accounts, so that one that is opened later does not change the file. See {@link BookingDates}. */
    void journalByBookingDate(ReportPeriod period, Report<ChartOfAccounts> report) {
        LocalDate end = period.to() == null ? LocalDate.MAX : period.date(period.to());
        boolean ended = period.to() != null && dates.hasEnded(end.minusDays(1), period.zone());
        inSnapshot(report, takenAt -> {
            Map<String, Object> parameters =
                    dates.parameters(period.from() == null ? LocalDate.MIN : period.date(period.from()), period.zone());
            parameters.put("end", end);
            report.begin(
                    chart(BOOKED_CHART, parameters, period, false), takenAt, ended && dates.isStated(end.minusDays(1)));
            jdbc.sql(BOOKED_ENTRIES)
                    .withFetchSize(FETCH_SIZE)
                    .params(parameters)
                    .query(row -> {
                        report.add(entry(row, row.getObject("day", LocalDate.class)));
                    });
        });
    }

    private ChartOfAccounts chart(String query, Map<String, Object> parameters, ReportPeriod period, boolean withIdle) {
        var chart = new ChartOfAccounts();
        jdbc.sql(query)
                .params(parameters)
                .param("wallet", Account.Kind.WALLET.name())
                .param("external", Account.Kind.EXTERNAL.name())
                .query(row -> {
                    Balances found = balances(row.getString("currency"), sum(row, "posted"), row);
                    if (withIdle || row.getBoolean("used") || found.closing().signum() != 0) {
                        chart.add(
                                row.getString("key"),
                                Account.Kind.valueOf(row.getString("kind")),
                                row.getString("source"),
                                period.from() == null
                                        ? new Balances(found.currency(), BigInteger.ZERO, found.closing())
                                        : found);
                    }
                });
        return chart;
    }

    private <B> void read(
            ReportPeriod period,
            Supplier<B> balances,
            String condition,
            Map<String, Object> parameters,
            Report<B> report) {
        boolean isFinal = period.to() != null && ledger.isComplete(period.to());
        inSnapshot(report, takenAt -> {
            report.begin(balances.get(), takenAt, isFinal);
            jdbc.sql(ENTRIES.formatted(condition))
                    .withFetchSize(FETCH_SIZE)
                    .params(parameters)
                    .query(row -> {
                        report.add(entry(
                                row, period.date(row.getTimestamp("created_at").toInstant())));
                    });
        });
    }

    private void inSnapshot(Report<?> report, Consumer<Instant> read) {
        transaction.executeWithoutResult(status -> {
            jdbc.sql("set transaction isolation level repeatable read, read only")
                    .update();
            // The best plan depends on the length of the period.
            jdbc.sql("set local plan_cache_mode = force_custom_plan").update();
            jdbc.sql("set local jit = off").update();
            read.accept(jdbc.sql("select now()")
                    .query(OffsetDateTime.class)
                    .single()
                    .toInstant());
        });
        report.end();
    }

    private static Map<String, Object> parameters(ReportPeriod period, @Nullable Long limit) {
        var parameters = new HashMap<String, Object>();
        parameters.put(
                "from",
                period.from() == null ? OffsetDateTime.MIN : period.from().atOffset(ZoneOffset.UTC));
        parameters.put(
                "to", period.to() == null ? OffsetDateTime.MAX : period.to().atOffset(ZoneOffset.UTC));
        parameters.put("limit", limit == null ? Long.MAX_VALUE : limit);
        return parameters;
    }

    private static Balances balances(String currency, BigInteger posted, ResultSet later) throws SQLException {
        return new Balances(
                currency, posted.subtract(sum(later, "since_from")), posted.subtract(sum(later, "since_to")));
    }

    private static BigInteger sum(ResultSet row, String column) throws SQLException {
        return row.getBigDecimal(column).toBigIntegerExact();
    }

    private static Entry entry(ResultSet row, LocalDate date) throws SQLException {
        return new Entry(
                date,
                row.getObject("transfer_id", UUID.class),
                row.getString("kind"),
                row.getString("debit_account"),
                row.getString("credit_account"),
                row.getLong("amount"),
                row.getString("currency"),
                row.getObject("order_id", UUID.class),
                row.getString("refund"),
                row.getString("provider_ref"),
                row.getObject("work_order_id", UUID.class),
                row.getObject("line_id", UUID.class),
                row.getObject("booking_date", LocalDate.class),
                row.getObject("created_at", OffsetDateTime.class).toInstant(),
                row.getArray("shares") instanceof Array shares
                        ? Shares.label(ShareStore.amounts(shares), row.getLong("amount"), row.getString("currency"))
                        : row.getString("reference"),
                row.getString("order_no"));
    }
}
