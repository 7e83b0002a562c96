package dev.paysaga.system;

import static dev.paysaga.system.CardShop.SERVICES;
import static dev.paysaga.system.CardShop.STACK;
import static dev.paysaga.system.CardShop.eventually;
import static dev.paysaga.system.CardShop.line;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.hooks.WebhookReceiver;
import dev.paysaga.sandbox.TestCard;
import dev.paysaga.system.OtlpReceiver.Span;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import tools.jackson.databind.json.JsonMapper;

/** The shared stack exports only the traces that a caller samples. */
@OnSharedStack
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TracingIT {
    private static final List<String> EVERY_ORDER = List.of(
            "order: send OrderPlaced",
            "inventory: process OrderPlaced",
            "inventory: send StockReserved",
            "account: process StockReserved",
            "account: send PaymentCaptured",
            "order: process PaymentCaptured",
            "order: send OrderPaid",
            "notification: process OrderPaid",
            "notification: webhook");

    @AutoClose
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AutoClose
    private final CardShop shop = new CardShop();

    private final Queue<String> webhookTraceparents = new ConcurrentLinkedQueue<>();

    @AutoClose
    private final WebhookReceiver receiver = new WebhookReceiver(
            SERVICES,
            shop.merchant.id(),
            "traced",
            0,
            any -> 204,
            webhook -> webhookTraceparents.addAll(webhook.headers().getOrDefault("traceparent", List.of())));

    /** The span of a merchant's server. */
    private record Caller(String traceId, String spanId) {

        static Caller next() {
            return new Caller(randomHex(), randomHex().substring(16));
        }

        private static String randomHex() {
            return UUID.randomUUID().toString().replace("-", "");
        }

        String traceparent() {
            return "00-" + traceId + "-" + spanId + "-01";
        }

        List<Span> spans() {
            return SharedStack.traces().spans().stream()
                    .filter(span -> span.traceId().equals(traceId))
                    .toList();
        }
    }

    /** Last, because card deadlines are suspended for a minute after order-service restarts. */
    @Test
    @Order(Integer.MAX_VALUE)
    void a_card_order_is_one_connected_trace_although_its_relay_is_killed_before_kafka_acknowledges() {
        Caller caller = Caller.next();
        String order = Merchant.cardOrder(
                "A-1",
                "EUR",
                List.of(line("tea", 1, 1000)),
                "AUTOMATIC",
                STACK.ports().sandboxUrl());
        try {
            STACK.pause("kafka");
            shop.orderId = post("/v1/orders", order, caller).join();
            STACK.kill("order");
        } finally {
            STACK.resume("kafka");
            SharedStack.PAYSAGA.succeed("start", "order");
        }
        shop.pay(TestCard.PAYS);

        awaitConnected(caller, shop.orderId, EVERY_ORDER);
        awaitConnected(
                caller,
                shop.orderId,
                List.of("account: provider start", "account: provider inquire", "account: provider capture"));
    }

    @Test
    void orders_that_share_commits_and_batches_keep_their_own_traces() {
        shop.merchant.openWallet("wallet", "EUR", 10_000);
        List<Caller> callers = Stream.generate(Caller::next).limit(8).toList();
        List<CompletableFuture<String>> orders = callers.stream()
                .map(caller -> post("/v1/orders", walletOrder(caller.spanId), caller))
                .toList();
        String unsampled = shop.merchant.place(walletOrder("unsampled")).text("orderId");

        for (int i = 0; i < callers.size(); i++) {
            awaitConnected(callers.get(i), orders.get(i).join(), EVERY_ORDER);
            awaitConnected(callers.get(i), orders.get(i).join(), List.of("order: http post /v1/orders"));
        }
        assertThat(SharedStack.traces().spans()).noneMatch(span -> span.tags().containsValue(unsampled));
        assertThat(log("inventory"))
                .containsPattern(
                        callers.getFirst().traceId + ".*" + orders.getFirst().join() + ".*process OrderPlaced");
        eventually(() -> assertThat(callers.getFirst().spans())
                .filteredOn(span -> span.name().equals("webhook"))
                .anyMatch(span -> webhookTraceparents.contains("00-" + span.traceId() + "-" + span.id() + "-01")));
    }

    @Test
    void an_order_from_kafka_and_its_refund_are_in_the_traces_of_their_callers() throws Exception {
        shop.merchant.openWallet("wallet", "EUR", 10_000);
        Caller placing = Caller.next();
        var record = new ProducerRecord<String, String>(
                "order.requests",
                walletOrder("K-1").replaceFirst("\\{", "{\"merchantId\": \"" + shop.merchant.id() + "\","));
        record.headers().add("traceparent", placing.traceparent().getBytes(UTF_8));
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", STACK.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(record).get();
        }
        eventually(() -> assertThat(names(placing)).containsAll(EVERY_ORDER));
        String orderId = CardShop.sql("order", "select order_id from orders where merchant_id = ?", shop.merchant.id())
                .getFirst();
        Caller refunding = Caller.next();

        post("/v1/orders/" + orderId + "/refunds", "{\"refundNo\": \"R-1\", \"amount\": 100}", refunding)
                .join();

        awaitConnected(refunding, orderId, List.of("account: process RefundRequested", "notification: webhook"));
        assertThat(names(placing)).noneMatch(name -> name.contains("Refund"));
    }

    @Test
    void a_timeout_continues_the_trace_of_its_order() {
        Caller caller = Caller.next();
        String order = Merchant.cardOrder(
                "A-1",
                "EUR",
                List.of(line("tea", 1, 1000)),
                "AUTOMATIC",
                STACK.ports().sandboxUrl());
        shop.orderId = post("/v1/orders", order, caller).join();
        shop.awaitPage();

        shop.reachDeadline();

        awaitConnected(
                caller,
                shop.orderId,
                List.of("order: send OrderCanceled", "account: provider close", "notification: process OrderClosed"));
    }

    /** The trace has these spans, no span depends on one that could be lost, and none is about another order. */
    private static void awaitConnected(Caller caller, String orderId, List<String> expected) {
        eventually(() -> assertThat(names(caller)).containsAll(expected));
        assertThat(caller.spans()).allSatisfy(span -> {
            assertThat(span.parentId()).isEqualTo(caller.spanId);
            assertThat(span.tags().getOrDefault("paysaga.aggregate_id", orderId))
                    .isEqualTo(orderId);
        });
    }

    private static List<String> names(Caller caller) {
        return caller.spans().stream()
                .map(span -> span.service() + ": " + span.name())
                .toList();
    }

    private static String walletOrder(String outTradeNo) {
        return Services.json(Map.of(
                "outTradeNo",
                outTradeNo,
                "payerAccountId",
                "wallet",
                "currency",
                "EUR",
                "lines",
                List.of(line("tea", 1, 300))));
    }

    /** Completes with the order's id. */
    private CompletableFuture<String> post(String path, String body, Caller caller) {
        HttpRequest request = HttpRequest.newBuilder(SERVICES.address("order").resolve(path))
                .header("Authorization", "Bearer " + shop.merchant.token())
                .header("Content-Type", "application/json")
                .header("Idempotency-Key", caller.traceId)
                .header("traceparent", caller.traceparent())
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(response -> {
            assertThat(response.statusCode()).as(response.body()).isEqualTo(202);
            return JsonMapper.shared().readTree(response.body()).path("orderId").asString("");
        });
    }

    private static String log(String process) {
        var text = new ByteArrayOutputStream();
        STACK.printLog(process, false, new PrintStream(text, true, UTF_8));
        return text.toString(UTF_8);
    }
}
