package dev.paysaga.cli.reconcile;

import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.ServiceOptions;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.reconciliation.RestoreCheck;
import dev.paysaga.reconciliation.RestoreCheck.Missing;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "restore-check",
        description =
                "After a database was restored from a backup: lists missing deposits, receipts and accounts that its orders"
                        + " need, and the requests to send again. Exits 1 if there are any.")
public final class RestoreCheckCommand extends PaysagaCommand {

    @Parameters(paramLabel = "SERVICE", description = "order, inventory, account or notification")
    private String service = "";

    @Mixin
    private ServiceOptions services = new ServiceOptions();

    @Override
    public Integer call() {
        String name = service.endsWith("-db") ? service.substring(0, service.length() - "-db".length()) : service;
        if (!RestoreCheck.SERVICES.contains(name)) {
            throw usageError(
                    "There is no service called " + service + ". There are: order, inventory, account, notification.");
        }
        List<Missing> missing = services.isGiven()
                ? Reconciliation.restored(services.statements(), name)
                : Reconciliation.restored(system(), name);
        missing.forEach(one -> {
            Terminal.OUT.println("  " + one.subject() + ": " + one.detail());
            if (!one.request().isEmpty()) {
                Terminal.OUT.println("      " + one.request());
            }
        });
        Terminal.OUT.println(
                missing.isEmpty()
                        ? "  nothing that the orders need is missing in " + name
                        : "  " + missing.size()
                                + " missing. Orders show only the minimum; compare with the merchants' own records");
        Terminal.OUT.println(
                "  data that no event contains, and the next steps: docs/operate/runbook.md, \"A database was restored from a backup\"");
        return missing.isEmpty() ? 0 : 1;
    }
}
