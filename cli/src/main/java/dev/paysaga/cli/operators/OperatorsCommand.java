package dev.paysaga.cli.operators;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.OperatorClient;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.ServiceCommand;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.processes.StackFailure;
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
            JsonNode operators = client().get(PATH).path("operators");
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

    @Command(name = "set-role", description = "Changes an operator's role, also in open sessions.")
    static final class SetRole extends AboutOne {

        @Option(names = "--role", required = true, paramLabel = "ROLE", description = ROLES)
        private String role = "";

        @Override
        public Integer call() {
            post("/role-changes", Map.of("name", name, "role", role));
            out.println("Changed the role of " + name.strip() + ".");
            return 0;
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

    @Command(name = "remove", description = "Removes an operator and ends the sessions.")
    static final class Remove extends AboutOne {

        @Override
        public Integer call() {
            post("/removals", Map.of("name", name));
            out.println("Removed " + name.strip() + ".");
            note("Replace the API keys that " + name.strip()
                    + " created: they still work. See CREATED BY in: keys list");
            return 0;
        }
    }
}
