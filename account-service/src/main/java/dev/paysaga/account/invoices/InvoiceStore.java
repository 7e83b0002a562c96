package dev.paysaga.account.invoices;

import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.invoices.domain.InvoiceState;
import dev.paysaga.account.invoices.domain.InvoiceSums;
import dev.paysaga.account.invoices.domain.InvoiceSums.Attempt;
import dev.paysaga.account.invoices.domain.InvoiceSums.Receipt;
import dev.paysaga.account.invoices.domain.Shares;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.saga.Coded;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads the orders, the mark and the shares of a reference, each through an index. */
@Component
public final class InvoiceStore {

    /** Selects the rows {@code r} of payment_references that have the reference of this SQL expression. */
    static final String HAS_REFERENCE =
            "r.lookup = upper(regexp_replace(%1$s collate \"C\", '[^A-Za-z0-9]', '', 'g')) collate \"default\" and r.reference = %1$s";

    private static final String ORDERS = """
            select p.order_id, p.amount, p.state, p.refunded_amount,
                   (select coalesce(sum(case kind when %s then amount when %s then -amount end), 0)
                    from transfers t where t.order_id = p.order_id) as charged_back,
                   (select card -> 'snapshot' -> 'disputes' @> '[{"open": true}]' from card_payments c where c.order_id = p.order_id) as disputed,
                   (select jsonb_exists(card -> 'facts', %s) from card_payments c where c.order_id = p.order_id) as canceled
            from payment_references r cross join lateral (select * from payments where order_id = r.order_id limit 1) p
            where %s and p.merchant_id = :merchant and p.currency = :currency and p.merchant_account is not null
            order by p.order_id desc
            """.formatted(
                    text(Transfer.Kind.CHARGEBACK),
                    text(Transfer.Kind.CHARGEBACK_REVERSAL),
                    text(Card.Fact.CANCELED),
                    HAS_REFERENCE.formatted(":reference::text"));

    /** A mark of release 0.6.0 has the latest order's amount. Its removal adds a row to reference_marks. */
    private static final String MARK = """
            with marks as (select * from reference_marks where reference = :reference and merchant_id = :merchant)
            select order_id, amount from marks where currency = :currency and not removed
            union all
            select :latest::uuid, :amount::bigint from held_references
            where reference = :reference and merchant_id = :merchant and :latest::uuid is not null and not exists (select from marks)
            order by 1 desc limit 1
            """;

    private static final String RECEIPTS = """
            select a.line_id, work_order_id, s.amount, a.basis, a.assigned_at from line_shares s join line_assignments a using (work_order_id)
            where s.reference = :reference and s.merchant_id = :merchant and a.currency = :currency and a.assigned_at is not null
            order by a.assigned_at, work_order_id
            """;

    private final JdbcClient jdbc;

    InvoiceStore(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public InvoiceSums sums(String merchantId, String reference, String currency) {
        Map<String, String> key = Map.of("merchant", merchantId, "reference", reference, "currency", currency);
        List<Attempt> orders = jdbc.sql(ORDERS)
                .params(key)
                .query((row, number) -> attempt(row))
                .list();
        Optional<Attempt> mark = jdbc.sql(MARK)
                .params(key)
                .param("latest", orders.isEmpty() ? null : orders.getFirst().orderId(), Types.OTHER)
                .param("amount", orders.isEmpty() ? 0 : orders.getFirst().amount())
                .query((row, number) -> new Attempt(row.getObject(1, UUID.class), row.getLong(2), 0, InvoiceState.HELD))
                .optional();
        List<Receipt> receipts = jdbc.sql(RECEIPTS)
                .params(key)
                .query((row, number) -> new Receipt(
                        row.getObject(1, UUID.class),
                        row.getObject(2, UUID.class),
                        row.getLong(3),
                        Shares.Basis.valueOf(row.getString(4)),
                        row.getTimestamp(5).toInstant()))
                .list();
        return new InvoiceSums(merchantId, reference, currency, orders, mark.orElse(null), receipts);
    }

    /** Those of these references that have shares or a reported difference, for each merchant and currency. */
    List<InvoiceSums> withShares(Collection<String> references) {
        record Key(String merchantId, String reference, String currency) {}
        return jdbc
                .sql("""
                select s.merchant_id, s.reference, (select currency from line_assignments a where a.work_order_id = s.work_order_id)
                from line_shares s where s.reference = any(:references)
                union select merchant_id, reference, currency from invoice_differences where reference = any(:references)
                order by 1, 2, 3
                """)
                .param("references", references.toArray(String[]::new))
                .query((row, number) -> new Key(row.getString(1), row.getString(2), row.getString(3)))
                .list()
                .stream()
                .map(key -> sums(key.merchantId(), key.reference(), key.currency()))
                .toList();
    }

    private static Attempt attempt(ResultSet row) throws SQLException {
        var money = new InvoiceState.Money(
                row.getLong("amount"), row.getLong("refunded_amount"), row.getLong("charged_back"));
        return new Attempt(
                row.getObject("order_id", UUID.class),
                money.amount(),
                money.refunded() + money.chargedBack(),
                InvoiceState.of(
                        Coded.of(Payment.Status.class, row.getInt("state")),
                        money,
                        row.getBoolean("disputed"),
                        row.getBoolean("canceled")));
    }
}
