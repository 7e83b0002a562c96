package dev.paysaga.account.invoices;

import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.invoices.domain.SharedLine;
import dev.paysaga.account.invoices.domain.Shares;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.jdbc.Rows;
import java.math.BigInteger;
import java.sql.Array;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The tables {@code line_assignments} and {@code line_shares}. To write, the caller holds the lock of the line's work order. */
@Component
public final class ShareStore {

    /** The shares {@code s} that reports show, with their assignments {@code a}. A note that no order has as its reference may be a remark. */
    public static final String REPORTED =
            """
            line_shares s join line_assignments a on a.work_order_id = s.work_order_id and a.assigned_at is not null and s.amount <> 0
             and (a.basis = %s or (select true from payment_references r where %s limit 1))
            """.formatted(text(Shares.Basis.STATED), InvoiceStore.HAS_REFERENCE.formatted("s.reference"));

    private static final String SAVE = """
            insert into line_assignments (work_order_id, line_id, account, currency, amount, basis, version, actor, assigned_at)
            values (?, ?, ?, ?, ?, ?, ?, ?, ?::timestamptz)
            on conflict (work_order_id) do update
            set account = excluded.account, basis = excluded.basis, version = excluded.version, actor = excluded.actor,
                assigned_at = excluded.assigned_at, migrated = false
            """;

    /** A former share stays as 0, so that a mark that relied on it is reported. A concurrent payment cannot see a first share, and so requests no check. The later checks cover it. */
    private static final String CLEAR = """
            with former as (update line_shares set amount = 0 where work_order_id = ? returning reference)
            insert into invoice_checks (reference, due_at)
            select reference, clock_timestamp() + delay
            from (select reference from former union select unnest(?::text[])) r, unnest('{0s, 30s, 1h}'::interval[]) delay
            """;

    private final JdbcClient jdbc;

    ShareStore(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    public record Stored(SharedLine line, Shares shares, long version) {}

    /** The total of the reported shares in one currency, in minor units. */
    public record Received(String currency, BigInteger amount) {}

    /** A line has a second entry once its reversed import is taken back. */
    public List<Stored> ofLine(UUID lineId) {
        return jdbc.sql("""
                select a.*, array(select array[s.reference, s.amount::text] from line_shares s where s.work_order_id = a.work_order_id and s.amount <> 0) as shares
                from line_assignments a where line_id = ?
                """)
                .param(lineId)
                .query((row, number) -> new Stored(
                        new SharedLine(
                                row.getObject("work_order_id", UUID.class),
                                lineId,
                                row.getString("account"),
                                row.getString("currency"),
                                row.getLong("amount"),
                                Rows.instant(row.getTimestamp("assigned_at"))),
                        new Shares(Shares.Basis.valueOf(row.getString("basis")), amounts(row.getArray("shares"))),
                        row.getLong("version")))
                .list();
    }

    public Optional<Stored> find(UUID lineId, UUID workOrderId) {
        return ofLine(lineId).stream()
                .filter(stored -> stored.line().workOrderId().equals(workOrderId))
                .findAny();
    }

    /** Reads pairs of a reference and an amount. */
    public static Map<String, Long> amounts(Array pairs) throws SQLException {
        var amounts = new TreeMap<String, Long>();
        for (Object element : (Object[]) pairs.getArray()) {
            String[] pair = (String[]) element;
            amounts.put(pair[0], Long.parseLong(pair[1]));
        }
        return amounts;
    }

    /** Replaces the line's shares, and has their references checked. */
    public void save(Stored stored, String actor) {
        SharedLine line = stored.line();
        Map<String, Long> amounts = stored.shares().amounts();
        String[] references = amounts.keySet().toArray(String[]::new);
        jdbc.sql(
                        "delete from line_shares where work_order_id = (select work_order_id from line_assignments where work_order_id = ? and assigned_at is null)")
                .param(line.workOrderId())
                .update();
        jdbc.sql(SAVE)
                .params(
                        line.workOrderId(),
                        line.lineId(),
                        line.account(),
                        line.currency(),
                        line.amount(),
                        stored.shares().basis().name(),
                        stored.version(),
                        StorableText.of(actor))
                .param(Objects.toString(line.assignedAt(), null))
                .update();
        jdbc.sql(CLEAR).params(line.workOrderId(), references).update();
        jdbc.sql(
                        "insert into line_shares select ?, reference, ?, amount from unnest(?::text[], ?::bigint[]) s (reference, amount)"
                                + " on conflict (work_order_id, reference) do update set amount = excluded.amount")
                .params(
                        line.workOrderId(),
                        line.merchantId(),
                        references,
                        amounts.values().toArray(Long[]::new))
                .update();
    }

    public List<Received> receivedSince(OffsetDateTime start) {
        return jdbc.sql("select a.currency, sum(s.amount) from " + REPORTED
                        + "where a.assigned_at >= ? group by 1 order by 1")
                .param(start)
                .query((row, number) ->
                        new Received(row.getString(1), row.getBigDecimal(2).toBigIntegerExact()))
                .list();
    }
}
