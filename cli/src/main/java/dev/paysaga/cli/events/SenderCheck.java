package dev.paysaga.cli.events;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.Ports;
import dev.paysaga.cli.processes.StackFailure;
import dev.paysaga.events.PaymentSaga;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.util.List;
import java.util.Optional;

/** Stops records that the services would park because of their sender, before they are published. */
final class SenderCheck {

    private static final int TIMEOUT_MILLIS = 5_000;

    private SenderCheck() {}

    /**
     * @return a warning if no service runs that could admit another sender
     * @throws StackFailure if all running services refuse one of the senders
     */
    static Optional<String> check(Ports ports, String topic, List<Outgoing> records) {
        var saga = new PaymentSaga();
        String owner = saga.senderOf(topic).orElse(null);
        List<Outgoing> foreign = records.stream()
                .filter(record -> !record.source().equals(owner))
                .toList();
        if (owner == null || foreign.isEmpty()) {
            return Optional.empty();
        }
        List<JsonNode> rules = Databases.SERVICES.stream()
                .flatMap(service -> rule(ports, service).stream())
                .toList();
        Outgoing stray = foreign.stream()
                .filter(record -> rules.stream().noneMatch(rule -> admits(rule, record)))
                .findFirst()
                .orElse(null);
        if (stray == null) {
            return Optional.empty();
        }
        String service = owner.substring(owner.lastIndexOf('/') + 1);
        String advice = "Only " + service + "-service publishes to " + topic + ". "
                + saga.requestInsteadOf(stray.type()).orElseThrow() + ". ";
        if (rules.isEmpty()) {
            return Optional.of(advice + "No service is running; they park the records of other senders.");
        }
        throw new StackFailure(advice + "To play that service, add --as " + service + ". Nothing was published.");
    }

    private static boolean admits(JsonNode rule, Outgoing record) {
        return rule.path("admitted")
                .valueStream()
                .anyMatch(sender -> sender.asText().equals(record.source()));
    }

    /** Empty if the service does not respond. */
    private static Optional<JsonNode> rule(Ports ports, String service) {
        try {
            URLConnection info = URI.create("http://" + ports.host(service) + ":"
                            + ports.management(service).number() + "/actuator/info")
                    .toURL()
                    .openConnection();
            info.setConnectTimeout(TIMEOUT_MILLIS);
            info.setReadTimeout(TIMEOUT_MILLIS);
            try (InputStream body = info.getInputStream()) {
                return Optional.of(JsonEvents.JSON.readTree(body).path("senders"));
            }
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
