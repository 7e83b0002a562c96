package dev.paysaga.account.settlement;

import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.invoices.InvoiceStore;
import dev.paysaga.account.invoices.domain.Shares;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.settlement.domain.AssignedLine;
import dev.paysaga.account.settlement.domain.Invoice;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Finds the invoices that a line's text names. */
@Component
final class NamedInvoices {

    private static final String REFERENCES = CandidateStore.LINE + """
            select distinct r.reference, p.merchant_id, l.currency, a.account_key as account
            from l, payment_references r,
                 lateral (select merchant_id from payments where order_id = r.order_id limit 1) p,
                 lateral (select account_key from accounts where merchant_id = p.merchant_id and currency = l.currency and kind = %s limit 1) a
            where r.lookup = any(:lookups) and l.provider_account_id is null and coalesce(l.merchant_id = p.merchant_id, true)
            order by p.merchant_id
            """.formatted(text(Account.Kind.MERCHANT));

    private final JdbcClient jdbc;
    private final InvoiceStore invoices;

    NamedInvoices(JdbcClient jdbc, InvoiceStore invoices) {
        this.jdbc = jdbc;
        this.invoices = invoices;
    }

    private record Known(String reference, String merchantId, String currency, String account) {}

    /** In the order of the text. A reference that several merchants use counts once for each. */
    List<Invoice> in(AssignedLine line, long amount, Predicate<String> accounts) {
        Map<String, List<Known>> known = jdbc
                .sql(REFERENCES)
                .param("line", line.lineId())
                .param("lookups", line.lookups().toArray(String[]::new))
                .query((row, number) ->
                        new Known(row.getString(1), row.getString(2), row.getString(3), row.getString(4)))
                .list()
                .stream()
                .filter(one -> accounts.test(one.account()))
                .collect(Collectors.groupingBy(Known::reference));
        return line.named(known.keySet()).stream()
                .flatMap(reference -> known.getOrDefault(reference, List.of()).stream())
                .limit(Shares.MOST)
                .flatMap(
                        one -> Invoice.of(
                                invoices.sums(one.merchantId(), one.reference(), one.currency()), one.account(), amount)
                                .stream())
                .toList();
    }
}
