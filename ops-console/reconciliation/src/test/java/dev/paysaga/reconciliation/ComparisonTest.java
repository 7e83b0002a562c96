package dev.paysaga.reconciliation;

import static dev.paysaga.reconciliation.World.CANCELED;
import static dev.paysaga.reconciliation.World.HOLD;
import static dev.paysaga.reconciliation.World.PAID;
import static dev.paysaga.reconciliation.World.POSTING;
import static dev.paysaga.reconciliation.World.id;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ComparisonTest {

    private final World world = new World();

    ComparisonTest() throws IOException {}

    @AfterEach
    void close() {
        world.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_copy_of_a_handled_event_changes_nothing(boolean early) {
        String before = world.compare().text();

        world.publishAgain(22, early);

        assertThat(world.compare().text()).isEqualTo(before);
    }

    @Test
    void books_that_balance_are_clean() {
        Report report = world.compare();

        assertThat(report.differences()).isEmpty();
        assertThat(report.text())
                .contains("PARTIALLY_REFUNDED", "the books balance: no difference")
                .doesNotContain("not judged");
    }

    @ParameterizedTest
    @MethodSource("damages")
    void no_difference_about_money_shows_minor_units(Consumer<World> damage) {
        damage.accept(world);

        assertThat(world.compare().differences())
                .filteredOn(difference -> difference.currency() != null)
                .extracting(Difference::detail)
                .allSatisfy(detail -> assertThat(detail).doesNotContainPattern("(^|[ \\[])-?\\d+($|[ \\]]|, )"));
    }

    @Test
    void sums_over_the_whole_ledger_are_compared_on_demand() {
        world.copy("account/accounts", "account/accountsFromLedger");
        world.change("account/accounts", account -> account.put("posted", 900), "m/alice");

        assertThat(world.compare().differences()).hasSize(1);
        assertThat(world.compareWithWholeLedger().differences()).isEmpty();
    }

    @Test
    void sums_over_the_whole_history_of_stock_are_compared_on_demand() {
        world.copy("account/accounts", "account/accountsFromLedger");
        world.copy("inventory/shelves", "inventory/shelvesFromHistory");
        world.change("inventory/shelvesFromHistory", shelf -> shelf.put("committed", 4), "tea");

        assertThat(world.compare().differences()).isEmpty();
        assertThat(world.compareWithWholeLedger().differences())
                .extracting(Difference::amount)
                .containsExactly(1L);
    }

    @Test
    void names_may_differ_in_blanks_and_invisible_characters() {
        world.change("order/orders", r -> r.put("payerAccountId", "alice "), PAID.toString());
        world.change(
                "order/orders",
                r -> ((ObjectNode) r.withArray("lines").get(0)).put("sku", "te\u200Ba"),
                PAID.toString());
        world.change(
                "order/refunds",
                r -> ((ObjectNode) r.withArray("restock").get(0)).put("sku", "tea\u00A0"),
                PAID.toString());

        assertThat(world.compare().differences()).isEmpty();
    }

    @Test
    void an_order_with_one_product_at_two_prices_has_its_stock_in_one_line() {
        world.change(
                "order/orders",
                order -> order.withArray("lines")
                        .removeAll()
                        .add(order.objectNode()
                                .put("sku", "tea")
                                .put("quantity", 2)
                                .put("unitPrice", 100))
                        .add(order.objectNode()
                                .put("sku", "tea")
                                .put("quantity", 1)
                                .put("unitPrice", 100)),
                PAID);

        assertThat(world.compare().differences()).isEmpty();
    }

    @Test
    void a_free_order_is_paid_without_a_transfer() {
        world.free();

        assertThat(world.compare().differences()).isEmpty();
    }

    @Test
    void windows_have_a_limited_number_of_orders_and_never_end_within_a_millisecond() {
        Instant third = World.NOW.minusSeconds(60);
        Instant last = World.NOW.minusSeconds(5);
        world.order(third);
        world.order(third.plusMillis(1));
        world.order(last);

        world.copy("order/orders", "order/orderIds");

        assertThat(world.cut(2)).containsExactly(third, last);
        assertThat(world.cut(1)).containsExactly(third, third.plusMillis(1), last);
        assertThat(world.cut(5)).isEmpty();
    }

    @Test
    void windows_have_a_limited_number_of_rows_without_orders() {
        for (String sample :
                List.of("order/eventSample 1 5 5", "account/eventSample 2 3 5 5 6", "inventory/orderSample 4 7 8 9")) {
            String[] words = sample.split(" ");
            Stream.of(words)
                    .skip(1)
                    .forEach(ms -> world.add(words[0], "{'id':'%s'}", new UUID(Long.parseLong(ms) << 16, 0)));
        }
        world.add("order/eventSample", "{'id':'%s'}", new UUID(-1, -1));
        Statements statements = world.statements(Duration.ofMinutes(1));

        assertThat(statements.cutByRows(Window.ALL, 3000))
                .extracting(Instant::toEpochMilli)
                .containsExactly(4L, 6L, 9L);
        assertThat(statements.cutByRows(Window.ALL, 1000)).hasSize(8);

        world.previousRelease = true;
        assertThat(statements.cutByRows(Window.ALL, 1000)).isEmpty();
    }

    @Test
    void a_window_holds_no_row_that_concerns_neither_its_orders_nor_events_between_services() {
        world.add(
                "order/inbox",
                "{'eventId':'%s','topic':'order.requests','consumer':'order','receivedAt':'%s'}",
                id(60),
                World.NOW);
        world.add(
                "order/parkedEvents",
                "{'consumer':'order','topic':'order.requests','eventId':'%s','key':'%s'}",
                id(61),
                id(62));
        world.add("order/workOrders", "{'kind':'EVENT_PARKED','aggregateId':'%s'}", id(61));
        world.add(
                "account/transfers",
                "{'transferId':'%s','debitAccount':'a','creditAccount':'b','currency':'EUR','kind':'DEPOSIT'}",
                id(63));
        var findings = new Findings();

        StatementRows rows = StatementRows.of(world.statements(Duration.ofMinutes(1)), Window.ALL, findings);

        assertThat(rows.eventIds()).doesNotContain(id(60));
        assertThat(rows.parked).isEmpty();
        assertThat(rows.waitingForDecision).isEmpty();
        assertThat(rows.transfers).hasSize(5);
        assertThat(findings.report().counts()).containsEntry("transfers", 6L);
    }

    @Test
    void differences_beyond_a_thousand_of_one_rule_are_counted_and_hide_no_other_rule() {
        for (int number = 100; number < 1_350; number++) {
            world.event(number, "order", "order.events", "OrderRejected", id(99));
            world.lose(number);
        }
        world.remove("notification/notifications", CANCELED);

        Report report = world.compare();

        assertThat(report.differences())
                .hasSize(1_001)
                .anyMatch(found -> found.rule().equals("merchant-not-told"));
        assertThat(report.text()).endsWith("  ✗ event-lost: 250 more, not listed\n  1251 differences\n");
    }

    /** What is damaged, and every difference that it makes: rule, subject, and by how much. */
    static Stream<Arguments> damages() {
        return Stream.of(
                damage(
                        "a capture is deleted",
                        w -> w.remove("account/transfers", "CAPTURE"),
                        "order-without-its-capture " + PAID + " -300",
                        "hold-left-on-settled-order " + PAID + " 300"),
                damage(
                        "a capture is too small",
                        w -> w.change("account/transfers", r -> r.put("amount", 299), "CAPTURE"),
                        "order-without-its-capture " + PAID + " -1",
                        "settled-differs-from-hold " + PAID + " -1"),
                damage(
                        "the payment of a free order is not captured",
                        w -> {
                            w.free();
                            w.change("account/payments", r -> r.put("state", 3), CANCELED);
                        },
                        "order-without-its-capture " + CANCELED + " 0"),
                damage(
                        "a refund went to another account",
                        w -> w.change("account/transfers", r -> r.put("creditAccount", "m/bob"), "REFUND"),
                        "moved-between-other-accounts " + PAID + "/" + id(7) + " 150"),
                damage(
                        "a void names another merchant's account",
                        w -> w.change("account/transfers", r -> r.put("creditAccount", "n/shop"), "VOID"),
                        "moved-between-other-accounts " + CANCELED + "/" + id(6) + " 100"),
                damage(
                        "a notification went to another merchant",
                        w -> w.change("notification/notifications", r -> r.put("merchantId", "n"), CANCELED),
                        "belongs-to-another-merchant " + CANCELED + "/notification"),
                damage(
                        "goods came back for a refund that was never asked for",
                        w -> w.add(
                                "inventory/restocks",
                                "{'orderId':'%s','refundNo':'R9','merchantId':'m','lines':[{'sku':'tea','quantity':1}]}",
                                PAID),
                        "restock-without-completed-refund " + PAID + "/R9 1"),
                damage(
                        "goods came back though the refund is suspended",
                        w -> {
                            w.add("account/workOrders", "{'aggregateId':'%s'}", PAID);
                            w.change("order/refunds", r -> r.put("state", 4), PAID);
                            w.change("order/orders", r -> r.put("state", 60).put("refundedAmount", 0), PAID);
                            w.remove("account/transfers", "REFUND");
                            w.remove("notification/notifications", "OrderRefunded");
                        },
                        "restock-without-completed-refund " + PAID + "/R1 1"),
                damage(
                        "a void is deleted",
                        w -> w.remove("account/transfers", "VOID"),
                        "hold-left-on-settled-order " + CANCELED + " 100"),
                damage(
                        "a hold is deleted",
                        w -> w.remove("account/transfers", "\"transferId\":\"" + HOLD),
                        "settled-without-hold " + PAID + " 300"),
                damage(
                        "a refund is deleted from the ledger",
                        w -> w.remove("account/transfers", "REFUND"),
                        "refund-differs-from-ledger " + PAID + "/R1 -150",
                        "refunded-amount-differs " + PAID + " 150"),
                damage(
                        "an order's refunded amount is changed",
                        w -> w.change("order/orders", r -> r.put("refundedAmount", 151), PAID),
                        "refunded-amount-differs " + PAID + " 1"),
                damage(
                        "a wallet's balance is changed",
                        w -> w.change("account/accounts", r -> r.put("posted", 900), "m/alice"),
                        "balance-differs-from-ledger m/alice 50"),
                damage(
                        "a wallet's holds are changed",
                        w -> w.change("account/accounts", r -> r.put("held", 7), "m/alice"),
                        "held-differs-from-ledger m/alice 7"),
                damage(
                        "more is held than there is",
                        w -> w.change(
                                "account/accounts", r -> r.put("held", 851).put("heldByTransfers", 851), "m/alice"),
                        "wallet-overdrawn m/alice -1"),
                damage(
                        "a roll-up is changed",
                        w -> w.change("account/accounts", r -> r.put("rolledUp", 3), "m/shop"),
                        "rollup-differs-from-ledger m/shop 3"),
                damage(
                        "the ledger does not add up",
                        w -> w.change("account/accounts", r -> r.put("postedByTransfers", 151), "m/shop"),
                        "ledger-does-not-sum-to-zero EUR 1"),
                damage(
                        "a merchant owes",
                        w -> {
                            w.change("account/accounts", r -> r.put("postedByTransfers", -5), "m/shop");
                            w.change("account/accounts", r -> r.put("postedByTransfers", -845), "EXTERNAL");
                        },
                        "merchant-overdrawn m/shop -5"),
                damage(
                        "a merchant owes more than was captured past its account, however long ago",
                        w -> {
                            w.change(
                                    "account/accounts",
                                    r -> r.put("postedByTransfers", -5).put("capturedPast", 4),
                                    "m/shop");
                            w.change("account/accounts", r -> r.put("postedByTransfers", -845), "EXTERNAL");
                        },
                        "merchant-overdrawn m/shop -1"),
                damage(
                        "an account is deleted",
                        w -> w.change("account/accounts", r -> r.putNull("kind"), "m/shop"),
                        "transfer-without-account m/shop 150"),
                damage(
                        "money in suspense has no work order",
                        w -> {
                            w.change("account/accounts", r -> r.put("postedByTransfers", 10), "SUSPENSE");
                            w.change("account/accounts", r -> r.put("postedByTransfers", -1010), "EXTERNAL");
                        },
                        "suspense-not-covered EUR 10"),
                damage(
                        "a posting's work order is gone",
                        w -> {
                            w.posted("m/alice", 10, 0, 0, null, null);
                            w.change("account/accounts", r -> r.put("postedByTransfers", 10), "SUSPENSE");
                            w.change("account/accounts", r -> r.put("postedByTransfers", -1010), "EXTERNAL");
                        },
                        "adjustment-not-covered " + POSTING + " 10",
                        "suspense-not-covered EUR 10"),
                damage(
                        "a posting's work order was closed, and its money is still in suspense",
                        w -> {
                            w.posted("m/alice", 10, 0, 0, "RESOLVED", 10L);
                            w.change("account/accounts", r -> r.put("postedByTransfers", 10), "SUSPENSE");
                            w.change("account/accounts", r -> r.put("postedByTransfers", -1010), "EXTERNAL");
                        },
                        "adjustment-not-covered " + POSTING + " 10",
                        "suspense-not-covered EUR 10"),
                damage(
                        "what was posted left suspense, and its work order is open",
                        w -> {
                            w.posted("m/alice", -10, 0, 10, "OPEN", -10L);
                            w.add("account/workOrders", "{'aggregateId':'%s','currency':'EUR','amount':-10}", id(40));
                        },
                        "adjustment-not-covered " + POSTING + " 10",
                        "suspense-not-covered EUR 10"),
                damage(
                        "more was posted than its work order says",
                        w -> {
                            w.posted("m/alice", 10, 0, 0, "OPEN", 8L);
                            w.add("account/workOrders", "{'aggregateId':'%s','currency':'EUR','amount':8}", id(40));
                            w.change("account/accounts", r -> r.put("postedByTransfers", 10), "SUSPENSE");
                            w.change("account/accounts", r -> r.put("postedByTransfers", -1010), "EXTERNAL");
                        },
                        "adjustment-not-covered " + POSTING + " 2",
                        "suspense-not-covered EUR 2"),
                damage(
                        "a merchant owes more than a person has taken",
                        w -> {
                            w.posted("m/shop", 160, 0, -160, "RESOLVED", 160L);
                            w.change("account/accounts", r -> r.put("postedByTransfers", -161), "m/shop");
                            w.change("account/accounts", r -> r.put("postedByTransfers", -689), "EXTERNAL");
                        },
                        "merchant-overdrawn m/shop -1"),
                damage(
                        "a shelf is changed",
                        w -> w.change("inventory/shelves", r -> r.put("onHand", 8)),
                        "shelf-differs m/tea 1"),
                damage(
                        "an adjustment of a shelf is deleted",
                        w -> w.change("inventory/shelves", r -> r.put("adjusted", 0)),
                        "shelf-differs m/tea -1"),
                damage(
                        "units are reserved without a reservation",
                        w -> w.change("inventory/shelves", r -> r.put("reserved", 2)),
                        "reserved-differs m/tea 2"),
                damage(
                        "more is promised than there is",
                        w -> w.change(
                                "inventory/shelves", r -> r.put("reserved", 8).put("reservedByReservations", 8)),
                        "oversold m/tea -1"),
                damage(
                        "a paid order is said to be canceled",
                        w -> w.change("order/orders", r -> r.put("state", 51).put("refundedAmount", 150), PAID),
                        "canceled-but-captured " + PAID + " 300",
                        "canceled-but-stock-held " + PAID,
                        "merchant-not-told " + PAID + "/OrderClosed/",
                        "merchant-told-what-is-not-so " + PAID + "/OrderPaid/"),
                damage(
                        "a canceled order is said to be paid",
                        w -> w.change("order/orders", r -> r.put("state", 40), CANCELED),
                        "order-without-its-capture " + CANCELED + " -100",
                        "order-without-its-stock " + CANCELED,
                        "merchant-not-told " + CANCELED + "/OrderPaid/",
                        "merchant-told-what-is-not-so " + CANCELED + "/OrderClosed/"),
                damage(
                        "a refunded order is said to be paid",
                        w -> w.change("order/orders", r -> r.put("state", 40), PAID),
                        "order-state-differs-from-refunds " + PAID),
                damage(
                        "an order is said to be confirmed",
                        w -> w.change("order/orders", r -> r.put("state", 30), PAID),
                        "order-not-settled " + PAID,
                        "merchant-told-what-is-not-so " + PAID + "/OrderPaid/"),
                damage(
                        "an order is deleted",
                        w -> w.remove("order/orders", CANCELED),
                        "payment-without-order " + CANCELED,
                        "reservation-without-order " + CANCELED,
                        "transfer-without-order " + CANCELED,
                        "notification-without-order " + CANCELED),
                damage(
                        "an order is deleted that was announced",
                        w -> {
                            w.remove("order/orders", PAID);
                            w.remove("account/payments", PAID);
                            w.remove("account/transfers", PAID);
                            w.remove("inventory/reservations", PAID);
                            w.remove("inventory/restocks", PAID);
                            w.remove("notification/notifications", PAID);
                        },
                        "order-missing " + PAID),
                damage(
                        "a reservation is deleted",
                        w -> w.remove("inventory/reservations", PAID),
                        "order-without-its-stock " + PAID),
                damage(
                        "a reservation is kept",
                        w -> w.change("inventory/reservations", r -> r.put("state", 1), CANCELED),
                        "canceled-but-stock-held " + CANCELED),
                damage(
                        "other goods were sent",
                        w -> w.change(
                                "inventory/reservations",
                                r -> r.withArray("lines").removeAll(),
                                PAID),
                        "committed-other-lines " + PAID),
                damage(
                        "a restock is deleted",
                        w -> w.remove("inventory/restocks", PAID),
                        "restock-differs " + PAID + "/R1 -1"),
                damage(
                        "a notification is deleted",
                        w -> w.remove("notification/notifications", "OrderRefunded"),
                        "merchant-not-told " + PAID + "/OrderRefunded/R1"),
                damage(
                        "a notification is there twice",
                        w -> w.add(
                                "notification/notifications",
                                "{'orderId':'%s','merchantId':'m','kind':'OrderPaid','refundNo':null}",
                                PAID),
                        "merchant-told-twice " + PAID + "/OrderPaid/"),
                damage("an event is not in its topic", w -> w.lose(24), "event-lost " + id(24)),
                damage(
                        "an event is not in its topic, and was heard",
                        w -> w.lose(22),
                        "event-lost " + id(22),
                        "event-heard-and-not-published " + id(22)),
                damage(
                        "an event is in another topic",
                        w -> w.change("order/outbox", r -> r.put("topic", "order.compensations"), id(22)),
                        "event-in-another-topic " + id(22)),
                damage(
                        "an outbox row is deleted",
                        w -> w.remove("order/outbox", id(22)),
                        "event-without-outbox-row " + id(22)),
                damage(
                        "a consumer has passed both copies of an event without handling it",
                        w -> {
                            w.publishAgain(22, true, "notification.forward");
                            w.remove("notification/inbox", id(22));
                        },
                        "event-not-heard " + id(22)),
                damage("an inbox row is deleted", w -> w.remove("account/inbox", id(21)), "event-not-heard " + id(21)));
    }

    private static Arguments damage(String what, Consumer<World> damage, String... differences) {
        return arguments(Named.of(what, damage), List.of(differences));
    }

    @ParameterizedTest
    @MethodSource("damages")
    void each_damage_is_reported_exactly(Consumer<World> damage, List<String> differences) {
        damage.accept(world);

        assertThat(world.compare().differences())
                .extracting(difference -> difference.rule() + " " + difference.subject()
                        + (difference.amount() == null ? "" : " " + difference.amount()))
                .containsExactlyInAnyOrderElementsOf(differences);
    }

    /** What looks like a difference for as long as something about the order is on its way. */
    static Stream<Arguments> movements() {
        return Stream.of(
                movement("an event is not relayed yet", w -> {
                    w.lose(22);
                    w.remove("notification/inbox", id(22));
                    w.change("order/outbox", r -> r.put("relayed", false), id(22));
                }),
                movement("an event is not heard yet", w -> {
                    w.behind("notification.forward");
                    w.remove("notification/inbox", id(22));
                }),
                movement("a consumer has passed one copy of an event, and not yet the other", w -> {
                    w.publishAgain(22, true, "notification.forward");
                    w.behindIn("notification.forward", new TopicPartition("order.events", 0));
                    w.remove("notification/inbox", id(22));
                }),
                movement("an event of an old order is not handled yet", w -> {
                    w.now = World.NOW.plus(Duration.ofDays(40));
                    w.behind("notification.forward");
                    w.remove("notification/inbox", id(22));
                }),
                movement("an event came while the statements were read", w -> {
                    w.allNew();
                    w.remove("order/outbox", id(22));
                }),
                movement(
                        "a deadline will come",
                        w -> w.change("order/orders", r -> r.put("deadlineAt", "2026-12-01T12:01:00Z"), PAID)),
                movement(
                        "a refund will be tried again",
                        w -> w.change("account/refunds", r -> r.put("nextAttemptAt", "2026-12-01T12:01:00Z"))));
    }

    private static Arguments movement(String what, Consumer<World> movement) {
        return arguments(Named.of(what, movement));
    }

    @ParameterizedTest
    @MethodSource("movements")
    void an_order_in_flight_is_not_compared(Consumer<World> movement) {
        world.change("order/orders", row -> row.put("state", 30), PAID);
        world.remove("notification/notifications", PAID);
        movement.accept(world);

        Report report = world.compare();

        assertThat(report.differences()).isEmpty();
        assertThat(report.text()).contains("orders on their way, not judged");
        assertThat(report.inProgress())
                .as("so that it can be compared later")
                .contains(Window.time(PAID).truncatedTo(ChronoUnit.SECONDS));
    }

    @Test
    void an_order_with_an_open_work_order_is_no_difference() {
        world.remove("account/transfers", "\"orderId\":\"" + PAID);
        world.remove("inventory/restocks", PAID);
        world.remove("notification/notifications", PAID);
        world.remove("order/refunds", PAID);
        world.change("order/orders", row -> row.put("state", 30).put("refundedAmount", 0), PAID);
        world.add("account/workOrders", "{'aggregateId':'%s','currency':null,'amount':null}", PAID);

        assertThat(world.compare().differences()).isEmpty();
    }

    @Test
    void a_posting_to_suspense_is_no_difference_before_and_after_its_decision() {
        world.posted("m/shop", 160, 0, 0, "OPEN", 160L);
        world.add("account/workOrders", "{'aggregateId':'%s','currency':'EUR','amount':160}", id(40));
        world.add("account/transfers", ofWorkOrder(id(41), "m/shop", "~/SUSPENSE-EUR", "ADJUSTMENT"));
        world.change("account/accounts", row -> row.put("postedByTransfers", -10), "m/shop");
        world.change("account/accounts", row -> row.put("postedByTransfers", 160), "SUSPENSE");
        assertThat(world.compare().differences()).isEmpty();

        world.remove("account/workOrders", id(40));
        world.remove("account/adjustments", POSTING);
        world.posted("m/shop", 160, -160, 0, "RESOLVED", 160L);
        world.add("account/transfers", ofWorkOrder(id(42), "~/SUSPENSE-EUR", "m/shop", "RETURN"));
        world.change("account/accounts", row -> row.put("postedByTransfers", 150), "m/shop");
        world.change("account/accounts", row -> row.put("postedByTransfers", 0), "SUSPENSE");
        assertThat(world.compare().differences()).isEmpty();
    }

    private static String ofWorkOrder(UUID id, String debit, String credit, String kind) {
        return "{'transferId':'%s','debitAccount':'%s','creditAccount':'%s','amount':160,'currency':'EUR','kind':'%s',"
                        .formatted(id, debit, credit, kind)
                + "'orderId':null,'refundNo':null,'pendingOf':null,'workOrderId':'" + POSTING + "'}";
    }

    @Test
    void a_transfer_of_an_unknown_kind_is_a_difference_in_the_window_that_lists_it() {
        world.add("account/transfers", ofWorkOrder(id(41), "m/shop", "m/alice", "GIFT"));
        world.add("account/transfers", ofWorkOrder(id(42), "m/shop", "m/alice", "GIFT"));
        world.change("account/transfers", row -> row.put("createdAt", World.NOW.toString()), "GIFT");
        world.change("account/transfers", row -> row.put("orderId", PAID.toString()), id(42));

        assertThat(world.compare().differences())
                .extracting(Difference::rule, Difference::amount, Difference::since)
                .containsExactly(
                        tuple("transfer-of-unknown-kind", 160L, World.NOW),
                        tuple("transfer-of-unknown-kind", 160L, Window.time(PAID)));
    }

    @Test
    void the_inbox_rows_of_an_old_order_may_be_gone() {
        world.now = World.NOW.plus(Duration.ofDays(40));
        world.remove("account/inbox", id(21));

        assertThat(world.compare().text()).contains("no difference").doesNotContain("not judged");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_parked_event_may_be_missing_in_the_inbox(boolean previousRelease) {
        world.previousRelease = previousRelease;
        world.remove("account/inbox", id(21));
        world.add("account/parkedEvents", "{'consumer':'account','eventId':'%s','key':'%s'}", id(21), PAID);

        assertThat(world.compare().differences()).isEmpty();
    }

    @Test
    void an_event_of_another_system_in_the_name_of_a_service_needs_no_outbox_row() {
        world.event(50, "order", "order.requests", "OrderRequested", PAID);
        world.remove("order/outbox", id(50));

        assertThat(world.compare().differences()).isEmpty();
    }

    @Test
    void without_a_statement_there_is_no_report() {
        world.close();

        assertThatThrownBy(world::compare)
                .isInstanceOf(StatementUnavailable.class)
                .hasMessageContaining("order");
    }

    @Test
    void a_statement_that_stalls_times_out() {
        world.freeze("account");

        assertThatThrownBy(() -> world.compare(Duration.ofMillis(200)))
                .isInstanceOf(StatementUnavailable.class)
                .hasMessageContaining("account");
    }

    @Test
    void an_unreadable_row_is_an_error() {
        world.change("order/orders", (ObjectNode row) -> row.remove("orderId"), PAID);

        assertThatThrownBy(world::compare)
                .isInstanceOf(StatementUnavailable.class)
                .hasMessageContaining("orderId");
    }
}
