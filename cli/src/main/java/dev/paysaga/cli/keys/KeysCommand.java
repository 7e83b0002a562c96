package dev.paysaga.cli.keys;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.OperatorClient;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.ScopeOption;
import dev.paysaga.cli.command.ServiceCommand;
import dev.paysaga.cli.processes.StackFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "keys",
        description = "Creates, lists and revokes merchants' API keys.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {KeysCommand.Create.class, KeysCommand.ListAll.class, KeysCommand.Revoke.class})
public final class KeysCommand extends PaysagaCommand {

    private static final String KEYS = "v1/api-keys";

    @Override
    public Integer call() {
        throw usageError("Missing command, for example: keys list");
    }

    abstract static class Subcommand extends ServiceCommand {

        Subcommand() {
            super("order", "the internal URL of order-service");
        }

        /** The holder of the signing key needs no second operator: see docs/operate/access.md. */
        @Override
        protected final OperatorClient localClient(String name) {
            return OperatorClient.of(system(), name, List.of("ops", "ops:admin"));
        }

        /** Keeps a key out of URLs and messages. */
        static void refusePastedKey(@Nullable String merchant, @Nullable String name) {
            if (Stream.of(merchant, name).anyMatch(value -> value != null && value.contains("psk_"))) {
                throw new StackFailure("--merchant and --name must not contain psk_, with which API keys begin."
                        + " To find a key's merchant and name, look for its last four characters in: keys list");
            }
        }

        /** All pages. */
        static List<JsonNode> list(OperatorClient client, @Nullable String merchant, @Nullable String name) {
            var keys = new ArrayList<JsonNode>();
            String after = null;
            do {
                String query = OperatorClient.parameter("merchantId", merchant)
                        + OperatorClient.parameter("name", name)
                        + OperatorClient.parameter("after", after);
                JsonNode page = client.get(KEYS + query.replaceFirst("^&", "?"));
                page.path("keys").forEach(keys::add);
                after = page.path("next").textValue();
            } while (after != null);
            return keys;
        }
    }

    @Command(name = "create", description = "Creates a key and prints it. It is not shown again.")
    static final class Create extends Subcommand {

        @Option(names = "--merchant", required = true, paramLabel = "M", description = "The merchant's id.")
        private String merchant = "";

        @Option(names = "--name", required = true, paramLabel = "N", description = "Where it is used, such as shop.")
        private String name = "";

        @Mixin
        private ScopeOption scopes = new ScopeOption();

        @Option(
                names = "--expires",
                paramLabel = "DATE",
                description = "2030-01-31 for 00:00 UTC, or a time such as 2030-01-31T12:00:00+01:00. Default: never.")
        private @Nullable String expires;

        @Override
        public Integer call() {
            refusePastedKey(merchant, name);
            var body = new HashMap<String, @Nullable Object>(Map.of("merchantId", merchant, "name", name));
            body.put("scopes", scopes.values());
            body.put("expiresAt", expires);
            Answer response = client().post(KEYS, body);
            String secret = OperatorClient.accepted(response).path("secret").textValue();
            if (secret == null) {
                throw new StackFailure("The response has no key. Check the URL of order-service.");
            }
            out.println(secret);
            if (response.body().hasNonNull("notice")) {
                note(response.text("notice"));
            }
            if (response.body().at("/key/status").asText().equals("AWAITING_APPROVAL")) {
                note("The key can move money, so it works only after another operator has approved it in the console.");
            }
            return 0;
        }
    }

    @Command(name = "list", description = "Lists the keys, newest first.")
    static final class ListAll extends Subcommand {

        private static final String ROW = "%-16s %-20s %-9s %-17s %-20s %-20s %-16s %s%n";

        @Option(names = "--merchant", paramLabel = "M", description = "Default: all merchants.")
        private @Nullable String merchant;

        @Override
        public Integer call() {
            refusePastedKey(merchant, null);
            List<JsonNode> keys = list(client(), merchant, null);
            out.printf(ROW, "MERCHANT", "NAME", "KEY", "STATUS", "LAST USED", "EXPIRES", "CREATED BY", "SCOPES");
            for (JsonNode key : keys) {
                out.printf(
                        ROW,
                        key.path("merchantId").asText(),
                        key.path("name").asText(),
                        "psk_…" + key.path("lastFour").asText(),
                        key.path("status").asText().toLowerCase(Locale.ROOT).replace('_', ' '),
                        time(key.path("lastUsedAt")),
                        time(key.path("expiresAt")),
                        key.path("createdBy").asText(),
                        String.join(
                                ",",
                                key.path("scopes")
                                        .valueStream()
                                        .map(JsonNode::asText)
                                        .toList()));
            }
            return 0;
        }

        private static String time(JsonNode time) {
            return time.asText("never").replaceFirst("\\.\\d+", "");
        }
    }

    @Command(name = "revoke", description = "Revokes a key. All services refuse it within a minute.")
    static final class Revoke extends Subcommand {

        private static final Set<String> ENDED = Set.of("REVOKED", "EXPIRED");

        @Option(names = "--merchant", required = true, paramLabel = "M", description = "The merchant's id.")
        private String merchant = "";

        @Option(names = "--name", required = true, paramLabel = "N", description = "The key's name.")
        private String name = "";

        @Override
        public Integer call() {
            refusePastedKey(merchant, name);
            OperatorClient client = client();
            List<JsonNode> named = list(client, merchant, name);
            if (named.isEmpty()) {
                throw new StackFailure("Merchant " + merchant + " has no key named " + name + ". See: keys list");
            }
            for (JsonNode key : named) {
                if (!ENDED.contains(key.path("status").asText())) {
                    OperatorClient.accepted(
                            client.post(KEYS + "/" + key.path("id").asText() + "/revocation", Map.of()));
                    out.println(
                            "Revoked psk_…" + key.path("lastFour").asText() + ". It stops working within a minute.");
                    return 0;
                }
            }
            out.println("The key is already revoked or has expired.");
            return 0;
        }
    }
}
