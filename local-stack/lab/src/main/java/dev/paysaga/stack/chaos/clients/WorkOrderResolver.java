package dev.paysaga.stack.chaos.clients;

import dev.paysaga.events.PaymentSaga;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.stack.client.Answer;
import dev.paysaga.stack.client.Services;
import dev.paysaga.stack.events.Publisher;
import dev.paysaga.stack.processes.Await;
import dev.paysaga.stack.processes.Layout;
import dev.paysaga.stack.processes.PaymentSystem;
import dev.paysaga.stack.processes.Sql;
import dev.paysaga.stack.processes.StackFailure;
import dev.paysaga.wire.ConfluentWire;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.avro.specific.SpecificRecord;

/**
 * Resolves all work orders with money in suspense, as an operator does: every second one over HTTP with PAY_OUT, the others with RETURN
 * commands on Kafka.
 */
public final class WorkOrderResolver {

    private static final int SECONDS = 120;

    private static final String OPEN =
            "select id, aggregate_id, merchant_id, refund_no, amount from work_orders where status = 'OPEN' and amount is not null";

    private static final String SUSPENSE = """
            select coalesce(sum(case when credit_account like '~/SUSPENSE-%' then amount else -amount end), 0)
              from transfers
             where kind not in ('HOLD', 'VOID')
               and (credit_account like '~/SUSPENSE-%' or debit_account like '~/SUSPENSE-%')
            """;

    private static final String PAY_OUT = "PAY_OUT";

    private final PaymentSystem system;
    private final Services services;

    public WorkOrderResolver(PaymentSystem system) {
        this.system = system;
        this.services = new Services(system);
    }

    /** All money in suspense, in minor units over all currencies. */
    public long suspense() {
        return number(SUSPENSE);
    }

    /**
     * Resolves all open work orders with money, and waits until the decisions are carried out.
     *
     * @return the number of work orders
     */
    public int resolveAll() {
        List<ResolveWorkOrder> decisions = decisions();
        decisions.stream()
                .filter(decision -> decision.getAction().equals(PAY_OUT))
                .forEach(this::post);
        publish(decisions.stream()
                .filter(decision -> !decision.getAction().equals(PAY_OUT))
                .<SpecificRecord>map(decision -> decision)
                .toList());
        Await.until("all work orders are resolved", SECONDS, () -> decisions().isEmpty());
        return decisions.size();
    }

    Answer resolve(UUID workOrder, String action) {
        return services.post(
                "account",
                "/v1/work-orders/" + workOrder + "/resolution",
                Services.json(Map.of("action", action, "note", "decided by a test")),
                services.token(null, List.of("ops")));
    }

    private void post(ResolveWorkOrder decision) {
        Answer answer = resolve(decision.getWorkOrderId(), decision.getAction());
        if (!answer.ok()) {
            throw new IllegalStateException(decision + " was refused: " + answer);
        }
    }

    private void publish(List<SpecificRecord> commands) {
        try (var publisher =
                new Publisher(new PaymentSaga(), ConfluentWire.of(system.registryUrl()), system.bootstrapServers())) {
            publisher.publish("ops.commands", commands, null);
        } catch (ExecutionException e) {
            throw new StackFailure("Cannot publish to ops.commands: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private List<ResolveWorkOrder> decisions() {
        var decisions = new ArrayList<ResolveWorkOrder>();
        try (Connection account = system.databases().connect("account")) {
            Sql.each(
                    account,
                    OPEN,
                    List.of(),
                    rows -> decisions.add(new ResolveWorkOrder(
                            rows.getObject(1, UUID.class),
                            rows.getObject(2, UUID.class),
                            rows.getString(3),
                            decisions.size() % 2 == 0 ? PAY_OUT : "RETURN",
                            rows.getString(4),
                            rows.getLong(5),
                            "storm",
                            "decided by a test",
                            null)));
            return decisions;
        } catch (SQLException e) {
            throw unreadable(e);
        }
    }

    private long number(String query) {
        try (Connection account = system.databases().connect("account")) {
            return Sql.number(account, query);
        } catch (SQLException e) {
            throw unreadable(e);
        }
    }

    private static StackFailure unreadable(SQLException e) {
        return new StackFailure(
                "Cannot read account's work orders: " + e.getMessage() + ". See " + Layout.command("status"), e);
    }
}
