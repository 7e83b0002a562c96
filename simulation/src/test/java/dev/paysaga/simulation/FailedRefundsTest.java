package dev.paysaga.simulation;

import static dev.paysaga.simulation.PaymentWorld.Option.ALL_RETURNED;
import static dev.paysaga.simulation.PaymentWorld.Option.CLAIM;
import static dev.paysaga.simulation.PaymentWorld.Option.CONSOLE;
import static dev.paysaga.simulation.PaymentWorld.Option.COPYING_SHOP;
import static dev.paysaga.simulation.PaymentWorld.Option.DASHBOARD_AGAIN;
import static dev.paysaga.simulation.PaymentWorld.Option.DASHBOARD_REFUND;
import static dev.paysaga.simulation.PaymentWorld.Option.DASHBOARD_RETURNS;
import static dev.paysaga.simulation.PaymentWorld.Option.DISPUTE;
import static dev.paysaga.simulation.PaymentWorld.Option.EQUAL_RETURNS;
import static dev.paysaga.simulation.PaymentWorld.Option.FAILING_REFUNDS;
import static dev.paysaga.simulation.PaymentWorld.Option.GUIDE_SHOP;
import static dev.paysaga.simulation.PaymentWorld.Option.IN_TIME;
import static dev.paysaga.simulation.PaymentWorld.Option.LATE_FAILURES;
import static dev.paysaga.simulation.PaymentWorld.Option.ODD_RETRIES;
import static dev.paysaga.simulation.PaymentWorld.Option.OPERATOR;
import static dev.paysaga.simulation.PaymentWorld.Option.PENDING_IN_DASHBOARD;
import static dev.paysaga.simulation.PaymentWorld.Option.PROMPT;
import static dev.paysaga.simulation.PaymentWorld.Option.RELEASED_SHOP;
import static dev.paysaga.simulation.PaymentWorld.Option.RESTORE;
import static dev.paysaga.simulation.PaymentWorld.Option.STATING;
import static dev.paysaga.simulation.PaymentWorld.Option.UNEQUAL_RETURNS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.paysaga.explorer.Exploration;
import dev.paysaga.explorer.Explorer;
import dev.paysaga.explorer.Replay;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A payer returns two items, refunds fail, and everyone retries. See {@link Returns} and {@link RefundVerdicts}. */
class FailedRefundsTest {

    private static final Logger log = LoggerFactory.getLogger(FailedRefundsTest.class);

    private static final PaymentWorld PAID = PaymentWorld.ofOneCardOrder().and(IN_TIME, LATE_FAILURES);

    static final PaymentWorld SECOND_ITEM = PAID.refunds(2).and(UNEQUAL_RETURNS, RELEASED_SHOP);
    static final PaymentWorld SHOP_AND_CONSOLE = PAID.refunds(3).and(PROMPT, UNEQUAL_RETURNS, RELEASED_SHOP, STATING);
    static final PaymentWorld GUIDE_AND_CONSOLE = PAID.refunds(2).and(PROMPT, UNEQUAL_RETURNS, GUIDE_SHOP, CONSOLE);

    /** With three refunds, it has more states than the explorer can number. */
    private static final PaymentWorld BUSY_DASHBOARD =
            PAID.and(PROMPT, DASHBOARD_REFUND, DASHBOARD_RETURNS, DASHBOARD_AGAIN);

    static Stream<PaymentWorld> worlds() {
        return Stream.of(
                SECOND_ITEM,
                GUIDE_AND_CONSOLE,
                PAID.refunds(2).and(PROMPT, EQUAL_RETURNS, RELEASED_SHOP, OPERATOR, STATING),
                PAID.refunds(2).and(PROMPT, ALL_RETURNED, RELEASED_SHOP, STATING, ODD_RETRIES),
                PaymentWorld.ofOneCardOrder()
                        .and(IN_TIME, PROMPT, CLAIM, STATING, PENDING_IN_DASHBOARD, FAILING_REFUNDS));
    }

    @ParameterizedTest
    @MethodSource("worlds")
    void each_return_is_paid_once(PaymentWorld world) {
        Exploration found = Coverage.explored(world);

        log.info("{}: {}", world, found.summary());
        holds(found);
        assertThat(found.exhausted()).isTrue();
    }

    @Test
    void each_returned_unit_is_restocked_once_whenever_staff_answer() {
        holds(Coverage.explored(Coverage.RETURNED_UNITS));
        holds(Explorer.walk(
                Coverage.RETURNED_UNITS
                        .refunds(4)
                        .and(OPERATOR, STATING, CONSOLE, FAILING_REFUNDS)
                        .choreography(),
                1,
                300));
        holds(Explorer.walk(
                PAID.units(3)
                        .refunds(4)
                        .restocked()
                        .and(EQUAL_RETURNS, GUIDE_SHOP, OPERATOR, FAILING_REFUNDS)
                        .choreography(),
                1,
                300));
    }

    static Stream<PaymentWorld> deeperWorlds() {
        PaymentWorld three = PAID.refunds(3).and(PROMPT);
        return Stream.of(
                SHOP_AND_CONSOLE,
                three.and(UNEQUAL_RETURNS, RELEASED_SHOP, OPERATOR),
                three.and(EQUAL_RETURNS, GUIDE_SHOP, CONSOLE),
                BUSY_DASHBOARD.refunds(2).and(UNEQUAL_RETURNS, GUIDE_SHOP),
                three.and(EQUAL_RETURNS, STATING, DASHBOARD_REFUND, DASHBOARD_RETURNS),
                three.and(EQUAL_RETURNS, RELEASED_SHOP, DASHBOARD_REFUND),
                three.and(EQUAL_RETURNS, COPYING_SHOP, OPERATOR),
                three.and(ALL_RETURNED, RELEASED_SHOP, ODD_RETRIES),
                PAID.refunds(2).and(ALL_RETURNED, RELEASED_SHOP, STATING, ODD_RETRIES));
    }

    @ParameterizedTest
    @MethodSource("deeperWorlds")
    @Tag("exhaustive")
    void also_with_a_third_refund_or_slow_events(PaymentWorld world) {
        Exploration found = Explorer.exhaust(world.choreography(), 10_000_000);

        log.info("{}: {}", world, found.summary());
        holds(found);
        assertThat(found.exhausted()).isTrue();
    }

    @Test
    void another_duplicate_is_reported_although_staff_had_accepted_one_that_failed() {
        var replay =
                Replay.of(BUSY_DASHBOARD.refunds(3).and(EQUAL_RETURNS, STATING).choreography());

        replay.play("""
                client places the order
                worker takes a turn
                provider responds
                payer pays
                worker takes a turn
                worker takes a turn
                provider responds
                worker takes a turn
                dashboard refunds the return a
                the oldest refund fails late
                worker takes a turn
                operator resolves REFUND_OWED with PAY_OUT
                dashboard refunds:a=1/1
                worker takes a turn
                dashboard refunds:a=1/1
                the oldest refund fails late
                staff answer REFUND_UNCLEAR
                operator resolves REPAID_TWICE with WRITE_OFF
                worker takes a turn
                staff answer REFUND_UNCLEAR
                """);

        assertThatCode(replay::mustHold).doesNotThrowAnyException();
    }

    @Test
    void an_accepted_chargeback_is_not_reported_again_when_an_accepted_duplicate_fails() {
        var replay = Replay.of(PaymentWorld.ofOneCardOrder()
                .refunds(1)
                .providerFaults(1)
                .and(FAILING_REFUNDS, DISPUTE)
                .choreography());

        replay.play("""
                client places the order
                inventory <- OrderPlaced
                order <- StockReserved
                account <- StockReserved
                worker takes a turn
                provider responds
                order <- PaymentActionRequired
                payer pays
                worker takes a turn
                order <- PaymentAuthorized
                account <- CaptureRequested
                worker takes a turn
                provider responds
                worker takes a turn
                order <- PaymentCaptured
                inventory <- OrderConfirmed
                order <- StockCommitted
                account <- OrderConfirmed
                merchant refunds 1
                account <- RefundRequested
                worker takes a turn
                provider stores a 500 and continues
                a day passes
                worker takes a turn
                operator resolves REFUND_UNKNOWN with RETURN
                worker takes a turn
                order <- PaymentBalanceChanged
                order <- RefundFailed
                operator resolves REFUND_OWED with PAY_OUT
                order <- PaymentBalanceChanged
                failed request 1 takes effect
                worker takes a turn
                order <- PaymentBalanceChanged
                order <- RefundReported
                payer disputes the charge
                operator resolves REPAID_TWICE with WRITE_OFF
                order <- PaymentBalanceChanged
                worker takes a turn
                order <- PaymentDisputed
                a succeeded refund fails
                operator resolves REPAID_TWICE with WRITE_OFF
                worker takes a turn
                order <- PaymentBalanceChanged
                order <- RefundFailed
                """);

        assertThatCode(replay::mustHold).doesNotThrowAnyException();
    }

    @Test
    void a_refunded_order_learns_of_a_pending_refund_before_the_failure_that_made_room_for_it() {
        var replay = Replay.of(PAID.refunds(3)
                .and(PROMPT, ALL_RETURNED, RELEASED_SHOP, OPERATOR, PENDING_IN_DASHBOARD, FAILING_REFUNDS)
                .choreography());

        replay.play("""
                client places the order
                worker takes a turn
                provider responds
                payer pays
                worker takes a turn
                worker takes a turn
                provider responds
                worker takes a turn
                operator refunds:a=1/1
                worker takes a turn
                shop refunds:b=2/2
                provider responds
                worker takes a turn
                provider responds
                worker takes a turn
                the newest refund fails late
                dashboard begins a refund of:b=2/2
                worker takes a turn
                the pending refund succeeds
                worker takes a turn
                """);

        assertThatCode(replay::mustHold).doesNotThrowAnyException();
    }

    static Stream<PaymentWorld> largeWorlds() {
        PaymentWorld staff =
                PAID.refunds(5).and(OPERATOR, CONSOLE, DASHBOARD_REFUND, PENDING_IN_DASHBOARD, FAILING_REFUNDS);
        Stream<PaymentWorld> everyone = Stream.of(
                        staff.and(RELEASED_SHOP, COPYING_SHOP, STATING), staff.and(GUIDE_SHOP))
                .flatMap(world ->
                        Stream.of(UNEQUAL_RETURNS, EQUAL_RETURNS, ALL_RETURNED).map(world::and))
                .flatMap(world -> Stream.of(
                        world.and(PROMPT, ODD_RETRIES),
                        world.providerFaults(2).and(PROMPT),
                        world.providerFaults(1).redelivered(1).and(DISPUTE, RESTORE)));
        return Stream.concat(
                Stream.of(
                        BUSY_DASHBOARD.refunds(3).and(UNEQUAL_RETURNS, GUIDE_SHOP),
                        BUSY_DASHBOARD.refunds(3).and(EQUAL_RETURNS, STATING)),
                everyone);
    }

    @ParameterizedTest
    @MethodSource("largeWorlds")
    void also_on_random_walks_with_everyone_and_faults(PaymentWorld world) {
        holds(Explorer.walk(world.choreography(), 1, 60));
    }

    @ParameterizedTest
    @MethodSource("largeWorlds")
    @Tag("exhaustive")
    void also_on_many_more_walks(PaymentWorld world) {
        holds(Explorer.walk(world.choreography(), 2, 1_500));
    }

    private static void holds(Exploration found) {
        assertThat(found.violation())
                .as(() -> found.violation() == null ? "" : found.violation().story())
                .isNull();
    }
}
