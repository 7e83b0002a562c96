package dev.paysaga.order.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.paysaga.events.OrderLine;
import dev.paysaga.order.OrderPlacer;
import dev.paysaga.order.api.FeedApi.FeedPage;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.store.OrderFeed.Position;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.web.Caller;
import dev.paysaga.saga.web.InvalidRequest;
import dev.paysaga.testkit.TestServers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.support.TransactionTemplate;

@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"saga.consumer.enabled=false", "order.deadlines.poll=1d"})
class OrderFeedIT {

    @Autowired
    private OrderPlacer placer;

    @Autowired
    private FeedApi api;

    @Autowired
    private TransactionTemplate transaction;

    @Autowired
    private JdbcClient jdbc;

    private final String merchant = "m-" + UUID.randomUUID();

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        TestServers.properties("order").forEach((name, value) -> registry.add(name, () -> value));
    }

    @Test
    void a_client_that_polls_while_others_place_orders_gets_each_one_once() throws Exception {
        try (var threads = Executors.newFixedThreadPool(8)) {
            List<Future<UUID>> placing = IntStream.range(0, 480)
                    .mapToObj(number -> threads.submit(() -> place("T-" + number)))
                    .toList();
            var seen = new ArrayList<UUID>();
            String next = null;
            // Any other transaction on the server can hold back the last orders, even after all are placed.
            Instant limit = Instant.now().plusSeconds(120);
            while (seen.size() < placing.size() && Instant.now().isBefore(limit)) {
                FeedPage page = read(next, 20);
                while (!page.orders().isEmpty()) {
                    seen.addAll(ids(page));
                    page = read(page.next(), 20);
                }
                next = page.next();
            }

            var placed = new ArrayList<UUID>();
            for (Future<UUID> order : placing) {
                placed.add(order.get());
            }
            assertThat(seen).containsExactlyInAnyOrderElementsOf(placed);
        }
    }

    @Test
    void an_order_waits_for_transactions_that_began_before_its_own() throws Exception {
        var placed = new CountDownLatch(1);
        var commit = new CountDownLatch(1);
        try (var thread = Executors.newSingleThreadExecutor()) {
            Future<UUID> slow = thread.submit(() -> transaction.execute(status -> {
                UUID order = place("slow");
                placed.countDown();
                hold(commit);
                return order;
            }));
            placed.await();
            UUID fast = place("fast");

            FeedPage meanwhile = read(null, 10);
            assertThat(meanwhile.orders()).isEmpty();

            commit.countDown();
            UUID first = slow.get();
            // Transactions of the service's own jobs delay the feed for moments, too.
            await().untilAsserted(
                            () -> assertThat(ids(read(meanwhile.next(), 10))).containsExactly(first, fast));
        }
    }

    @Test
    void orders_from_before_the_feed_come_first() {
        List<UUID> placed = Stream.of("1", "2", "3", "4").map(this::place).toList();
        jdbc.sql("update orders set placed_tx = '0' where order_id in (?, ?)")
                .params(placed.get(1), placed.get(2))
                .update();

        FeedPage first = read(null, 1);
        assertThat(ids(first)).containsExactly(placed.get(1));
        await().untilAsserted(() ->
                assertThat(ids(read(first.next(), 10))).containsExactly(placed.get(2), placed.get(0), placed.get(3)));
    }

    @Test
    void the_feed_continues_after_a_restore_into_a_server_with_lower_numbers() {
        UUID before = place("before");
        jdbc.sql("update orders set placed_tx = '9000000000000' where order_id = ?")
                .param(before)
                .update();

        jdbc.sql("select keep_order_feed_on_this_server()").query().singleRow();

        FeedPage restored = read(null, 10);
        assertThat(ids(restored)).containsExactly(before);
        UUID after = place("after");
        await().untilAsserted(() -> assertThat(ids(read(restored.next(), 10))).containsExactly(after));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x", "0190b6d0-0000-7000-8000-000000000000", "AAAA"})
    void an_invalid_position_is_refused_by_name(String after) {
        assertThatThrownBy(() -> read(after, 10))
                .isInstanceOf(InvalidRequest.class)
                .hasMessageContaining("after");
    }

    @Test
    void a_position_is_read_as_it_was_written() {
        var position = new Position(-2, UUID.randomUUID());

        assertThat(Position.parse(position.toString())).hasValue(position);
    }

    private FeedPage read(String after, int limit) {
        SecurityContextHolder.getContext()
                .setAuthentication(new TestingAuthenticationToken(merchant, "", "SCOPE_orders:read"));
        return api.read(after, limit, new Caller("test", merchant, Set.of("orders:read")));
    }

    private static List<UUID> ids(FeedPage page) {
        return page.orders().stream().map(OrderView::orderId).toList();
    }

    private UUID place(String number) {
        var terms = new Terms(merchant, number, "wallet", "EUR", 300, List.of(new OrderLine("tea", 1L, 300L)), null);
        return ((Outcome.Accepted) placer.placeAlone(placer.request(terms, Actor.merchant("test"))))
                .decision()
                .order()
                .orderId();
    }

    private static void hold(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
