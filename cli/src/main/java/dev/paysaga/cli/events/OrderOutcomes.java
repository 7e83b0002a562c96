package dev.paysaga.cli.events;

import dev.paysaga.cli.events.Publisher.Receipt;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.events.OrderRejected;
import dev.paysaga.events.Topics;
import dev.paysaga.wire.ConfluentWire;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What order-service did with published requests, by trace id. It is read from its database, because a repetition causes no event.
 *
 * @param failures what happened to each request that was not accepted
 * @param effective the requests that placed or changed an order
 */
record OrderOutcomes(Map<String, String> failures, Set<String> effective) {

    private static final String REJECTED = "OrderRejected";
    private static final List<String> FIRST_EVENTS =
            List.of(REJECTED, "OrderPlaced", "OrderQueued", "OrderCanceled", "CaptureRequested", "RefundRequested");

    private static final String TRACES = """
            select split_part(headers ->> 'traceparent', '-', 2), event_type, payload, reason
              from (select headers, event_type, payload, null as reason from outbox where event_type = any(?)
                    union all
                    select headers, null, null, reason from parked_events where closed_at is null) outcomes
             where split_part(headers ->> 'traceparent', '-', 2) = any(?)
            """;

    /** Waits until order-service has processed these records. */
    static OrderOutcomes await(Connection orders, ConfluentWire wire, List<Receipt> receipts, Consumer<String> progress)
            throws SQLException {
        new Positions(orders, "order", Topics.ORDER_REQUESTS).await(receipts, progress);
        var failures = new HashMap<String, String>();
        var effective = new HashSet<String>();
        String[] traceIds = receipts.stream().map(Receipt::traceId).toArray(String[]::new);
        Sql.each(orders, TRACES, List.of(FIRST_EVENTS.toArray(String[]::new), traceIds), row -> {
            if (row.getString("reason") != null) {
                failures.put(row.getString(1), "is parked: " + row.getString("reason"));
            } else if (REJECTED.equals(row.getString("event_type"))) {
                var rejected = (OrderRejected) wire.decode(row.getBytes("payload"));
                String code = rejected.getChange() == null ? "" : rejected.getReason() + ". ";
                failures.put(row.getString(1), "was rejected: " + code + rejected.getDetail());
            } else {
                effective.add(row.getString(1));
            }
        });
        return new OrderOutcomes(failures, effective);
    }
}
