package dev.paysaga.chaos.verdict;

import dev.paysaga.chaos.faults.RunLog;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.events.Amounts;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The history of an order from all databases, ordered by time: transitions, announced events, transfers, parked events. */
public final class OrderTimeline {

    private static final Map<String, List<String>> QUERIES = Map.of(
            "order",
            List.of(
                    "select at, 'order ' || from_state || ' -> ' || to_state || ', event ' || event_id from order_events where order_id = ?",
                    "select at, 'refund ' || refund_no || ' ' || from_state || ' -> ' || to_state || ', event ' || event_id from refund_events where order_id = ?"),
            "inventory",
            List.of(
                    "select at, 'reservation ' || from_state || ' -> ' || to_state || ', event ' || event_id from reservation_events where reservation_id = ?",
                    "select restocked_at, 'restocked for ' || refund_no || ': ' || lines::text from restocks where order_id = ?"),
            "account",
            List.of(
                    "select at, 'payment ' || from_state || ' -> ' || to_state || ', event ' || event_id from payment_events where payment_id = ?",
                    "select created_at, kind || ' from ' || debit_account || ' to ' || credit_account, amount, currency from transfers where order_id = ?"),
            "notification",
            List.of(
                    "select recorded_at, 'notified ' || kind || coalesce(' ' || refund_no, '') from notifications where order_id = ?"));

    private static final List<String> EVERYWHERE = List.of(
            "select created_at, 'announced ' || event_type || ' ' || id from outbox where aggregate_id = ?::text",
            "select parked_at, status || ' ' || coalesce(event_type, '?') || ' from ' || topic || ': ' || reason from parked_events where key = ?::text",
            "select opened_at, 'work order ' || kind || ' ' || status || ': ' || detail from work_orders where aggregate_id = ?");

    private static final Pattern ID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    private OrderTimeline() {}

    /** The ids in a text, which can be those of orders. */
    public static Stream<UUID> ids(String text) {
        return ID.matcher(text).results().map(id -> UUID.fromString(id.group()));
    }

    /** The entries of all services. */
    public static List<RunLog.Entry> of(Databases databases, UUID orderId) throws SQLException {
        var entries = new ArrayList<RunLog.Entry>();
        for (String service : Databases.SERVICES) {
            try (Connection db = databases.connect(service)) {
                for (String query : QUERIES.getOrDefault(service, List.of())) {
                    read(db, query, orderId, service, entries);
                }
                for (String query : EVERYWHERE) {
                    read(db, query, orderId, service, entries);
                }
            }
        }
        entries.sort(Comparator.comparing(RunLog.Entry::at));
        return entries;
    }

    private static void read(Connection db, String query, UUID orderId, String service, List<RunLog.Entry> entries)
            throws SQLException {
        Sql.each(db, query, List.of(orderId), rows -> {
            Instant at = rows.getTimestamp(1).toInstant();
            boolean hasAmount = rows.getMetaData().getColumnCount() > 2;
            String amount = hasAmount ? ": " + Amounts.format(rows.getLong("amount"), rows.getString("currency")) : "";
            entries.add(new RunLog.Entry(at, "%-12s %s%s".formatted(service, rows.getString(2), amount)));
        });
    }
}
