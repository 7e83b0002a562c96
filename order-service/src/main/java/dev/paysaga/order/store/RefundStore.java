package dev.paysaga.order.store;

import dev.paysaga.events.RestockLine;
import dev.paysaga.order.domain.Refund;
import dev.paysaga.order.domain.RefundStatus;
import dev.paysaga.order.domain.RefundTerms;
import dev.paysaga.order.store.LockedOrders.ChangedRefund;
import dev.paysaga.order.store.LockedOrders.RefundTransition;
import dev.paysaga.saga.Coded;
import dev.paysaga.saga.jdbc.BatchStatement;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.state.CauseColumns;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.stereotype.Component;

/** Refunds of locked orders, and their history. The lock of an order covers its refunds. */
@Component
final class RefundStore {

    private static final BatchStatement<ChangedRefund> SAVE = new BatchStatement<ChangedRefund>("""
            insert into refunds as r ({columns})
            select c.order_id, c.refund_no, c.amount, c.reason, c.restock::jsonb, c.state, c.failure, c.version, c.reversed,
                   c.provider_reason, c.reported, c.most_returned, c.replaces::jsonb, c.by_operator, c.restocked::jsonb
              from unnest({arrays}) as c ({columns})
            on conflict (order_id, refund_no) do update
               set state = excluded.state, failure = excluded.failure, version = excluded.version,
                   reversed = excluded.reversed, provider_reason = excluded.provider_reason, updated_at = now(),
                   amount = excluded.amount, reason = excluded.reason, restock = excluded.restock, reported = excluded.reported,
                   replaces = excluded.replaces, restocked = excluded.restocked
             where r.version < excluded.version
            """)
            .uuid("order_id", ChangedRefund::orderId)
            .text("refund_no", row -> row.refund().refundNo())
            .bigint("amount", row -> row.refund().amount())
            .text("reason", row -> row.refund().terms().reason())
            .text("restock", row -> LinesJson.ofRefund(row.refund().terms().restock()))
            .code("state", row -> row.refund().status())
            .text("failure", row -> row.refund().failure())
            .integer("version", row -> row.refund().version())
            .bool("reversed", row -> row.refund().reversed())
            .text("provider_reason", row -> row.refund().providerReason())
            .bool("reported", row -> row.refund().reported())
            .bigint("most_returned", row -> row.refund().mostReturned())
            .text("replaces", row -> OrderJson.replaces(row.refund().terms().replaces()))
            .bool("by_operator", row -> row.refund().byOperator())
            .text(
                    "restocked",
                    row -> row.refund().decidedUnits() instanceof List<RestockLine> units
                            ? LinesJson.ofRefund(units)
                            : null);

    private static final BatchStatement<RefundTransition> LOG = new BatchStatement<RefundTransition>("""
            insert into refund_events ({columns}, event_type, causation_id, actor_kind, actor)
            select * from unnest({arrays}, ?::text[], ?::uuid[], ?::text[], ?::text[])
            """)
            .uuid("order_id", RefundTransition::orderId)
            .text("refund_no", RefundTransition::refundNo)
            .uuid("event_id", RefundTransition::eventId)
            .code("from_state", RefundTransition::from)
            .code("to_state", RefundTransition::to)
            .integer("version", RefundTransition::version);

    private final JdbcOperations jdbc;

    RefundStore(JdbcOperations jdbc) {
        this.jdbc = jdbc;
    }

    /** The refunds of these orders, in the order of their requests. */
    Map<UUID, List<Refund>> of(List<UUID> orderIds) {
        var found = new HashMap<UUID, List<Refund>>();
        if (!orderIds.isEmpty()) {
            jdbc.query(
                    """
                    select order_id, refund_no, amount, reason, restock, state, failure, version, reversed, provider_reason,
                           reported, most_returned, replaces, by_operator, restocked
                      from refunds
                     where order_id = any(?)
                     order by created_at, refund_no
                    """,
                    row -> {
                        found.computeIfAbsent(row.getObject("order_id", UUID.class), id -> new ArrayList<>())
                                .add(read(row));
                    },
                    (Object) orderIds.toArray(UUID[]::new));
        }
        return found;
    }

    /** @throws org.springframework.dao.OptimisticLockingFailureException if a refund has changed since it was read */
    void save(List<ChangedRefund> changed, RoundTrip trip) {
        SAVE.updateAll(changed, "refunds were changed by a concurrent transaction", trip);
    }

    void log(List<RefundTransition> transitions, RoundTrip trip) {
        List<Object> causes = CauseColumns.of(transitions, RefundTransition::cause);
        LOG.update(transitions, trip, causes.toArray());
    }

    /** Reads a row that has all columns of a domain refund. */
    static Refund read(ResultSet row) throws SQLException {
        return new Refund(
                new RefundTerms(
                        row.getString("refund_no"),
                        row.getLong("amount"),
                        row.getString("reason"),
                        LinesJson.readRefund(row.getString("restock")),
                        OrderJson.readReplaces(row.getString("replaces"))),
                Coded.of(RefundStatus.class, row.getInt("state")),
                row.getString("failure"),
                row.getInt("version"),
                row.getBoolean("reversed"),
                row.getString("provider_reason"),
                row.getBoolean("reported"),
                row.getObject("most_returned", Long.class),
                row.getBoolean("by_operator"),
                row.getString("restocked") instanceof String units ? LinesJson.readRefund(units) : null);
    }
}
