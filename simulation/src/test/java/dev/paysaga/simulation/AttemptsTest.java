package dev.paysaga.simulation;

import static dev.paysaga.simulation.PaymentWorld.Option.ANOTHER_WAY;
import static dev.paysaga.simulation.PaymentWorld.Option.CHECKOUT;
import static dev.paysaga.simulation.PaymentWorld.Option.DEBIT;
import static dev.paysaga.simulation.PaymentWorld.Option.DISPUTE;
import static dev.paysaga.simulation.PaymentWorld.Option.EXPIRY;
import static dev.paysaga.simulation.PaymentWorld.Option.IMMEDIATE;
import static dev.paysaga.simulation.PaymentWorld.Option.IN_TIME;
import static dev.paysaga.simulation.PaymentWorld.Option.NO_HINTS;
import static dev.paysaga.simulation.PaymentWorld.Option.NO_REFUNDS;
import static dev.paysaga.simulation.PaymentWorld.Option.WALLET_FIRST;
import static dev.paysaga.simulation.PaymentWorld.Option.WALLET_LAST;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.explorer.Exploration;
import dev.paysaga.explorer.Explorer;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Attempts with one reference, for the last units in stock. {@link AttemptInvariants} has the rules. */
class AttemptsTest {

    private static final PaymentWorld TWO = PaymentWorld.ofOneCardOrder().twoAttempts();
    private static final PaymentWorld ANY_METHOD = TWO.and(CHECKOUT, IMMEDIATE, DEBIT);

    static List<PaymentWorld> worlds() {
        return List.of(
                PaymentWorld.ofOneOrder().twoAttempts().wallet(4).canceled(),
                TWO.and(IN_TIME, WALLET_FIRST).providerFaults(1),
                TWO.and(IN_TIME).providerFaults(1),
                TWO.and(IN_TIME).redelivered(1),
                TWO.and(IN_TIME).orders(3),
                ANY_METHOD.and(IN_TIME, NO_HINTS),
                ANY_METHOD.and(IN_TIME, WALLET_LAST).providerFaults(1),
                TWO.and(IN_TIME, WALLET_LAST, CHECKOUT, NO_REFUNDS, DEBIT).canceled(),
                TWO.and(WALLET_LAST));
    }

    @ParameterizedTest
    @MethodSource("worlds")
    void no_interleaving_takes_money_for_two_attempts(PaymentWorld world) {
        settles(world);
    }

    static List<PaymentWorld> invoices() {
        return List.of(
                PaymentWorld.ofOneOrder().twoAttempts().and(ANOTHER_WAY),
                TWO.and(ANOTHER_WAY, IN_TIME).orders(3),
                TWO.and(ANOTHER_WAY, EXPIRY),
                ANY_METHOD.and(ANOTHER_WAY, IN_TIME, NO_HINTS).providerFaults(1),
                TWO.and(ANOTHER_WAY, IN_TIME, CHECKOUT, NO_REFUNDS, DEBIT).canceled());
    }

    @ParameterizedTest
    @MethodSource("invoices")
    void a_page_and_a_payment_in_another_way_never_both_count_without_a_work_order(PaymentWorld world) {
        settles(world);
    }

    @Test
    void an_expired_page_and_a_final_chargeback_free_the_reference() {
        settles(PaymentWorld.ofOneCardOrder()
                .and(EXPIRY, IN_TIME, CHECKOUT, IMMEDIATE, NO_HINTS)
                .providerFaults(1));
        settles(TWO.and(EXPIRY, IN_TIME, WALLET_LAST));
        settles(TWO.units(2).and(DISPUTE, IN_TIME, WALLET_LAST));
    }

    static List<PaymentWorld> largeWorlds() {
        return List.of(
                ANY_METHOD.and(IN_TIME).providerFaults(1),
                ANY_METHOD.and(NO_REFUNDS, WALLET_LAST).canceled());
    }

    @ParameterizedTest
    @MethodSource("largeWorlds")
    @Tag("exhaustive")
    void nor_does_one_with_every_method_and_lost_responses_or_time_outs(PaymentWorld world) {
        settles(world);
    }

    @Test
    @Tag("smoke")
    void random_walks_through_three_attempts_with_all_options_find_no_violation() {
        holds(Explorer.walk(
                ANY_METHOD
                        .and(NO_REFUNDS, NO_HINTS)
                        .orders(3)
                        .canceled()
                        .providerFaults(2)
                        .redelivered(1)
                        .choreography(),
                1,
                2_000));
    }

    private static void settles(PaymentWorld world) {
        Exploration found = Coverage.explored(world);
        holds(found);
        assertThat(found.exhausted()).isTrue();
    }

    private static void holds(Exploration found) {
        assertThat(found.violation())
                .as(() -> found.violation() == null ? "" : found.violation().story())
                .isNull();
    }
}
