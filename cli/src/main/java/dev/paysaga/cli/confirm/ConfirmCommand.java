package dev.paysaga.cli.confirm;

import dev.paysaga.cli.client.OperatorClient;
import dev.paysaga.cli.command.ServiceCommand;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.StackFailure;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "confirm",
        description = {
            "Lists what is suspended after a database went back in time, or confirms it.",
            "Examples: confirm api-key acme/shop, confirm operator --all, confirm --all"
        })
public final class ConfirmCommand extends ServiceCommand {

    /** In the order of the steps after a loss. */
    private enum Kind {
        OPERATOR("console", "Remove those who have left, and correct the roles: operators remove, operators set-role."),
        API_KEY("order", "Revoke those that were revoked in the lost time: keys revoke."),
        WEBHOOK_ENDPOINT(
                "notification",
                "Correct addresses, rotate replaced secrets, and delete unwanted endpoints. Webhooks wait meanwhile."),
        PROVIDER_ACCOUNT("account", "Disable those that were disabled in the lost time."),
        WITHDRAWALS("account", "Open the lost wallets, and send the lost deposits again."),
        WALLET_PAYMENTS(
                "account",
                "Send the lost withdrawals again, and then repeat the blocks, or orders can spend that money.");

        final String service;
        final String before;

        Kind(String service, String before) {
            this.service = service;
            this.before = before;
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private record Item(Kind kind, String id, String name, String details) {}

    @Parameters(index = "0", arity = "0..1", paramLabel = "KIND", description = "One of: ${COMPLETION-CANDIDATES}.")
    private @Nullable Kind only;

    @Parameters(index = "1..*", paramLabel = "NAME", description = "What to confirm, as it is listed.")
    private List<String> names = List.of();

    @Option(names = "--all", description = "Confirm everything that is listed.")
    private boolean all;

    public ConfirmCommand() {
        super(
                "NAME",
                "the internal URLs of order, account, notification and console. The token needs the scope ops:admin");
    }

    @Override
    protected OperatorClient localClient(String name) {
        return OperatorClient.of(system(), name, "cli", List.of("ops:admin"));
    }

    @Override
    public Integer call() {
        if (all && !names.isEmpty()) {
            throw usageError("Give either names or --all.");
        }
        var failures = new LinkedHashMap<String, String>();
        var items = new ArrayList<Item>();
        for (Kind kind : only == null ? List.of(Kind.values()) : List.of(only)) {
            try {
                items.addAll(read(kind));
            } catch (StackFailure e) {
                failures.put(kind.service, "Could not list what " + kind.service + " has suspended. " + e.getMessage());
            }
        }
        if (!all && names.isEmpty()) {
            print(items, failures.isEmpty());
        } else if (failures.isEmpty()) {
            confirm(all ? items : names.stream().map(name -> named(name, items)).toList());
        }
        if (!failures.isEmpty()) {
            throw new StackFailure(String.join("\n", failures.values()) + "\nNothing was confirmed.");
        }
        return 0;
    }

    private List<Item> read(Kind kind) {
        return client(kind.service)
                .get("v1/suspensions")
                .path("suspensions")
                .valueStream()
                .filter(item -> item.path("kind").asText().equals(kind.toString()))
                .map(item -> new Item(
                        kind,
                        item.path("id").asText(),
                        item.path("name").asText(),
                        item.path("details").asText()))
                .toList();
    }

    private static Item named(String name, List<Item> items) {
        String wanted = Normalizer.normalize(name.strip(), Normalizer.Form.NFC);
        return items.stream()
                .filter(item -> item.name.equals(wanted))
                .findAny()
                .orElseThrow(() -> new StackFailure(
                        name + " is not suspended, so nothing was confirmed. See: " + Layout.command("confirm")));
    }

    private void print(List<Item> items, boolean complete) {
        Kind last = null;
        for (Item item : items) {
            if (item.kind != last) {
                out.println(item.kind + ": " + item.kind.before);
                last = item.kind;
            }
            out.printf("  %-30s %s%n", item.name, item.details);
        }
        if (!items.isEmpty()) {
            out.println("Take each step above, then run: " + Layout.command("confirm KIND NAME") + ", or KIND --all");
            out.println("The work order REQUESTS_LOST has the further steps, such as erasing personal data again.");
        } else if (complete) {
            out.println("Nothing is suspended.");
        }
    }

    private void confirm(List<Item> items) {
        for (Item item : items) {
            OperatorClient.accepted(client(item.kind.service).delete("v1/suspensions/" + item.kind + "/" + item.id));
            out.println("Confirmed " + item.kind + " " + item.name + ".");
        }
        if (items.isEmpty()) {
            out.println("Nothing is suspended.");
        }
    }
}
