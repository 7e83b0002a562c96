package dev.paysaga.order.store;

import dev.paysaga.saga.recovery.DatabaseReplaced;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * A merchant's orders, sorted by the transaction that placed them.
 *
 * <p>The feed ends before the oldest transaction that is still open, so every later order follows those already read. Ids and
 * times cannot give this order, because they are made before the commit.
 */
@Component
public final class OrderFeed {

    private final JdbcClient jdbc;

    OrderFeed(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * The last order that a client has read.
     *
     * @param transaction that placed it; 0 for orders that are older than the feed
     */
    public record Position(long transaction, UUID orderId) {

        public static final Position START = new Position(0, new UUID(0, 0));

        /** Empty if the text is not a position. */
        public static Optional<Position> parse(String text) {
            try {
                ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
                return bytes.remaining() == 3 * Long.BYTES
                        ? Optional.of(new Position(bytes.getLong(), new UUID(bytes.getLong(), bytes.getLong())))
                        : Optional.empty();
            } catch (IllegalArgumentException notBase64) {
                return Optional.empty();
            }
        }

        /** The text that {@link #parse} reads; opaque to clients. */
        @Override
        public String toString() {
            return Base64.getUrlEncoder()
                    .encodeToString(ByteBuffer.allocate(3 * Long.BYTES)
                            .putLong(transaction)
                            .putLong(orderId.getMostSignificantBits())
                            .putLong(orderId.getLeastSignificantBits())
                            .array());
        }
    }

    /** @param next the position after these orders; the given one if there are none */
    public record Page(List<StoredOrder> orders, Position next) {}

    private record Entry(Position position, StoredOrder order) {}

    /** Without this, a client whose cursor is at a lost order would skip the next ones. */
    @EventListener(DatabaseReplaced.class)
    void movePastLostOrders() {
        jdbc.sql("select move_order_feed_past_lost_orders()").query().listOfRows();
    }

    public Page read(String merchantId, Position after, int limit) {
        List<Entry> entries = jdbc.sql("select placed_tx::text as transaction, " + OrderQueries.COLUMNS + """
                          from orders
                         where merchant_id = :merchant
                           and (placed_tx, order_id) > (:transaction::xid8, :order)
                           and placed_tx < (pg_snapshot_xmin(pg_current_snapshot())::text::bigint
                                            + (select distance from order_feed))::text::xid8
                         order by placed_tx, order_id
                         limit :limit
                        """)
                .param("merchant", merchantId)
                .param("transaction", Long.toUnsignedString(after.transaction()))
                .param("order", after.orderId())
                .param("limit", limit)
                .query((row, number) -> {
                    StoredOrder order = OrderQueries.order(row, number);
                    long transaction = Long.parseUnsignedLong(row.getString("transaction"));
                    return new Entry(new Position(transaction, order.orderId()), order);
                })
                .list();
        Position last = entries.isEmpty() ? after : entries.getLast().position();
        return new Page(entries.stream().map(Entry::order).toList(), last);
    }
}
