package dev.paysaga.chaos.verdict;

import dev.paysaga.chaos.verdict.Evidence.Work;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.reconciliation.Report;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Counts a run's orders and refunds in the databases.
 *
 * @param merchants the common prefix of the merchants' names
 */
public record RunTotals(Databases databases, String merchants) {

    private static final String PAID = PromiseAudit.PAID_ONCE.stream()
            .sorted()
            .map(String::valueOf)
            .collect(Collectors.joining(", ", "orders.state in (", ")"));
    private static final String REFUNDS = "refunds join orders using (order_id)";
    private static final String REFUNDED = "refunds.state = 2";
    private static final String FROM_WALLET = " and payment is null";
    private static final String BY_CARD = " and payment is not null";

    /** Adds the rows for the report. */
    public void addTo(Map<String, Long> counts) throws SQLException {
        counts.put("orders", count("orders", "true"));
        counts.put("  paid", count("orders", PAID));
        counts.put("  canceled and compensated", count("orders", "state = " + PromiseAudit.CANCELED));
        counts.put("refunds", count(REFUNDS, "true"));
        counts.put(
                "  in suspense, with a work order",
                number(
                        "account",
                        "select count(*) from work_orders where kind = 'REFUND_SUSPENDED' and merchant_id like '"
                                + merchants + "%'"));
    }

    /** Single orders and refunds may fail in a run. If all of one kind do, the audits have nothing to compare. */
    public List<Work> work(boolean cards, Report books) throws SQLException {
        var work = new ArrayList<Work>();
        work.add(new Work("wallet order was paid", count("orders", PAID + FROM_WALLET)));
        if (cards) {
            work.add(new Work("wallet refund was paid", count(REFUNDS, REFUNDED + FROM_WALLET)));
            work.add(new Work("card order was paid", count("orders", PAID + BY_CARD)));
            work.add(new Work("card refund was paid", count(REFUNDS, REFUNDED + BY_CARD)));
        }
        work.add(new Work("order was reconciled", books.comparedOrders()));
        return work;
    }

    private long count(String rows, String condition) throws SQLException {
        return number(
                "order",
                "select count(*) from " + rows + " where orders.merchant_id like '" + merchants + "%' and "
                        + condition);
    }

    /** As the service's own role, because a deployed system gives the verdict no other password. */
    private long number(String service, String query) throws SQLException {
        try (Connection db = databases.connect(service)) {
            return Sql.number(db, query);
        }
    }
}
