package dev.paysaga.chaos.page;

import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** @param taken from the client's first attempt until the order was paid or canceled; null if it never was */
public record OrderTime(
        String orderId, Instant requested, @Nullable Duration taken, Series series) {

    public enum Series {
        CANCELED("declined or canceled"),
        CARD("paid by card, with the payer's time"),
        WALLET("paid from a wallet"),
        WRONG("wrong or undecided");

        private final String text;

        Series(String text) {
            this.text = text;
        }

        public String text() {
            return text;
        }
    }

    /** 40 is PAID, and 51 CANCELED. */
    private static final String ORDERS = """
            select order_id, merchant_id || '/' || out_trade_no, created_at,
                   (select min(at) from order_events e where e.order_id = o.order_id and to_state in (40, 51)),
                   case when state = 51 then 'CANCELED' when payment is null then 'WALLET' else 'CARD' end
            from orders o where merchant_id like ?
            """;

    /**
     * @param merchants the common prefix of the merchants' names
     * @param requested by merchant and order number
     */
    public static List<OrderTime> read(Databases databases, String merchants, Map<String, Instant> requested)
            throws SQLException {
        try (Connection db = databases.connect("order")) {
            return Sql.list(
                    db,
                    ORDERS,
                    row -> {
                        Instant from = requested.getOrDefault(
                                row.getString(2), row.getTimestamp(3).toInstant());
                        Timestamp decided = row.getTimestamp(4);
                        return decided == null
                                ? new OrderTime(row.getString(1), from, null, Series.WRONG)
                                : new OrderTime(
                                        row.getString(1),
                                        from,
                                        Duration.between(from, decided.toInstant()),
                                        Series.valueOf(row.getString(5)));
                    },
                    merchants + "%");
        }
    }

    OrderTime wrong() {
        return new OrderTime(orderId, requested, taken, Series.WRONG);
    }
}
