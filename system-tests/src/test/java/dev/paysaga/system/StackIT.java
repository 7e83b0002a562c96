package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.events.Tail;
import dev.paysaga.cli.processes.Await;
import dev.paysaga.cli.processes.embedded.Stack;
import dev.paysaga.events.PaymentSaga;
import dev.paysaga.wire.ConfluentWire;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@OnSharedStack
@Order(SharedStack.FIRST + 200) // last, because its undecodable records stay in the topics
class StackIT {

    private static final Duration SETTLING = Duration.ofMinutes(6);

    private static final CommandLine PAYSAGA = SharedStack.PAYSAGA;

    @TempDir
    Path folder;

    private final Stack stack = PAYSAGA.stack();
    private final Services services = new Services(stack);

    @Test
    void all_processes_run_in_less_than_three_gigabytes() {
        stack.inFlight().await(SETTLING);

        JsonNode status = status();

        assertThat(status.path("quiet").asBoolean()).as(status.toPrettyString()).isTrue();
        assertThat(status.path("rssBytes").asLong()).isBetween(500L << 20, 3L << 30);
        assertThat(states(status))
                .hasSize(14)
                .containsOnlyKeys(
                        "order-db",
                        "inventory-db",
                        "account-db",
                        "notification-db",
                        "console-db",
                        "kafka",
                        "registry",
                        "sandbox",
                        "order",
                        "inventory",
                        "account",
                        "notification",
                        "console",
                        "shop");
        assertThat(states(status).values()).containsOnly("ready");
    }

    @Test
    void starting_a_running_stack_changes_nothing() {
        JsonNode before = status();

        assertThat(PAYSAGA.run("up").code()).isZero();

        assertThat(pids(status())).isEqualTo(pids(before));
    }

    @Test
    void a_port_in_use_is_reported_with_its_process_and_variable() {
        var second = new CommandLine("second").with("PAYSAGA_KAFKA_PORT", PAYSAGA.variable("PAYSAGA_KAFKA_PORT"));

        CommandLine.Result up = second.run("up", "--servers-only");

        assertThat(up.code()).isEqualTo(1);
        assertThat(up.output())
                .contains("Port " + PAYSAGA.variable("PAYSAGA_KAFKA_PORT") + " (kafka) is taken")
                .contains("choose another port with PAYSAGA_KAFKA_PORT");
        assertThat(second.run("status").output()).doesNotContain("ready");
    }

    @Test
    void for_an_unknown_process_the_message_lists_the_known_ones() {
        CommandLine.Result kill = PAYSAGA.run("kill", "everything");

        assertThat(kill.code()).isEqualTo(1);
        assertThat(kill.output()).contains("no process called everything").contains("order-db");
    }

    @Test
    void a_single_replica_restarts_gracefully() {
        CommandLine.Result restart = PAYSAGA.run("restart", "notification", "--gracefully");

        assertThat(restart.code()).as(restart.output()).isZero();
        assertThat(restart.output()).contains("notification", "ended after", "healthy again after");
        await().atMost(Duration.ofSeconds(30)).until(() -> stack.isHealthy("notification"));
    }

    @Test
    void a_killed_process_is_started_again() {
        assertThat(PAYSAGA.run("kill", "account").code()).isZero();
        assertThat(states(status())).containsEntry("account", "dead");

        assertThat(PAYSAGA.run("start", "account").code()).isZero();

        assertThat(states(status())).containsEntry("account", "ready");
    }

    @ParameterizedTest
    @ValueSource(strings = {"order", "inventory", "account", "notification"})
    void each_service_tells_the_console_when_it_started(String service) throws IOException {
        URI info = URI.create(
                "http://127.0.0.1:" + stack.ports().management(service).number() + "/actuator/info");
        try (InputStream body = info.toURL().openStream()) {
            String start = new ObjectMapper()
                    .readTree(body)
                    .requiredAt("/process/startTime")
                    .asText();

            assertThat(Instant.parse(start)).isInThePast();
        }
    }

    @Test
    void logs_events_and_webhooks_can_be_followed() {
        Merchant merchant = merchantWithStock();
        merchant.place(Merchant.order("L-1", "alice", "EUR", "tea", 1, 100));

        assertThat(PAYSAGA.run("logs", "order").output()).contains("Started OrderApplication");
        assertThat(PAYSAGA.firstLine("tail", "order.events", "--from-beginning"))
                .contains("\"topic\":\"order.events\"", "\"type\":\"Order");
        assertThat(PAYSAGA.firstLine("hooks", "--merchant", merchant.id()))
                .startsWith("Receiving the webhooks of " + merchant.id() + " at http://127.0.0.1:");
    }

    @Test
    void orders_published_to_kafka_are_placed() throws IOException {
        Merchant merchant = merchantWithStock();
        Path file = Files.writeString(folder.resolve("orders.json"), """
                {"merchantId":"%1$s","outTradeNo":"K-1","payerAccountId":"alice","currency":"EUR","lines":[{"sku":"tea","quantity":2,"unitPrice":100}]}
                {"merchantId":"%1$s","outTradeNo":"K-1","payerAccountId":"alice","currency":"EUR","lines":[{"sku":"tea","quantity":2,"unitPrice":100}]}
                """.formatted(merchant.id()));

        CommandLine.Result publish = PAYSAGA.run("publish", "order.requests", file.toString());

        assertThat(publish.output()).contains("2 events published to order.requests.");
        Await.holds(SETTLING, () -> merchant.stock("tea").number("onHand") == 98);
        assertThat(stack.inFlight().await(SETTLING)).matches(pending -> pending.none(), "no event is in flight");
        assertThat(merchant.stock("tea").number("onHand"))
                .as("two units: the repeated request does not place a second order")
                .isEqualTo(98);
        assertThat(merchant.account("alice").number("posted")).isEqualTo(1_000_000 - 200);
    }

    @Test
    void rejected_orders_of_a_file_are_reported() throws IOException {
        Merchant merchant = merchantWithStock();
        String order = jsonOrder(merchant);
        Path file = Files.writeString(
                folder.resolve("orders.json"),
                String.join("\n", order.replace("EUR", "eur"), order, order, order.replace("alice", "bob")));

        CommandLine.Result publish = PAYSAGA.run("publish", "order.requests", file.toString());

        assertThat(publish.code()).as(publish.output()).isEqualTo(1);
        assertThat(publish.output())
                .contains("Order 1 (\"J-1\") was rejected: currency must be")
                .contains("Order 4 (\"J-1\") was rejected: Order number J-1 is taken")
                .contains("2 of 4 orders accepted: 2 PAID.");
        assertThat(PAYSAGA.run(
                                "publish",
                                "order.requests",
                                Files.writeString(file, order).toString())
                        .code())
                .as("earlier rejections do not count")
                .isZero();
    }

    @Test
    void an_order_in_plain_json_is_paid() throws Exception {
        Merchant merchant = merchantWithStock();
        Map<String, Object> settings = Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, stack.bootstrapServers());
        var seen = new ArrayList<Tail.Seen>();
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                var tail = new Tail(
                        ConfluentWire.of(stack.registryUrl()),
                        stack.bootstrapServers(),
                        List.of("order.requests"),
                        false)) {
            producer.send(new ProducerRecord<>("order.requests", jsonOrder(merchant)))
                    .get();
            tail.follow(seen::add, seen::isEmpty);
        }

        assertThat(seen.getFirst().type()).isEqualTo("OrderRequested");
        assertThat(stack.inFlight().await(SETTLING)).matches(pending -> pending.none(), "no event is in flight");
        assertThat(merchant.account("alice").number("posted")).isEqualTo(1_000_000 - 200);
        assertThat(PAYSAGA.run("reconcile").output()).contains("the books balance: no difference");
    }

    @Test
    void a_file_with_an_error_is_not_published_and_the_line_is_reported() throws IOException {
        Path file = Files.writeString(folder.resolve("orders.json"), "\n{\"merchantId\":\"m\"}\n");

        CommandLine.Result publish = PAYSAGA.run("publish", "order.requests", file.toString());

        assertThat(publish.code()).isEqualTo(1);
        assertThat(publish.output())
                .contains("line 2: field outTradeNo is missing")
                .contains("Nothing was published");
    }

    @Test
    void undecodable_records_in_all_topics_do_not_affect_orders() throws Exception {
        Merchant merchant = merchantWithStock();
        Map<String, Object> settings = Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, stack.bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer())) {
            for (String topic : PaymentSaga.topics()) {
                producer.send(new ProducerRecord<>(topic, UUID.randomUUID().toString(), new byte[] {7, 7, 7}))
                        .get();
                producer.send(new ProducerRecord<>(topic, null, null, new byte[] {0, 0, 0, 0, 99, 1}))
                        .get();
            }
        }

        for (int number = 1; number <= 24; number++) {
            Answer order = merchant.place(Merchant.order("G-" + number, "alice", "EUR", "tea", 1, 100));
            assertThat(merchant.await(order.text("orderId"), Merchant.TERMINAL, SETTLING)
                            .text("status"))
                    .isEqualTo("PAID");
        }
    }

    @Test
    void data_survives_and_orders_continue_when_all_processes_are_killed() {
        Merchant merchant = merchantWithStock();
        String orderId = merchant.place(Merchant.order("D-1", "alice", "EUR", "tea", 1, 100))
                .text("orderId");
        assertThat(merchant.await(orderId, Merchant.TERMINAL, SETTLING).text("status"))
                .isEqualTo("PAID");
        var unfinished = new WalletOrders(stack);
        stack.pause("account");
        unfinished.place(10);

        stack.states().forEach(state -> stack.kill(state.name()));
        assertThat(states(status()).values()).containsOnly("dead");
        assertThat(PAYSAGA.run("up").code()).isZero();

        assertThat(merchant.order(orderId).text("status")).isEqualTo("PAID");
        assertThat(merchant.stock("tea").number("onHand")).isEqualTo(99);
        unfinished.assertPaid();
    }

    @Test
    void without_kafka_orders_are_accepted_and_the_service_is_unhealthy_but_alive() {
        var orders = new WalletOrders(stack);
        var service = new Actuator(stack, "order");

        stack.kill("kafka");
        try {
            orders.place(10);
            await().atMost(SETTLING).until(() -> service.metric("paysaga_outbox_lag_seconds") > 30);
            assertThat(service.health("")).isEqualTo(503);
            assertThat(service.health("/liveness")).isEqualTo(200);
            orders.place(10);
        } finally {
            stack.start("kafka");
        }

        orders.assertPaid().assertSentInOrder();
        await().atMost(SETTLING).until(() -> service.health("") == 200);
    }

    @Test
    void the_relay_continues_after_a_graceful_restart_of_postgresql() {
        String before = pids(status()).get("order");
        WalletOrders orders = new WalletOrders(stack).place(10);

        stack.stop("order-db");
        stack.start("order-db");

        orders.place(10).assertPaid().assertSentInOrder();
        assertThat(pids(status())).containsEntry("order", before);
    }

    @Test
    void services_work_without_the_registry_or_wait_for_it_if_they_have_no_schemas() {
        var orders = new WalletOrders(stack);
        // Afterwards all consumers have loaded the schemas.
        orders.place(1).assertPaid().assertSentInOrder();

        stack.kill("registry");
        try {
            orders.place(10).assertPaid();
            stack.kill("inventory");
            stack.launch("inventory");
            orders.place(10);
        } finally {
            PAYSAGA.succeed("up");
        }

        orders.assertPaid().assertSentInOrder();
    }

    private static String jsonOrder(Merchant merchant) {
        return "{\"merchantId\":\"" + merchant.id() + "\","
                + Merchant.order("J-1", "alice", "EUR", "tea", 2, 100).substring(1);
    }

    private Merchant merchantWithStock() {
        Merchant merchant = services.merchant("it-" + UUID.randomUUID());
        merchant.openMerchantAccount("shop", "EUR");
        merchant.openWallet("alice", "EUR", 1_000_000);
        merchant.receive("tea", "first", 100);
        return merchant;
    }

    private static JsonNode status() {
        try {
            return new ObjectMapper().readTree(PAYSAGA.run("status", "--json").output());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Map<String, String> states(JsonNode status) {
        return members(status, "state");
    }

    private static Map<String, String> pids(JsonNode status) {
        return members(status, "pid");
    }

    private static Map<String, String> members(JsonNode status, String member) {
        var members = new HashMap<String, String>();
        status.path("processes")
                .forEach(process -> members.put(
                        process.path("name").asText(), process.path(member).asText()));
        return members;
    }
}
