package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.stack.client.Answer;
import dev.paysaga.stack.client.Merchant;
import dev.paysaga.stack.client.Services;
import dev.paysaga.stack.processes.Await;
import dev.paysaga.stack.processes.PaymentSystem;
import dev.paysaga.stack.processes.embedded.Stack;
import dev.paysaga.stack.reconcile.Reconciliation;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Outages of real processes, after faults that users of similar systems have reported (docs/guarantees.md). */
@Tag("nightly")
class OutagesIT {

    private static final Duration SETTLING = Duration.ofMinutes(3);
    private static final Duration OUTAGE = Duration.ofMinutes(1);

    private static final CommandLine PAYSAGA = new CommandLine("outages");

    private final Stack stack = PAYSAGA.stack();
    private final Services services = new Services(stack);
    private final HttpClient http = HttpClient.newHttpClient();
    private Merchant merchant;

    @BeforeAll
    static void up() {
        assertThat(PAYSAGA.run("up", "--fresh")).matches(result -> result.code() == 0, "up succeeds");
    }

    @AfterAll
    static void down() {
        assertThat(PAYSAGA.run("down").code()).isZero();
    }

    @BeforeEach
    void openShop() {
        merchant = services.merchant("it-" + UUID.randomUUID());
        merchant.openMerchantAccount("shop", "EUR");
        merchant.openWallet("alice", "EUR", 1_000_000);
        merchant.receive("tea", "first", 10_000);
        allPaid(place("warm", 1));
        // Afterwards all consumers have loaded the schemas.
        assertThat(stack.inFlight().await(SETTLING)).matches(pending -> pending.none(), "no event is in flight");
    }

    @AfterEach
    void findNoDifferences() {
        // A test that has failed may have left a process stopped.
        stack.up(Map.of());
        assertThat(stack.inFlight().await(SETTLING)).matches(pending -> pending.none(), "no event is in flight");
        assertThat(Reconciliation.of(stack).differences()).isEmpty();
    }

    @Test
    void orders_are_accepted_while_kafka_is_down_and_sent_in_order_afterwards() {
        stack.kill("kafka");
        long begin = System.nanoTime();

        List<String> orders = place("K", 100);

        assertThat(Await.holds(SETTLING, () -> lagSeconds("order") > OUTAGE.toSeconds() / 2.0))
                .as("the lag exceeds the threshold of the alert")
                .isTrue();
        assertThat(health("order", "")).isEqualTo(503);
        assertThat(health("order", "/liveness")).isEqualTo(200);
        orders.addAll(place("L", 100));
        Await.holds(OUTAGE.minusNanos(System.nanoTime() - begin), () -> false);
        stack.start("kafka");

        // The outage was longer than the time-out of an order, which must not cancel it.
        allPaid(orders);
        assertSentInOrder(orders);
        assertThat(Await.holds(SETTLING, () -> health("order", "") == 200))
                .as("healthy again")
                .isTrue();
    }

    @Test
    void the_relay_continues_after_a_restart_of_postgresql() {
        long before = pid("order");
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var placing = CompletableFuture.supplyAsync(() -> place("P", 300), threads);
            stack.stop("order-db");
            stack.start("order-db");
            stack.kill("order-db");
            stack.start("order-db");
            List<String> orders = placing.join();

            allPaid(orders);
            assertSentInOrder(orders);
        }
        assertThat(pid("order")).isEqualTo(before);
    }

    @Test
    void only_one_of_two_replicas_relays_after_the_leader_was_paused() {
        stack.start("order#2");
        try {
            assertThat(Await.holds(SETTLING, () -> leads("order"))).isTrue();
            // The operating system still acknowledges packets, so that the server does not notice the paused process.
            stack.pause("order");
            assertThat(Await.holds(SETTLING, () -> leads("order#2")))
                    .as("the other replica leads")
                    .isTrue();

            stack.resume("order");
            List<String> orders = place("R", 200);

            allPaid(orders);
            assertSentInOrder(orders);
            assertThat(Await.holds(SETTLING, () -> leads("order") != leads("order#2")))
                    .as("one of them leads")
                    .isTrue();
        } finally {
            stack.resume("order");
            stack.stop("order#2");
        }
    }

    @Test
    void services_work_without_the_registry_or_wait_for_it_if_they_have_no_schemas() {
        stack.kill("registry");
        allPaid(place("G", 20));

        stack.kill("inventory");
        stack.launch("inventory");
        List<String> orders = place("H", 20);
        stack.start("registry");

        allPaid(orders);
        assertSentInOrder(orders);
    }

    /** Places orders from up to 8 concurrent clients; all must be accepted. */
    private List<String> place(String prefix, int count) {
        List<CompletableFuture<Answer>> answers = new ArrayList<>();
        var clients = new Semaphore(8);
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int number = 1; number <= count; number++) {
                String body = Merchant.order(prefix + "-" + number, "alice", "EUR", "tea", 1, 100);
                answers.add(CompletableFuture.supplyAsync(
                        () -> {
                            clients.acquireUninterruptibly();
                            try {
                                return merchant.place(body);
                            } finally {
                                clients.release();
                            }
                        },
                        threads));
            }
        }
        List<Answer> all = answers.stream().map(CompletableFuture::join).toList();
        assertThat(all).allMatch(answer -> answer.status() == 202);
        return new ArrayList<>(
                all.stream().map(answer -> answer.text("orderId")).toList());
    }

    private void allPaid(List<String> orders) {
        for (String order : orders) {
            assertThat(merchant.await(order, Merchant.TERMINAL, SETTLING).text("status"))
                    .as(order)
                    .isEqualTo("PAID");
        }
    }

    /** Checks that the events of order-service are in Kafka, for each order in the order of the outbox. */
    private void assertSentInOrder(List<String> orders) {
        assertThat(stack.inFlight().await(SETTLING)).matches(pending -> pending.none(), "no event is in flight");
        var expected = new HashSet<>(orders);
        var announced = new HashMap<String, List<String>>();
        try (Connection order = stack.databases().connect("order");
                var sql = order.createStatement();
                var rows = sql.executeQuery(
                        "select aggregate_id, id from outbox where topic = 'order.events' order by seq")) {
            while (rows.next()) {
                if (expected.contains(rows.getString(1))) {
                    announced
                            .computeIfAbsent(rows.getString(1), key -> new ArrayList<>())
                            .add(rows.getString(2));
                }
            }
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
        assertThat(firstSeen("order.events", expected)).isEqualTo(announced);
    }

    /** The events of each key in the order of their first occurrence; the relay may send an event again. */
    private Map<String, List<String>> firstSeen(String topic, Set<String> keys) {
        Map<String, Object> settings = Map.of(
                ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG,
                stack.bootstrapServers(),
                ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG,
                false);
        var seen = new HashMap<String, List<String>>();
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream()
                    .anyMatch(
                            partition -> consumer.position(partition) < Objects.requireNonNull(ends.get(partition)))) {
                consumer.poll(Duration.ofMillis(200)).forEach(record -> {
                    if (keys.contains(record.key())) {
                        String id =
                                new String(record.headers().lastHeader("ce_id").value(), StandardCharsets.UTF_8);
                        List<String> ids = seen.computeIfAbsent(record.key(), key -> new ArrayList<>());
                        if (!ids.contains(id)) {
                            ids.add(id);
                        }
                    }
                });
            }
        }
        return seen;
    }

    private long pid(String process) {
        return stack.states().stream()
                .filter(state -> state.name().equals(process))
                .map(PaymentSystem.State::pid)
                .findFirst()
                .map(Objects::requireNonNull)
                .orElseThrow();
    }

    private boolean leads(String replica) {
        return metric(replica, "paysaga_relay_leader") == 1;
    }

    private double lagSeconds(String replica) {
        return metric(replica, "paysaga_outbox_lag_seconds");
    }

    /** The value of a metric, with or without tags; NaN if there is none. */
    private double metric(String replica, String name) {
        return get(replica, "/actuator/prometheus")
                .body()
                .lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .findFirst()
                .orElse(Double.NaN);
    }

    private int health(String replica, String group) {
        return get(replica, "/actuator/health" + group).statusCode();
    }

    private HttpResponse<String> get(String replica, String path) {
        URI address = URI.create(
                "http://127.0.0.1:" + stack.ports().management(replica).number() + path);
        try {
            return http.send(
                    HttpRequest.newBuilder(address)
                            .timeout(Duration.ofSeconds(10))
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (IOException e) {
            throw new IllegalStateException(address + " does not answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
