package dev.paysaga.simulation;

import static dev.paysaga.simulation.PaymentWorld.Option.ANOTHER_WAY;
import static dev.paysaga.simulation.PaymentWorld.Option.CHECKOUT;
import static dev.paysaga.simulation.PaymentWorld.Option.DASHBOARD_REFUND;
import static dev.paysaga.simulation.PaymentWorld.Option.DEBIT;
import static dev.paysaga.simulation.PaymentWorld.Option.DISPUTE;
import static dev.paysaga.simulation.PaymentWorld.Option.EXPIRY;
import static dev.paysaga.simulation.PaymentWorld.Option.FAILING_REFUNDS;
import static dev.paysaga.simulation.PaymentWorld.Option.IN_TIME;
import static dev.paysaga.simulation.PaymentWorld.Option.LATE_FAILURES;
import static dev.paysaga.simulation.PaymentWorld.Option.MANUAL_CAPTURE;
import static dev.paysaga.simulation.PaymentWorld.Option.ORDER_FAILOVER;
import static dev.paysaga.simulation.PaymentWorld.Option.PROMPT;
import static dev.paysaga.simulation.PaymentWorld.Option.REVIEW;
import static dev.paysaga.simulation.PaymentWorld.Option.STATING;
import static dev.paysaga.simulation.PaymentWorld.Option.UNEQUAL_RETURNS;
import static dev.paysaga.simulation.PaymentWorld.Option.UNPUBLISHED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.explorer.Exploration;
import dev.paysaga.explorer.Explorer;
import dev.paysaga.explorer.Violation;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Order-service's database goes back to any earlier state, at any time. See {@link OrderFailover}. */
class OrderFailoverTest {

    private static final Logger log = LoggerFactory.getLogger(OrderFailoverTest.class);

    private static final PaymentWorld WALLET = PaymentWorld.ofOneOrder().and(ORDER_FAILOVER);
    private static final PaymentWorld CARD = PaymentWorld.ofOneCardOrder().and(ORDER_FAILOVER);
    private static final PaymentWorld PAID = CARD.and(IN_TIME);

    static List<PaymentWorld> worlds() {
        return List.of(
                WALLET.canceled().refunds(2).restocked(),
                WALLET.canceled().refunds(1).and(UNPUBLISHED),
                PAID.providerFaults(1).and(MANUAL_CAPTURE),
                PAID.refunds(1).and(FAILING_REFUNDS),
                PAID.and(EXPIRY),
                PAID.refunds(1).and(UNPUBLISHED),
                PAID.and(DASHBOARD_REFUND, FAILING_REFUNDS));
    }

    @ParameterizedTest
    @MethodSource("worlds")
    void a_recovered_order_loses_nothing_and_can_always_settle(PaymentWorld world) {
        Exploration found = Explorer.exhaustWithLiveness(world.choreography(), 10_000_000);

        log.info("{}: {}", world, found.summary());
        assertThat(found.violation())
                .as(() -> found.violation() == null ? "" : found.violation().story())
                .isNull();
        assertThat(found.exhausted()).isTrue();
    }

    static List<PaymentWorld> largeWorlds() {
        return List.of(
                CARD.canceled(),
                WALLET.refunds(2).blocked().and(IN_TIME, PROMPT),
                PAID.and(PROMPT, REVIEW, DISPUTE),
                PAID.canceled().and(CHECKOUT, DEBIT),
                WALLET.twoAttempts().wallet(4).and(IN_TIME),
                PAID.twoAttempts(),
                PAID.twoAttempts().and(ANOTHER_WAY),
                PAID.refunds(2).and(PROMPT, LATE_FAILURES, UNEQUAL_RETURNS, STATING));
    }

    @ParameterizedTest
    @MethodSource("largeWorlds")
    @Tag("exhaustive")
    void also_with_replaced_refunds_other_methods_or_two_attempts(PaymentWorld world) {
        a_recovered_order_loses_nothing_and_can_always_settle(world);
    }

    @Test
    void also_on_random_walks_with_failed_and_replaced_refunds() {
        PaymentWorld world = PAID.refunds(3).and(FAILING_REFUNDS, DASHBOARD_REFUND, UNEQUAL_RETURNS, STATING);

        Violation found = Explorer.walk(world.choreography(), 1, 100).violation();

        assertThat(found).as(() -> found == null ? "" : found.story()).isNull();
    }

    /** The order cannot hold two open refunds of its whole amount, so the service opens NOT_RECOVERED. */
    @Test
    @Tag("exhaustive")
    void a_wallet_refund_is_not_restored_if_the_failure_that_allowed_it_was_not_published() {
        PaymentWorld world = WALLET.refunds(2).blocked().and(IN_TIME, PROMPT, UNPUBLISHED);

        assertThat(Explorer.exhaust(world.choreography(), 100_000).violation())
                .extracting(Violation::detail)
                .asString()
                .startsWith("RefundRequested does not fit the order");
    }
}
