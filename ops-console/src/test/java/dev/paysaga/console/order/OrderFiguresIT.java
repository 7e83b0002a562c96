package dev.paysaga.console.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.console.fixture.LedgerServer;
import dev.paysaga.console.fixture.PageClient;
import dev.paysaga.console.fixture.StubOrders;
import dev.paysaga.console.recording.OrderIndex;
import dev.paysaga.console.recording.SeenOrder;
import dev.paysaga.console.recording.domain.ListedState;
import dev.paysaga.testkit.TestTokens;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcOperations;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** An order of 14.00 EUR has the same state and amounts on every page that shows it. */
class OrderFiguresIT extends LedgerServer {

    private static final String EXPORT = "/orders?csv=true&merchantId=books";

    @Autowired
    private OrderIndex index;

    @Autowired
    private OrderUpdates updates;

    @Autowired
    private JdbcOperations jdbc;

    private PageClient browser;

    @BeforeEach
    void start() throws Exception {
        jdbc.execute(
                "delete from orders_seen; delete from order_figures; update order_backfill set figures_complete = true");
        browser = new PageClient(port, ROOT);
        browser.signIn(TestTokens.operatorToken("ops:read"));
    }

    @AfterEach
    void close() {
        browser.close();
        StubOrders.clear();
        jdbc.execute("delete from orders_seen; delete from order_figures");
    }

    /**
     * The event is the last one that release 0.8.0 has listed. The amounts are those captured, returned, charged back, still owed, pending
     * and refunded manually.
     */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OrderPaid         | PAID               | 5.00,0.00,0.00,0.00,0.00,0.00      | "capturedAmount": 500
            OrderRefunded     | PARTIALLY_REFUNDED | 14.00,4.00,0.00,0.00,0.00,0.00     | "status": "PARTIALLY_REFUNDED", "state": 61, "refundedAmount": 400, "refunds": [{"refundNo": "R", "amount": 400, "state": 2}]
            OrderRefunded     | REFUNDED           | 5.00,5.00,0.00,0.00,0.00,0.00      | "status": "REFUNDED", "state": 62, "capturedAmount": 500, "refundedAmount": 500, "refunds": [{"refundNo": "R", "amount": 500, "state": 2}]
            OrderPaid         | REFUNDING          | 14.00,0.00,0.00,0.00,3.00,0.00     | "status": "REFUNDING", "state": 60, "refunds": [{"refundNo": "~re_1", "amount": 300, "state": 1}]
            OrderRefundFailed | REFUND_OWED        | 14.00,0.00,0.00,3.00,0.00,0.00     | "balanceFacts": {"promised": 300}
            OrderRefundFailed | PARTIALLY_REFUNDED | 14.00,3.00,0.00,0.00,0.00,3.00     | "balanceFacts": {"promised": 300, "paidElsewhere": 300}
            OrderRefundFailed | PAID               | 14.00,0.00,0.00,0.00,0.00,0.00     | "refunds": [{"refundNo": "R", "amount": 300, "state": 3}]
            OrderPaid         | AT_RISK            | 14.00,0.00,0.00,0.00,0.00,0.00     | "payment": {}, "atRisk": true
            OrderPaid         | DISPUTED           | 14.00,0.00,14.00,-14.00,0.00,0.00  | "payment": {}, "atRisk": true, "disputed": true, "chargedBack": 1400
            OrderPaid         | DISPUTED           | 14.00,0.00,14.00,0.00,0.00,0.00    | "payment": {}, "atRisk": true, "disputed": true, "chargedBack": 1400, "paidAgain": 1400
            OrderClosed       | CANCELED           | 14.00,14.00,0.00,0.00,0.00,0.00    | "status": "CANCELED", "state": 51, "reason": "TIMED_OUT", "paymentCaptured": false, "balanceFacts": {"taken": 1400, "refunded": 1400}
            OrderClosed       | REFUND_OWED        | 14.00,0.00,0.00,14.00,0.00,0.00    | "status": "CANCELED", "state": 51, "reason": "REPLACED", "paymentCaptured": false, "balanceFacts": {"taken": 1400}
            OrderClosed       | REPLACED           | 0.00,0.00,0.00,0.00,0.00,0.00      | "status": "CANCELED", "state": 51, "reason": "REPLACED", "paymentCaptured": false
            OrderPlaced       | PENDING            | 0.00,0.00,0.00,0.00,0.00,0.00      | "status": "STOCK_RESERVED", "state": 20, "paymentCaptured": false
            """)
    void the_page_the_lists_the_filters_and_the_export_agree_after_an_upgrade(
            String event, ListedState state, String amounts, String row) throws Exception {
        UUID id = record("N-1", event, "\"listed\": true, " + row);
        if (event.contains("Refund")) {
            StubOrders.publish(jdbc, id, event);
        }
        jdbc.update("update order_backfill set figures_before = null, figures_complete = false");
        updates.backfill(() -> "token");
        updates.update(() -> "token");

        String[] cells = amounts.split(",", -1);
        List<String> shown = List.of(cells).stream()
                .filter(cell -> !cell.equals("0.00"))
                .map(cell -> cell.replace("-", "") + " EUR")
                .toList();
        assertThat(page("/orders/" + id))
                .contains("State</dt><dd>" + state.label() + "<", "Captured</dt><dd>" + cells[0]);
        for (String path : List.of("/orders/" + id, "/find?q=n-1")) {
            assertThat(page(path))
                    .as(path)
                    .contains(">" + state.label() + "<")
                    .containsSubsequence(concat("Captured", shown));
        }
        // From here on, only the index has them.
        for (boolean down : List.of(false, true)) {
            if (down) {
                StubOrders.DOWN.add("order-searches");
            }
            for (String path : List.of("/orders", "/")) {
                assertThat(page(path))
                        .as(path)
                        .contains(">" + state.label() + "</span>")
                        .containsSubsequence(concat("data-label=\"Captured\"", shown));
            }
            assertThat(page(EXPORT)).endsWith("," + state.label() + ",,14.00," + amounts + ",\r\n");
        }
        for (ListedState filter : ListedState.values()) {
            assertThat(page(EXPORT + "&state=" + filter).contains("N-1"))
                    .as("%s", filter)
                    .isEqualTo(filter == state);
        }
        assertThat(page(EXPORT + "&atRisk=true").contains("N-1")).isEqualTo(row.contains("atRisk"));
        assertThat(page(EXPORT + "&unsettled=true").contains("N-1"))
                .isEqualTo(state.tone().equals("warn"));
    }

    @Test
    void a_change_that_cannot_be_read_is_not_shown_as_paid() throws Exception {
        UUID id = record("N-1", "OrderPaid", "\"atRisk\": true, \"disputed\": true, \"chargedBack\": 1400");
        StubOrders.DOWN.add("order-searches");
        StubOrders.publish(jdbc, id, "OrderDisputed");
        updates.update(() -> "token");

        assertThat(page("/orders")).contains(">Updating</span>").doesNotContain(">Paid</span>");
        assertThat(page(EXPORT)).contains(",Updating,,14.00,,,,,,,\r\nINCOMPLETE: order");

        StubOrders.DOWN.clear();
        assertThat(page(EXPORT)).contains(",Disputed,,14.00,14.00,0.00,14.00,").doesNotContain("INCOMPLETE");
    }

    @Test
    void a_confirmed_order_shows_its_capture_or_no_amount() throws Exception {
        UUID id = record("N-1", "OrderConfirmed", "\"status\": \"CONFIRMED\", \"state\": 30");

        assertThat(page("/orders/" + id)).contains("Captured</dt><dd>14.00");
        assertThat(page("/orders")).contains("\"Captured\">14.00");
        assertThat(page(EXPORT)).contains(",Confirmed,,14.00,14.00,").doesNotContain("INCOMPLETE");

        StubOrders.DOWN.add("order-searches");
        for (String path : List.of("/orders", "/")) {
            assertThat(page(path)).contains(">Confirmed<", "\"Captured\"></td>");
        }
        assertThat(page(EXPORT)).contains(",Confirmed,,14.00,,,,,,,\r\nINCOMPLETE: order");
    }

    @Test
    void an_export_without_the_bank_transfers_is_incomplete() throws Exception {
        record("N-1", "OrderPaid", "\"reference\": \"INV-1\"");
        assertThat(page(EXPORT)).contains("N-1").doesNotContain("INCOMPLETE");

        StubOrders.DOWN.add("invoice-searches");

        assertThat(page(EXPORT)).contains(",unknown\r\nINCOMPLETE: account");
    }

    @Test
    void a_dispute_lists_an_order_that_the_index_lacks() throws Exception {
        StubOrders.publish(jdbc, StubOrders.add("N-1", "\"atRisk\": true, \"disputed\": true"), "OrderDisputed");
        updates.update(() -> "token");

        assertThat(page("/orders?state=DISPUTED")).contains("N-1");
    }

    @Test
    void an_invoices_receipts_are_on_one_row_and_its_order_says_that_it_is_paid() throws Exception {
        String canceled = """
                "reference": "=INV-1", "status": "CANCELED", "state": 51, "paymentCaptured": false, "reason":""";
        UUID original = record("N-1", "OrderClosed", canceled + "\"REPLACED\"");
        record("N-2", "OrderClosed", canceled + "\"REPLACED\"");
        StubOrders.INVOICES.add("""
                {"merchantId": "books", "reference": "=INV-1", "currency": "EUR", "orderId": "%s", "price": 1400, "received": 1400,
                 "shares": []}""".formatted(original));
        assertThat(page(EXPORT).lines().filter(line -> line.endsWith(",14.00")))
                .singleElement()
                .asString()
                .contains("N-1", ",'=INV-1,");

        UUID mark = record("N-3", "OrderClosed", canceled + "\"PAID_ANOTHER_WAY\", \"anotherWay\": true");

        assertThat(page(EXPORT).lines().filter(line -> line.contains("EUR received")))
                .singleElement()
                .asString()
                .contains("N-3", "Paid outside Paysaga")
                .endsWith(",14.00");
        assertThat(page(EXPORT + "&state=PAID").lines()).hasSize(2);
        assertThat(page("/orders/" + original)).contains("=INV-1 was paid outside Paysaga", "/orders/" + mark);
        assertThat(page("/orders/" + mark)).doesNotContain("Open the mark");
        assertThat(page("/orders?state=REPLACED")).contains("Reference paid outside Paysaga");
    }

    /** Adds the order to order-service, and to the index as its events do. */
    private UUID record(String number, String event, String row) {
        UUID id = StubOrders.add(number, "\"merchantId\": \"books\", " + row);
        JsonNode known = JsonMapper.shared().readTree("{" + row + "}");
        index.merge(List.of(new SeenOrder(id, "books", number, "", "EUR", 1400L, event, Instant.now())
                .with(
                        null,
                        known.has("capturedAmount")
                                ? known.get("capturedAmount").asLong()
                                : null,
                        known.path("reference").asString(null),
                        known.path("reason").asString(null))));
        return id;
    }

    private static List<String> concat(String first, List<String> rest) {
        return Stream.concat(Stream.of(first), rest.stream()).toList();
    }

    private String page(String path) throws Exception {
        return browser.get(path).body();
    }
}
