package dev.paysaga.chaos.clients;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.Sql;
import dev.paysaga.cli.processes.StackFailure;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Resolves account-service's work orders as an operator does, and reads the money in suspense. */
public final class WorkOrderResolver {

    private static final String SUSPENSE = """
            select coalesce(sum(case when credit_account like '~/SUSPENSE-%' then amount else -amount end), 0)
              from transfers
             where kind not in ('HOLD', 'VOID')
               and (credit_account like '~/SUSPENSE-%' or debit_account like '~/SUSPENSE-%')
            """;

    private final PaymentSystem system;
    private final Services services;

    public WorkOrderResolver(PaymentSystem system) {
        this.system = system;
        this.services = new Services(system);
    }

    /** All money in suspense, in minor units over all currencies. */
    public long suspense() {
        try (Connection account = system.databases().connect("account")) {
            return Sql.number(account, SUSPENSE);
        } catch (SQLException e) {
            throw new StackFailure(
                    "Cannot read account's transfers: " + e.getMessage() + ". See " + Layout.command("status"), e);
        }
    }

    Answer resolve(UUID workOrder, String action) {
        return services.post(
                "account",
                "/v1/work-orders/" + workOrder + "/resolution",
                Services.json(Map.of("action", action, "note", "decided by a test")),
                services.token(null, List.of("ops")));
    }
}
