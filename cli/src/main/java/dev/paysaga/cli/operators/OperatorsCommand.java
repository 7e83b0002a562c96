package dev.paysaga.cli.operators;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.OperatorClient;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.ServiceCommand;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
        name = "operators",
        description = "Invites, lists and removes the operators who sign in to the console with a passkey.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = {
            OperatorsCommand.Invite.class,
            OperatorsCommand.ListAll.class,
            OperatorsCommand.SetRole.class,
            OperatorsCommand.Recover.class,
            OperatorsCommand.Remove.class
        })
public final class OperatorsCommand extends PaysagaCommand {

    private static final String CONSOLE = "console";
    private static final String PATH = "v1/operators";
    private static final String ROLES = "read-only, operator or approver.";

    @Override
    public Integer call() {
        throw usageError("Missing command, for example: operators invite --name alice --role approver");
    }

    /** Calls the console, which checks names and roles. */
    abstract static class ConsoleCall extends ServiceCommand {

        ConsoleCall() {
            super(CONSOLE, "the base URL of the console. The token needs the scope ops:admin");
        }

        @Override
        protected final OperatorClient localClient(String name) {
            PaymentSystem system = system();
            if (!system.alive().contains(CONSOLE)) {
                throw new StackFailure("The console is not running. Start it with: " + Layout.command("up"));
            }
            return new OperatorClient(
                    CONSOLE,
                    system.ports().url(CONSOLE).resolve("/"),
                    () -> system.secrets().token("cli", null, List.of("ops:admin")));
        }
    }

    abstract static class AboutOne extends ConsoleCall {

        @Option(
                names = "--name",
                required = true,
                paramLabel = "NAME",
                description = "The operator. Case and spaces do not matter.")
        String name = "";

        final JsonNode post(String route, Map<String, String> body) {
            return OperatorClient.accepted(client().post(PATH + route, body));
        }

        final int printLink(JsonNode link) {
            out.println(link.path("link").asText());
            note("Give this link only to %s (%s). It works once, until %s."
                    .formatted(link.path("name").asText(), link.path("role").asText(), time(link.path("expiresAt"))));
            return 0;
        }
    }

    /** A change that ends what the operator can still use: API keys, webhook secrets and proposals. */
    abstract static class EndsAccess extends AboutOne {

        @Option(
                names = "--keep",
                arity = "1..*",
                paramLabel = "SECRET",
                description = "API keys or webhook secrets in use that stay valid for 7 days, or all.")
        private List<String> keep = List.of();

        @Option(
                names = "--revoke",
                arity = "1..*",
                paramLabel = "SECRET",
                description = "Those that end at once, or all. A shop that uses them stops working.")
        private List<String> revoke = List.of();

        final int change(String route, Map<String, String> fields, String done) {
            var body = new HashMap<String, Object>(fields);
            body.putAll(Map.of("keep", keep, "revoke", revoke));
            body.values().removeIf(List.of()::equals);
            Answer response = client().post(PATH + route, body);
            JsonNode credentials = response.body().path("credentials");
            for (JsonNode found : credentials) {
                out.println(found.path("label").asText() + ": "
                        + found.path("detail").asText());
                if (found.hasNonNull("newSecret")) {
                    out.println("  New secret: " + found.path("newSecret").asText());
                }
            }
            if (credentials.findValuesAsText("outcome").contains("UNDECIDED")) {
                note(
                        "Repeat the command with --keep all to have 7 days for replacing them, or with --revoke all to end them now,"
                                + " which stops the shop. Both options also take single names.");
            }
            OperatorClient.accepted(response);
            out.println(done);
            return 0;
        }
    }

    private static String time(JsonNode instant) {
        return instant.isTextual() ? instant.asText().replaceFirst("T(\\d\\d:\\d\\d).*", " $1 UTC") : "-";
    }

    @Command(name = "invite", description = "Prints a one-time link with which a new operator creates a passkey.")
    static final class Invite extends AboutOne {

        @Option(names = "--role", required = true, paramLabel = "ROLE", description = ROLES)
        private String role = "";

        @Override
        public Integer call() {
            return printLink(post("/invitations", Map.of("name", name, "role", role)));
        }
    }

    @Command(name = "list", description = "Lists the operators.")
    static final class ListAll extends ConsoleCall {

        private static final String ROW = "%-24s %-10s %-9s %-21s %s%n";

        @Override
        public Integer call() {
            JsonNode list = client().get(PATH);
            list.path("accessRemains")
                    .forEach(name -> note(name.asText() + " may still have access. Repeat the removal or demotion."));
            list.path("suspended")
                    .forEach(name -> note(
                            name.asText() + " is suspended after a loss of data. See: " + Layout.command("confirm")));
            JsonNode operators = list.path("operators");
            if (operators.isEmpty()) {
                out.println("No operators. Add one with: operators invite");
                return 0;
            }
            out.printf(ROW, "NAME", "ROLE", "PASSKEYS", "LAST SIGN-IN", "LINK EXPIRES");
            operators.forEach(operator -> out.printf(
                    ROW,
                    operator.path("name").asText(),
                    operator.path("role").asText(),
                    operator.path("passkeys").asText(),
                    time(operator.path("lastUsedAt")),
                    time(operator.path("linkExpiresAt"))));
            return 0;
        }
    }

    @Command(
            name = "set-role",
            description =
                    "Changes an operator's role, also in open sessions. A demotion ends what a removal ends, except the sign-in.")
    static final class SetRole extends EndsAccess {

        @Option(names = "--role", required = true, paramLabel = "ROLE", description = ROLES)
        private String role = "";

        @Override
        public Integer call() {
            return change(
                    "/role-changes", Map.of("name", name, "role", role), "Changed the role of " + name.strip() + ".");
        }
    }

    @Command(
            name = "recover",
            description = "Deletes an operator's passkeys, ends the sessions, and prints a new one-time link.")
    static final class Recover extends AboutOne {

        @Override
        public Integer call() {
            return printLink(post("/recoveries", Map.of("name", name)));
        }
    }

    @Command(
            name = "remove",
            description = "Removes an operator, and ends the sessions, API keys, webhook secrets and proposals.")
    static final class Remove extends EndsAccess {

        @Override
        public Integer call() {
            return change("/removals", Map.of("name", name), "Removed " + name.strip() + ".");
        }
    }
}
