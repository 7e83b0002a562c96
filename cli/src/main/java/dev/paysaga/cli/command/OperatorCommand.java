package dev.paysaga.cli.command;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.OperatorClient;
import dev.paysaga.cli.processes.Layout;
import dev.paysaga.events.Amounts;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A command that acts in an operator's name, and can end as a proposal. See docs/operate/access.md. */
public abstract class OperatorCommand extends ServiceCommand {

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "Without --service: your name in the console, for the record and the approval limit.")
    private @Nullable String person;

    protected OperatorCommand(String service, String address) {
        super(service, address);
    }

    @Override
    protected final OperatorClient localClient(String name) {
        String subject = Objects.requireNonNullElse(person, "operator").strip();
        return OperatorClient.of(system(), name, subject, List.of("ops", "ops:money", "ops:approve"));
    }

    /**
     * A decision needs a name, or one person could propose under the default name and approve under their own.
     *
     * @return null for a deployed system, where the token has the name
     */
    protected final @Nullable String requirePerson() {
        if (isLocal() == (person == null || person.isBlank())) {
            throw usageError(isLocal() ? "Say who decides, with --as NAME." : "Omit --as: the token names the person.");
        }
        return person;
    }

    /** Reads an amount as the console does. */
    protected final long amount(String option, String typed, String currency) {
        try {
            return Amounts.parse(typed, currency);
        } catch (NumberFormatException e) {
            throw usageError(option + ": " + e.getMessage());
        }
    }

    /** @param proposed a response with status 202, whose {@code Location} is the work order */
    protected final void printApproval(String what, String service, Answer proposed) {
        String location = String.join("", proposed.headers().getOrDefault("location", List.of()));
        out.println(what + " is above the approval limit. A second person must approve it:");
        out.println("  " + Layout.command("work-orders approve ") + location.substring(location.lastIndexOf('/') + 1)
                + (isLocal() ? " --as NAME" : " --service " + service + "=" + urls().get(service)));
    }
}
