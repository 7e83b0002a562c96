package dev.paysaga.saga.workorder;

import static dev.paysaga.saga.jdbc.Rows.column;
import static dev.paysaga.saga.jdbc.Rows.instant;

import dev.paysaga.saga.jdbc.BatchStatement;
import dev.paysaga.saga.workorder.WorkOrder.Resolution;
import dev.paysaga.saga.workorder.WorkOrder.Status;
import dev.paysaga.wire.Operations.Subject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * The table {@code work_orders} of this service. All changes belong to the caller's transaction. {@link WorkOrderAnnouncer} also
 * announces them.
 */
public final class WorkOrders {

    private static final BatchStatement<WorkOrder> OPEN = new BatchStatement<WorkOrder>("""
            insert into work_orders ({columns}, status)
            select w.*, 'OPEN' from unnest({arrays}) w
            on conflict do nothing
            returning id
            """)
            .uuid("id", WorkOrder::id)
            .text("kind", WorkOrder::kind)
            .uuid("aggregate_id", WorkOrder::aggregateId)
            .text("merchant_id", WorkOrder::merchantId)
            .text("refund_no", WorkOrder::refundNo)
            .text("currency", WorkOrder::currency)
            .bigint("amount", WorkOrder::amount)
            .text("detail", WorkOrder::detail);

    private static final BatchStatement<Entry<UUID, Subject>> DESCRIBE = new BatchStatement<Entry<UUID, Subject>>("""
            insert into work_order_subjects ({columns}) select * from unnest({arrays})
            on conflict (work_order_id) do update
            set order_id = excluded.order_id, out_trade_no = excluded.out_trade_no, currency = excluded.currency,
                amount = excluded.amount, cause = excluded.cause, reference = excluded.reference
            """)
            .uuid("work_order_id", Entry::getKey)
            .uuid("order_id", row -> row.getValue().orderId())
            .text("out_trade_no", row -> row.getValue().outTradeNo())
            .text("currency", row -> row.getValue().currency())
            .bigint("amount", row -> row.getValue().amount())
            .text("cause", row -> row.getValue().cause())
            .text("reference", row -> row.getValue().reference());

    private static final String REOPEN = """
            update work_orders w
            set status = 'OPEN', detail = a.detail, opened_at = now(), resolved_at = null, action = null, actor = null,
                note = null, version = version + 1
            from unnest(?::uuid[], ?::text[]) a(id, detail)
            where w.id = a.id and w.status = 'RESOLVED'
            returning w.*
            """;

    private final JdbcOperations jdbc;

    /** @param jdbc of the service's own database */
    public WorkOrders(JdbcOperations jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * Opens a work order, unless one with this id is there already, open or resolved.
     *
     * @return whether it was opened now
     */
    public boolean open(WorkOrder order) {
        return !openAll(List.of(order)).isEmpty();
    }

    /**
     * Opens these work orders with one statement, except those whose ids are there already, open or resolved.
     *
     * @return those that were opened now
     */
    public List<WorkOrder> openAll(List<WorkOrder> orders) {
        if (orders.isEmpty()) {
            return List.of();
        }
        Set<UUID> opened = new HashSet<>(
                jdbc.query(OPEN.sql(), (row, n) -> row.getObject(1, UUID.class), OPEN.parameters(orders)));
        return orders.stream().filter(order -> opened.remove(order.id())).toList();
    }

    /**
     * Reopens those of these work orders that were resolved, with one statement, since their cause has come back.
     *
     * @return those that were opened now
     */
    public List<WorkOrder> reopenAll(List<WorkOrder> orders) {
        return jdbc.query(
                REOPEN,
                WorkOrders::read,
                column(orders, UUID[]::new, WorkOrder::id),
                column(orders, String[]::new, WorkOrder::detail));
    }

    /**
     * Resolves a work order; the first decision counts.
     *
     * @return whether it was resolved now; false if there is none with this id, or it was resolved before
     */
    public boolean resolve(UUID id, Resolution resolution) {
        return jdbc.update("""
                        update work_orders
                        set status = 'RESOLVED', resolved_at = now(), action = ?, actor = ?, note = ?, version = version + 1
                        where id = ? and status = 'OPEN'
                        """, resolution.action(), resolution.actor(), resolution.note(), id) == 1;
    }

    /** Replaces the detail of a work order. Does nothing if there is none with this id, or if it is resolved. */
    public void amend(UUID id, String detail) {
        jdbc.update(
                "update work_orders set detail = ?, version = version + 1 where id = ? and status = 'OPEN'",
                detail,
                id);
    }

    /** Records which refund the decision about an open work order has chosen. */
    public void narrow(UUID id, String refundNo) {
        jdbc.update("update work_orders set refund_no = ? where id = ? and status = 'OPEN'", refundNo, id);
    }

    /** Stores or replaces the subjects of work orders, by their ids. */
    public void describe(Map<UUID, Subject> subjects) {
        if (!subjects.isEmpty()) {
            jdbc.update(DESCRIBE.sql(), DESCRIBE.parameters(List.copyOf(subjects.entrySet())));
        }
    }

    /** The subjects of those of these work orders that have one. */
    public Map<UUID, Subject> subjects(Collection<UUID> ids) {
        var found = new HashMap<UUID, Subject>();
        jdbc.query(
                "select * from work_order_subjects where work_order_id = any(?)",
                row -> {
                    found.put(
                            row.getObject("work_order_id", UUID.class),
                            new Subject(
                                    row.getObject("order_id", UUID.class),
                                    row.getString("out_trade_no"),
                                    row.getString("currency"),
                                    row.getObject("amount", Long.class),
                                    row.getString("cause"),
                                    row.getString("reference")));
                },
                (Object) ids.toArray(UUID[]::new));
        return found;
    }

    /** The work order with this id. */
    public Optional<WorkOrder> find(UUID id) {
        return jdbc.query("select * from work_orders where id = ?", WorkOrders::read, id).stream()
                .findFirst();
    }

    /** Reads a work order and locks it until the transaction ends, so that no one else can resolve it. */
    public Optional<WorkOrder> lock(UUID id) {
        return jdbc.query("select * from work_orders where id = ? for update", WorkOrders::read, id).stream()
                .findFirst();
    }

    /** The work orders about one aggregate, oldest first. */
    public List<WorkOrder> of(UUID aggregateId) {
        return jdbc.query(
                "select * from work_orders where aggregate_id = ? order by opened_at, id",
                WorkOrders::read,
                aggregateId);
    }

    /**
     * Work orders, oldest first.
     *
     * @param status only these; null for all
     * @param kind only these; null for all
     * @param after the last one of the page before; null for the first page
     * @param limit how many at most
     */
    public List<WorkOrder> list(@Nullable Status status, @Nullable String kind, @Nullable UUID after, int limit) {
        return list(status, kind, null, null, after, limit);
    }

    /**
     * Work orders, oldest first.
     *
     * @param status only these; null for all
     * @param kind only these; null for all
     * @param aggregateId only those about this aggregate, such as an order; null for all
     * @param merchantId only those of this merchant; null for all
     * @param after the last one of the page before; null for the first page
     * @param limit how many at most
     */
    public List<WorkOrder> list(
            @Nullable Status status,
            @Nullable String kind,
            @Nullable UUID aggregateId,
            @Nullable String merchantId,
            @Nullable UUID after,
            int limit) {
        return list(status, kind, aggregateId, merchantId, null, after, limit);
    }

    /**
     * As {@link #list(Status, String, UUID, String, UUID, int)}. Lists cut a detail after 10,000 characters.
     *
     * @param outTradeNo only those whose subject has this order number; null for all
     */
    public List<WorkOrder> list(
            @Nullable Status status,
            @Nullable String kind,
            @Nullable UUID aggregateId,
            @Nullable String merchantId,
            @Nullable String outTradeNo,
            @Nullable UUID after,
            int limit) {
        return jdbc.query(
                """
                select id, kind, aggregate_id, left(merchant_id, 200) as merchant_id, refund_no, currency, amount,
                       left(detail, 10000) as detail, status, opened_at, resolved_at, action, actor, note, version
                from work_orders w
                where (?::text is null or status = ?) and (?::text is null or kind = ?)
                  and (?::uuid is null or aggregate_id = ?) and (?::text is null or merchant_id = ?)
                  and (?::text is null or id = any(array(select work_order_id from work_order_subjects where out_trade_no = ?)))
                  and (?::uuid is null or (opened_at, id) > (select a.opened_at, a.id from work_orders a where a.id = ?))
                order by opened_at, id
                limit ?
                """,
                WorkOrders::read,
                status == null ? null : status.name(),
                status == null ? null : status.name(),
                kind,
                kind,
                aggregateId,
                aggregateId,
                merchantId,
                merchantId,
                outTradeNo,
                outTradeNo,
                after,
                after,
                limit);
    }

    /** How many are open. */
    public long open() {
        Long count = jdbc.queryForObject("select count(*) from work_orders where status = 'OPEN'", Long.class);
        return Objects.requireNonNull(count);
    }

    private static WorkOrder read(ResultSet row, int n) throws SQLException {
        Status status = Status.valueOf(row.getString("status"));
        Resolution resolution = status == Status.OPEN
                ? null
                : new Resolution(
                        Objects.requireNonNullElse(row.getString("action"), ""),
                        Objects.requireNonNullElse(row.getString("actor"), ""),
                        row.getString("note"),
                        instant(row.getTimestamp("resolved_at")));
        return new WorkOrder(
                row.getObject("id", UUID.class),
                row.getString("kind"),
                row.getObject("aggregate_id", UUID.class),
                row.getString("merchant_id"),
                row.getString("refund_no"),
                row.getString("currency"),
                row.getObject("amount", Long.class),
                row.getString("detail"),
                status,
                instant(row.getTimestamp("opened_at")),
                resolution,
                row.getInt("version"));
    }
}
