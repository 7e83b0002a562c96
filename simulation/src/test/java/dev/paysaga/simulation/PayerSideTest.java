package dev.paysaga.simulation;

import static dev.paysaga.simulation.PaymentWorld.Option.CHECKOUT;
import static dev.paysaga.simulation.PaymentWorld.Option.CLAIM;
import static dev.paysaga.simulation.PaymentWorld.Option.DASHBOARD_CAPTURE;
import static dev.paysaga.simulation.PaymentWorld.Option.DASHBOARD_REFUND;
import static dev.paysaga.simulation.PaymentWorld.Option.DEBIT;
import static dev.paysaga.simulation.PaymentWorld.Option.DISPUTE;
import static dev.paysaga.simulation.PaymentWorld.Option.FAILING_REFUNDS;
import static dev.paysaga.simulation.PaymentWorld.Option.IMMEDIATE;
import static dev.paysaga.simulation.PaymentWorld.Option.IN_TIME;
import static dev.paysaga.simulation.PaymentWorld.Option.LATE_PAYER;
import static dev.paysaga.simulation.PaymentWorld.Option.LOST_PAGE;
import static dev.paysaga.simulation.PaymentWorld.Option.LOST_REFUND;
import static dev.paysaga.simulation.PaymentWorld.Option.NO_REFUNDS;
import static dev.paysaga.simulation.PaymentWorld.Option.PENDING_IN_DASHBOARD;
import static dev.paysaga.simulation.PaymentWorld.Option.PROMPT;
import static dev.paysaga.simulation.PaymentWorld.Option.SECOND_ATTEMPT;
import static dev.paysaga.simulation.PaymentWorld.Option.WRONG_SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.explorer.Choreography;
import dev.paysaga.explorer.Command;
import dev.paysaga.explorer.Exploration;
import dev.paysaga.explorer.Explorer;
import dev.paysaga.saga.EventIds;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The worlds in which staff, or a shop after a restore, can make a payer pay twice or be repaid twice. See {@link PayerInvariants}. */
class PayerSideTest {

    private static final Logger log = LoggerFactory.getLogger(PayerSideTest.class);
    private static final PaymentWorld CARD = PaymentWorld.ofOneCardOrder();

    static final PaymentWorld ONE_CLAIM = CARD.and(IN_TIME, CLAIM, PENDING_IN_DASHBOARD, FAILING_REFUNDS);
    static final PaymentWorld REFUNDED_AND_DISPUTED = CARD.refunds(1).and(IN_TIME, DISPUTE);
    static final PaymentWorld BLOCKED_AND_RETURNED = CARD.merchantBlocked().and(IN_TIME, DISPUTE);
    static final PaymentWorld CANCELED_AND_CAPTURED = CARD.canceled().and(IN_TIME, CHECKOUT, DEBIT, DASHBOARD_REFUND);
    static final PaymentWorld UNREFUNDABLE = CARD.canceled().and(IN_TIME, CHECKOUT, NO_REFUNDS, DISPUTE);
    static final PaymentWorld PAGE_LOST = CARD.and(IN_TIME, LOST_PAGE);
    static final PaymentWorld REFUND_LOST = CARD.and(IN_TIME, CLAIM, LOST_REFUND);

    static Stream<Named<PaymentWorld>> worlds() {
        return Stream.of(
                Named.of("one claim is refunded in the dashboard, the console or by a proposal", ONE_CLAIM),
                Named.of(
                        "the refund of one claim has an unknown outcome",
                        CARD.providerFaults(1).and(IN_TIME, CLAIM)),
                Named.of("a refunded card is disputed", REFUNDED_AND_DISPUTED),
                Named.of("a blocked merchant's payment is disputed", BLOCKED_AND_RETURNED),
                Named.of("a canceled debit is refunded in the dashboard", CANCELED_AND_CAPTURED),
                Named.of("a canceled order cannot be refunded", UNREFUNDABLE),
                Named.of("a restore loses a page", PAGE_LOST),
                Named.of("a restore loses a refund", REFUND_LOST),
                Named.of("a restore loses a refund that can fail", REFUND_LOST.and(FAILING_REFUNDS)));
    }

    @ParameterizedTest
    @MethodSource("worlds")
    void no_payer_pays_twice_or_is_repaid_twice(PaymentWorld world) {
        Exploration found = Coverage.explored(world);
        log.info("{}: {}", world, found.summary());
        holds(found);
        assertThat(found.exhausted()).isTrue();
    }

    /** Four refunds with slow events exceed the heap. So either events arrive at once, or there are three refunds. */
    static Stream<Named<Choreography>> secondAttempts() {
        String console = "staff refund in the console";
        String proposal = "a proposed refund is approved";
        PaymentWorld once = ONE_CLAIM.and(DASHBOARD_REFUND);
        PaymentWorld twice = once.and(SECOND_ATTEMPT);
        return Stream.of(
                Named.of("each way twice, with prompt events", twice.and(PROMPT).choreography()),
                Named.of("the console twice, and each other way", withTimes(once, Map.of(console, 2))),
                Named.of("the dashboard twice, and a proposal", withTimes(twice, Map.of(console, 0))),
                Named.of("the dashboard twice, and the console", withTimes(twice, Map.of(console, 1, proposal, 0))));
    }

    @ParameterizedTest
    @MethodSource("secondAttempts")
    @Tag("exhaustive")
    void nor_if_staff_try_each_way_twice(Choreography choreography) {
        Exploration found = Explorer.exhaustWithLiveness(choreography, 10_000_000);
        log.info(found.summary());
        holds(found);
        assertThat(found.exhausted()).isTrue();
    }

    private static Choreography withTimes(PaymentWorld world, Map<String, Integer> times) {
        assertThat(world.choreography().commands()).extracting(Command::name).containsAll(times.keySet());
        return world.choreography(
                UnaryOperator.identity(),
                command -> new Command(
                        command.name(),
                        command.participant(),
                        times.getOrDefault(command.name(), command.times()),
                        command.scope(),
                        command.origin(),
                        command.decision()),
                EventIds::derive);
    }

    static Stream<PaymentWorld> largeWorlds() {
        PaymentWorld all = CARD.providerFaults(2)
                .redelivered(1)
                .merchantBlocked()
                .and(CHECKOUT, DEBIT, IMMEDIATE, NO_REFUNDS, DISPUTE, FAILING_REFUNDS, PENDING_IN_DASHBOARD);
        return Stream.of(
                all.and(IN_TIME, CLAIM, SECOND_ATTEMPT, DASHBOARD_REFUND, LOST_PAGE),
                all.canceled().refunds(2).and(DASHBOARD_CAPTURE, DASHBOARD_REFUND, LATE_PAYER, WRONG_SNAPSHOT));
    }

    @ParameterizedTest
    @MethodSource("largeWorlds")
    void nor_on_random_walks_through_larger_worlds(PaymentWorld world) {
        holds(Explorer.walk(world.choreography(), 1, 1_000));
    }

    private static void holds(Exploration found) {
        assertThat(found.violation())
                .as(() -> found.violation() == null ? "" : found.violation().story())
                .isNull();
    }
}
