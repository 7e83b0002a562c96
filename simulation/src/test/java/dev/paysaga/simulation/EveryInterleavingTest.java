package dev.paysaga.simulation;

import static dev.paysaga.simulation.PaymentWorld.Option.BASKET;
import static dev.paysaga.simulation.PaymentWorld.Option.CHECKOUT;
import static dev.paysaga.simulation.PaymentWorld.Option.DASHBOARD_CAPTURE;
import static dev.paysaga.simulation.PaymentWorld.Option.DASHBOARD_REFUND;
import static dev.paysaga.simulation.PaymentWorld.Option.DEBIT;
import static dev.paysaga.simulation.PaymentWorld.Option.DISPUTE;
import static dev.paysaga.simulation.PaymentWorld.Option.FAILING_REFUNDS;
import static dev.paysaga.simulation.PaymentWorld.Option.IMMEDIATE;
import static dev.paysaga.simulation.PaymentWorld.Option.IN_TIME;
import static dev.paysaga.simulation.PaymentWorld.Option.LATE_PAYER;
import static dev.paysaga.simulation.PaymentWorld.Option.MANUAL_CAPTURE;
import static dev.paysaga.simulation.PaymentWorld.Option.NO_HINTS;
import static dev.paysaga.simulation.PaymentWorld.Option.NO_REFUNDS;
import static dev.paysaga.simulation.PaymentWorld.Option.NO_STOCK;
import static dev.paysaga.simulation.PaymentWorld.Option.OVERDUE;
import static dev.paysaga.simulation.PaymentWorld.Option.PAUSED_WORKER;
import static dev.paysaga.simulation.PaymentWorld.Option.RESTORE;
import static dev.paysaga.simulation.PaymentWorld.Option.SLOW_HOLD;
import static dev.paysaga.simulation.PaymentWorld.Option.WRONG_SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.explorer.Exploration;
import dev.paysaga.explorer.Explorer;
import dev.paysaga.explorer.Replay;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The decisions of the four services in all orders in which events, requests and time-outs can arrive. */
class EveryInterleavingTest {

    private static final int MOST = 100_000_000;

    private static final PaymentWorld ONE = PaymentWorld.ofOneOrder();
    private static final PaymentWorld CARD = PaymentWorld.ofOneCardOrder();
    private static final PaymentWorld BY_DEBIT = CARD.and(CHECKOUT, DEBIT);

    /** The merchant has enabled other methods, and the order asks for a card. */
    static final PaymentWorld CARD_AMONG_OTHER_METHODS = CARD.and(IMMEDIATE, DEBIT, SLOW_HOLD);

    /** Four orders with all options and faults, stock for two and money for three. Too large to explore completely. */
    private static final PaymentWorld LARGE = ONE.orders(4)
            .units(2)
            .wallet(3 * SampleData.PRICE)
            .canceled()
            .refunds(2)
            .restocked()
            .blocked()
            .merchantBlocked()
            .withRepeatedRequests()
            .redelivered(3)
            .parked(2)
            .overlapped(2);

    private static final Logger log = LoggerFactory.getLogger(EveryInterleavingTest.class);

    @Test
    @Tag("smoke")
    void one_order_with_cancels_refunds_and_a_blocked_payer_can_always_settle() {
        settles(ONE.canceled().refunds(2).restocked().blocked());
    }

    @Test
    void one_order_whose_events_are_repeated_after_the_inbox_was_purged() {
        settles(ONE.canceled().refunds(2).restocked().redelivered(2));
    }

    @Test
    void one_order_with_an_event_parked_and_redriven_or_skipped_can_always_settle() {
        settles(ONE.canceled().refunds(1).restocked().blocked().parked(1));
    }

    @Test
    void one_order_whose_merchant_is_blocked_before_the_capture() {
        settles(ONE.canceled().refunds(1).merchantBlocked().redelivered(1));
    }

    @Test
    void one_order_while_an_operator_posts_and_resolves_differences() {
        settles(ONE.refunds(1).adjusted());
    }

    @Test
    void orders_with_one_product_at_two_prices() {
        settles(ONE.units(2).atTwoPrices().canceled().refunds(2).restocked().redelivered(1));
        explores(ONE.orders(2)
                .units(3)
                .wallet(2 * SampleData.PRICE)
                .atTwoPrices()
                .canceled());
    }

    @Test
    void free_orders_become_paid_without_moving_money() {
        settles(ONE.wallet(0)
                .free()
                .canceled()
                .refunds(1)
                .restocked()
                .merchantBlocked()
                .redelivered(2));
        settles(ONE.free().canceled().blocked().parked(1));
        explores(ONE.orders(2).wallet(0).free().redelivered(1));
    }

    @Test
    void one_order_with_inboxes_and_the_event_ids_of_production() {
        settles(ONE.canceled().refunds(1).withInboxes().redelivered(1));
    }

    @Test
    void one_order_that_is_requested_repeatedly() {
        settles(ONE.canceled().refunds(1).withRepeatedRequests());
    }

    @Test
    void one_order_whose_topics_are_read_again_from_an_earlier_offset() {
        settles(ONE.canceled().refunds(1).withInboxes().rewound(2));
    }

    @Test
    void one_order_whose_topics_are_read_again_after_the_inboxes_were_purged() {
        settles(ONE.canceled().refunds(1).restocked().rewound(1));
        settles(ONE.wallet(0).canceled().rewound(1));
    }

    @Test
    void one_order_whose_events_two_replicas_handle_concurrently() {
        settles(ONE.canceled().refunds(1).restocked().overlapped(2));
        settles(ONE.canceled().refunds(1).withInboxes().overlapped(2));
    }

    @Test
    void two_orders_for_one_unit_and_one_wallet_with_a_refund_and_a_duplicate() {
        explores(ONE.orders(2).refunds(1).redelivered(1));
    }

    @Test
    void wallet_orders_with_lines_that_need_no_stock() {
        settles(ONE.units(2).and(BASKET).refunds(2).restocked());
        settles(ONE.units(0).and(NO_STOCK).refunds(1).restocked().redelivered(1));
    }

    static Stream<PaymentWorld> cardWorlds() {
        return Stream.concat(
                Coverage.CARD_WORLDS.stream(),
                Stream.of(
                        CARD.refunds(1).providerFaults(1).and(WRONG_SNAPSHOT),
                        CARD.providerFaults(1).and(PAUSED_WORKER, DASHBOARD_CAPTURE),
                        CARD.refunds(1).parked(1),
                        CARD.units(0).refunds(1).and(NO_STOCK),
                        CARD.free().redelivered(1)));
    }

    @ParameterizedTest
    @MethodSource("cardWorlds")
    void a_card_order_agrees_with_its_provider_and_can_always_settle(PaymentWorld world) {
        settles(world);
    }

    static Stream<PaymentWorld> checkoutWorlds() {
        return Stream.of(
                CARD_AMONG_OTHER_METHODS,
                CARD.canceled().refunds(1).and(CHECKOUT, IMMEDIATE, NO_REFUNDS),
                BY_DEBIT.and(IMMEDIATE, LATE_PAYER),
                BY_DEBIT.canceled().and(IMMEDIATE, SLOW_HOLD, NO_HINTS),
                BY_DEBIT.refunds(1).and(DISPUTE),
                BY_DEBIT.and(FAILING_REFUNDS),
                BY_DEBIT.canceled().and(OVERDUE),
                BY_DEBIT.canceled().parked(1).and(IN_TIME),
                BY_DEBIT.refunds(1).providerFaults(1).and(DISPUTE, RESTORE, WRONG_SNAPSHOT, IN_TIME),
                CARD.providerFaults(1).and(CHECKOUT, SLOW_HOLD, IN_TIME));
    }

    @ParameterizedTest
    @MethodSource("checkoutWorlds")
    void a_checkout_order_agrees_with_its_provider_and_can_always_settle(PaymentWorld world) {
        settles(world);
    }

    @Test
    void random_walks_through_all_checkout_options_find_no_violation() {
        holds(Explorer.walk(largeCheckout().choreography(), 1, 500));
    }

    private static PaymentWorld largeCheckout() {
        return BY_DEBIT.canceled()
                .refunds(2)
                .restocked()
                .providerFaults(3)
                .redelivered(1)
                .and(IMMEDIATE, NO_REFUNDS, SLOW_HOLD, OVERDUE, DASHBOARD_REFUND, FAILING_REFUNDS, DISPUTE, LATE_PAYER);
    }

    @Test
    void a_canceled_order_closes_when_its_unknown_refund_is_given_up_after_a_dashboard_refund() {
        var replay = Replay.of(
                CARD.providerFaults(1).and(DASHBOARD_CAPTURE, DASHBOARD_REFUND).choreography());
        """
        client places the order
        inventory <- OrderPlaced
        account <- StockReserved
        worker takes a turn
        provider responds
        time-out
        account <- OrderCanceled
        payer pays
        dashboard captures 1
        worker takes a turn
        provider stores a 500
        dashboard refunds 1
        a day passes
        worker takes a turn
        operator resolves REFUND_UNKNOWN with RETURN
        worker takes a turn
        order <- PaymentBalanceChanged
        order <- PaymentBalanceChanged
        order <- PaymentVoided
        """.lines().forEach(replay::mustPlay);
        replay.mustHold();
    }

    @Test
    @Tag("smoke")
    void a_card_order_whose_merchant_is_blocked() {
        settles(CARD.refunds(1).merchantBlocked().and(DASHBOARD_CAPTURE));
    }

    @Test
    void random_walks_through_all_card_options_find_no_violation() {
        holds(Explorer.walk(
                CARD.refunds(2)
                        .restocked()
                        .providerFaults(4)
                        .redelivered(1)
                        .and(MANUAL_CAPTURE, DASHBOARD_CAPTURE, DASHBOARD_REFUND, FAILING_REFUNDS, DISPUTE, LATE_PAYER)
                        .choreography(),
                1,
                2_000));
    }

    @Test
    void two_orders_for_one_unit_and_one_wallet_with_a_blocked_payer() {
        explores(ONE.orders(2).refunds(1).blocked());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void random_walks_through_a_large_configuration_find_no_violation(long seed) {
        Exploration found = Explorer.walk(LARGE.choreography(), seed, 2_000);
        log.info("{} walks: {}", found.states(), found.summary());
        holds(found);
    }

    // ---- the suite "exhaustive" goes further, with 10 GB of memory ----

    static Stream<PaymentWorld> largeCardWorlds() {
        return Stream.of(
                CARD.refunds(1).providerFaults(3),
                CARD.providerFaults(2).and(MANUAL_CAPTURE, DASHBOARD_CAPTURE, LATE_PAYER),
                // Each pair of these four options meets a fault. All four together exceed the heap, so only random
                // walks cover that.
                CARD.refunds(1).providerFaults(1).and(DASHBOARD_CAPTURE, DASHBOARD_REFUND, FAILING_REFUNDS),
                CARD.refunds(1).providerFaults(1).and(DASHBOARD_CAPTURE, DISPUTE),
                CARD.refunds(1).providerFaults(1).and(DASHBOARD_REFUND, DISPUTE),
                CARD.refunds(1).providerFaults(1).and(FAILING_REFUNDS, DISPUTE),
                CARD.refunds(1).and(DASHBOARD_REFUND, FAILING_REFUNDS, DISPUTE));
    }

    @ParameterizedTest
    @MethodSource("largeCardWorlds")
    @Tag("exhaustive")
    void a_card_order_with_more_faults(PaymentWorld world) {
        settles(world);
    }

    static Stream<PaymentWorld> largeCheckoutWorlds() {
        return Stream.of(
                BY_DEBIT.refunds(1).providerFaults(1).and(DISPUTE, RESTORE, WRONG_SNAPSHOT),
                BY_DEBIT.refunds(2).and(DISPUTE, FAILING_REFUNDS, IN_TIME),
                BY_DEBIT.providerFaults(1).and(LATE_PAYER, OVERDUE, PAUSED_WORKER),
                CARD.providerFaults(2).and(CHECKOUT, SLOW_HOLD, NO_REFUNDS, NO_HINTS),
                CARD.canceled().redelivered(1).and(CHECKOUT, SLOW_HOLD, OVERDUE));
    }

    @ParameterizedTest
    @MethodSource("largeCheckoutWorlds")
    @Tag("exhaustive")
    void checkout_orders_with_more_faults(PaymentWorld world) {
        settles(world);
    }

    @Test
    @Tag("exhaustive")
    void two_orders_with_two_refunds_and_a_blocked_payer() {
        explores(ONE.orders(2).canceled().refunds(2).blocked());
    }

    @Test
    @Tag("exhaustive")
    void two_orders_with_two_refunds_and_two_duplicates() {
        explores(ONE.orders(2).canceled().refunds(2).redelivered(2));
    }

    @Test
    @Tag("exhaustive")
    void two_orders_with_a_blocked_payer_and_a_duplicate() {
        explores(ONE.orders(2).canceled().refunds(1).blocked().redelivered(1));
    }

    @Test
    @Tag("exhaustive")
    void two_orders_with_three_duplicates() {
        explores(ONE.orders(2).canceled().refunds(1).redelivered(3));
        explores(ONE.orders(2).wallet(0).free().canceled().redelivered(1));
    }

    @Test
    @Tag("exhaustive")
    void three_orders_for_one_unit_and_one_wallet() {
        explores(ONE.orders(3).canceled());
    }

    @ParameterizedTest
    @ValueSource(longs = {11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
    @Tag("exhaustive")
    void many_random_walks_through_a_large_configuration_find_no_violation(long seed) {
        holds(Explorer.walk(LARGE.choreography(), seed, 20_000));
    }

    private static void explores(PaymentWorld world) {
        seen(world, Explorer.exhaust(world.choreography(), MOST));
    }

    private static void settles(PaymentWorld world) {
        seen(world, Coverage.explored(world));
    }

    private static void seen(PaymentWorld world, Exploration found) {
        log.info("{}: {}", world, found.summary());
        holds(found);
        assertThat(found.exhausted()).isTrue();
    }

    private static void holds(Exploration found) {
        assertThat(found.violation())
                .as(() -> found.violation() == null
                        ? ""
                        : found.violation().story() + found.violation().asTest("world.choreography()"))
                .isNull();
    }
}
