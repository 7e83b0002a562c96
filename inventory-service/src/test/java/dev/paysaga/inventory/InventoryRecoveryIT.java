package dev.paysaga.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.OrderLine;
import dev.paysaga.events.OrderPlaced;
import dev.paysaga.events.PaymentDeclined;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RestockLine;
import dev.paysaga.events.StockRejected;
import dev.paysaga.inventory.store.LockedStock;
import dev.paysaga.inventory.store.UncoveredReservations;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.recovery.LostHistory;
import dev.paysaga.saga.recovery.PublishedEvent;
import dev.paysaga.testkit.TestServers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.transaction.support.TransactionTemplate;

/** The lost part of a history runs in a transaction that is rolled back. Only its events remain, as in Kafka after a failover. */
@SpringBootTest(properties = {"saga.consumer.enabled=false", "saga.relay.enabled=false"})
class InventoryRecoveryIT {

    @Autowired
    private InventoryRecovery recovery;

    @Autowired
    private InventoryParticipant participant;

    @Autowired
    private InventoryService inventory;

    @Autowired
    private UncoveredReservations uncovered;

    @Autowired
    private TransactionTemplate transaction;

    @Autowired
    private JdbcClient jdbc;

    private final String merchant = "m-" + UUID.randomUUID();
    private final Map<UUID, List<PublishedEvent>> published = new TreeMap<>();
    private final Map<UUID, SpecificRecord> received = new HashMap<>();

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        TestServers.properties("inventory").forEach((name, value) -> registry.add(name, () -> value));
    }

    @RepeatedTest(12)
    void any_lost_history_is_restored_exactly_in_any_order_of_its_events(RepetitionInfo seed) {
        var random = new Random(seed.getCurrentRepetition());
        List<UUID> orders = Stream.generate(InventoryRecoveryIT::newId).limit(8).toList();
        inventory.receive(merchant, "kept", "tea", 3, "test");
        play(random, orders, random.nextInt(10));

        List<String> lost = lose(() -> {
            inventory.receive(merchant, "lost", "tea", 4, "test");
            play(random, orders, 60);
        });
        published.values().forEach(events -> Collections.shuffle(events, random));
        restore();
        restore();
        inventory.receive(merchant, "lost", "tea", 4, "test");

        assertThat(books()).isEqualTo(lost);
        assertThat(openWorkOrders()).isEmpty();
    }

    @Test
    void a_lost_receipt_oversells_the_product_until_it_is_sent_again() {
        UUID order = newId();
        lose(() -> {
            inventory.receive(merchant, "lost", "tea", 2, "test");
            receive(order, placed(order));
        });
        restore();

        assertThat(openWorkOrders())
                .singleElement()
                .asString()
                .contains(order.toString(), "tea (2 ordered, 2 missing)");

        inventory.receive(merchant, "lost", "tea", 2, "test");
        UUID next = newId();
        receive(next, placed(next));

        assertThat(published.get(next))
                .singleElement()
                .extracting(PublishedEvent::body)
                .isInstanceOf(StockRejected.class);
        assertThat(openWorkOrders()).isEmpty();
    }

    private void play(Random random, List<UUID> orders, int steps) {
        for (int step = 0; step < steps; step++) {
            UUID order = orders.get(random.nextInt(orders.size()));
            receive(
                    order,
                    switch (random.nextInt(9)) {
                        case 0, 1, 2 -> placed(order);
                        case 3, 4 -> new OrderConfirmed(order, merchant);
                        case 5 -> new OrderCanceled(order, merchant, "TIMED_OUT");
                        case 6 -> new PaymentDeclined(order, merchant, "INSUFFICIENT_FUNDS");
                        default ->
                            new RefundCompleted(
                                    order,
                                    merchant,
                                    "R" + random.nextInt(2),
                                    "EUR",
                                    300L,
                                    List.of(new RestockLine("tea", 1L)));
                    });
        }
    }

    private OrderPlaced placed(UUID order) {
        return new OrderPlaced(order, merchant, "N", "w", "EUR", 600L, List.of(new OrderLine("tea", 2L, 300L)));
    }

    /** An impossible event changes nothing, as if it were parked. */
    private void receive(UUID order, SpecificRecord body) {
        var event = new ReceivedEvent(newId(), body, "", "", null);
        received.put(event.id(), body);
        transaction.executeWithoutResult(status -> {
            LockedStock locked = participant.load(List.of(event));
            try {
                participant
                        .react(event, locked)
                        .forEach(response -> published
                                .computeIfAbsent(order, any -> new ArrayList<>())
                                .add(new PublishedEvent(newId(), event.id(), Instant.EPOCH, response)));
            } catch (ImpossibleTransition parked) {
                return;
            }
            participant.save(locked);
        });
    }

    /** @return the books before the loss */
    private List<String> lose(Runnable history) {
        published.clear();
        return transaction.execute(status -> {
            status.setRollbackOnly();
            history.run();
            return books();
        });
    }

    private void restore() {
        transaction.executeWithoutResult(status -> recovery.restore(published.entrySet().stream()
                .map(order -> new LostHistory(order.getKey().toString(), order.getValue(), received))
                .toList()));
    }

    private List<String> books() {
        return jdbc.sql("""
                select concat_ws(' ', order_id, state, reason, short_sku, lines) from reservations where merchant_id = :m
                union all select concat_ws(' ', order_id, refund_no, lines) from restocks where merchant_id = :m
                union all select concat_ws(' ', sku, on_hand, reserved) from shelves where merchant_id = :m
                order by 1
                """).param("m", merchant).query(String.class).list();
    }

    private List<String> openWorkOrders() {
        uncovered.report(100);
        return jdbc.sql("select detail from work_orders where merchant_id = ? and status = 'OPEN'")
                .param(merchant)
                .query(String.class)
                .list();
    }

    private static UUID newId() {
        return EventIds.next(System.currentTimeMillis());
    }
}
