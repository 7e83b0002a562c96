package dev.paysaga.order.store;

import dev.paysaga.order.domain.Ack;
import dev.paysaga.order.domain.Attempt;
import dev.paysaga.order.domain.BalanceFacts;
import dev.paysaga.order.domain.CardProgress;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.OrderStatus;
import dev.paysaga.order.domain.Refund;
import dev.paysaga.order.domain.Risk;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.saga.Coded;
import dev.paysaga.saga.jdbc.Rows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A locked row of {@code orders}, without its refunds. */
record OrderRow(
        UUID orderId,
        Terms terms,
        OrderStatus status,
        @Nullable String reason,
        Set<Ack> acks,
        int version,
        @Nullable Instant deadline,
        @Nullable String shortSku,
        CardProgress card,
        Risk risk,
        BalanceFacts facts,
        Attempt attempt) {

    /** What {@link #terms(ResultSet)} reads. */
    static final String TERMS =
            "merchant_id, out_trade_no, payer_account_id, currency, amount, lines, notify_url, payment, metadata, reference";

    /** What {@link #card(ResultSet)}, {@link #risk(ResultSet)}, {@link #facts(ResultSet)} and {@link #attempt(ResultSet)} read. */
    static final String CARD =
            "action_url, capture_before, captures, captured_amount, processing, instructions, risk, balance_facts, waits_for, replaced, expired, another_way";

    /** What {@link #read} reads. */
    static final String COLUMNS = "order_id, " + TERMS + ", " + CARD + """
            , state, reason, stock_committed, payment_captured, stock_released, payment_voided, version, deadline_at,
            short_sku""";

    static OrderRow read(ResultSet row, int number) throws SQLException {
        return new OrderRow(
                row.getObject("order_id", UUID.class),
                terms(row),
                Coded.of(OrderStatus.class, row.getInt("state")),
                row.getString("reason"),
                acks(row),
                row.getInt("version"),
                Rows.instant(row.getTimestamp("deadline_at")),
                row.getString("short_sku"),
                card(row),
                risk(row),
                facts(row),
                attempt(row));
    }

    static Terms terms(ResultSet row) throws SQLException {
        return new Terms(
                row.getString("merchant_id"),
                row.getString("out_trade_no"),
                row.getString("payer_account_id"),
                row.getString("currency"),
                row.getLong("amount"),
                LinesJson.readOrder(row.getString("lines")),
                row.getString("notify_url"),
                OrderJson.readPayment(row.getString("payment")),
                OrderJson.readMetadata(row.getString("metadata")),
                row.getString("reference"));
    }

    static CardProgress card(ResultSet row) throws SQLException {
        return new CardProgress(
                row.getString("action_url"),
                Rows.instant(row.getTimestamp("capture_before")),
                OrderJson.readCaptures(row.getString("captures")),
                row.getObject("captured_amount", Long.class),
                row.getBoolean("processing"),
                OrderJson.readInstructions(row.getString("instructions")));
    }

    static Risk risk(ResultSet row) throws SQLException {
        return OrderJson.readRisk(row.getString("risk"));
    }

    static BalanceFacts facts(ResultSet row) throws SQLException {
        return OrderJson.readFacts(row.getString("balance_facts"));
    }

    static Attempt attempt(ResultSet row) throws SQLException {
        return new Attempt(
                row.getObject("waits_for", UUID.class),
                row.getBoolean("replaced"),
                row.getBoolean("expired"),
                row.getBoolean("another_way"));
    }

    Order order(List<Refund> refunds) {
        return new Order(orderId, terms, status, reason, acks, refunds, version, shortSku, card, risk, facts, attempt);
    }

    private static Set<Ack> acks(ResultSet row) throws SQLException {
        var acks = EnumSet.noneOf(Ack.class);
        for (Ack ack : Ack.values()) {
            if (row.getBoolean(ack.name())) {
                acks.add(ack);
            }
        }
        return acks;
    }
}
