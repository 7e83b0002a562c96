package dev.paysaga.account.settlement;

import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.settlement.domain.Assignment;
import dev.paysaga.events.WorkOrderKind;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds what a line can be: open transfers, and debts that staff may have paid. It decides nothing. */
@Component
final class CandidateStore {

    /** Starts a query with the line {@code l} and its source. */
    static final String LINE = """
            with l as (select l.booking_date, l.match_id, l.imported_at, s.*
                       from statement_lines l join statement_sources s on s.name = l.source where l.line_id = :line)
            """;

    /**
     * Makes candidates of the rows {@code e}. A payment elsewhere leaves suspense, but its account is the one whose money went there.
     */
    private static final String DESCRIBED =
            """
            select e.transfer_id, t.kind, e.reference, e.amount, e.date, t.order_id,
                   coalesce((select reference from payment_references r where r.order_id = t.order_id), p.order_no) as order_name,
                   coalesce(case when t.kind = %s then coalesce(
                                (select case when starts_with(a.debit_account, '%s') then a.credit_account else a.debit_account end
                                 from transfers a where a.work_order_id = t.work_order_id and a.kind = %s), p.merchant_account) end,
                            case e.account_key when t.debit_account then t.credit_account else t.debit_account end) as account
            from e cross join lateral (select * from transfers where transfer_id = e.transfer_id limit 1) t
            left join lateral (select * from payments where order_id = t.order_id limit 1) p on true
            """.formatted(text(Transfer.Kind.PAY_OUT), Account.suspense(""), text(Transfer.Kind.ADJUSTMENT));

    /** Card transfers and payouts are many, so only those of the line's amount are read. A later card transfer awaits a later statement. */
    private static final String OPEN =
            LINE + """
            , e as (
                select e.transfer_id, e.account_key, e.reference, e.amount, e.expected_on as date
                from l join expected_transfers e on e.match_id is null and e.currency = l.currency
                where e.source is null and l.provider_account_id is null
                union
                select e.transfer_id, e.account_key, e.reference, e.amount, e.expected_on
                from l, lateral (select l.account_key, l.booking_date as until
                                 union all select transit_account, 'infinity' from statement_sources where pays_to = l.name) a,
                     lateral (select * from expected_transfers
                              where match_id is null and account_key = a.account_key and expected_on <= a.until offset 0) e
                where e.amount = :amount and e.currency = l.currency
            )
            """ + DESCRIBED + "order by abs(e.date - (select booking_date from l)), e.transfer_id";

    /** The transfers to and from outside that {@link LedgerScan} has yet to record. */
    private static final String UNSCANNED = LINE + """
            , e as (
                select t.transfer_id, k.outside as account_key, t.gain as amount, t.created_at::date as date, coalesce(w.withdrawal_no, d.deposit_no) as reference
                from l cross join lateral (select '%s' || l.currency as outside, upto from source_progress where source = l.name) k
                cross join lateral (select *, amount as gain from transfers where debit_account = k.outside and tx >= k.upto
                                    union all
                                    select *, -amount from transfers where credit_account = k.outside and tx >= k.upto offset 0) t
                left join withdrawals w using (transfer_id)
                left join deposits d on d.deposited_at = t.created_at and d.merchant_id || '/' || d.account_id = t.credit_account
                where l.provider_account_id is null and not l.retired and t.line_id is null and t.created_at >= l.starts_at
                  and (l.merchant_id is null or starts_with(:account, l.merchant_id || '/'))
                  and (select true from expected_transfers e where e.transfer_id = t.transfer_id) is null
            )
            """.formatted(Account.external("")) + DESCRIBED;

    private static final String DEBTS = LINE
            + """
            select w.id as work_order_id, coalesce(r.reference, s.out_trade_no) as order_name, -coalesce(s.amount, w.amount) as amount,
                   p.merchant_account as account
            from l, work_orders w join payments p on p.order_id = w.aggregate_id
            left join work_order_subjects s on s.work_order_id = w.id left join payment_references r on r.order_id = p.order_id
            where w.status = 'OPEN' and w.kind in (%s, %s, %s) and p.currency = l.currency and l.provider_account_id is null
              and p.merchant_account is not null
            order by w.opened_at
            """.formatted(
                            text(WorkOrderKind.REFUND_OWED),
                            text(WorkOrderKind.REFUND_SUSPENDED),
                            text(WorkOrderKind.CAPTURE_SUSPENDED));

    private final JdbcClient jdbc;

    CandidateStore(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * @param account the one that has counted its money, such as the wallet of a deposit
     * @param orderName the reference of its order, or else the order's number
     */
    record Candidate(
            UUID transferId,
            String kind,
            @Nullable String reference,
            long amount,
            LocalDate date,
            String account,
            @Nullable UUID orderId,
            @Nullable String orderName) {}

    /** @param amount of the line that would pay it */
    record OpenDebt(UUID workOrderId, @Nullable String orderName, long amount, String account) {}

    /** Nearest to the line's date first. */
    List<Candidate> open(Assignment of) {
        return candidates(sql(OPEN, of).param("amount", of.amount()));
    }

    List<Candidate> unscanned(Assignment of, String account) {
        return candidates(sql(UNSCANNED, of).param("account", account));
    }

    List<Candidate> matched(Assignment of, int limit) {
        return candidates(sql(LINE + """
                , e as (select e.*, expected_on as date from l join expected_transfers e using (match_id) order by expected_on, transfer_id limit :limit)
                """ + DESCRIBED + "order by e.date, e.transfer_id", of)
                .param("limit", limit));
    }

    List<OpenDebt> debts(Assignment of) {
        return of.amount() < 0
                ? sql(DEBTS, of)
                        .query(new SimplePropertyRowMapper<>(OpenDebt.class))
                        .list()
                : List.of();
    }

    private JdbcClient.StatementSpec sql(String sql, Assignment of) {
        return jdbc.sql(sql).param("line", of.line().lineId());
    }

    private static List<Candidate> candidates(JdbcClient.StatementSpec query) {
        return query.query(new SimplePropertyRowMapper<>(Candidate.class)).list();
    }
}
