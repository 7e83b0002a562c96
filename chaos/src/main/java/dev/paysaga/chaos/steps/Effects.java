package dev.paysaga.chaos.steps;

import dev.paysaga.reconciliation.Difference;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What an order has left in the databases. The other audits compare these rows with balances, stock levels, the provider and the webhooks. */
record Effects(String status, String reason, List<String> money, List<String> stock, List<String> notifications) {

    static Effects read(Sessions sessions, String orderId) {
        UUID id = UUID.fromString(orderId);
        return new Effects(
                status(sessions, orderId),
                String.join(
                        "",
                        sessions.texts(
                                "order", "select reason from orders where order_id = ? and reason is not null", id)),
                sessions.texts(
                        "account", "select kind || ' ' || amount from transfers where order_id = ? order by 1", id),
                sessions.texts("inventory", """
                        select 'state ' || to_state from reservation_events where reservation_id = ?
                        union all select 'restocked ' || lines::text from restocks where order_id = ? order by 1
                        """, id, id),
                sessions.texts("notification", "select kind from notifications where order_id = ? order by 1", id));
    }

    static String status(Sessions sessions, String orderId) {
        return String.join("", sessions.texts("order", """
                select case state when 40 then 'PAID' when 51 then 'CANCELED' when 61 then 'PARTIALLY_REFUNDED' else 'state ' || state end
                from orders where order_id = ?::uuid
                """, orderId));
    }

    /** On a slow machine, that is a correct end, but not the one to be tested. */
    boolean timedOut() {
        return reason.equals("TIMED_OUT");
    }

    /** @param expected of an undisturbed order */
    List<Difference> differences(String orderId, Effects expected) {
        var found = new ArrayList<Difference>();
        if (!status.equals(expected.status) || !reason.equals(expected.reason)) {
            found.add(new Difference(
                    "wrong-outcome",
                    orderId,
                    (status + " " + reason).strip() + " instead of "
                            + (expected.status + " " + expected.reason).strip()));
        }
        compare("transfer", orderId, money, expected.money).ifPresent(found::add);
        compare("stock-change", orderId, stock, expected.stock).ifPresent(found::add);
        compare("notification", orderId, notifications, expected.notifications).ifPresent(found::add);
        return found;
    }

    private static Optional<Difference> compare(
            String what, String orderId, List<String> found, List<String> expected) {
        String rule = what + (found.size() > expected.size() ? "-doubled" : "-lost");
        return found.equals(expected)
                ? Optional.empty()
                : Optional.of(new Difference(rule, orderId, found + " instead of " + expected));
    }
}
