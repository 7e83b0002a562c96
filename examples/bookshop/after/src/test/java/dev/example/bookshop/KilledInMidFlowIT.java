package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.paysaga.testkit.KafkaBroker;
import java.io.IOException;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

final class KilledInMidFlowIT {
    private static final String KEY = "Idempotency-Key";

    private final TestShop shop = new TestShop();

    @Test
    void each_effect_happens_once() throws Exception {
        shop.properties.put("saga.idempotency.lease", "1s");
        // A static member gets its partitions back at once after a restart.
        shop.properties.put("spring.kafka.consumer.properties.group.instance.id", "only");
        shop.properties.put("spring.kafka.listener.auto-startup", false);
        try (shop;
                var process = new ShopProcess(shop);
                Connection locks = shop.database.dataSource().getConnection();
                Statement sql = locks.createStatement()) {
            Customer customer = process.awaitCustomer();
            String isbn = shop.bookWithCopies(100);
            String receipt = customer.buy(isbn, KEY, "completed").get().body();
            shop.awaitCopies(isbn, 98);

            // Locks stop one handler and one request inside their transactions, after their first writes.
            locks.setAutoCommit(false);
            sql.execute("select from book for no key update");
            customer.buy(isbn, KEY, "in-handler").get();
            awaitBlocked("update book");
            customer.buy(isbn, KEY, "not-consumed").get();
            sql.execute("lock table outbox in share mode");
            var interrupted = customer.buy(isbn, KEY, "in-request");
            awaitBlocked("insert into outbox");
            process.kill();
            locks.rollback();
            assertThatThrownBy(interrupted::get).hasCauseInstanceOf(IOException.class);
            // The relay sends everything again, as if it had died before recording its progress.
            shop.jdbc.update("update relay_state set server = 0");

            shop.properties.remove("saga.idempotency.lease");
            Customer again = shop.start().visitor().signIn("user");
            assertThat(again.buy(isbn, KEY, "completed").get().body()).isEqualTo(receipt);
            for (String key : List.of("in-handler", "not-consumed", "in-request")) {
                await().atMost(TestShop.PATIENCE)
                        .until(() -> again.buy(isbn, KEY, key).get().statusCode() == 201);
            }

            await().atMost(TestShop.PATIENCE)
                    .until(() -> shop.jdbc.queryForList("select from inbox").size() == 4
                            && KafkaBroker.shared().isConsumed(List.of("bookshop.forward"), List.of("sale-events")));
            assertThat(KafkaBroker.shared().read(List.of("sale-events")))
                    .filteredOn(record -> record.key().equals(isbn))
                    .as("records, with duplicates")
                    .hasSizeGreaterThan(4);
            assertThat(shop.jdbc.queryForList("select id from purchase")).hasSize(4);
            assertThat(shop.jdbc.queryForList("select id from outbox")).hasSize(4);
            shop.awaitCopies(isbn, 92);
        }
    }

    private void awaitBlocked(String statement) {
        await().atMost(TestShop.PATIENCE)
                .until(() -> !shop.jdbc
                        .queryForList(
                                "select pid from pg_stat_activity where wait_event_type = 'Lock' and starts_with(query, ?)",
                                statement)
                        .isEmpty());
    }
}
