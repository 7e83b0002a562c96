package dev.paysaga.chaos.verdict;

import dev.paysaga.chaos.clients.CardClients;
import dev.paysaga.chaos.clients.Returns;
import dev.paysaga.chaos.verdict.RefundHistory.Request;
import dev.paysaga.chaos.verdict.RefundHistory.WorkOrder;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.sandbox.Books;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Collects the facts for the {@link PayerAudit} of each card order. */
final class PayerAudits {

    /** The stored state code, repeated here so that a wrong code in the service is found. */
    private static final int REFUND_FAILED = 3;

    private static final String REQUESTS = """
            select order_id, refund_no, r.state, coalesce(r.reason, '')
            from payment_refunds r join payments p using (order_id) where p.card and p.merchant_id like ?
            """;

    private static final String WORK_ORDERS = """
            select aggregate_id, w.id, kind, s.amount, action
            from work_orders w join work_order_subjects s on s.work_order_id = w.id
            where kind in ('REFUND_SUSPENDED', 'REFUND_OWED', 'REFUND_UNCLEAR', 'CHARGED_BACK', 'REPAID_TWICE') and merchant_id like ?
            """;

    private PayerAudits() {}

    /**
     * @param merchants the common prefix of the merchants' names
     * @return by order id, as {@code orders} and {@code intents} are
     */
    static Map<String, PayerAudit> read(
            Databases databases,
            String merchants,
            List<Books> books,
            Map<String, CardAudit.Order> orders,
            Map<String, CardClients.Intent> intents)
            throws SQLException {
        var requests = new HashMap<String, Map<String, Request>>();
        var workOrders = new HashMap<String, List<WorkOrder>>();
        try (Connection account = databases.connect("account")) {
            Sql.each(
                    account,
                    REQUESTS,
                    List.of(merchants + "%"),
                    row -> requests.computeIfAbsent(row.getString(1), id -> new HashMap<>())
                            .put(row.getString(2), new Request(row.getInt(3) == REFUND_FAILED, row.getString(4))));
            Sql.each(
                    account,
                    WORK_ORDERS,
                    List.of(merchants + "%"),
                    row -> workOrders
                            .computeIfAbsent(row.getString(1), id -> new ArrayList<>())
                            .add(new WorkOrder(
                                    row.getString(2),
                                    WorkOrderKind.valueOf(row.getString(3)),
                                    row.getLong(4),
                                    row.getString(5))));
        }
        Map<String, List<Books.Entry>> pagesByOrder = books.stream()
                .flatMap(account -> account.payments().stream())
                .collect(Collectors.groupingBy(page -> String.valueOf(page.orderId())));
        Map<String, List<Books.Refund>> refundsByPage = books.stream()
                .flatMap(account -> account.refunds().stream())
                .collect(Collectors.groupingBy(Books.Refund::page));
        var audits = new HashMap<String, PayerAudit>();
        orders.forEach((id, order) -> {
            List<Books.Entry> pages = pagesByOrder.getOrDefault(id, List.of());
            var history = new RefundHistory(
                    intents.get(id) instanceof CardClients.Intent intent ? intent.returns() : new Returns(),
                    pages.stream()
                            .flatMap(page -> refundsByPage.getOrDefault(page.page(), List.of()).stream())
                            .toList(),
                    requests.getOrDefault(id, Map.of()),
                    workOrders.getOrDefault(id, List.of()));
            audits.put(id, new PayerAudit(pages, order.state() == PromiseAudit.CANCELED, history));
        });
        return audits;
    }
}
