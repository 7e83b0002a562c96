package dev.paysaga.system;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.embedded.Stack;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Floods order.requests while the services have the heaps of a 4 GB server. {@code -Dpaysaga.flood=10} makes each flood ten times as large. */
final class FloodIT {

    private static final int SCALE = Integer.getInteger("paysaga.flood", 1);
    private static final Duration WAIT = Duration.ofMinutes(3L * SCALE);
    private static final List<String> CODECS = List.of("gzip", "snappy", "lz4", "zstd");
    private static final String MARKS = "a" + "\u0301".repeat(30_000) + "\u0316".repeat(30_000);

    private final CommandLine paysaga = new CommandLine("flood").with("PAYSAGA_SERVICE_OPTS", "-Xmx128m");
    private final Stack stack = paysaga.stack();
    private final List<String> orders = new ArrayList<>();
    private long unreadable;

    @AfterEach
    void down() {
        paysaga.discard();
    }

    @Test
    void no_service_restarts_and_another_merchants_orders_are_paid() throws Exception {
        paysaga.succeed("up", "--fresh", "--no-shop", "--no-archiving");
        var services = new Services(stack);
        Merchant other = services.merchant("other");
        other.openMerchantAccount("shop", "EUR");
        other.openWallet("payer", "EUR", 1_000_000);
        other.receive("tea", "first", 10_000);

        assertThat(stack.stop("order")).isPresent();
        CODECS.forEach(codec -> sendUnreadable(codec, 75 * SCALE, null, "x".repeat(900_000)));
        CODECS.forEach(
                codec -> sendUnreadable(codec, 1, null, "x".repeat(codec.equals("snappy") ? 10_000_000 : 150_000_000)));
        paysaga.succeed("start", "order");
        awaitParked(other);

        sendUnreadable("none", 20_000 * SCALE, null, "not JSON");
        sendUnreadable("none", 1, "key\u001b[2J\n2027-01-05T00:00:00.000Z ERROR forged", "{");
        send(
                "none",
                10 * SCALE,
                null,
                Merchant.order(MARKS, "payer", "EUR", "tea", 1, 100)
                        .replaceFirst("\\{", "{\"merchantId\": \"noisy\", "));
        assertThat(services.merchant("noisy")
                        .place(Merchant.order(MARKS, "payer", "EUR", "tea", 1, 100))
                        .status())
                .isEqualTo(400);
        awaitParked(other);

        String operator = services.token(null, List.of("ops"));
        Answer list = services.get("order", "/v1/parked-events?limit=200", operator);
        assertThat(list.body().path("parkedEvents")).hasSize(200);
        paysaga.run("doctor");
        assertThat(number("select count(*) from work_orders"))
                .as("one per cause")
                .isBetween(2L, 4L);

        while (number("select count(*) from parked_events where closed_at is null") > 0) {
            String first = services.get("order", "/v1/parked-events?status=PARKED&limit=1", operator)
                    .body()
                    .at("/parkedEvents/0/id")
                    .asText();
            assertThat(services.post("order", "/v1/parked-events/" + first + "/skip-alike", "{}", operator)
                            .number("skipped"))
                    .isPositive();
        }

        orders.forEach(
                order -> assertThat(other.await(order, Merchant.TERMINAL, WAIT).text("status"))
                        .isEqualTo("PAID"));
        assertThat(paysaga.succeed("reconcile")).contains("the books balance");
        for (String service : Databases.ALL) {
            assertThat(log(service))
                    .as(service)
                    .doesNotContain("OutOfMemoryError", "\u001b", "\n2027-01-05T00:00:00.000Z");
            assertThat(log(service)
                            .lines()
                            .filter(line -> line.contains(" ERROR "))
                            .count())
                    .isLessThan(20);
        }
    }

    private void awaitParked(Merchant other) {
        await().atMost(WAIT).pollInterval(Duration.ofSeconds(1)).until(() -> {
            orders.add(other.place(Merchant.order(UUID.randomUUID().toString(), "payer", "EUR", "tea", 1, 100))
                    .text("orderId"));
            return number("select count(*) from parked_events") == unreadable;
        });
    }

    private void sendUnreadable(String codec, int count, @Nullable String key, String value) {
        send(codec, count, key, value);
        unreadable += count;
    }

    private void send(String codec, int count, @Nullable String key, String value) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                stack.bootstrapServers(),
                "compression.type",
                codec,
                "max.request.size",
                200_000_000,
                "buffer.memory",
                200_000_000);
        byte[] bytes = value.getBytes(UTF_8);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int sent = 0; sent < count; sent++) {
                producer.send(new ProducerRecord<>("order.requests", key == null ? null : key.getBytes(UTF_8), bytes));
            }
        }
    }

    private long number(String query) throws SQLException {
        return stack.databases().number("order", query);
    }

    private String log(String service) throws IOException {
        return Files.readString(paysaga.log(service));
    }
}
