package dev.paysaga.chaos.clients;

import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Refunds that account-service may not send again, and that the provider does not show. Each gets a work order after a day. This
 * skips that day, and then gives the refund up as an operator does.
 */
public final class UnknownRefunds {
    /** With a new {@code planned_at}, the hour after a restart of the database is skipped, too. */
    private static final String SKIP_A_DAY = """
            with aged as (
                update provider_calls set first_sent_at = now() - interval '25 hours', planned_at = now()
                 where kind = 'REFUND' and state = 'UNKNOWN' and open and key_spent and not reported
                   and order_id in (select order_id from payments where card and merchant_id like ?)
                returning order_id)
            update card_payments set due_at = now() where order_id in (select order_id from aged) returning order_id
            """;

    private static final String REPORTED =
            "select id from work_orders where kind = 'REFUND_UNKNOWN' and status = 'OPEN' and merchant_id like ?";

    private final PaymentSystem system;
    private final String merchants;

    /** @param merchants the common prefix of the merchants' names */
    public UnknownRefunds(PaymentSystem system, String merchants) {
        this.system = system;
        this.merchants = merchants + "%";
    }

    /** Takes each such refund one step further. Call it only after the provider has finished its delayed requests. */
    public void giveUp() throws SQLException {
        var reported = new ArrayList<UUID>();
        try (Connection account = system.databases().connect("account")) {
            Sql.each(account, SKIP_A_DAY, List.of(merchants), row -> {});
            Sql.each(account, REPORTED, List.of(merchants), row -> reported.add(row.getObject(1, UUID.class)));
        }
        var operator = new WorkOrderResolver(system);
        // One that has closed meanwhile is refused. One that stays open fails the run.
        reported.forEach(workOrder -> operator.resolve(workOrder, "RETURN"));
    }

    public long count() throws SQLException {
        try (Connection account = system.databases().connect("account")) {
            return Sql.number(
                    account,
                    "select count(*) from work_orders where kind = 'REFUND_UNKNOWN' and merchant_id like ?",
                    merchants);
        }
    }
}
