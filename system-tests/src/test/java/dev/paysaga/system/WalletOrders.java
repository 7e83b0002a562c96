package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.cli.client.Answer;
import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.embedded.Stack;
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
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A new merchant's orders, all of which must be paid. */
final class WalletOrders {

    private static final Duration SETTLING = Duration.ofMinutes(3);

    private final Stack stack;
    private final Merchant merchant;
    private final List<String> orders = new ArrayList<>();

    WalletOrders(Stack stack) {
        this.stack = stack;
        merchant = new Services(stack).merchant("it-" + UUID.randomUUID());
        merchant.openMerchantAccount("shop", "EUR");
        merchant.openWallet("alice", "EUR", 1_000_000);
        merchant.receive("tea", "first", 10_000);
    }

    WalletOrders place(int count) {
        for (int i = 0; i < count; i++) {
            Answer answer = merchant.place(Merchant.order("W-" + orders.size(), "alice", "EUR", "tea", 1, 100));
            assertThat(answer.status()).isEqualTo(202);
            orders.add(answer.text("orderId"));
        }
        return this;
    }

    WalletOrders assertPaid() {
        for (String order : orders) {
            assertThat(merchant.await(order, Merchant.TERMINAL, SETTLING).text("status"))
                    .as(order)
                    .isEqualTo("PAID");
        }
        return this;
    }

    /** Checks that the events of order-service are in Kafka, for each order in the order of the outbox. */
    void assertSentInOrder() {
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
}
