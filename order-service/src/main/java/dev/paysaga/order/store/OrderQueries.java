package dev.paysaga.order.store;

import dev.paysaga.order.domain.Cancellation;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.domain.RefundStatus;
import dev.paysaga.order.domain.Siblings;
import dev.paysaga.saga.Coded;
import dev.paysaga.saga.jdbc.Rows;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.state.Cause;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Reads orders for answers and metrics, without locks. */
@Component
public final class OrderQueries {

    /** Only these two states can have open refunds, so no other order takes a lookup. */
    private static final String OPEN_REFUNDS = """
            case when state in (%d, %d)
                 then (select sum(r.amount) from refunds r where r.order_id = orders.order_id and r.state in (%d, %d))
            end as open_refunds""".formatted(
                    OrderStatus.REFUNDING.code(),
                    OrderStatus.CONFIRMED.code(),
                    RefundStatus.REQUESTED.code(),
                    RefundStatus.SUSPENDED.code());

    /** As JSON. Only an order that was refused as paid, or that has a dispute or review, takes a lookup. */
    private static final String SIBLINGS =
            """
            , case when reason = '%s' then (
                       select jsonb_build_object('instructions', coalesce(p.instructions, p.canceled_instructions), 'canceled', p.reason is not null,
                                                 'anotherWay', p.another_way, 'markRemoved', (p.reason = '%s') is true, 'paidAgain', 0)
                       from orders p where p.order_id = orders.waits_for)
                   when risk is not null and reference is not null and reason is null then (
                       select jsonb_build_object('canceled', false, 'anotherWay', false, 'markRemoved', false, 'paidAgain', coalesce(max(coalesce(p.captured_amount, p.amount)), 0))
                       from orders p
                       where p.order_id = any(array(select order_id from order_references r where r.reference = orders.reference
                                                       and r.merchant_id = orders.merchant_id and r.order_id > orders.order_id))
                         and p.currency = orders.currency and (p.payment_captured or p.reason = '%s'))
              end as siblings""".formatted(Cancellation.ALREADY_PAID, Cancellation.MARK_REMOVED, Cancellation.PAID_ANOTHER_WAY);

    /** What {@link #order} reads. */
    static final String COLUMNS =
            "order_id, " + OrderRow.TERMS + ", " + OrderRow.CARD + ", " + OPEN_REFUNDS + SIBLINGS + """
            , state, reason, short_sku, payment_captured, refunded_amount, created_at, updated_at, version,
            case when action_url is not null and not replaced then deadline_at end as action_expires_at
            """;

    private static final String SELECT = "select " + COLUMNS + " from orders ";

    private static final String REFUNDS = """
            select r.order_id, r.refund_no, r.state, o.currency, r.amount, r.reason, r.failure, r.restock,
                   r.created_at, r.updated_at, r.version, r.reversed, r.provider_reason, r.reported, r.most_returned,
                   r.replaces, r.by_operator, r.restocked, o.balance_facts -> 'refunds' -> r.refund_no as purpose
              from refunds r
              join orders o using (order_id)
             where r.order_id = ? and o.merchant_id = ?""";

    private static final String WITH_REFERENCE = """
             and order_id = any(array(select order_id from order_references where reference = :reference and merchant_id = :merchant))
            """;

    private final JdbcClient jdbc;

    OrderQueries(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * How many orders are in a state.
     *
     * @param stuck those of them that were overdue, so that a person has to decide
     */
    public record Count(long all, long stuck) {}

    /** Empty if the merchant has no such order. */
    public Optional<StoredOrder> find(UUID orderId, String merchantId) {
        return jdbc.sql(SELECT + " where order_id = ? and merchant_id = ?")
                .params(orderId, merchantId)
                .query(OrderQueries::order)
                .optional();
    }

    /** The order of any merchant. The caller has to check that it may be shown. */
    public Optional<StoredOrder> find(UUID orderId) {
        return jdbc.sql(SELECT + " where order_id = ?")
                .param(orderId)
                .query(OrderQueries::order)
                .optional();
    }

    public Optional<StoredOrder> find(String outTradeNo, String merchantId) {
        return jdbc.sql(SELECT + " where merchant_id = ? and out_trade_no = ?")
                .params(merchantId, outTradeNo)
                .query(OrderQueries::order)
                .optional();
    }

    /**
     * The orders of any merchant with one of these numbers, references or ids, newest first. It looks a number up once per merchant, because a
     * second index of numbers would cost each new order a page write.
     */
    public List<StoredOrder> search(String[] numbers, UUID[] ids, int limit) {
        return jdbc.sql(SELECT + """
                         where order_id = any(?::uuid[] || array(
                             with recursive merchants (id) as (
                                 select min(merchant_id) from orders
                                 union all
                                 select (select min(merchant_id) from orders where merchant_id > id)
                                   from merchants where id is not null)
                             select (select order_id from orders where merchant_id = id and out_trade_no = number)
                               from merchants, unnest(?::text[]) number where ?)
                             || array(select order_id from order_references where reference = any(?::text[])
                                      order by order_id desc limit ?))
                         order by order_id desc limit ?
                        """)
                .params(ids, numbers, numbers.length > 0, numbers, limit, limit)
                .query(OrderQueries::order)
                .list();
    }

    /**
     * A merchant's orders, newest first. Order ids grow with time, so a new order does not change the following pages.
     *
     * @param status only orders in this state; null for all
     * @param reference only orders with this reference; null for all
     * @param after the last order of the page before; null for the first page
     */
    public List<StoredOrder> list(
            String merchantId,
            @Nullable OrderStatus status,
            @Nullable String reference,
            @Nullable UUID after,
            int limit) {
        return jdbc.sql(SELECT + """
                         where merchant_id = :merchant
                        """ + (status == null ? "" : " and state = :state ")
                        + (reference == null ? "" : WITH_REFERENCE)
                        + (after == null ? "" : " and order_id < :after ") + """
                         order by order_id desc
                         limit :limit
                        """)
                .param("merchant", merchantId)
                .param("state", status == null ? 0 : status.code())
                .param("reference", reference)
                .param("after", after)
                .param("limit", limit)
                .query(OrderQueries::order)
                .list();
    }

    /** The orders of all merchants before this one, newest first. */
    public List<StoredOrder> before(UUID orderId, int limit) {
        return jdbc.sql(SELECT + " where order_id < ? order by order_id desc limit ?")
                .params(orderId, limit)
                .query(OrderQueries::order)
                .list();
    }

    /** The changes of an order and its refunds, oldest first. */
    public List<HistoryEntry> history(UUID orderId) {
        return jdbc.sql("""
                        select at, null as refund_no, from_state, to_state, version, event_id, event_type, causation_id,
                               actor_kind, actor
                          from order_events where order_id = :order
                        union all
                        select at, refund_no, from_state, to_state, version, event_id, event_type, causation_id,
                               actor_kind, actor
                          from refund_events where order_id = :order
                         order by at, refund_no nulls first, version
                        """).param("order", orderId).query(OrderQueries::entry).list();
    }

    /** Empty if the merchant has no such refund. */
    public Optional<StoredRefund> refund(UUID orderId, String refundNo, String merchantId) {
        return jdbc.sql(REFUNDS + " and r.refund_no = ?")
                .params(orderId, merchantId, refundNo)
                .query(OrderQueries::refund)
                .optional();
    }

    /** The refunds of a merchant's order, oldest first. */
    public List<StoredRefund> refunds(UUID orderId, String merchantId) {
        return jdbc.sql(REFUNDS + " order by r.created_at, r.refund_no")
                .params(orderId, merchantId)
                .query(OrderQueries::refund)
                .list();
    }

    /** Those of these orders that are confirmed or canceled by now, or wait for the payer, a processing payment or the merchant. */
    public Set<UUID> decidedOrActionable(Collection<UUID> orderIds) {
        return Set.copyOf(jdbc.sql("""
                        select order_id from orders
                        where order_id = any(?) and (state <> all(?) or state = any(?) or (action_url is not null and not replaced))
                        """)
                .params(
                        orderIds.toArray(UUID[]::new),
                        OrderStates.codes(OrderStatus.undecided()),
                        OrderStates.codes(List.of(OrderStatus.PROCESSING, OrderStatus.AUTHORIZED)))
                .query(UUID.class)
                .list());
    }

    /** The present version of each of these orders. */
    public Map<UUID, Integer> versions(Collection<UUID> orderIds) {
        var versions = new HashMap<UUID, Integer>();
        jdbc.sql("select order_id, version from orders where order_id = any(?)")
                .param(orderIds.toArray(UUID[]::new))
                .query(row -> {
                    versions.put(row.getObject(1, UUID.class), row.getInt(2));
                });
        return versions;
    }

    /** The number of orders in each state that orders have to leave; without the states that no order is in. */
    public Map<OrderStatus, Count> countWaiting() {
        var counts = new EnumMap<OrderStatus, Count>(OrderStatus.class);
        jdbc.sql("""
                        select state, count(*),
                               count(*) filter (where deadline_at is null
                                                  and (state <> ? or exists (
                                                       select from refunds r join orders paid using (order_id)
                                                        where r.order_id = o.order_id and r.state = ?
                                                          and (paid.balance_facts -> 'refunds' -> r.refund_no ->> 'waiting')::boolean is not true)))
                          from %s o
                        group by state
                        """.formatted(OrderStates.WAITING))
                .params(OrderStatus.REFUNDING.code(), RefundStatus.REQUESTED.code())
                .query(row -> {
                    counts.put(Coded.of(OrderStatus.class, row.getInt(1)), new Count(row.getLong(2), row.getLong(3)));
                });
        return counts;
    }

    static StoredOrder order(ResultSet row, int number) throws SQLException {
        return new StoredOrder(
                row.getObject("order_id", UUID.class),
                OrderRow.terms(row),
                Coded.of(OrderStatus.class, row.getInt("state")),
                row.getString("reason"),
                row.getString("short_sku"),
                row.getBoolean("payment_captured"),
                row.getLong("refunded_amount"),
                row.getTimestamp("created_at").toInstant(),
                row.getTimestamp("updated_at").toInstant(),
                row.getInt("version"),
                OrderRow.card(row),
                OrderRow.risk(row),
                Rows.instant(row.getTimestamp("action_expires_at")),
                OrderRow.facts(row),
                row.getLong("open_refunds"),
                OrderRow.attempt(row),
                row.getString("siblings") instanceof String json
                        ? JsonMapper.shared().readValue(json, Siblings.class)
                        : Siblings.NONE);
    }

    private static StoredRefund refund(ResultSet row, int number) throws SQLException {
        return new StoredRefund(
                row.getObject("order_id", UUID.class),
                row.getString("currency"),
                RefundStore.read(row),
                OrderJson.readPurpose(row.getString("purpose")),
                row.getTimestamp("created_at").toInstant(),
                row.getTimestamp("updated_at").toInstant());
    }

    private static HistoryEntry entry(ResultSet row, int number) throws SQLException {
        String refundNo = row.getString("refund_no");
        return new HistoryEntry(
                row.getTimestamp("at").toInstant(),
                refundNo,
                stateName(refundNo, row.getInt("from_state")),
                stateName(refundNo, row.getInt("to_state")),
                row.getInt("version"),
                row.getObject("event_id", UUID.class),
                cause(row));
    }

    private static String stateName(@Nullable String refundNo, int code) {
        return refundNo == null
                ? Coded.of(OrderStatus.class, code).name()
                : Coded.of(RefundStatus.class, code).name();
    }

    private static @Nullable Cause cause(ResultSet row) throws SQLException {
        String type = row.getString("event_type");
        String kind = row.getString("actor_kind");
        return type == null
                ? null
                : new Cause(
                        type,
                        row.getObject("causation_id", UUID.class),
                        kind == null ? null : new Actor(Actor.Kind.valueOf(kind), row.getString("actor")));
    }
}
