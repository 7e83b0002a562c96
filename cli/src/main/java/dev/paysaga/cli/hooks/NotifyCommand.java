package dev.paysaga.cli.hooks;

import static dev.paysaga.cli.client.OperatorClient.accepted;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.client.OperatorClient;
import dev.paysaga.cli.command.PaysagaCommand;
import dev.paysaga.cli.command.Terminal;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.events.WebhookAddress;
import java.io.PrintStream;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "notify",
        description = "Sends work orders, such as a failed backup, to an e-mail address or URL, and tests it.")
public final class NotifyCommand extends PaysagaCommand {

    private static final String ENDPOINTS = "v1/webhook-endpoints";

    @Parameters(
            arity = "0..1",
            paramLabel = "ADDRESS",
            description = "An e-mail address or an https URL. Without it, lists the addresses.")
    private @Nullable String address;

    @Option(names = "--remove", description = "Stop sending to this address.")
    private boolean remove;

    @Override
    public Integer call() {
        run(OperatorClient.of(system(), "notification", List.of("ops")), Terminal.OUT);
        return 0;
    }

    void run(OperatorClient client, PrintStream out) {
        JsonNode endpoints = client.get(ENDPOINTS).path("endpoints");
        if (address == null && !remove) {
            endpoints.forEach(endpoint -> out.printf(
                    "%-9s %s%n",
                    endpoint.hasNonNull("failingSince")
                            ? "FAILING"
                            : endpoint.path("status").asText(),
                    endpoint.path("url").asText()));
            note("To add or test an address: notify ADDRESS");
            return;
        }
        URI url = url();
        String existing = endpoints
                .valueStream()
                .filter(endpoint -> endpoint.path("url").asText().equals(url.toString()))
                .map(endpoint -> ENDPOINTS + "/" + endpoint.path("name").asText())
                .findFirst()
                .orElse(null);
        if (!remove) {
            add(client, url, existing, out);
        } else if (existing == null) {
            throw new StackFailure("This address gets no notifications. To list those that do, run notify alone.");
        } else {
            accepted(client.delete(existing));
            out.println("Removed.");
        }
    }

    private static void add(OperatorClient client, URI url, @Nullable String existing, PrintStream out) {
        String path = existing == null ? ENDPOINTS + "/notify-" + UUID.randomUUID() : existing;
        if (existing == null) {
            accepted(client.put(path, Map.of("url", url.toString())));
        }
        boolean mail = WebhookAddress.isMail(url);
        JsonNode ping = accepted(client.post(path + "/pings", Map.of()));
        if (!ping.path("delivered").asBoolean()) {
            // An address that has never worked would pass for a working one until the first work order.
            if (existing == null) {
                accepted(client.delete(path));
            }
            throw new StackFailure("The test message was not delivered: "
                    + ping.path("problem").asText() + ". Nothing was changed."
                    + (mail ? " Check the address and the SPRING_MAIL_* settings." : ""));
        }
        accepted(client.post(path + "/enable", Map.of()));
        out.println("Sent a test message. New work orders go to this address.");
        if (!mail) {
            out.println("Signing secret: "
                    + client.get(path + "/secrets").at("/secrets/0/secret").asText());
        }
    }

    private URI url() {
        String typed = address == null ? "" : address.strip();
        try {
            // notification-service decides whether plain HTTP is allowed.
            return WebhookAddress.parse(typed.matches("[^:/]*@.*") ? "mailto:" + typed : typed, true);
        } catch (IllegalArgumentException e) {
            throw usageError("ADDRESS is an e-mail address or a URL. It " + e.getMessage() + ".");
        }
    }
}
