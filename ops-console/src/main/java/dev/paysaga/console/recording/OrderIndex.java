package dev.paysaga.console.recording;

import dev.paysaga.console.recording.domain.AmountRange;
import dev.paysaga.console.recording.domain.DateRange;
import dev.paysaga.console.recording.domain.ListedState;
import dev.paysaga.console.recording.domain.SearchText;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.jdbc.Rows;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGStatement;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.stereotype.Component;

/** Finds orders by merchant, number, payer, state, date and amount, without asking order-service. */
@Component
public final class OrderIndex {

    /** Events of order-service after which it waits for nothing. */
    static final Set<String> SETTLING = Set.of("OrderPaid", "OrderClosed", "OrderRefunded", "OrderRefundFailed");

    /** As in the index of such orders, which PostgreSQL uses for the same constants only. */
    private static final String UNSETTLED =
            "last_event not in ('OrderPaid', 'OrderClosed', 'OrderRefunded', 'OrderRefundFailed')";

    /** As in the index {@code orders_seen_marks}. */
    private static final String IS_MARK = "(reason = '" + SeenOrder.PAID_ANOTHER_WAY + "')";

    private static final String ORDERS = "select * from orders_seen left join order_risks using (order_id)";

    /** The first comparison uses the index {@code orders_seen_number_end}. */
    private static final String BY_NUMBER =
            "reverse(lower(out_trade_no)) collate \"C\" = reverse(lower(?)) and out_trade_no = ?";

    private static final List<String> BY_NAME = List.of(
            "payer_account_id = ?",
            "reference = ?",
            "order_id in (select order_id from refunds_seen where refund_no = ?)");

    private static final int TIME_SHIFT = 16;

    private static final RowMapper<SeenOrder> ROW = new SimplePropertyRowMapper<>(SeenOrder.class);

    private final JdbcOperations jdbc;

    OrderIndex(JdbcOperations jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * What a list is limited to; null and empty for no limit.
     *
     * @param text reference, order number, refund number, payer's account, or order id; exact
     * @param lastEvents types, one of which the latest event has
     * @param marks true to add the marks of payments outside Paysaga to those, false to leave them out
     * @param unsettled only orders that wait for something
     * @param atRisk true for only the orders that are disputed or at risk, false for none of them
     * @param method WALLET or CARD
     * @param quietFor only orders without an event of order-service for this long
     */
    public record Filter(
            String text,
            String merchantId,
            List<String> lastEvents,
            @Nullable Boolean marks,
            boolean unsettled,
            @Nullable Boolean atRisk,
            String method,
            @Nullable Duration quietFor,
            DateRange placed,
            @Nullable AmountRange amount) {

        /** Orders with this number or payer. */
        public static Filter of(String text) {
            return new Filter(text, "", List.of(), null, false, null, "", null, new DateRange(null, null), null);
        }

        /** Unsettled wallet orders without an event for this long. */
        public static Filter stuck(Duration quietFor) {
            return new Filter("", "", List.of(), null, true, null, "WALLET", quietFor, new DateRange(null, null), null);
        }
    }

    /** Adds what events tell about orders, with one statement. Events may come twice and in any order. */
    public void merge(Collection<SeenOrder> events) {
        merge(events, "excluded.last_at >= o.last_at", SeenOrder::lastAt);
    }

    /** @param isNewer the condition under which a row replaces the stored state */
    private void merge(Collection<SeenOrder> events, String isNewer, Function<SeenOrder, Instant> time) {
        var byOrder = new TreeMap<UUID, SeenOrder>(); // sorted, so that concurrent batches cannot deadlock
        events.forEach(event -> byOrder.merge(event.orderId(), event, SeenOrder::and));
        Collection<SeenOrder> rows = byOrder.values();
        if (!rows.isEmpty()) {
            jdbc.update(
                    """
                    insert into orders_seen as o (order_id, merchant_id, out_trade_no, payer_account_id, currency, amount,
                                                  last_event, last_at, trace_id, paid, refunded, reference, reason)
                    select * from unnest(?::uuid[], ?::text[], ?::text[], ?::text[], ?::text[], ?::bigint[], ?::text[],
                                         ?::timestamptz[], ?::uuid[], ?::bigint[], ?::bigint[], ?::text[], ?::text[])
                    on conflict (order_id) do update
                    set merchant_id = coalesce(o.merchant_id, excluded.merchant_id),
                        out_trade_no = coalesce(o.out_trade_no, excluded.out_trade_no),
                        payer_account_id = coalesce(o.payer_account_id, excluded.payer_account_id),
                        currency = coalesce(o.currency, excluded.currency),
                        amount = coalesce(o.amount, excluded.amount),
                        trace_id = coalesce(o.trace_id, excluded.trace_id),
                        paid = coalesce(o.paid, excluded.paid),
                        refunded = case when %1$s then excluded.refunded else o.refunded end,
                        last_event = case when %1$s then excluded.last_event else o.last_event end,
                        last_at = case when %1$s then excluded.last_at else o.last_at end,
                        reference = coalesce(o.reference, excluded.reference),
                        reason = case when excluded.reason = '%2$s' then excluded.reason else coalesce(o.reason, excluded.reason) end
                    """.formatted(isNewer, SeenOrder.MARK_REMOVED),
                    Rows.column(rows, UUID[]::new, SeenOrder::orderId),
                    Rows.column(rows, String[]::new, SeenOrder::merchantId),
                    Rows.column(rows, String[]::new, SeenOrder::outTradeNo),
                    Rows.column(rows, String[]::new, SeenOrder::payerAccountId),
                    Rows.column(rows, String[]::new, SeenOrder::currency),
                    Rows.column(rows, Long[]::new, SeenOrder::amount),
                    Rows.column(rows, String[]::new, SeenOrder::lastEvent),
                    Rows.column(rows, String[]::new, row -> time.apply(row).toString()),
                    Rows.column(rows, UUID[]::new, SeenOrder::traceId),
                    Rows.column(rows, Long[]::new, SeenOrder::paid),
                    Rows.column(rows, Long[]::new, SeenOrder::refunded),
                    Rows.column(rows, String[]::new, SeenOrder::reference),
                    Rows.column(rows, String[]::new, SeenOrder::reason));
        }
    }

    /**
     * Records a change of a dispute or fraud review, unless a later one is recorded. Call it after {@link #merge}.
     *
     * @param disputed null for a review
     */
    public void addRisk(UUID orderId, boolean atRisk, @Nullable Boolean disputed, Instant at) {
        jdbc.update("""
                insert into order_risks as r select order_id, ?, ?::boolean, ?::timestamptz from orders_seen where order_id = ?
                on conflict (order_id) do update
                set at_risk = excluded.at_risk, disputed = coalesce(excluded.disputed, r.disputed), risk_at = excluded.risk_at
                where r.risk_at <= excluded.risk_at
                """, atRisk, disputed, at.toString(), orderId);
    }

    /** Call it before {@link #merge}. It ignores a queued order, whose timeout the payer can cause. */
    public void addTimeout(UUID orderId, Instant at) {
        jdbc.update("""
                insert into last_timeout as t (at) select ?::timestamptz from orders_seen where order_id = ? and last_event = 'OrderPlaced'
                on conflict (id) do update set at = greatest(t.at, excluded.at)
                """, at.toString(), orderId);
    }

    /** When an order was last canceled because a service or the provider did not respond; null if none was. */
    public @Nullable Instant lastTimeout() {
        return Rows.instant(jdbc.queryForObject("select max(at) from last_timeout", Timestamp.class));
    }

    /** Makes orders findable by their refund numbers. Call it after {@link #merge}. */
    public void addRefunds(Collection<RefundRequested> refunds) {
        if (!refunds.isEmpty()) {
            jdbc.update(
                    """
                    insert into refunds_seen (order_id, refund_no)
                    select order_id, refund_no
                      from unnest(?::uuid[], ?::text[]) as r (order_id, refund_no) join orders_seen using (order_id)
                     order by order_id, refund_no
                    on conflict do nothing
                    """,
                    Rows.column(refunds, UUID[]::new, RefundRequested::getOrderId),
                    Rows.column(refunds, String[]::new, RefundRequested::getRefundNo));
        }
    }

    public Optional<SeenOrder> find(UUID orderId) {
        return jdbc.query(ORDERS + " where order_id = ?", ROW, orderId).stream().findFirst();
    }

    /** The references of those of these orders that have one. */
    public Map<UUID, String> references(List<UUID> ids) {
        var references = new HashMap<UUID, String>();
        for (SeenOrder order :
                jdbc.query(ORDERS + " where order_id = any(?)", ROW, (Object) ids.toArray(UUID[]::new))) {
            if (order.reference() != null) {
                references.put(order.orderId(), order.reference());
            }
        }
        return references;
    }

    /**
     * Orders, latest first.
     *
     * @param after the last one of the page before; null for the first page
     */
    public List<SeenOrder> list(Filter filter, @Nullable UUID after, int limit) {
        var conditions = new ArrayList<String>(List.of("true"));
        var values = new ArrayList<Object>();
        if (!filter.merchantId().isEmpty()) {
            conditions.add("merchant_id = ?");
            values.add(filter.merchantId());
        }
        if (!filter.lastEvents().isEmpty()) {
            String marks = filter.marks() == null
                    ? ""
                    : filter.marks() ? " or " + IS_MARK : " and " + IS_MARK + " is not true";
            conditions.add(
                    "(last_event in (?" + ", ?".repeat(filter.lastEvents().size() - 1) + ")" + marks + ")");
            values.addAll(filter.lastEvents());
        }
        if (filter.unsettled()) {
            conditions.add(UNSETTLED);
        }
        if (filter.atRisk() != null) {
            conditions.add(filter.atRisk() ? "at_risk" : "at_risk is not true");
        }
        if (!filter.method().isEmpty()) {
            conditions.add(
                    filter.method().equals("CARD") ? "payer_account_id = ''" : "payer_account_id is distinct from ''");
        }
        if (filter.quietFor() != null) {
            conditions.add("last_at < now() - make_interval(secs => ?)");
            values.add((double) filter.quietFor().toSeconds());
        }
        if (filter.placed().from() != null) {
            conditions.add("order_id >= ?");
            values.add(first(filter.placed().from()));
        }
        if (filter.placed().to() != null) {
            conditions.add("order_id < ?");
            values.add(first(filter.placed().to()));
        }
        AmountRange amount = filter.amount();
        if (amount != null) {
            conditions.add("currency = ? and amount between ? and ?");
            values.add(amount.currency());
            values.add(Objects.requireNonNullElse(amount.min(), 0L));
            values.add(Objects.requireNonNullElse(amount.max(), Long.MAX_VALUE));
        }
        if (after != null) {
            conditions.add("order_id < ?");
            values.add(after);
        }
        String page = ORDERS + " where " + String.join(" and ", conditions);
        String latest = " order by order_id desc limit " + limit;
        if (filter.text().isEmpty()) {
            return query(page + latest, values);
        }
        // One query for each index. With "or", PostgreSQL would read all orders from the latest on.
        var queries = new ArrayList<String>();
        var parameters = new ArrayList<Object>();
        matches(new SearchText(filter.text())).forEach(match -> {
            queries.add("(" + page + " and " + match.condition() + latest + ")");
            parameters.addAll(values);
            parameters.addAll(match.values());
        });
        return queries.isEmpty() ? List.of() : query(String.join(" union ", queries) + latest, parameters);
    }

    /** Plans the query for these values. A cached generic plan would read all orders to find those of a rare state or amount. */
    private List<SeenOrder> query(String sql, List<Object> values) {
        return jdbc.query(
                sql,
                statement -> {
                    statement.unwrap(PGStatement.class).setPrepareThreshold(0);
                    new ArgumentPreparedStatementSetter(values.toArray()).setValues(statement);
                },
                ROW);
    }

    /** The currencies that have orders, sorted. Reads one index entry per currency. */
    public List<String> currencies() {
        return jdbc.query("""
                with recursive found (currency) as (
                    select min(currency) from orders_seen
                    union all
                    select (select min(o.currency) from orders_seen o where o.currency > found.currency)
                      from found where currency is not null)
                select currency from found where currency is not null
                """, (row, number) -> row.getString(1));
    }

    /** The number of a merchant's orders in each state. Reads all of them, so use it for small merchants only. */
    public Map<ListedState, Long> count(String merchantId) {
        var counts = new EnumMap<ListedState, Long>(ListedState.class);
        jdbc.query(
                        "select last_event, count(*) from orders_seen where merchant_id = ? group by last_event",
                        (row, number) -> Map.entry(row.getString(1), row.getLong(2)),
                        merchantId)
                .forEach(count -> ListedState.after(count.getKey())
                        .ifPresent(state -> counts.merge(state, count.getValue(), Long::sum)));
        return counts;
    }

    private record Match(String condition, List<Object> values) {}

    private static List<Match> matches(SearchText text) {
        var matches = new ArrayList<Match>();
        for (String name : text.names()) {
            matches.add(new Match(BY_NUMBER, List.of(name, name)));
            BY_NAME.forEach(condition -> matches.add(new Match(condition, List.of(name))));
        }
        text.id().ifPresent(id -> matches.add(new Match("order_id = ?", List.of(id))));
        return matches;
    }

    /** Orders whose number ends with this text, or whose id has it as its last 8 digits. Case is ignored. */
    public List<SeenOrder> endingWith(String end, int limit) {
        return jdbc.query(
                """
                (%1$s where reverse(lower(out_trade_no)) collate "C" between reverse(lower(?)) and reverse(lower(?))
                  order by reverse(lower(out_trade_no)) collate "C" limit ?)
                union
                (%1$s where right(order_id::text, 8) collate "C" = lower(?) limit ?)
                order by order_id desc
                """.formatted(ORDERS), ROW, end, Character.toString(Character.MAX_CODE_POINT) + end, limit, end, limit);
    }

    /** @param before the orders before it may be missing; null if nothing was read yet */
    public record Backfill(@Nullable UUID before, boolean complete) {

        /** Whether all orders from this time on are listed; null stands for the beginning. */
        public boolean covers(@Nullable Instant from) {
            return complete || (before != null && from != null && from.toEpochMilli() > EventIds.time(before));
        }
    }

    public Backfill backfill() {
        return jdbc.query("select * from order_backfill", new SimplePropertyRowMapper<>(Backfill.class))
                .getFirst();
    }

    /**
     * Adds orders as order-service lists them. Events have another clock, so the state of an order that is known already stays.
     *
     * @param orders those before {@code from}, newest first; none at the end
     */
    public void fill(Backfill from, List<SeenOrder> orders) {
        merge(orders, "false", order -> order.isSettled() ? order.lastAt() : order.placedAt());
        orders.stream()
                .filter(order -> order.risk() != null)
                .forEach(order -> addRisk(order.orderId(), true, order.disputed(), order.placedAt()));
        jdbc.update(
                "update order_backfill set before = coalesce(?, before), complete = ? where before is not distinct from ?::uuid",
                orders.isEmpty() ? null : orders.getLast().orderId(),
                orders.isEmpty(),
                from.before());
    }

    /** The smallest id of a moment. */
    private static UUID first(Instant time) {
        return new UUID(time.toEpochMilli() << TIME_SHIFT, 0);
    }
}
