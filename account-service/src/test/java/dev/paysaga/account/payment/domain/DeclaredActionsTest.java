package dev.paysaga.account.payment.domain;

import static dev.paysaga.account.payment.domain.PaymentExamples.ORDER;
import static dev.paysaga.account.payment.domain.PaymentExamples.merchantAccount;
import static dev.paysaga.account.payment.domain.PaymentExamples.payment;
import static dev.paysaga.account.payment.domain.PaymentExamples.wallet;
import static dev.paysaga.account.payment.domain.PaymentExamples.withRefund;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.ledger.domain.AdjustableAccount;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.account.suspense.domain.Adjustments;
import dev.paysaga.account.suspense.domain.Adjustments.RelatedWorkOrders;
import dev.paysaga.events.PostToSuspense;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.wire.Operations.Decision.Action;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The decisions of this service against the actions that {@link WorkOrderKind} declares. */
class DeclaredActionsTest {

    private static final PaymentAccounts OPEN = new PaymentAccounts(wallet("50/30", "OPEN"), merchantAccount("OPEN"));
    private static final AdjustableAccount MERCHANT = new AdjustableAccount(merchantAccount("OPEN"), 100);

    @ParameterizedTest
    @EnumSource(Kind.class)
    void a_work_order_takes_exactly_the_declared_actions(Kind kind) {
        assertThat(accepted(action -> decide(kind, action)))
                .containsExactlyInAnyOrderElementsOf(
                        WorkOrderKind.valueOf(kind.name()).actions());
    }

    @Test
    void a_suspended_card_refund_can_only_be_paid_out_while_the_payer_lacks_it() {
        assertThat(accepted(action -> card("unrefundable", Kind.REFUND_SUSPENDED, action)))
                .containsExactly(Action.PAY_OUT);
    }

    @Test
    void the_kinds_that_the_starter_resolves_declare_only_its_default_action() {
        List<String> own = Arrays.stream(Kind.values()).map(Kind::name).toList();

        assertThat(WorkOrderKind.values())
                .filteredOn(kind -> "account".equals(kind.service()) && !own.contains(kind.name()))
                .isNotEmpty()
                .allSatisfy(kind -> assertThat(kind.actions()).containsExactly(Action.WRITE_OFF));
    }

    /** @param decide returns the work orders that an action has changed */
    private static List<Action> accepted(Function<Action, List<AccountWorkOrder>> decide) {
        return Arrays.stream(Action.values())
                .filter(action -> {
                    try {
                        assertThat(decide.apply(action)).as(action.name()).anyMatch(workOrder -> !workOrder.isOpen());
                        return true;
                    } catch (ImpossibleTransition refused) {
                        return false;
                    }
                })
                .toList();
    }

    private static List<AccountWorkOrder> decide(Kind kind, Action action) {
        Payment refunding = withRefund("SUSPENDED");
        Payment captured = payment(Payment.Status.CAPTURED);
        Payment held = payment(Payment.Status.AUTHORIZED);
        return switch (kind) {
            case REFUND_SUSPENDED ->
                resolve(
                        PaymentWorkOrders.refundSuspended(
                                refunding, refunding.refund("r").orElseThrow(), "why"),
                        action,
                        refunding,
                        OPEN);
            case CAPTURE_SUSPENDED ->
                resolve(
                        PaymentWorkOrders.captureSuspended(captured, merchantAccount("BLOCKED")),
                        action,
                        captured,
                        OPEN);
            case HOLD_UNDECIDED -> resolve(PaymentWorkOrders.holdUndecided(held, "why"), action, held, OPEN);
            case REFUND_UNKNOWN -> card("refunding, lost, hours 24", kind, action);
            case PROVIDER_MISMATCH -> card("paid, CLOSED", kind, action);
            case REPAID_TWICE -> card("debited, CAPTURED 1000 out:300:SUCCEEDED -1000", kind, action);
            case REFUND_OWED -> card("refunding, refused, CAPTURED 1000", kind, action);
            case REFUND_UNCLEAR -> card("refunding, refused, CAPTURED 1000, refund s 300", kind, action);
            case CHARGED_BACK -> card("debited, CAPTURED 1000 -1000", kind, action);
            case DIFFERENCE_SUSPENDED, LINE_SUSPENDED ->
                resolve(
                        new AccountWorkOrder(new UUID(7, 7), kind, ORDER, "m", null, "EUR", 10, "why", null),
                        action,
                        captured,
                        OPEN);
            case DIFFERENCE_NOT_POSTED ->
                resolve(
                        new AccountWorkOrder(new UUID(7, 7), kind, ORDER, "m", null, null, 0, "why", null),
                        action,
                        captured,
                        OPEN);
        };
    }

    private static List<AccountWorkOrder> card(String steps, Kind kind, Action action) {
        CardStory story = new CardStory().play(steps);
        AccountWorkOrder open = story.workOrders.get(story.openWorkOrders().getFirst());
        assertThat(open).extracting(AccountWorkOrder::kind).isEqualTo(kind);
        return resolve(Objects.requireNonNull(open), action, story.payment, story.accounts);
    }

    /** Chooses the command and its decision as {@code AccountParticipant} does. */
    private static List<AccountWorkOrder> resolve(
            AccountWorkOrder open, Action action, Payment payment, PaymentAccounts accounts) {
        if (action == Action.POST_TO_SUSPENSE) {
            var posting = new PostToSuspense(open.id(), ORDER, "m", "m/t", null, "EUR", 10L, "ops", null);
            return Adjustments.on(posting, new RelatedWorkOrders(open, null, null), MERCHANT)
                    .workOrders();
        }
        ResolveWorkOrder command = PaymentExamples.resolve(open, action.name(), null, null);
        return open.kind().isDifference()
                ? Adjustments.resolve(command, open, MERCHANT, null).workOrders()
                : WorkOrderReactions.resolve(command, open, payment, accounts).workOrders();
    }
}
