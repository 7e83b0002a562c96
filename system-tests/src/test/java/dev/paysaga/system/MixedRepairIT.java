package dev.paysaga.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.cli.client.Merchant;
import dev.paysaga.cli.client.Services;
import dev.paysaga.cli.processes.Databases;
import dev.paysaga.cli.processes.embedded.Stack;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka loses unread events between inventory-service of the last release and the other services of this build. */
@Tag("upgrade")
final class MixedRepairIT {

    private static final int ORDERS_PER_STEP = 20;
    private static final Duration WAIT = Duration.ofMinutes(3);

    private final CommandLine current = new CommandLine("mixed-repair").with("ORDER_DEADLINES_UNCONFIRMED", "5m");
    private final Stack stack = current.stack();

    @AfterEach
    void down() {
        current.discard();
    }

    @Test
    void the_last_release_and_this_build_fill_each_others_gaps() throws Exception {
        CommandLine old = current.of(Release.last());
        stack.clear();
        old.succeed("up", "--servers-only");
        old.succeed("start", "inventory");
        List.of("order", "account", "notification").forEach(service -> current.succeed("start", service));

        try (Admin kafka = Admin.create(Map.of("bootstrap.servers", stack.bootstrapServers()))) {
            Merchant merchant = new Services(stack).merchant("mixed");
            merchant.openMerchantAccount("shop", "EUR");
            merchant.openWallet("payer", "EUR", 100_000);
            merchant.receive("tea", "first", 1_000);
            assertPaid(merchant, place(merchant));

            assertRepaired(merchant, kafka, "order.events", "inventory", old);
            assertRepaired(merchant, kafka, "inventory.events", "account", current);

            assertThat(merchant.account("payer").text("posted"))
                    .isEqualTo(Integer.toString(100_000 - 3 * ORDERS_PER_STEP * 100));
            assertThat(merchant.stock("tea").text("available"))
                    .isEqualTo(Integer.toString(1_000 - 3 * ORDERS_PER_STEP));
        }
        for (String service : Databases.SERVICES) {
            assertThat(stack.databases().number(service, "select count(*) from work_orders"))
                    .as("work orders of " + service)
                    .isZero();
        }
    }

    private void assertRepaired(Merchant merchant, Admin kafka, String topic, String consumer, CommandLine build)
            throws Exception {
        assertThat(stack.stop(consumer)).isPresent();
        long before = records(kafka, topic);
        List<String> orders = place(merchant);
        await().atMost(WAIT).until(() -> records(kafka, topic) >= before + orders.size());

        var all = new HashMap<TopicPartition, RecordsToDelete>();
        ends(kafka, topic).forEach((partition, end) -> all.put(partition, RecordsToDelete.beforeOffset(end.offset())));
        kafka.deleteRecords(all).all().get();
        build.succeed("start", consumer);

        assertPaid(merchant, orders);
    }

    private static List<String> place(Merchant merchant) {
        return Stream.generate(() -> Merchant.order(UUID.randomUUID().toString(), "payer", "EUR", "tea", 1, 100))
                .limit(ORDERS_PER_STEP)
                .map(order -> merchant.place(order).text("orderId"))
                .toList();
    }

    private static void assertPaid(Merchant merchant, List<String> orders) {
        orders.forEach(order -> assertThat(
                        merchant.await(order, Merchant.TERMINAL, WAIT).text("status"))
                .isEqualTo("PAID"));
    }

    private static long records(Admin kafka, String topic) throws Exception {
        return ends(kafka, topic).values().stream()
                .mapToLong(ListOffsetsResultInfo::offset)
                .sum();
    }

    private static Map<TopicPartition, ListOffsetsResultInfo> ends(Admin kafka, String topic) throws Exception {
        var latest = new HashMap<TopicPartition, OffsetSpec>();
        kafka.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .get(topic)
                .partitions()
                .forEach(
                        partition -> latest.put(new TopicPartition(topic, partition.partition()), OffsetSpec.latest()));
        return kafka.listOffsets(latest).all().get();
    }
}
