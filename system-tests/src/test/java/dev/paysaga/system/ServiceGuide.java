package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.paysaga.chaos.bench.ConsoleClient;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.events.Tail;
import dev.paysaga.cli.processes.PaymentSystem;
import dev.paysaga.cli.reconcile.Reconciliation;
import dev.paysaga.wire.ConfluentWire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.Awaitility;

/** Runs the commands of docs/starter/add-a-service.md. The service is generated into a folder of the test, and gets free ports. */
final class ServiceGuide implements AutoCloseable {

    static final String PROJECT = "paysaga-guide-shipping";

    private static final Duration PATIENCE = Duration.ofMinutes(4);

    private final CommandLine paysaga;
    private final Path folder;
    private final String maven;

    /** @param maven replaces {@code mvn}. It finds the libraries, so they are not installed */
    ServiceGuide(CommandLine paysaga, Path folder, String maven) {
        this.paysaga = paysaga;
        this.folder = folder;
        this.maven = maven;
    }

    /** Runs the commands below a heading, and returns their output. */
    String follow(String heading) throws IOException {
        String section = Stream.of(Files.readString(Repository.ROOT.resolve("docs/starter/add-a-service.md"))
                        .split("\n## ", -1))
                .filter(text -> text.lines().findFirst().orElseThrow().contains(heading))
                .findFirst()
                .orElseThrow();
        String script = section.lines()
                .filter(line -> line.startsWith("    ") && !line.contains("mvn install"))
                .map(line -> line.replace("compose -f", "compose -p " + PROJECT + " -f")
                        .replace("..", folder.toString())
                        .replace("mvn ", maven + " ")
                        .replace(
                                "spring-boot:run",
                                "spring-boot:run >> " + paysaga.variable("PAYSAGA_STATE") + "/shipping.log 2>&1 &")
                        // A reader ends these with Ctrl-C.
                        .replace("--from-beginning", "--no-follow"))
                .collect(Collectors.joining("\n"));
        CommandLine.Result result = paysaga.program("bash", "-ec", script);
        assertThat(result.code()).as(result.output()).isZero();
        return result.output();
    }

    void awaitService(PaymentSystem system) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", system.bootstrapServers()))) {
            Awaitility.await()
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> admin.listTopics().names().get().contains("shipping.events"));
        }
    }

    /** K-3 is shipped once, and K-2 is refunded and restocked once. */
    void assertRefundedOnce(PaymentSystem system) {
        var services = new Services(system);
        String token = services.merchant("acme").token();
        Function<String, JsonNode> order = number -> services.get("order", "/v1/orders?outTradeNo=" + number, token)
                .body()
                .at("/orders/0");
        Awaitility.await()
                .atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() ->
                        assertThat(order.apply("K-2").path("status").asText()).isEqualTo("REFUNDED"));
        String refunded = order.apply("K-2").path("orderId").asText();

        assertThat(system.inFlight().await(PATIENCE).none()).isTrue();
        assertThat(Reconciliation.of(system).differences()).isEmpty();
        assertThat(services.get("order", "/v1/orders/" + refunded + "/history", token)
                        .body()
                        .toString())
                .contains("/paysaga/shipping");
        assertThat(events(system, "inventory.compensations", "StockRestocked")).containsOnlyOnce(refunded);
        assertThat(events(system, "account.compensations", "RefundCompleted")).containsOnlyOnce(refunded);
        String shipped = order.apply("K-3").path("orderId").asText();
        // This waits for the parcel, which the kill may have postponed beyond the refund.
        assertInConsole(system, shipped);
        assertThat(events(system, "shipping.events", "OrderShipped"))
                .containsOnlyOnce(shipped)
                .doesNotContain(refunded);
    }

    private static void assertInConsole(PaymentSystem system, String shippedOrder) {
        try (var console = new ConsoleClient(system)) {
            Awaitility.await()
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> {
                        assertThat(console.page("/system"))
                                .containsPattern("(?s)<tr id=\"shipping\">(?:(?!</tr>).)*Healthy");
                        assertThat(console.page("/parked-events?service=shipping"))
                                .contains(">shipping</option>", "No parked events.");
                        assertThat(console.page("/orders/" + shippedOrder)).contains("OrderShipped");
                    });
        }
    }

    /** The key of each distinct event. */
    private static Collection<String> events(PaymentSystem system, String topic, String type) {
        var keys = new HashMap<String, String>();
        try (var tail =
                new Tail(ConfluentWire.of(system.registryUrl()), system.bootstrapServers(), List.of(topic), true)) {
            tail.readToEnd(seen -> keys.put(seen.id(), seen.type().equals(type) ? seen.key() : ""));
        }
        return keys.values();
    }

    @Override
    public void close() throws IOException {
        Path pid = folder.resolve("shipping/application.pid");
        if (Files.exists(pid)) {
            ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).ifPresent(ProcessHandle::destroyForcibly);
            Files.delete(pid);
        }
    }
}
