package dev.paysaga.chaos.verdict;

import dev.paysaga.chaos.clients.MerchantServers.Arrival;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.reconciliation.Difference;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Compares the webhooks that merchants received with the notifications that notification-service recorded. */
public final class WebhookAudit {

    /**
     * A notification.
     *
     * @param refundNo the refund or the version of the balance that it is about; empty for the order as a whole
     * @param seq grows from one notification to the next
     */
    record Recorded(String id, String orderId, String kind, String refundNo, long seq) {}

    private WebhookAudit() {}

    /**
     * Webhooks that did not come, that came under two ids or without a notification, and those that came before an earlier one
     * about the same order. Use it when none is on its way.
     *
     * @param merchants the common beginning of the names of the merchants, all of which have an endpoint
     * @param arrivals in the order in which they first came
     * @throws SQLException if the database cannot be read
     */
    public static List<Difference> of(Databases databases, String merchants, List<Arrival> arrivals)
            throws SQLException {
        String query = """
                select n.notification_id, n.order_id, n.kind, coalesce(n.refund_no, ''), n.seq
                  from notifications n
                  join webhook_endpoints e on e.merchant_id = n.merchant_id and e.deleted_at is null
                 where n.merchant_id like ?
                """;
        try (Connection notification = databases.connect("notification")) {
            Sql.Reader<Recorded> recorded = row -> new Recorded(
                    row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getLong(5));
            return differences(Sql.list(notification, query, recorded, merchants + "%"), arrivals);
        }
    }

    static List<Difference> differences(List<Recorded> recorded, List<Arrival> arrivals) {
        var differences = new ArrayList<Difference>();
        Map<String, Recorded> missing = new HashMap<>();
        recorded.forEach(notification -> missing.put(notification.id(), notification));
        Map<String, Arrival> outcomes = new HashMap<>();
        Map<String, Recorded> latest = new HashMap<>();
        for (Arrival arrival : arrivals) {
            Recorded notification = missing.remove(arrival.id());
            Arrival same = outcomes.put(outcome(arrival, notification), arrival);
            if (same != null) {
                differences.add(new Difference("webhook-doubled", arrival.orderId(), same + " and " + arrival));
            }
            if (notification == null) {
                differences.add(new Difference("webhook-without-notification", arrival.orderId(), arrival.toString()));
                continue;
            }
            Recorded before = latest.put(notification.orderId(), notification);
            if (before != null && before.seq() > notification.seq()) {
                differences.add(new Difference(
                        "webhook-out-of-order", notification.orderId(), before + " came before " + notification));
            }
        }
        missing.values()
                .forEach(lost -> differences.add(new Difference("webhook-lost", lost.orderId(), lost.toString())));
        return differences;
    }

    /** A payer's balance can change many times, also back to an earlier value. Only the notification has the version of a change. */
    private static String outcome(Arrival arrival, @Nullable Recorded notification) {
        String subject = notification != null && arrival.type().equals("order.balance_changed")
                ? notification.refundNo()
                : arrival.subject();
        return arrival.orderId() + " " + arrival.type() + " " + subject;
    }
}
