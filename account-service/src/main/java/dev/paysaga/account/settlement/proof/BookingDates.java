package dev.paysaga.account.settlement.proof;

import static dev.paysaga.account.ledger.SqlConstants.KINDS_WITHOUT_MOVEMENT;
import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.ledger.LedgerStore;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.settlement.SourceStore;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.statements.Line;
import java.sql.Connection;
import java.time.Duration;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Gives each transfer, line and match the day on which it counts in the journal by booking date and in a dated proof of cash. Nothing
 * is stored. What follows from the statements counts on their dates, and anything else when it happened, so a final day does not change.
 *
 * <pre>
 * opening balance                            the source's start
 * line, and its fee                          its booking date
 * automatic match                            the latest date of its lines and transfers
 * suspension, and any match after it         the day it was made, unless the line waited for a payout's import
 * manual match, or one by a later setting    the day it was made
 * postings of a reversed line                never, since they cancel out; a wallet's or merchant's keeps its day
 * other transfers                            the day they were posted
 * </pre>
 */
@Component
public final class BookingDates {

    /**
     * Starts a query that takes the {@link #parameters}, and defines the views {@code sources}, {@code lines} and {@code expected}.
     *
     * <p>A bank's line with only a value date can fall into an earlier statement's days. It counts after that statement's balance.
     * A line has {@code posted_at = seen_at} if its first attempt matched it. A provider's later attempt only waited for the
     * transfer. Only a provider's lines offset each other, and that is late if one had gone to suspense. {@code payout_on} is the date
     * of a payout that a bank's line had to wait for: the period was not final without it, so the line's postings count by then.
     * Subqueries are scalar, so that PostgreSQL looks them up by index for the rows that need them.
     */
    static final String VIEWS = """
            with sources as materialized (
                select s.*, z.tz, '{unmatched}' || name || '-' || currency as unmatched, '{reserves}' || name || '-' || currency as reserves,
                       (select min(upto_line) from stated_balances
                        where s.type = {bank} and source = s.name and stated_on >= :first::date - 1) as earlier_upto
                from statement_sources s join unnest(:sources::text[], :zones::text[]) z (name, tz) using (name)
            ), expected as not materialized (
                select e.*, case when e.kind = {settlement} and e.created_at > (
                                select l.seen_at from transfers t join statement_lines l using (line_id) where t.transfer_id = e.transfer_id)
                            then (select (e.created_at at time zone tz)::date from sources where name = e.source)
                            else e.expected_on end as day
                from expected_transfers e
            ), lines as not materialized (
                select l.*, s.tz, s.currency, case
                           when l.posted_at is null then null
                           when l.posted_at = l.seen_at
                             or s.provider_account_id is not null and l.work_order_id is null and l.match_id is not null
                                and (select bool_or(e.matched_at > l.posted_at) from expected_transfers e where e.match_id = l.match_id) is not true
                                and (select true from manual_matches m where m.match_id = l.match_id) is null
                           then greatest(l.day, (select max(day) from expected e where e.match_id = l.match_id and e.matched_at = l.posted_at), (
                                select max(case o.posted_at when l.posted_at then o.booking_date else (l.posted_at at time zone s.tz)::date end)
                                from statement_lines o where s.provider_account_id is not null and o.match_id = l.match_id))
                           else greatest(l.day, least((l.posted_at at time zone s.tz)::date, l.payout_on)) end as posted_on
                from (select l.*, case when source = any(array(select name from sources where type = {bank})) then coalesce((
                                      select max(stated_on) + 1 from stated_balances
                                      where source = l.source and not interim and stated_on >= l.booking_date and stated_on < (
                                          select min(stated_on) from stated_balances
                                          where source = l.source and stated_on >= l.booking_date and upto_line >= l.seq)
                                  ), booking_date) else booking_date end as day,
                             (select max(e.day) from expected e join sources p on p.name = e.source
                              where e.match_id = l.line_id and e.kind = {settlement} and e.created_at > l.seen_at
                                and not tstzrange(e.created_at, greatest(e.created_at, e.matched_at)) @> any(p.payout_changes)) as payout_on
                      from statement_lines l) l
                join sources s on s.name = l.source
            )
            """.replace("{unmatched}", AccountRole.UNMATCHED_PREFIX)
            .replace("{reserves}", AccountRole.RESERVES_PREFIX)
            .replace("{bank}", text(Source.Type.BANK))
            .replace("{settlement}", text(Transfer.Kind.SETTLEMENT));

    /** Includes the lines {@code l} of source {@code s} that count from the first day on. The upper bound is for the planner. */
    static final String RECENT =
            "l.source = s.name and (l.booking_date >= :first::date or l.seq > s.earlier_upto and l.seq < 9223372036854775807)";

    /** As {@link #VIEWS}, with {@code posted}: the transfers that count from the first day on. */
    static final String POSTED =
            VIEWS + """
            , posted as (
                select * from (
                    select t.*, l.booking_date, d.unmatched as debit_unmatched, c.unmatched as credit_unmatched,
                           coalesce(o.start_date, l.day, (t.created_at at time zone coalesce(d.tz, c.tz, :zone))::date) as day
                    from transfers t
                    left join sources d on d.account_key = t.debit_account
                    left join sources c on c.account_key = t.credit_account
                    left join sources o on o.opening_id = t.line_id
                    left join lateral (
                        select booking_date, case when t.kind = %1$s and t.created_at = seen_at then day
                                                  when t.created_at = posted_at then posted_on
                                                  else greatest(day, least((t.created_at at time zone tz)::date, payout_on)) end as day
                        from lines where t.line_id is not null and line_id = t.line_id limit 1) l on true
                    where t.created_at >= :since and t.kind not in %2$s
                      and (t.line_id is null or l.day is not null or (
                           select i.reversed_at >= t.created_at and starts_with(t.debit_account, '%3$s') and starts_with(t.credit_account, '%3$s')
                           from reversed_lines r join statement_imports i on i.import_id = r.reversal_of where r.line_id = t.line_id) is not true)
                ) t where day >= :first::date
            )
            """.formatted(text(Transfer.Kind.FEE), KINDS_WITHOUT_MOVEMENT, Account.key(Account.SYSTEM, ""));

    /**
     * Starts a query of the journal, in which only its opening balance and its lines change a source's account. Their other side is the
     * source's account of unmatched items, which also replaces it in the ledger's transfers. {@code entries} are those from the first day
     * on; {@code regrouped} turns the ledger's present balances into the journal's.
     */
    public static final String JOURNAL =
            POSTED + """
            , entries as (
                select transfer_id, kind, coalesce(debit_unmatched, debit_account) as debit_account,
                       coalesce(credit_unmatched, credit_account) as credit_account, amount, currency, order_id, refund_no, provider_ref,
                       work_order_id, line_id, booking_date, created_at, seq, day
                from posted
                union all
                select l.line_id, p.kind, case when gain > 0 then account else s.unmatched end, case when gain > 0 then s.unmatched else account end,
                       abs(gain), s.currency, null, null, provider_id, null, l.line_id, booking_date, imported_at, 0, day
                from sources s, lateral (
                    select line_id, 'LINE' as entry, kind, gross, fee, provider_id, booking_date, imported_at, day from lines l where %1$s
                    union all
                    select s.opening_id, 'OPENING_BALANCE', null, s.opening_balance, 0, null, null, s.created_at, s.start_date
                    offset 0
                ) l, lateral (values (entry, s.account_key, gross - fee), (l.kind, s.reserves, case l.kind when %2$s then -gross end)) p (kind, account, gain)
                where day >= :first::date and gain <> 0
            ), regrouped as (
                select p.*, s.currency
                from (%3$s) n join sources s on s.name = n.source,
                     lateral (values (s.account_key, transfers_not_stated - lines_not_posted + n.reserves),
                                     (s.unmatched, lines_not_posted - transfers_not_stated), (s.reserves, -n.reserves)) p (account_key, gain)
            )
            """.formatted(RECENT, text(Line.Kind.RESERVE), SettlementStatement.sources("and false"));

    /** Whether a row of {@code stated_balances} covers the whole last day. A live or interim balance covers only the days before its own. */
    static final String REACHES = "stated_on >= :last::date + (upto_date is null or interim)::int";

    private static final String IS_FINAL =
            """
            select coalesce(bool_and(
                       (s.retired or (stated = ledger + lines_not_posted - transfers_not_stated - reserves) is true)
                       and not exists (select from statement_lines where source = s.name and due_at <= now() and booking_date <= :last::date)), true)
            from (%s) n join statement_sources s on s.name = n.source where s.start_date <= :last::date
            """.formatted(SettlementStatement.sources("and " + REACHES + " order by stated_on, seq desc"));

    /** As long as the console and the command line wait for a file. */
    private static final Duration LONGEST_QUERY = Duration.ofMinutes(5);

    private final JdbcClient jdbc;
    private final JdbcOperations connections;
    private final SourceStore sources;
    private final LedgerStore ledger;

    BookingDates(JdbcClient jdbc, JdbcOperations connections, SourceStore sources, LedgerStore ledger) {
        this.connections = connections;
        this.jdbc = jdbc;
        this.sources = sources;
        this.ledger = ledger;
    }

    /** The zone of the oldest source. By default it dates the transfers that belong to no source. */
    public ZoneId zone() {
        return sources.list().stream().map(Source::zone).findFirst().orElse(ZoneOffset.UTC);
    }

    /** Whether the day is over here and at every source. Call it before the snapshot; see {@link LedgerStore#isComplete}. */
    public boolean hasEnded(LocalDate day, ZoneId zone) {
        return Stream.concat(Stream.of(zone), sources.list().stream().map(Source::zone))
                .distinct()
                .allMatch(each ->
                        ledger.isComplete(day.plusDays(1).atStartOfDay(each).toInstant()));
    }

    /** Whether each source's statements reach the end of the day and add up, and matching has processed their lines. */
    public boolean isStated(LocalDate day) {
        return jdbc.sql(IS_FINAL).param("last", day).query(Boolean.class).single();
    }

    /**
     * Also lets the queries of the caller's transaction take minutes, because they read everything since that day. The pool resets the timeout.
     *
     * @param first the first day of the transfers and lines to read; {@link LocalDate#MIN} for all
     */
    public Map<String, Object> parameters(LocalDate first, ZoneId zone) {
        jdbc.sql("set local statement_timeout = " + LONGEST_QUERY.toMillis()).update();
        connections.execute((Connection connection) -> {
            connection.setNetworkTimeout(
                    Runnable::run, (int) LONGEST_QUERY.plusSeconds(10).toMillis());
            return true;
        });
        List<Source> all = sources.list();
        var names = new HashMap<ZoneId, String>();
        var parameters = new HashMap<String, Object>();
        parameters.put("first", first);
        parameters.put("zone", names.computeIfAbsent(zone, this::inPostgres));
        parameters.put("sources", all.stream().map(Source::name).toArray(String[]::new));
        parameters.put(
                "zones",
                all.stream()
                        .map(source -> names.computeIfAbsent(source.zone(), this::inPostgres))
                        .toArray(String[]::new));
        // A transfer counts later than it was posted only in another zone, or if its line was imported ahead of its
        // booking date.
        parameters.put(
                "since",
                jdbc.sql(VIEWS + """
                        select least((:first::date - 2)::timestamptz, min(imported_at))
                        from sources s, lateral (select imported_at from statement_lines l where %s offset 0) l
                        """.formatted(RECENT))
                        .params(parameters)
                        .query(OffsetDateTime.class)
                        .single());
        return parameters;
    }

    /** PostgreSQL inverts the sign of an offset, reads "CET" as an offset, and can lack older names such as Asia/Calcutta. */
    private String inPostgres(ZoneId zone) {
        if (zone.normalized() instanceof ZoneOffset offset) {
            return offset.equals(ZoneOffset.UTC) ? "UTC" : "UTC" + ZoneOffset.ofTotalSeconds(-offset.getTotalSeconds());
        }
        return jdbc.sql("select coalesce(min(name), ?) from pg_timezone_names where name = any(?)")
                .params(
                        zone.getId(),
                        ZoneId.getAvailableZoneIds().stream()
                                .filter(id -> id.contains("/")
                                        && ZoneId.of(id).getRules().equals(zone.getRules()))
                                .toArray(String[]::new))
                .query(String.class)
                .single();
    }
}
