package dev.paysaga.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.payment.DueRefunds;
import dev.paysaga.account.payment.PaymentJobs;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.StockReserved;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testtools.OperationsContract;
import dev.paysaga.testtools.Scrape;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** What operators use, the metrics of payments, and refunds while all connections are taken. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"account.refund-pauses=0s,0s", "account.refund-poll=1d", "account.rollup=1d"})
class OperationsIT extends OperationsContract {

    OperationsIT() {
        super(
                List.of(
                        "accounts",
                        "transfers",
                        "payments",
                        "payment_refunds",
                        "payment_events",
                        "deposits",
                        "work_orders"),
                Set.of("StockRejected", "PaymentDeclined", "RefundCompleted"),
                List.of("ops.events EventParked", "ops.events WorkOrderOpened"));
    }

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        TestServers.properties("account").forEach((name, value) -> registry.add(name, () -> value));
    }

    /** One order captured and refunded, one refund suspended and paid out, one voided, one fenced, one declined. */
    @Override
    protected void history() throws Exception {
        post("/v1/accounts", "{\"accountId\": \"w\", \"kind\": \"WALLET\", \"currency\": \"EUR\"}");
        post("/v1/accounts", "{\"accountId\": \"t\", \"kind\": \"MERCHANT\", \"currency\": \"EUR\"}");
        post("/v1/accounts/w/deposits", "{\"depositNo\": \"D1\", \"amount\": 1000}");
        UUID captured = newId();
        UUID voided = newId();
        UUID fenced = newId();
        UUID declined = newId();
        process(
                reserved(captured, 300),
                new OrderConfirmed(captured, merchant),
                refund(captured, "F1", 100),
                reserved(voided, 200),
                new OrderCanceled(voided, merchant, "TIMED_OUT"),
                new OrderCanceled(fenced, merchant, "TIMED_OUT"),
                reserved(fenced, 200),
                reserved(declined, 100_000),
                new OrderCanceled(declined, merchant, "INSUFFICIENT_FUNDS"));
        block();
        process(refund(captured, "F2", 50));
        while (workOrders(captured).isEmpty()) {
            dueRefunds.retry(100);
        }
        process(new ResolveWorkOrder(
                workOrders(captured).getFirst(), captured, merchant, "PAY_OUT", "F2", 50L, "ops", "by bank", null));
    }

    @Override
    protected ConsumerRecord<byte[], byte[]> impossible(UUID key) {
        return received(new OrderConfirmed(key, merchant));
    }

    private StockReserved reserved(UUID order, long amount) {
        return new StockReserved(order, merchant, "w", "EUR", amount, List.of(new OrderLine("tea", 1L, amount)));
    }

    private RefundRequested refund(UUID order, String refundNo, long amount) {
        return new RefundRequested(order, merchant, refundNo, "EUR", amount, null, List.of());
    }

    private List<UUID> workOrders(UUID order) {
        return jdbc.sql("select id from work_orders where aggregate_id = ?")
                .param(order)
                .query(UUID.class)
                .list();
    }

    private void block() {
        jdbc.sql("update accounts set status = 'BLOCKED' where account_key = ?")
                .param(Account.key(merchant, "w"))
                .update();
    }

    private void post(String path, String body) throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", "Bearer " + TestTokens.token(merchant, "accounts:write"))
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", UUID.randomUUID().toString())
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        assertThat(http.send(request, HttpResponse.BodyHandlers.ofString()).statusCode())
                .isEqualTo(201);
    }

    @Autowired
    private DueRefunds dueRefunds;

    @Autowired
    private DataSource database;

    @Test
    void due_refunds_are_tried_while_requests_use_all_other_connections() throws Exception {
        history();
        UUID order = newId();
        unblock();
        process(reserved(order, 100), new OrderConfirmed(order, merchant));
        block();
        process(refund(order, "F1", 10));

        var taken = new ArrayList<Connection>();
        try {
            for (int i = 0; i < 10; i++) {
                taken.add(database.getConnection());
            }
            PaymentJobs.drain(dueRefunds::retry);
        } finally {
            for (Connection connection : taken) {
                connection.close();
            }
        }

        assertThat(jdbc.sql("select attempts from payment_refunds where order_id = ?")
                        .param(order)
                        .query(Integer.class)
                        .single())
                .isGreaterThan(1);
    }

    private void unblock() {
        jdbc.sql("update accounts set status = 'OPEN' where account_key = ?")
                .param(Account.key(merchant, "w"))
                .update();
    }

    @Test
    void the_metrics_of_payments_are_exported() throws Exception {
        history();

        Scrape scrape = Scrape.of(managementPort);

        assertThat(scrape.values("paysaga_transitions_total", "aggregate")).containsExactly("payment");
        assertThat(scrape.values("paysaga_compensations_total", "step")).containsExactlyInAnyOrder("void", "refund");
        assertThat(scrape.values("paysaga_compensations_total", "outcome"))
                .containsExactlyInAnyOrder("done", "retried", "parked");
    }
}
