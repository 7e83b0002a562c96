package dev.paysaga.console.recording;

import dev.paysaga.console.recording.domain.AmountRange;
import dev.paysaga.console.recording.domain.DateRange;
import dev.paysaga.console.recording.domain.ListedState;
import dev.paysaga.console.recording.domain.OrderFigures;
import dev.paysaga.console.recording.domain.SearchText;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.jdbc.Rows;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private static final Set<String> SETTLING =
            Set.of("OrderPaid", "OrderClosed", "OrderRefunded", "OrderRefundFailed");

    /** As in the index of such orders, which PostgreSQL uses for the same constants only. */
    private static final String UNSETTLED =
            "last_event not in ('OrderPaid', 'OrderClosed', 'OrderRefunded', 'OrderRefundFailed')";

    private static final String ORDERS = """
            select *, case when reference is not null then (array(
                          select m.order_id from orders_seen m
                           where (m.reference, m.merchant_id, m.currency) = (o.reference, o.merchant_id, o.currency) and m.reason = '%s'))[1]
                      end as mark_id
              from orders_seen o left join order_figures using (order_id)""".formatted(SeenOrder.PAID_ANOTHER_WAY);

    /** As in the indexes {@code orders_seen_number_end}, {@code orders_seen_reference_end} and {@code orders_seen_id_end}. */
    private static final String NUMBER_END = "reverse(lower(out_trade_no)) collate \"C\"";

    private static final String REFERENCE_END = "reverse(lower(reference)) collate \"C\"";
    private static final String ID_END = "right(order_id::text, 8) collate \"C\"";
    private static final String IN_ANY_CASE = " = reverse(lower(?))";

    private static final List<String> BY_NAME =
            List.of("payer_account_id = ?", "order_id in (select order_id from refunds_seen where refund_no = ?)");

    private static final int TIME_SHIFT = 16;

    private static final RowMapper<OrderFigures> FIGURES = new SimplePropertyRowMapper<>(OrderFigures.class);

    private static final RowMapper<SeenOrder> ROW = (row, number) -> new SeenOrder(
            row.getObject("order_id", UUID.class),
            row.getString("merchant_id"),
            row.getString("out_trade_no"),
            row.getString("payer_account_id"),
            row.getString("currency"),
            row.getObject("amount", Long.class),
            row.getString("last_event"),
            row.getTimestamp("last_at").toInstant(),
            row.getObject("trace_id", UUID.class),
            row.getObject("paid", Long.class),
            row.getString("reference"),
            row.getString("reason"),
            row.getString("state") == null ? null : FIGURES.mapRow(row, number),
            row.getObject("mark_id", UUID.class));

    private final JdbcOperations jdbc;

    OrderIndex(JdbcOperations jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * What a list is limited to; null and empty for no limit.
     *
     * @param text a reference or order number in any case, a refund number, a payer's account or an order id; if no order has it, the
     *     end of a reference, number or id
     * @param state {@code PAID} includes the marks of payments outside Paysaga
     * @param unsettled only orders that wait for something
     * @param atRisk only orders that are disputed or at risk
     * @param method WALLET or CARD
     * @param quietFor only orders without an event of order-service for this long
     */
    public record Filter(
            String text,
            String merchantId,
            @Nullable ListedState state,
            boolean unsettled,
            boolean atRisk,
            String method,
            @Nullable Duration quietFor,
            DateRange placed,
            @Nullable AmountRange amount) {

        /** Orders with this number or payer. */
        public static Filter of(String text) {
            return new Filter(text, "", null, false, false, "", null, new DateRange(null, null), null);
        }

        /** Unsettled wallet orders without an event for this long. */
        public static Filter stuck(Duration quietFor) {
            return new Filter("", "", null, true, false, "WALLET", quietFor, new DateRange(null, null), null);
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
                                                  last_event, last_at, trace_id, paid, reference, reason)
                    select * from unnest(?::uuid[], ?::text[], ?::text[], ?::text[], ?::text[], ?::bigint[], ?::text[],
                                         ?::timestamptz[], ?::uuid[], ?::bigint[], ?::text[], ?::text[])
                    on conflict (order_id) do update
                    set merchant_id = coalesce(o.merchant_id, excluded.merchant_id),
                        out_trade_no = coalesce(o.out_trade_no, excluded.out_trade_no),
                        payer_account_id = coalesce(o.payer_account_id, excluded.payer_account_id),
                        currency = coalesce(o.currency, excluded.currency),
                        amount = coalesce(o.amount, excluded.amount),
                        trace_id = coalesce(o.trace_id, excluded.trace_id),
                        paid = coalesce(o.paid, excluded.paid),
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
                    Rows.column(rows, String[]::new, SeenOrder::reference),
                    Rows.column(rows, String[]::new, SeenOrder::reason));
        }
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

    public boolean hasMerchant(String merchantId) {
        return !newest(List.of(Match.of("merchant_id = ?", merchantId)), 1).isEmpty();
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
        if (filter.atRisk()) {
            conditions.add("at_risk");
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
        List<Match> matches = List.of(new Match(String.join(" and ", conditions), values));
        if (filter.state() != null) {
            matches = both(matches, inState(filter.state()));
        }
        if (filter.unsettled()) {
            matches = both(matches, List.of(Match.of(UNSETTLED), Match.of("state = ?", ListedState.REFUNDING.name())));
        }
        if (!filter.text().isEmpty()) {
            var text = new SearchText(filter.text());
            List<Match> whole = whole(text, true);
            matches = both(
                    matches,
                    newest(whole, 1).isEmpty()
                            ? ending(text).values().stream()
                                    .map(Match::byItsIndex)
                                    .toList()
                            : whole);
        }
        return newest(matches, limit);
    }

    /** The newest orders with exactly this reference, number, refund number, payer's account, id or trace id. */
    public List<SeenOrder> named(SearchText text, int limit) {
        return newest(whole(text, false), limit);
    }

    /** One query for each match. With "or", PostgreSQL would read all orders from the latest on. */
    private List<SeenOrder> newest(List<Match> matches, int limit) {
        String latest = " order by order_id desc limit " + limit;
        String union = matches.stream()
                .map(match -> "(" + ORDERS + " where " + match.condition() + latest + ")")
                .collect(Collectors.joining(" union ", "select * from (", ") found" + latest));
        return matches.isEmpty()
                ? List.of()
                : query(
                        union,
                        matches.stream()
                                .flatMap(match -> match.values().stream())
                                .toList());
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

    /** The number of a merchant's orders by their latest event. Reads all of them, so use it for small merchants only. */
    public Map<String, Long> count(String merchantId) {
        return jdbc
                .query(
                        "select last_event, count(*) from orders_seen where merchant_id = ? group by last_event",
                        (row, number) -> Map.entry(row.getString(1), row.getLong(2)),
                        merchantId)
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** A condition that one index can answer. A list of them means any of them. */
    private record Match(String condition, List<Object> values) {

        static Match of(String condition, Object... values) {
            return new Match(condition, List.of(values));
        }

        /** PostgreSQL has no statistics for a partial index's expression, and would read all orders from the latest on. */
        Match byItsIndex() {
            return new Match("order_id = any(array(select order_id from orders_seen where " + condition + "))", values);
        }

        Match and(Match other) {
            return new Match(
                    condition + " and " + other.condition,
                    Stream.concat(values.stream(), other.values.stream()).toList());
        }
    }

    private static List<Match> both(List<Match> some, List<Match> others) {
        return some.stream().flatMap(one -> others.stream().map(one::and)).toList();
    }

    /** As {@link SeenOrder#figures} decides it. */
    private static List<Match> inState(ListedState state) {
        var matches = new ArrayList<>(List.of(Match.of("state = ?", state.name())));
        if (ListedState.REASONS.contains(state.name())) {
            matches.add(Match.of("state is null and reason = ?", state.name()));
        } else if (!state.events().isEmpty()) {
            matches.add(Match.of(
                    "state is null and last_event = any(?) and (reason = any(?)) is not true",
                    state.events().toArray(String[]::new),
                    ListedState.REASONS.toArray(String[]::new)));
        }
        if (state == ListedState.PAID) {
            matches.addAll(inState(ListedState.PAID_ANOTHER_WAY));
        }
        return matches;
    }

    private static List<Match> whole(SearchText text, boolean anyCase) {
        var matches = new ArrayList<Match>();
        for (String name : text.names()) {
            Match number = Match.of(NUMBER_END + IN_ANY_CASE, name);
            matches.add(anyCase ? number : number.and(Match.of("out_trade_no = ?", name)));
            matches.add(
                    anyCase
                            ? Match.of(REFERENCE_END + IN_ANY_CASE, name).byItsIndex()
                            : Match.of("reference = ?", name));
            BY_NAME.forEach(condition -> matches.add(Match.of(condition, name)));
        }
        text.id().ifPresent(id -> matches.add(Match.of("order_id = ?", id)));
        text.traceId().ifPresent(id -> matches.add(Match.of("trace_id = ?", id)));
        return matches;
    }

    /** By the indexed expression that each one compares. */
    private static Map<String, Match> ending(SearchText text) {
        var matches = new LinkedHashMap<String, Match>();
        text.ending().ifPresent(end -> {
            for (String reversed : List.of(NUMBER_END, REFERENCE_END)) {
                matches.put(
                        reversed,
                        Match.of(
                                reversed + " between reverse(lower(?)) and reverse(lower(?))",
                                end,
                                Character.toString(Character.MAX_CODE_POINT) + end));
            }
            matches.put(ID_END, Match.of(ID_END + " = lower(?)", end));
        });
        return matches;
    }

    /** Orders whose number or reference ends with this text, or whose id has it as its last 8 digits. Case is ignored. */
    public List<SeenOrder> endingWith(SearchText text, int limit) {
        return ending(text).entrySet().stream()
                .flatMap(match -> query(
                        ORDERS + " where " + match.getValue().condition() + " order by " + match.getKey() + " limit "
                                + limit,
                        match.getValue().values())
                        .stream())
                .toList();
    }

    /** @param before the orders before it may be missing; null if nothing was read yet */
    public record Backfill(@Nullable UUID before, boolean complete) {

        /** Whether all orders from this time on are listed; null stands for the beginning. */
        public boolean covers(@Nullable Instant from) {
            return complete || (before != null && from != null && from.toEpochMilli() > EventIds.time(before));
        }
    }

    public Backfill backfill() {
        return jdbc.query(
                        "select figures_before as before, figures_complete as complete from order_backfill",
                        new SimplePropertyRowMapper<>(Backfill.class))
                .getFirst();
    }

    /**
     * Adds orders as order-service lists them, and has those read whose figures their events do not tell.
     *
     * @param orders those before {@code from}, newest first; none at the end
     */
    public void fill(Backfill from, List<SeenOrder> orders) {
        add(orders);
        List<SeenOrder> changed = orders.stream()
                .filter(order -> !order.figures().equals(order.with(null).figures()))
                .toList();
        jdbc.update(
                "insert into order_figures (order_id) select unnest(?::uuid[]) order by 1 on conflict do nothing",
                Rows.column(changed, UUID[]::new, SeenOrder::orderId));
        jdbc.update(
                "update order_backfill set figures_before = coalesce(?, figures_before), figures_complete = ? where figures_before is not distinct from ?::uuid",
                orders.isEmpty() ? null : orders.getLast().orderId(),
                orders.isEmpty(),
                from.before());
    }

    /** Events have another clock than order-service's rows, so the latest event of an order that is known already stays. */
    private void add(List<SeenOrder> orders) {
        merge(orders, "false", order -> SETTLING.contains(order.lastEvent()) ? order.lastAt() : order.placedAt());
    }

    /** An order to read from order-service. The trigger {@code mark_changed_orders} makes it due with each change. */
    public record Due(UUID orderId, OffsetDateTime dueAt) {}

    public List<Due> due(int limit) {
        return jdbc.query(
                "select order_id, due_at from order_figures where due_at <= now() order by due_at limit ?",
                (row, number) -> new Due(row.getObject(1, UUID.class), row.getObject(2, OffsetDateTime.class)),
                limit);
    }

    /**
     * Stores the figures of the orders that have not changed since they were due. Not every change has an event, so an order is read
     * again at growing intervals: for a minute, and as long as it has a pending or owed refund.
     *
     * @param orders as order-service has reported them
     */
    public void store(List<Due> due, List<SeenOrder> orders) {
        add(orders);
        Map<UUID, OrderFigures> reported =
                orders.stream().collect(Collectors.toMap(SeenOrder::orderId, SeenOrder::figures));
        for (Due order : due) {
            OrderFigures figures = reported.getOrDefault(order.orderId(), OrderFigures.UNKNOWN);
            jdbc.update(
                    """
                    update order_figures
                       set (state, at_risk, disputed, captured, returned, manual_refunds, pending, charged_back, owed) = (?, ?, ?, ?, ?, ?, ?, ?, ?),
                           due_at = case when ? or changed_at > now() - interval '1 minute'
                                    then now() + greatest(now() - greatest(changed_at, now() - interval '10 minutes'), interval '5 seconds') end
                     where order_id = ? and due_at = ?
                    """,
                    figures.state().name(),
                    figures.atRisk(),
                    figures.disputed(),
                    figures.captured(),
                    figures.returned(),
                    figures.manualRefunds(),
                    figures.pending(),
                    figures.chargedBack(),
                    figures.owed(),
                    figures.pending() > 0 || figures.owed() > 0,
                    order.orderId(),
                    order.dueAt());
        }
    }

    /** The smallest id of a moment. */
    private static UUID first(Instant time) {
        return new UUID(time.toEpochMilli() << TIME_SHIFT, 0);
    }
}
