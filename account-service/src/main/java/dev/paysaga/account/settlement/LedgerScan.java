package dev.paysaga.account.settlement;

import static dev.paysaga.account.ledger.SqlConstants.text;
import static dev.paysaga.saga.jdbc.Rows.column;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.settlement.domain.ExpectedTransfer;
import dev.paysaga.account.settlement.domain.ExpectedTransfer.Posted;
import dev.paysaga.account.settlement.domain.Source;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Follows the ledger, and records the transfers that a source must confirm. Payments therefore pay nothing for settlement.
 *
 * <p>The stored position never passes the watermark of {@code BalanceRollup}, below which no transfer can still appear. Later
 * transfers are read again by each scan.
 */
@Component
final class LedgerScan {

    private static final int PAGE_SIZE = 1000;

    /** In transactions. A source without transfers keeps up too, because each assignment reads the ledger from its position. */
    private static final long MOST_BEHIND = 1000;

    private static final String PAGE =
            """
            with page as (
                select t.*, k.account from unnest(:accounts::text[]) k (account), lateral (
                    (select *, amount as gain from transfers
                     where debit_account = k.account and (tx, seq) > (:tx::xid8, :seq) order by tx, seq limit :limit)
                    union all
                    (select *, -amount from transfers
                     where credit_account = k.account and (tx, seq) > (:tx::xid8, :seq) order by tx, seq limit :limit)) t
                order by tx, seq limit :limit
            )
            select tx::text as position, seq, transfer_id, kind, account, currency, gain, created_at,
                   coalesce(provider_ref, (select withdrawal_no from withdrawals w where w.transfer_id = t.transfer_id)) as reference,
                   line_id is null and (select true from expected_transfers e where e.transfer_id = t.transfer_id) is null as unknown,
                   case kind when %s then split_part(credit_account, '/', 1)
                             when %s then split_part(debit_account, '/', 1)
                             when %s then coalesce((select merchant_id from payments p where p.order_id = t.order_id),
                                                   (select merchant_id from work_orders w where w.id = t.work_order_id))
                   end as merchant_id
            from page t order by tx, seq
            """.formatted(text(Transfer.Kind.DEPOSIT), text(Transfer.Kind.WITHDRAWAL), text(Transfer.Kind.PAY_OUT));

    private final JdbcClient jdbc;
    private final ExpectedStore expected;
    private final LineStore lines;
    private final SourceStore sources;

    LedgerScan(JdbcClient jdbc, ExpectedStore expected, LineStore lines, SourceStore sources) {
        this.sources = sources;
        this.jdbc = jdbc;
        this.expected = expected;
        this.lines = lines;
    }

    /** @param settled the watermark when the scan began */
    record Cursor(String settled, String tx, long seq) {}

    private record Row(Cursor cursor, @Nullable Posted unknown) {}

    Cursor begin(Source source) {
        return jdbc.sql(
                        "select w.upto::text as settled, p.upto_all::text as tx, 0::bigint as seq from source_progress p, ledger_rollup w where p.source = ?")
                .param(source.name())
                .query(Cursor.class)
                .single();
    }

    /**
     * Reads one page, under the lock of {@link MatchStore}.
     *
     * @return empty after the last page
     */
    Optional<Cursor> next(Source source, Cursor after) {
        List<Row> page = jdbc.sql(PAGE)
                .param(
                        "accounts",
                        ExpectedTransfer.accountsOf(source, clearingWithoutSource(source))
                                .toArray(String[]::new))
                .param("tx", after.tx())
                .param("seq", after.seq())
                .param("limit", PAGE_SIZE)
                .query((row, number) -> new Row(
                        new Cursor(after.settled(), row.getString("position"), row.getLong("seq")),
                        row.getBoolean("unknown") ? posted(row) : null))
                .list();
        List<ExpectedTransfer> added = expected.add(
                withDepositNumbers(page.stream()
                                .map(Row::unknown)
                                .filter(Objects::nonNull)
                                .toList())
                        .stream()
                        .flatMap(transfer -> ExpectedTransfer.of(source, transfer).stream())
                        .toList());
        lines.wake(added);
        lines.wakeNaming(added, sources::list);
        Optional<Cursor> next = page.size() < PAGE_SIZE
                ? Optional.empty()
                : Optional.of(page.getLast().cursor());
        if (!page.isEmpty() || Long.parseLong(after.settled()) - Long.parseLong(after.tx()) > MOST_BEHIND) {
            jdbc.sql("""
                    update source_progress set upto_all = least(:settled::xid8, :tx::xid8), upto = greatest(upto, least(:settled::xid8, :tx::xid8))
                    where source = :source and upto_all <> least(:settled::xid8, :tx::xid8)
                    """)
                    .param("settled", after.settled())
                    .param("tx", next.map(Cursor::tx).orElse(after.settled()))
                    .param("source", source.name())
                    .update();
        }
        return next;
    }

    /** An account is created with its first transfer, so one that is missing here has none below the watermark. */
    private List<String> clearingWithoutSource(Source source) {
        return source.providerAccountId() == null
                ? List.of()
                : jdbc.sql("""
                        select account_key from accounts a
                        where merchant_id = ? and starts_with(account_key, ?)
                          and not exists (select from statement_sources s where s.account_key = a.account_key)
                        """)
                        .params(Account.SYSTEM, Account.clearing(source.providerAccountId(), ""))
                        .query((row, number) -> row.getString(1))
                        .list();
    }

    /** A deposit has the time of its transfer, whose id derives from its number. */
    private List<Posted> withDepositNumbers(List<Posted> transfers) {
        List<Instant> times = transfers.stream()
                .filter(transfer -> transfer.kind() == Transfer.Kind.DEPOSIT)
                .map(Posted::createdAt)
                .sorted()
                .toList();
        if (times.isEmpty()) {
            return transfers;
        }
        var numbers = new HashMap<UUID, String>();
        jdbc.sql("""
                select merchant_id, deposit_no from deposits
                where deposited_at between ? and ? and deposited_at in (select unnest(?::timestamptz[]))
                """)
                .params(
                        Timestamp.from(times.getFirst()),
                        Timestamp.from(times.getLast()),
                        column(times, String[]::new, Instant::toString))
                .query(row -> {
                    numbers.put(Transfer.depositId(row.getString(1), row.getString(2)), row.getString(2));
                });
        return transfers.stream()
                .map(each -> new Posted(
                        each.id(),
                        each.kind(),
                        each.account(),
                        each.currency(),
                        each.gain(),
                        each.merchantId(),
                        each.kind() == Transfer.Kind.DEPOSIT ? numbers.get(each.id()) : each.reference(),
                        each.createdAt()))
                .toList();
    }

    private static Posted posted(ResultSet row) throws SQLException {
        return new Posted(
                row.getObject("transfer_id", UUID.class),
                Transfer.Kind.valueOf(row.getString("kind")),
                row.getString("account"),
                row.getString("currency"),
                row.getLong("gain"),
                row.getString("merchant_id"),
                row.getString("reference"),
                row.getTimestamp("created_at").toInstant());
    }
}
