package dev.paysaga.account.settlement;

import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.ReferenceMark;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.StockReserved;
import dev.paysaga.saga.EventIds;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The steps of invoices, paid from the wallet w or by bank transfer to the account t. */
abstract class InvoiceTestBase extends SettlementTestBase {

    @Autowired
    private InvoiceJob job;

    InvoiceTestBase() {
        super("EUR");
    }

    void openShop() {
        createSources(0);
        open("w", "WALLET", currency);
        deposit("w", "funds", 9_000_000_001L).expectStatus().isCreated();
        open("empty", "WALLET", currency).expectStatus().isCreated();
    }

    /** It is declined unless it is paid, and so leaves its reference payable. */
    UUID order(String reference, long price, boolean paid) {
        UUID order = newOrder();
        var reserved =
                StockReserved.newBuilder(reserved(order, currency, price)).setReference(reference);
        announce(
                paid
                        ? List.of(reserved.build(), new OrderConfirmed(order, merchant))
                        : List.of(reserved.setPayerAccountId("empty").build()));
        return order;
    }

    void mark(UUID record, String reference, long price, boolean removed) {
        poll(new OrderCanceled(
                record,
                merchant,
                removed ? "MARK_REMOVED" : "PAID_ANOTHER_WAY",
                removed ? null : reference,
                new ReferenceMark(reference, currency, price, removed)));
    }

    /** @param entries each an amount and a text */
    List<JsonNode> suspend(List<String> entries) {
        long sum = entries.stream()
                .mapToLong(entry -> Long.parseLong(entry.split(" ", 2)[0]))
                .sum();
        imported(
                bank,
                "",
                mt940(0, 10, sum, entries.stream().map(entry -> "10 " + entry).toArray(String[]::new)));
        matching.run();
        return jdbc.sql(
                        "select json_build_object('lineId', line_id, 'workOrderId', work_order_id)::text from statement_lines order by seq")
                .query((row, number) -> JsonMapper.shared().readTree(row.getString(1)))
                .list();
    }

    /** @return the outcome */
    SpecificRecord assign(JsonNode line, String note) {
        return announce(List.of(new ResolveWorkOrder(
                        UUID.fromString(values(line, "workOrderId")),
                        UUID.fromString(values(line, "lineId")),
                        "~",
                        "PAY_OUT",
                        null,
                        null,
                        "ops",
                        note,
                        merchant + "/t")))
                .getFirst();
    }

    ResponseSpec state(JsonNode line, Map<String, Long> shares) {
        return post(
                OPS,
                "/v1/statement-lines/" + values(line, "lineId") + "/shares",
                "{'account': '%s/t', 'shares': %s}"
                        .formatted(
                                merchant,
                                shares.entrySet().stream()
                                        .map(share -> "{'reference': '%s', 'amount': %d}"
                                                .formatted(share.getKey(), share.getValue()))
                                        .toList()));
    }

    record Report(UUID id, String cause, long received) {}

    /** The open work orders of a reference, after the checks that its changes have requested at once. */
    List<Report> reports(String reference) {
        jdbc.sql("delete from invoice_checks where due_at > now()").update();
        job.run();
        return jdbc.sql(
                        "select id, cause, s.amount from work_orders join work_order_subjects s on work_order_id = id where aggregate_id = ? and status = 'OPEN'")
                .param(EventIds.named(0, "invoice " + merchant + "/" + reference))
                .query((row, number) -> new Report(row.getObject(1, UUID.class), row.getString(2), row.getLong(3)))
                .list();
    }

    void accept(Report report) {
        post(OPS, "/v1/work-orders/" + report.id() + "/resolution", "{'action': 'WRITE_OFF'}")
                .expectStatus()
                .isOk();
    }
}
