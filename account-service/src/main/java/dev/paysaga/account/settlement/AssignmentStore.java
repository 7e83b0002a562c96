package dev.paysaga.account.settlement;

import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.invoices.ShareStore;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.settlement.domain.AssignedLine;
import dev.paysaga.account.settlement.domain.Assignment;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.account.settlement.domain.StatementLine.Status;
import dev.paysaga.account.settlement.domain.Unconfirmed;
import dev.paysaga.account.settlement.domain.Unconfirmed.State;
import dev.paysaga.account.suspense.SuspendedLines;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.statements.Line;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the facts by which {@link Assignment} decides, and stores what operators decide about lines. */
@Component
final class AssignmentStore implements SuspendedLines {

    /** The account's transfers that other lines have matched in part, by hand or without money, or that await another source's line. */
    private static final String OF_OTHER_LINES = CandidateStore.LINE
            + """
            , found (id, state, number, amount, matched_text) as (
                select e.transfer_id, case when sign(w.amount) = sign(e.amount) then :overpaid when m.status = %1$s then :inSuspense else :writtenOff end,
                       e.reference, sign(e.amount)::int * abs(w.amount), ''
                from statement_lines m join expected_transfers e using (match_id) join work_orders w on w.id = m.work_order_id
                where (m.status = %1$s or m.status = %2$s) and m.match_id is not null and m.line_id <> :line and e.lookup_length is not null
                  and (select :account in (t.debit_account, t.credit_account) from transfers t where t.work_order_id = w.id and t.kind <> %4$s) is not true
                union all
                select e.transfer_id, :byHand, e.reference, e.amount, (
                           select coalesce(string_agg(concat_ws(' | ', o.provider_ref, d.reference, d.text), ' | '), '')
                           from statement_lines o left join line_details d using (line_id) where o.match_id = m.match_id)
                from l, manual_matches m join expected_transfers e using (match_id)
                where e.lookup_length is not null and m.match_id is distinct from l.match_id
                union all
                select e.transfer_id, case z.kind when %3$s then :bypassedCharge else :bypassed end, null, e.amount, ''
                from statement_lines z join expected_transfers e using (match_id) where z.gross = 0 and e.source = z.source
                union all
                select transfer_id, :atProvider, null, amount, '' from expected_transfers where :payPal and match_id is null and amount = :amount and source is not null
            )
            select * from found where (select :account in (debit_account, credit_account) from transfers t where t.transfer_id = found.id)
            """.formatted(
                            text(Status.SUSPENDED),
                            text(Status.RESOLVED),
                            text(Line.Kind.CHARGE),
                            text(Transfer.Kind.ADJUSTMENT));

    private static final String ASSIGNED = """
            select l.line_id, concat_ws(' | ', d.reference, d.text) as text
            from statement_lines l join line_details d using (line_id)
            where l.status = %s and (l.assigned_to = :account or l.assigned_to is null)
              and (select :account = case when :gain > 0 then t.credit_account else t.debit_account end from transfers t
                   where t.work_order_id = l.work_order_id and t.kind <> %s)
            """.formatted(text(Status.RESOLVED), text(Transfer.Kind.ADJUSTMENT));

    private final JdbcClient jdbc;
    private final CandidateStore candidates;
    private final NamedInvoices invoices;
    private final ShareStore shares;
    private final InquiryStore inquiries;

    AssignmentStore(
            JdbcClient jdbc,
            CandidateStore candidates,
            NamedInvoices invoices,
            ShareStore shares,
            InquiryStore inquiries) {
        this.jdbc = jdbc;
        this.candidates = candidates;
        this.invoices = invoices;
        this.shares = shares;
        this.inquiries = inquiries;
    }

    /** @param id of a transfer, a debt's work order or an invoice's order */
    record OtherMoney(UUID id, String actor, String note) {}

    /** The undecided money of a line, which is 0 once it is matched or resolved. Empty if its import was reversed. */
    Optional<Assignment> of(UUID lineId) {
        return jdbc.sql("""
                select l.*, concat_ws(' | ', l.provider_ref, d.reference, d.text) as text, concat_ws(' ', s.name, d.counterparty) as sender,
                       s.type, s.provider_account_id
                from statement_lines l join statement_sources s on s.name = l.source left join line_details d using (line_id) where line_id = ?
                """)
                .param(lineId)
                .query((row, number) -> assignment(lineId, row))
                .optional();
    }

    private static Assignment assignment(UUID lineId, ResultSet row) throws SQLException {
        long amount = row.getLong(Status.valueOf(row.getString("status")) == Status.OPEN ? "gross" : "suspended");
        Assignment.Part difference = Long.signum(amount) == Long.signum(row.getLong("gross"))
                ? Assignment.Part.EXCESS
                : Assignment.Part.SHORTFALL;
        Assignment.Origin provider = row.getObject("provider_account_id") == null
                ? Assignment.Origin.OTHER_PROVIDER
                : Assignment.Origin.CARD_PROVIDER;
        return new Assignment(
                new AssignedLine(lineId, row.getString("text")),
                amount,
                row.getObject("match_id") == null ? Assignment.Part.WHOLE : difference,
                Source.Type.valueOf(row.getString("type")) == Source.Type.BANK ? Assignment.Origin.BANK : provider,
                row.getString("sender"));
    }

    @Override
    public Optional<String> objection(AccountWorkOrder workOrder, String account, @Nullable String note) {
        UUID lineId = workOrder.orderId();
        boolean hasShares = shares.find(lineId, workOrder.id())
                .filter(stated -> stated.line().account().equals(account))
                .isPresent();
        return of(lineId).flatMap(assignment -> {
            var found = new ArrayList<>(unconfirmed(assignment, account));
            if (!hasShares && assignment.amount() > 0) {
                invoices.in(assignment.line().withNote(note), assignment.amount(), account::equals)
                        .forEach(invoice -> invoice.risk().ifPresent(found::add));
            }
            return assignment.objection(
                    new Assignment.Facts(found, ruledOut(lineId), inquiries.isProviderBehind(lineId, account)));
        });
    }

    Set<UUID> ruledOut(UUID lineId) {
        return otherMoney(lineId).stream().map(OtherMoney::id).collect(Collectors.toSet());
    }

    /** In the order of a transfer's life, so that one that moves on between two queries is not missed. */
    private List<Unconfirmed> unconfirmed(Assignment assignment, String account) {
        var found = new ArrayList<Unconfirmed>();
        candidates.debts(assignment).stream()
                .filter(debt -> debt.account().equals(account))
                .forEach(debt -> found.add(new Unconfirmed(debt.workOrderId(), State.OWED, null, debt.amount())));
        Stream.concat(candidates.unscanned(assignment, account).stream(), candidates.open(assignment).stream())
                .filter(transfer -> transfer.account().equals(account))
                .forEach(transfer -> found.add(new Unconfirmed(
                        transfer.transferId(), State.UNMATCHED, transfer.reference(), transfer.amount())));
        found.addAll(jdbc.sql(OF_OTHER_LINES)
                .params(Map.of("line", assignment.line().lineId(), "account", account, "amount", assignment.amount()))
                .param("payPal", assignment.mayBePayPals())
                .param("overpaid", State.OVERPAID.name())
                .param("inSuspense", State.IN_SUSPENSE.name())
                .param("writtenOff", State.WRITTEN_OFF.name())
                .param("byHand", State.MATCHED_BY_HAND.name())
                .param("bypassedCharge", State.BYPASSED_CHARGE.name())
                .param("bypassed", State.BYPASSED.name())
                .param("atProvider", State.AT_PROVIDER.name())
                .query((row, number) -> new Unconfirmed(
                        row.getObject(1, UUID.class),
                        State.valueOf(row.getString(2)),
                        row.getString(3),
                        row.getLong(4),
                        row.getString(5)))
                .list());
        return found;
    }

    List<OtherMoney> otherMoney(UUID lineId) {
        return jdbc.sql(
                        "select other_id as id, actor, note from other_money where line_id = ? order by noted_at, other_id")
                .param(lineId)
                .query(new SimplePropertyRowMapper<>(OtherMoney.class))
                .list();
    }

    void addOtherMoney(UUID lineId, List<UUID> ids, String actor, String note) {
        jdbc.sql(
                        "insert into other_money select ?, id, ?, ? from unnest(?::uuid[]) id order by id on conflict do nothing")
                .params(lineId, actor, note, ids.toArray(UUID[]::new))
                .update();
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
    public void resolve(UUID lineId) {
        jdbc.sql("update statement_lines set status = ?, suspended = 0, due_at = null where line_id = ?")
                .params(Status.RESOLVED.name(), lineId)
                .update();
        jdbc.sql("update line_details set closed_at = now() where line_id = ?")
                .param(lineId)
                .update();
    }
}
