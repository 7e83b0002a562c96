package dev.paysaga.account.settlement;

import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.settlement.domain.AssignedLine;
import dev.paysaga.account.settlement.domain.Assignment;
import dev.paysaga.account.settlement.domain.Assignment.Shortfall;
import dev.paysaga.account.settlement.domain.Assignment.Unconfirmed;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.account.settlement.domain.StatementLine.Status;
import dev.paysaga.account.suspense.SuspendedLines;
import dev.paysaga.statements.Line;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the open transfers that an unmatched line can be, by its amount or the number that it names, and guards the assignment of lines. */
@Component
final class CandidateStore implements SuspendedLines {

    private static final int MAX_CANDIDATES = 20;

    /** The excess of a matched line can be a further deposit. */
    private static final String LINE = """
            with line as (
                select case when l.match_id is null then l.gross else l.suspended end as gross, l.booking_date, s.*
                from statement_lines l join statement_sources s on s.name = l.source
                where l.line_id = :line and l.status in %s
                  and (l.match_id is null or s.provider_account_id is null and sign(l.suspended) = sign(l.gross))
            )
            """.formatted("(%s, %s)".formatted(text(Status.OPEN), text(Status.SUSPENDED)));

    /** A card transfer after the line's date only awaits a later statement. */
    private static final String OPEN = """
            select * from (
                select e.transfer_id, e.kind, e.reference, e.amount, e.expected_on as date, abs(e.expected_on - l.booking_date) as days,
                       e.amount = l.gross as equal,
                       (select case e.account_key when t.debit_account then t.credit_account else t.debit_account end
                        from transfers t where t.transfer_id = e.transfer_id) as account
                from line l join expected_transfers e on e.match_id is null and e.currency = l.currency
                     and (e.amount = l.gross or e.lookup_length is not null and sign(e.amount) = sign(l.gross))
                where e.account_key = l.account_key and e.expected_on <= l.booking_date
                   or e.source is null and l.provider_account_id is null
                   or e.account_key in (select transit_account from statement_sources where pays_to = l.name)) open
            """;

    /** Deposits and withdrawals that {@link LedgerScan} has yet to record. */
    private static final String RECENT = """
            select t.transfer_id from line l, transfers t
            where (t.credit_account = :account and t.kind = %s and t.amount = l.gross
                   or t.debit_account = :account and t.kind = %s and t.amount = -l.gross)
              and t.tx >= (select upto from source_progress where source = l.name) and t.created_at >= l.starts_at
              and l.provider_account_id is null and not l.retired
              and (l.merchant_id is null or starts_with(:account, l.merchant_id || '/'))
              and (select true from expected_transfers e where e.transfer_id = t.transfer_id) is null
            """.formatted(text(Transfer.Kind.DEPOSIT), text(Transfer.Kind.WITHDRAWAL));

    /** The account's deposits and withdrawals that await a line, whose line fell short, or that {@link LedgerScan} has yet to record. */
    private static final String UNCONFIRMED = """
            with source as (select s.* from statement_lines l join statement_sources s on s.name = l.source
                            where l.line_id = :line and s.provider_account_id is null and not s.retired)
            select * from (
                select e.transfer_id, e.reference as number, e.amount as missing, 'UNMATCHED' as shortfall
                from source s, expected_transfers e where e.match_id is null and e.lookup_length is not null and e.currency = s.currency
                union all
                select e.transfer_id, e.reference, -w.amount, case m.status when %1$s then 'IN_SUSPENSE' else 'WRITTEN_OFF' end
                from source s, statement_lines m join expected_transfers e using (match_id) join work_orders w on w.id = m.work_order_id
                where (m.status = %1$s or m.status = %2$s) and m.line_id <> :line and e.lookup_length is not null and sign(w.amount) = -sign(e.amount)
                  and not exists (select from transfers t where t.work_order_id = w.id and :account in (t.debit_account, t.credit_account))
            ) e where (select :account in (debit_account, credit_account) from transfers t where t.transfer_id = e.transfer_id)
            union all
            select t.transfer_id, coalesce(w.withdrawal_no, d.deposit_no), case t.kind when %3$s then t.amount else -t.amount end, 'UNMATCHED'
            from source s
            join transfers t on (t.credit_account = :account and t.kind = %3$s or t.debit_account = :account and t.kind = %4$s)
                 and t.tx >= (select upto from source_progress where source = s.name) and t.created_at >= s.starts_at
            left join withdrawals w using (transfer_id)
            left join deposits d on t.kind = %3$s and d.deposited_at = t.created_at and d.merchant_id || '/' || d.account_id = :account
            where coalesce(w.withdrawal_no, d.deposit_no) is not null and (s.merchant_id is null or starts_with(:account, s.merchant_id || '/'))
              and (select true from expected_transfers e where e.transfer_id = t.transfer_id) is null
            """.formatted(
            text(Status.SUSPENDED), text(Status.RESOLVED), text(Transfer.Kind.DEPOSIT), text(Transfer.Kind.WITHDRAWAL));

    /** The account's deposits and withdrawals that an operator has matched with other lines, with the text of those. */
    private static final String MATCHED_BY_HAND = """
            select e.transfer_id, e.reference, e.amount, (
                       select coalesce(string_agg(concat_ws(' | ', l.provider_ref, d.reference, d.text), ' | '), '')
                       from statement_lines l left join line_details d using (line_id) where l.match_id = m.match_id)
            from manual_matches m join expected_transfers e using (match_id)
            where e.lookup_length is not null and m.match_id is distinct from (select match_id from statement_lines where line_id = :line)
              and (select :account in (debit_account, credit_account) from transfers t where t.transfer_id = e.transfer_id)
            """;

    /** Whether the line is a provider's, and news that it had at the line's import may still be missing. */
    private static final String PROVIDER_UNASKED = """
            select exists (
                select from statement_lines l join statement_sources s on s.name = l.source join provider_accounts a using (provider_account_id)
                where l.line_id = :line and l.match_id is null and starts_with(:account, a.merchant_id || '/')
                  and (a.changes_at < l.imported_at and a.last_error_at > a.changes_at or exists (
                       select from card_payments p
                       where p.provider_account_id = a.provider_account_id and due_at is not null and (due_at <= now() or retries > 0)
                         and shown > 0 and inquired_at < l.imported_at)))
            """;

    /**
     * A card transfer of the account whose money can be this line of another source: one that has bypassed its provider's balance, or that
     * its provider has yet to state. PayPal converts and pays out sums, so a line that can be its own needs no equal amount.
     */
    private static final String HELD_ELSEWHERE = """
            with line as (
                select l.suspended, s.type = %s as of_provider, concat_ws(' ', s.name, d.reference, d.text, d.counterparty) ~* 'pay ?pal' as of_paypal
                from statement_lines l join statement_sources s on s.name = l.source left join line_details d using (line_id)
                where l.line_id = :line and l.match_id is null and s.provider_account_id is null
            )
            select transfer_id from (
                select e.transfer_id from line l, statement_lines z join expected_transfers e using (match_id)
                where z.gross = 0 and (e.amount = l.suspended or z.kind = %s and (l.of_provider or l.of_paypal)) and e.source = z.source
                union all
                select e.transfer_id from line l, expected_transfers e
                where (l.of_provider or l.of_paypal) and e.match_id is null and e.amount = l.suspended and e.source is not null
            ) e where (select :account in (debit_account, credit_account) from transfers t where t.transfer_id = e.transfer_id) limit 1
            """.formatted(text(Source.Type.PROVIDER), text(Line.Kind.CHARGE));

    private static final String ASSIGNED = """
            select l.line_id, concat_ws(' | ', d.reference, d.text) as text
            from statement_lines l join line_details d using (line_id)
            where l.status = %s and (l.assigned_to = :account or l.assigned_to is null)
              and (select :account = case when :gain > 0 then t.credit_account else t.debit_account end from transfers t
                   where t.work_order_id = l.work_order_id and t.kind <> %s)
            """.formatted(text(Status.RESOLVED), text(Transfer.Kind.ADJUSTMENT));

    private final JdbcClient jdbc;

    CandidateStore(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** @param account the other account of the transfer, such as the wallet of a deposit */
    record Candidate(
            UUID transferId, String kind, @Nullable String reference, long amount, LocalDate date, String account) {}

    /** The 20 that are nearest to the line's date, but first those that it names. */
    List<Candidate> of(UUID lineId) {
        AssignedLine line = suspended(lineId).line();
        Predicate<Candidate> named = transfer -> transfer.reference() instanceof String number && line.names(number);
        var found = new ArrayList<Candidate>();
        var mapper = new SimplePropertyRowMapper<>(Candidate.class);
        jdbc.sql(LINE + OPEN + "order by days, transfer_id")
                .param("line", lineId)
                .query(row -> {
                    Candidate transfer = mapper.mapRow(row, 0);
                    if (row.getBoolean("equal") || named.test(transfer)) {
                        found.add(transfer);
                    }
                });
        return found.stream()
                .sorted(Comparator.comparing(named.negate()::test))
                .limit(MAX_CANDIDATES)
                .toList();
    }

    List<Candidate> matched(UUID lineId) {
        return jdbc.sql("""
                select e.transfer_id, e.kind, e.reference, e.amount, e.expected_on as date,
                       case e.account_key when t.debit_account then t.credit_account else t.debit_account end as account
                from statement_lines l join expected_transfers e using (match_id) join transfers t using (transfer_id)
                where l.line_id = ? order by e.expected_on, e.transfer_id limit ?
                """)
                .params(lineId, MAX_CANDIDATES)
                .query(new SimplePropertyRowMapper<>(Candidate.class))
                .list();
    }

    private Assignment suspended(UUID lineId) {
        return jdbc.sql("""
                select concat_ws(' | ', l.provider_ref, d.reference, d.text), l.suspended
                from statement_lines l left join line_details d using (line_id) where line_id = ?
                """)
                .param(lineId)
                .query((row, number) -> new Assignment(new AssignedLine(lineId, row.getString(1)), row.getLong(2)))
                .optional()
                .orElseGet(() -> new Assignment(new AssignedLine(lineId, ""), 0));
    }

    @Override
    public boolean wasAssigned(String account, String number, long gain) {
        return jdbc
                .sql(ASSIGNED)
                .param("account", account)
                .param("gain", gain)
                .query(new SimplePropertyRowMapper<>(AssignedLine.class))
                .list()
                .stream()
                .anyMatch(line -> line.names(number));
    }

    @Override
    public Optional<String> objection(UUID lineId, String account) {
        return sql(
                        LINE + "select transfer_id from (" + OPEN
                                + "where equal and account = :account) known union all " + RECENT + "limit 1",
                        lineId,
                        account)
                .query(UUID.class)
                .optional()
                .map(transfer -> "transfer " + transfer
                        + " has already posted this amount there, and awaits its line. Match the two instead.")
                .or(() -> suspended(lineId).objection(unconfirmed(lineId, account)))
                .or(() -> sql(HELD_ELSEWHERE, lineId, account)
                        .query(UUID.class)
                        .optional()
                        .map(transfer -> "card payments whose money Stripe does not hold, such as transfer " + transfer
                                + ", are already posted there. If this is their money, assign it again and leave the account empty."
                                + " Otherwise record it as a deposit or withdrawal, and match the two."))
                .or(() -> sql(PROVIDER_UNASKED, lineId, account)
                                .query(Boolean.class)
                                .single()
                        ? Optional.of(
                                "requests to the provider are failing or delayed, so this may belong to a payment that is still to be"
                                        + " updated. Try again once they work.")
                        : Optional.empty());
    }

    private List<Unconfirmed> unconfirmed(UUID lineId, String account) {
        var found = new ArrayList<>(sql(UNCONFIRMED, lineId, account)
                .query(new SimplePropertyRowMapper<>(Unconfirmed.class))
                .list());
        sql(MATCHED_BY_HAND, lineId, account).query(row -> {
            if (!new AssignedLine(lineId, row.getString(4)).names(row.getString(2))) {
                found.add(new Unconfirmed(
                        row.getObject(1, UUID.class), row.getString(2), row.getLong(3), Shortfall.MATCHED_BY_HAND));
            }
        });
        return found;
    }

    private JdbcClient.StatementSpec sql(String sql, UUID lineId, String account) {
        return jdbc.sql(sql).param("line", lineId).param("account", account);
    }

    @Override
    public void resolve(UUID lineId) {
        jdbc.sql("update statement_lines set status = ?, suspended = 0, due_at = null where line_id = ?")
                .params(Status.RESOLVED.name(), lineId)
                .update();
        jdbc.sql("update line_details set closed_at = now() where line_id = ?")
                .param(lineId)
                .update();
    }
}
