package dev.paysaga.simulation;

import static dev.paysaga.simulation.CardMutations.REAL;
import static dev.paysaga.simulation.CardMutations.dropping;
import static dev.paysaga.simulation.CardMutations.refunds;
import static dev.paysaga.simulation.CardMutations.review;
import static dev.paysaga.simulation.CardMutations.snapshot;
import static dev.paysaga.simulation.CardMutations.worker;
import static dev.paysaga.simulation.FailedRefundsTest.GUIDE_AND_CONSOLE;
import static dev.paysaga.simulation.FailedRefundsTest.SECOND_ITEM;
import static dev.paysaga.simulation.FailedRefundsTest.SHOP_AND_CONSOLE;
import static dev.paysaga.simulation.PayerSideTest.BLOCKED_AND_RETURNED;
import static dev.paysaga.simulation.PayerSideTest.CANCELED_AND_CAPTURED;
import static dev.paysaga.simulation.PayerSideTest.ONE_CLAIM;
import static dev.paysaga.simulation.PayerSideTest.PAGE_LOST;
import static dev.paysaga.simulation.PayerSideTest.REFUNDED_AND_DISPUTED;
import static dev.paysaga.simulation.PayerSideTest.REFUND_LOST;
import static dev.paysaga.simulation.PayerSideTest.UNREFUNDABLE;

import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.payment.domain.Decision;
import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.PaymentAccounts;
import dev.paysaga.account.payment.domain.PaymentRefund;
import dev.paysaga.account.payment.domain.policy.LostNumber;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.order.domain.RefundReactions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Card orders without each safeguard against paying or repaying twice. */
final class PayerMutants {

    private PayerMutants() {}

    static List<Mutant> all() {
        return List.of(
                unchanged("an operator's refund is not sent after a repayment that the order did not show", ONE_CLAIM)
                        .andCommand(
                                "staff refund in the console",
                                (local, shared) -> OrderRole.refundInConsole(local, false, RefundReactions::request)),
                unchanged("a proposal is void once money has gone back", ONE_CLAIM)
                        .andCommand(
                                "a proposed refund is approved",
                                (local, shared) -> OrderRole.approve(local, (proposed, now) -> false)),
                review(
                        "a card refund is withheld once the charge is disputed",
                        REFUNDED_AND_DISPUTED,
                        CardMutations::nothing),
                review(
                        "the refund of a canceled order has the amount that is still kept",
                        CANCELED_AND_CAPTURED,
                        CardMutations::nothing),
                requested(
                        "the refund of a second item leaves the debt for the first",
                        SECOND_ITEM,
                        (request, payment) -> {
                            var replaces = new HashMap<>(payment.debts().owed());
                            replaces.replaceAll((refundNo, owed) -> Math.min(owed, request.getAmount()));
                            request.setReplaces(replaces);
                        }),
                requested(
                        "an unstated refund after a failure may be its retry",
                        SECOND_ITEM,
                        (request, payment) -> request.setReplaces(Map.of())),
                requested("a debt that was made good is remembered", SHOP_AND_CONSOLE, (request, payment) -> {
                    if (payment.debts().owed().isEmpty()) {
                        request.setReplaces(Map.of());
                    }
                }),
                requested(
                        "a shop's new return may repeat a failed refund of staff",
                        GUIDE_AND_CONSOLE,
                        (request, payment) -> request.setByOperator(null)),
                dropping("a failed refund gets a work order", ONE_CLAIM, AccountWorkOrder.class::isInstance),
                dropping(
                        "the work order about a debt closes with the debt",
                        REFUNDED_AND_DISPUTED,
                        any -> any instanceof AccountWorkOrder item && !item.isOpen()),
                dropping(
                        "money in suspense follows a chargeback",
                        UNREFUNDABLE,
                        any -> any instanceof AccountWorkOrder item && !item.isOpen()
                                || any instanceof Transfer transfer && transfer.kind() == Transfer.Kind.RETURN),
                dropping(
                        "a canceled order learns that its payer was charged",
                        CANCELED_AND_CAPTURED,
                        PaymentBalanceChanged.class::isInstance),
                worker("an inquiry precedes the decision to pay elsewhere", UNREFUNDABLE, new CardWorker() {
                    @Override
                    boolean inquiresBefore(String action, AccountWorkOrder.Kind kind) {
                        return false;
                    }
                }),
                decidedOn(
                        "a suspended capture is paid out only while the merchant keeps all of it",
                        BLOCKED_AND_RETURNED,
                        payment -> payment.withCard(withoutDisputes(payment.requireCard()))),
                decidedOn(
                        "a canceled order's money returns to the merchant only after the payer has it",
                        UNREFUNDABLE,
                        payment -> payment.withRefunds(List.of(
                                new PaymentRefund(
                                        "~re",
                                        SampleData.PRICE,
                                        List.of(),
                                        false,
                                        PaymentRefund.Status.COMPLETED,
                                        0,
                                        null,
                                        null),
                                payment.refunds().getLast()))),
                snapshot(
                        "a lost refund is adopted under its own number",
                        REFUND_LOST,
                        (shown, payment, accounts) -> REAL.snapshot(
                                refunds(
                                        shown,
                                        r -> SampleData.LOST_REFUND.equals(r.refundNo())
                                                ? new Snapshot.Refund(
                                                        r.id(),
                                                        null,
                                                        r.amount(),
                                                        r.status(),
                                                        null,
                                                        null,
                                                        null,
                                                        null,
                                                        null)
                                                : r),
                                payment,
                                accounts)),
                number(
                        "a page waits until the search for lost pages has ended",
                        known -> known == null ? LostNumber.FREE : known),
                number(
                        "a page waits until the lost one is closed",
                        known -> known == LostNumber.UNDECIDED ? LostNumber.FREE : known),
                number(
                        "a number whose lost payment has money gets no page",
                        known -> known == LostNumber.PAID ? LostNumber.FREE : known),
                unchanged("a lost page that is open is closed", PAGE_LOST)
                        .andCommand(LostPage.CLOSES, (local, shared) -> null));
    }

    private static Mutant unchanged(String safeguard, PaymentWorld world) {
        return Mutant.with(safeguard, world, UnaryOperator.identity());
    }

    /** Account-service reads each refund request with this change. */
    private static Mutant requested(
            String safeguard, PaymentWorld world, BiConsumer<RefundRequested.Builder, Payment> misread) {
        return Mutant.without(safeguard, world, AccountRole.NAME, (event, local, shared, real) -> {
            if (!(event instanceof RefundRequested request)) {
                return null;
            }
            RefundRequested.Builder copy = RefundRequested.newBuilder(request);
            misread.accept(copy, ((AccountRole.Money) local).payment());
            return real.react(copy.build(), local, shared);
        });
    }

    private static Mutant number(String safeguard, Function<@Nullable LostNumber, @Nullable LostNumber> misread) {
        return worker(safeguard, PAGE_LOST, new CardWorker() {
            @Override
            LostNumber number(@Nullable LostPage lost) {
                return super.number(lost == null ? null : new LostPage(lost.books(), misread.apply(lost.known())));
            }
        });
    }

    /** An operator's decision is checked against this payment instead of the real one. */
    private static Mutant decidedOn(String safeguard, PaymentWorld world, UnaryOperator<Payment> misread) {
        return worker(safeguard, world, new CardWorker() {
            @Override
            Decision resolve(
                    ResolveWorkOrder command, AccountWorkOrder workOrder, Payment payment, PaymentAccounts accounts) {
                boolean aboutSuspense = workOrder.suspended() > 0;
                return super.resolve(command, workOrder, aboutSuspense ? misread.apply(payment) : payment, accounts);
            }
        });
    }

    private static Card withoutDisputes(Card c) {
        return new Card(
                c.providerAccountId(),
                c.description(),
                c.returnUrl(),
                c.timeoutSeconds(),
                c.options(),
                c.page(),
                c.facts(),
                c.captured(),
                c.snapshot(),
                c.refundNos(),
                List.of(),
                c.review(),
                c.mismatches(),
                c.processingSince(),
                c.promises(),
                c.published(),
                c.debt(),
                c.purposes(),
                c.calls());
    }
}
