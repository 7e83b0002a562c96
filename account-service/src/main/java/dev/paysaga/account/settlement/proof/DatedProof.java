package dev.paysaga.account.settlement.proof;

import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.settlement.domain.CashPosition;
import dev.paysaga.account.settlement.domain.StatementLine.Status;
import dev.paysaga.statements.Line;

/**
 * The queries of the proof of cash at the end of a day, {@code :last}. They take back what counts after it by {@link BookingDates}, so
 * they do not read the history before it.
 */
final class DatedProof {

    /**
     * The only query that reads all later transfers. It returns three JSON values: what each of the ledger's own accounts has gained
     * after the day, and the lines and transfers that are open now or that a later posting or match has closed. The lines include
     * reserves and unproven payouts.
     */
    static final String SINCE = BookingDates.POSTED
            + """
            , later as materialized (
                select transfer_id, line_id, case '{suspense}' || currency when credit_account then amount when debit_account then -amount end as suspended,
                       debit_account, credit_account, amount
                from posted
            ), matches as materialized (
                select l.match_id from sources s, lateral (select match_id from statement_lines l where {recent} offset 0) l
                union select (select match_id from statement_lines where line_id = t.line_id) from later t where line_id is not null
                union select (select match_id from expected_transfers where transfer_id = t.transfer_id) from later t
                union select match_id from manual_matches where matched_at >= :since
            ), open_lines as (
                select l.*, l.suspended - coalesce(suspended_later, 0) as in_suspense, (posted_on <= :last::date) is true as is_posted,
                       l.kind in {payouts} and (l.match_id is null or posted_later) as is_unproven
                from (select line_id, sum(suspended) as suspended_later, bool_or(posted) as posted_later from (
                          select line_id, suspended, true as posted from later where line_id is not null
                          union all
                          select line_id, 0, false from statement_lines
                          where posted_at is null or status = {suspended} or kind in {payouts} and match_id is null
                          union all
                          select l.line_id, 0, false from matches m, lateral (select line_id from statement_lines where match_id = m.match_id offset 0) l
                      ) found group by 1) found,
                     lateral (select * from lines where line_id = found.line_id and day <= :last::date limit 1) l
            ), open_transfers as (
                select transfer_id, kind, account_key, source, merchant_id, currency, amount, reference, day as expected_on
                from (select * from expected where match_id is null
                      union all
                      select e.* from matches m, lateral (select * from expected where match_id = m.match_id and day <= :last::date offset 0) e
                      where :last::date < coalesce(
                          (select max(case when posted_at = e.matched_at then posted_on else greatest(day, least((e.matched_at at time zone tz)::date, payout_on)) end)
                           from lines where match_id = e.match_id),
                          (select day from expected where transfer_id = e.offset_by),
                          (e.matched_at at time zone :zone)::date)) e
                where day <= :last::date
            ), gains as (
                select p.account_key, sum(p.gain) as gain
                from later t, lateral (values (t.debit_account, t.amount), (t.credit_account, -t.amount)) p (account_key, gain)
                where starts_with(p.account_key, '{own}') group by 1
            )
            select (select coalesce(jsonb_object_agg(account_key, gain), '{}') from gains)::text as gains,
                   (select coalesce(json_agg(l), '[]') from (
                        select line_id, source, currency, kind, provider_id, provider_ref, gross, fee, in_suspense, day, work_order_id, status,
                               is_posted, is_unproven, seen_at, match_id
                        from open_lines) l)::text as open_lines,
                   (select coalesce(json_agg(t), '[]') from open_transfers t)::text as open_transfers
            """.replace("{own}", Account.key(Account.SYSTEM, ""))
                    .replace("{suspense}", Account.suspense(""))
                    .replace("{recent}", BookingDates.RECENT)
                    .replace("{payouts}", SettlementStatement.PAYOUTS)
                    .replace("{suspended}", text(Status.SUSPENDED));

    /** Starts a query that takes the last two values of {@link #SINCE}. */
    private static final String OPEN = BookingDates.VIEWS + """
            , open_lines as (
                select * from json_to_recordset(:open_lines::json) l (
                    line_id uuid, source text, currency text, kind text, provider_id text, provider_ref text, gross bigint, fee bigint, in_suspense numeric,
                    day date, work_order_id uuid, status text, is_posted boolean, is_unproven boolean, seen_at timestamptz, match_id uuid)
            ), open_transfers as (
                select * from json_to_recordset(:open_transfers::json) t (
                    transfer_id uuid, kind text, account_key text, source text, merchant_id text, currency text, amount bigint, reference text, expected_on date)
            )
            """;

    static final String OPEN_ITEMS = OPEN + ", "
            + OpenItemQuery.of(
                    """
            select line_id, source, currency, kind, provider_id, provider_ref, gross, in_suspense as suspended, day, work_order_id, status
            from open_lines
            where in_suspense <> 0 or not is_posted and kind <> %s
            """.formatted(text(Line.Kind.RESERVE)),
                    SettlementStatement.openTransfers("open_transfers", ":last::date"),
                    "(select match_id is not null from expected_transfers e where e.transfer_id = t.transfer_id)");

    /** Takes the first balance that reaches the day, less its later lines. Without one, it takes the latest balance. */
    static final String SOURCES = OPEN
            + """
            select s.name as source, case when b.stated_on is not null then least(b.stated_on, :last::date) end as stated_on,
                   b.balance - coalesce(around.later, 0) as stated,
                   coalesce(l.not_posted, 0) as lines_not_posted, coalesce(l.reserves, 0) as reserves,
                   coalesce(l.unproven, 0) as unproven_payouts, coalesce(l.still_unproven, 0) as still_unproven,
                   coalesce(t.amount, 0) + coalesce(around.not_stated, 0) + {not scanned} as transfers_not_stated,
                   (select count(*) from statement_lines where source = s.name and due_at <= now() and booking_date <= :last::date) as pending_lines,
                   not s.retired and coalesce(b.stated_on, s.start_date) < least(:last::date, current_date) - {days} as statement_missing
            from sources s
            join source_progress p on p.source = s.name
            left join lateral (
                (select * from stated_balances where source = s.name and {reaches} order by stated_on, seq desc limit 1)
                union all
                (select * from stated_balances where source = s.name and stated_on <= :last::date order by stated_on desc, seq desc limit 1)
                order by stated_on desc, seq desc limit 1
            ) b on true
            cross join lateral (
                select sum(gross - fee) filter (where stated and day > :last::date) as later,
                       sum(gross - fee) filter (where not stated and day <= :last::date) as not_stated
                from (select gross, fee, day, (booking_date > b.upto_date or seq > b.upto_line) is not true as stated from lines
                      where source = s.name and (booking_date > least(b.upto_date, :last::date)
                            or seq > least(b.upto_line, s.earlier_upto) and seq < 9223372036854775807)) each
            ) around
            left join (
                select source, sum(case when is_posted or kind = {reserve} then 0 else gross end - case when seen_at is null then fee else 0 end) as not_posted,
                       -sum(gross) filter (where kind = {reserve}) as reserves, -sum(gross) filter (where is_unproven and is_posted) as unproven,
                       -sum(gross) filter (where is_unproven and is_posted and (match_id is null or (
                           select bool_or(e.match_id is null) from expected_transfers e where e.lookup = o.provider_ref and e.source = o.source))) as still_unproven
                from open_lines o group by 1
            ) l on l.source = s.name
            left join (select account_key, sum(amount) as amount from open_transfers group by 1) t on t.account_key = s.account_key
            """.replace(
                            "{not scanned}",
                            SettlementStatement.notScanned("and (t.created_at at time zone s.tz)::date <= :last::date"))
                    .replace("{reaches}", BookingDates.REACHES)
                    .replace("{reserve}", text(Line.Kind.RESERVE))
                    .replace("{days}", Integer.toString(CashPosition.DAYS_BETWEEN_STATEMENTS));

    private DatedProof() {}
}
