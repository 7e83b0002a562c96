package dev.paysaga.account.settlement;

import static dev.paysaga.account.ledger.SqlConstants.text;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.settlement.domain.AssignedLine;
import dev.paysaga.account.settlement.domain.Assignment;
import dev.paysaga.account.settlement.domain.Invoice;
import dev.paysaga.account.settlement.domain.Invoice.Receipt;
import dev.paysaga.account.settlement.domain.InvoiceState;
import dev.paysaga.account.settlement.domain.StatementLine.Status;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.saga.Coded;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the invoices that a line names, and what other lines have paid of them. It decides nothing. */
@Component
final class InvoiceStore {

    /** A reference that several merchants use counts once for each. */
    private static final int MOST_INVOICES = 100;

    /** The latest attempt of each reference. Only that one can be payable or paid. */
    private static final String INVOICES = CandidateStore.LINE
            + """
            select distinct on (r.reference, p.merchant_id) r.order_id, r.reference, p.amount, p.merchant_account as account, p.state,
                   p.refunded_amount, (select coalesce(sum(case kind when %s then amount when %s then -amount end), 0)
                                       from transfers t where t.order_id = p.order_id) as charged_back,
                   (select card -> 'snapshot' -> 'disputes' @> '[{"open": true}]' from card_payments c where c.order_id = p.order_id) as disputed,
                   (select jsonb_exists(card -> 'facts', %s) from card_payments c where c.order_id = p.order_id) as canceled,
                   (select true from held_references h where h.merchant_id = p.merchant_id and h.reference = r.reference) as held
            from l, payment_references r cross join lateral (select * from payments where order_id = r.order_id limit 1) p
            where r.lookup = any(:lookups) and p.currency = l.currency and p.merchant_account is not null
              and l.provider_account_id is null and coalesce(l.merchant_id = p.merchant_id, true)
            order by r.reference, p.merchant_id, r.order_id desc
            """.formatted(
                    text(Transfer.Kind.CHARGEBACK), text(Transfer.Kind.CHARGEBACK_REVERSAL), text(Card.Fact.CANCELED));

    private static final String RECEIPTS = """
            select a.line_id, concat_ws(' | ', d.reference, d.text, a.note) as text, a.amount,
                   array(select r.reference from other_money o join payment_references r on r.order_id = o.other_id
                         where o.line_id = a.line_id) as ruled_out
            from (select l.line_id, w.amount, w.note
                  from statement_lines l join work_orders w on w.id = l.work_order_id
                  where l.status = %s and (l.assigned_to = :account or l.assigned_to is null)
                    and (select :account in (t.credit_account, t.debit_account) from transfers t where t.work_order_id = w.id and t.kind <> %s)
                  union all
                  select * from unnest(:lines::uuid[], :amounts::bigint[], :notes::text[])) a
            left join line_details d using (line_id)
            """.formatted(text(Status.RESOLVED), text(Transfer.Kind.ADJUSTMENT));

    private final JdbcClient jdbc;

    InvoiceStore(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * The invoices that a credit names, those of its amount first.
     *
     * @param unsaved the lines that this transaction has assigned to the chosen account
     */
    List<Invoice> named(Assignment by, Predicate<String> accounts, List<AccountWorkOrder> unsaved) {
        if (by.amount() <= 0) {
            return List.of();
        }
        var receipts = new HashMap<String, List<Receipt>>();
        return jdbc
                .sql(INVOICES)
                .param("line", by.line().lineId())
                .param("lookups", by.line().lookups().toArray(String[]::new))
                .query((row, number) -> invoice(row))
                .list()
                .stream()
                .filter(invoice -> accounts.test(invoice.account()) && by.line().names(invoice.reference()))
                .sorted(Comparator.comparing(invoice -> invoice.amount() != by.amount()))
                .limit(MOST_INVOICES)
                .map(invoice -> invoice.after(
                        receipts.computeIfAbsent(invoice.account(), account -> receipts(account, unsaved)),
                        by.amount()))
                .toList();
    }

    private static Invoice invoice(ResultSet row) throws SQLException {
        long amount = row.getLong("amount");
        InvoiceState state = InvoiceState.of(
                Coded.of(Payment.Status.class, row.getInt("state")),
                new InvoiceState.Money(amount, row.getLong("refunded_amount"), row.getLong("charged_back")),
                row.getBoolean("disputed"),
                row.getBoolean("canceled"));
        return new Invoice(
                row.getObject("order_id", UUID.class),
                row.getString("reference"),
                amount,
                row.getString("account"),
                state.withHold(row.getBoolean("held")),
                0);
    }

    private List<Receipt> receipts(String account, List<AccountWorkOrder> unsaved) {
        return jdbc.sql(RECEIPTS)
                .param("account", account)
                .param("lines", unsaved.stream().map(AccountWorkOrder::orderId).toArray(UUID[]::new))
                .param(
                        "amounts",
                        unsaved.stream().map(AccountWorkOrder::suspended).toArray(Long[]::new))
                .param(
                        "notes",
                        unsaved.stream()
                                .map(line -> requireNonNullElse(
                                        requireNonNull(line.resolution()).note(), ""))
                                .toArray(String[]::new))
                .query((row, number) -> new Receipt(
                        new AssignedLine(row.getObject("line_id", UUID.class), row.getString("text")),
                        row.getLong("amount"),
                        List.of((String[]) row.getArray("ruled_out").getArray())))
                .list();
    }
}
