package dev.paysaga.account.payment.domain;

import static dev.paysaga.account.payment.domain.PaymentRefund.Status.COMPLETED;
import static dev.paysaga.account.payment.domain.PaymentRefund.Status.FAILED;
import static dev.paysaga.account.payment.domain.PaymentRefund.Status.PENDING;

import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.payment.domain.debts.RefundDebts;
import dev.paysaga.account.payment.domain.debts.RefundState;
import dev.paysaga.account.payment.domain.debts.RefundState.Money;
import dev.paysaga.account.payment.domain.debts.RefundState.Request;
import dev.paysaga.account.payment.domain.policy.CardContext;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.events.RefundKind;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides about the refunds of a card payment: PENDING until a snapshot shows the result. COMPLETED can still become FAILED, which is
 * final. A refund at the provider that its order has not requested is reported to the order. It was made in the dashboard, or a restore
 * has lost its request.
 */
final class CardRefunds {

    private CardRefunds() {}

    /** Plans the refund, once per refundNo. */
    public static Decision on(RefundRequested event, Payment payment, PaymentAccounts accounts, CardContext context) {
        var change = new CardChange(payment, accounts);
        String refundNo = event.getRefundNo();
        PaymentRefund known = change.refund(refundNo);
        boolean adopted =
                known != null && !isRequested(known, change) && (known.isClaimed() || change.isShown(refundNo));
        boolean differs = known != null && known.amount() != event.getAmount();
        if (!payment.status().isCaptured()
                || change.isUnwanted()
                || event.getAmount() <= 0
                || RefundKind.of(refundNo) != RefundKind.REQUESTED
                || !event.getCurrency().equals(change.terms().currency())
                || differs && !adopted) {
            throw new ImpossibleTransition(payment, event);
        }
        if (differs) {
            return change.decision(); // the provider's refund stands under this number, and is reported to the order
        }
        if (known == null) {
            plan(event, change, context);
        } else if (adopted) {
            change.put(change.plan(CardCall.Kind.REFUND, refundNo, known.amount(), context.at())
                    .closed(true));
            change.put(PaymentRefund.pending(event).decided(known.status(), known.reason()));
        }
        PaymentRefund refund = Objects.requireNonNull(change.refund(refundNo));
        if (refund.status() != PENDING) {
            change.publish(PaymentEvents.answer(refund, payment));
        }
        return change.decision();
    }

    private static void plan(RefundRequested event, CardChange change, CardContext context) {
        var refund = PaymentRefund.pending(event);
        UUID callId = callId(change.before(), refund.refundNo());
        Snapshot.Refund sentBefore = shown(change)
                .filter(shown -> callId.equals(shown.callId()))
                .findFirst()
                .orElse(null);
        if (sentBefore != null && sentBefore.status() != Snapshot.RefundStatus.FAILED) {
            // Sending it would pay it twice, and failing it would make the merchant repeat it.
            throw new ImpossibleTransition("its posting as an outside refund", "refund " + refund.refundNo());
        }
        // The provider's failed refund is this one, if a restore has lost the request. It must not be owed twice.
        change.put(
                sentBefore != null
                                && change.refundOf(sentBefore) instanceof PaymentRefund same
                                && same.amount() == refund.amount()
                        ? change.debts().found(refund.refundNo(), refund.amount(), same.refundNo())
                        : change.debts().requested(event));
        if (sentBefore != null) {
            change.put(refund.decided(FAILED, Reasons.PROVIDER_REFUSED));
        } else if (refund.amount() > change.captured()) {
            change.put(refund.exceedsCaptured());
        } else {
            // RefundLimits checks the sum after an inquiry. Here, the refunds may be stale after a restore.
            change.put(refund);
            change.put(change.card().promises().withLimit(refund.refundNo(), event.getMostReturned()));
            change.plan(CardCall.Kind.REFUND, refund.refundNo(), refund.amount(), context.at());
        }
    }

    /** Fails the refunds that were refused or given up, unless the provider shows them. */
    static void failRefused(Snapshot snapshot, CardChange change) {
        for (CardCall call : change.openCalls()) {
            if (call.kind() == CardCall.Kind.REFUND
                    && call.state() == CardCall.State.REFUSED
                    && snapshot.refunds().stream().noneMatch(shown -> call.id().equals(shown.callId()))) {
                boolean abandonedExcess =
                        Reasons.RETURNED_TO_MERCHANT.equals(call.refusal()) && RefundLimits.isExcessive(call, change);
                fail(call.number(), Objects.requireNonNull(call.refusal()), change);
                RefundDebts debts = change.debts().afterRefusal(call.number());
                change.put(abandonedExcess ? debts.afterAbandonedExcess(call.number()) : debts);
            }
        }
    }

    /** Failures come first. The completed refunds then never exceed the capture, and a new refund may be their retry. */
    static void apply(Snapshot snapshot, CardChange change) {
        for (Snapshot.Refund shown : snapshot.refunds()) {
            if (shown.status() == Snapshot.RefundStatus.FAILED) {
                record(shown, change);
                PaymentRefund refund = Objects.requireNonNull(change.refundOf(shown));
                if (refund.status() != FAILED) {
                    fail(refund.refundNo(), Reasons.PROVIDER_REFUSED, change);
                    change.put(change.debts().afterFailureAtProvider(refund.refundNo()));
                }
            }
        }
        snapshot.refunds().forEach(shown -> record(shown, change));
        for (PaymentRefund refund : succeeded(change)) {
            PaymentRefund completed = refund.decided(COMPLETED, null);
            change.put(completed);
            change.publishIfWanted(
                    isRequested(refund, change)
                            ? PaymentEvents.answer(completed, change.before())
                            : PaymentEvents.reported(refund, change.before()));
        }
    }

    /** The pending refunds that the order waits for, because it has caused them. */
    static Stream<PaymentRefund> pendingOwn(CardChange change) {
        return pending(change)
                .filter(refund -> isRequested(refund, change) || refund.kind() == RefundKind.CANCELLATION);
    }

    /** The pending refunds that a paid order knows only from PaymentBalanceChanged. */
    static List<PaymentRefund> pendingUnrequested(CardChange change) {
        return change.has(Card.Fact.CONFIRMED)
                ? pending(change).filter(refund -> !isRequested(refund, change)).toList()
                : List.of();
    }

    static boolean hasUnreported(CardChange change) {
        Set<String> published = change.card().published().pending();
        return !succeeded(change).isEmpty()
                || pendingUnrequested(change).stream().anyMatch(refund -> !published.contains(refund.refundNo()));
    }

    static List<RefundState> states(Payment payment) {
        if (payment.refunds().isEmpty()) {
            return List.of();
        }
        Card card = payment.requireCard();
        var requests = new HashMap<String, Request>();
        card.calls().stream()
                .filter(call -> call.kind() == CardCall.Kind.REFUND)
                .forEach(call -> requests.put(call.number(), request(call)));
        Set<String> shown = Set.copyOf(card.refundNos().values());
        return payment.refunds().stream()
                .map(refund -> new RefundState(
                        refund.refundNo(),
                        refund.amount(),
                        money(refund, shown.contains(refund.refundNo())),
                        requests.getOrDefault(refund.refundNo(), Request.NONE),
                        refund.status().name(),
                        refund.reason(),
                        refund.isPaid() ? null : payment.providerReason(refund)))
                .toList();
    }

    private static Money money(PaymentRefund refund, boolean shown) {
        if (!refund.isClaimed()) {
            return Money.FAILED;
        }
        return refund.isPaid() || shown ? Money.LEAVING : Money.UNCONFIRMED;
    }

    private static Request request(CardCall call) {
        if (!call.open()) {
            return Request.ENDED;
        }
        return call.sends() == 0 ? Request.UNSENT : Request.SENT;
    }

    private static Stream<PaymentRefund> pending(CardChange change) {
        return change.refunds().stream().filter(refund -> refund.status() == PENDING);
    }

    /** Those still to be completed. An unrequested one waits for OrderConfirmed: on its other topic it could overtake PaymentCaptured. */
    private static List<PaymentRefund> succeeded(CardChange change) {
        boolean decided = change.has(Card.Fact.CONFIRMED) || change.isUnwanted();
        return shown(change)
                .filter(shown -> shown.status() == Snapshot.RefundStatus.SUCCEEDED)
                .map(shown -> Objects.requireNonNull(change.refundOf(shown)))
                .filter(refund -> refund.status() == PENDING && (decided || isRequested(refund, change)))
                .toList();
    }

    private static Stream<Snapshot.Refund> shown(CardChange change) {
        return change.card().snapshot() instanceof Snapshot last ? last.refunds().stream() : Stream.empty();
    }

    /**
     * How a refund that the provider shows relates to those of the payment.
     *
     * @param number its number from now on
     * @param sentAs the number whose call made it; null if it was made in the dashboard
     * @param request the payment's refund with that number; null if there is none, or a restore has lost it
     */
    private record Match(
            String number,
            @Nullable String sentAs,
            @Nullable PaymentRefund request) {

        /** The number of its request, if Paysaga has failed that and it executes nevertheless. */
        @Nullable
        String givenUp(Snapshot.Refund shown) {
            return request != null && request.status() == FAILED && request.amount() == shown.amount() ? sentAs : null;
        }
    }

    /** @return null if it has a number already. One that goes on after an operator has failed it needs a new one */
    private static @Nullable Match match(Snapshot.Refund shown, CardChange change) {
        if (change.refundOf(shown) instanceof PaymentRefund known
                && (known.status() != FAILED || shown.status() == Snapshot.RefundStatus.FAILED)) {
            return null;
        }
        String outside = RefundKind.OUTSIDE.number(shown.id());
        String sentAs = requestedAs(shown, change.before()).orElse(null);
        if (sentAs == null) {
            return new Match(outside, null, null);
        }
        PaymentRefund request = change.refund(sentAs);
        boolean takesNumber = change.refund(outside) == null && !change.isShown(sentAs) && fits(shown, request);
        return new Match(takesNumber ? sentAs : outside, sentAs, request);
    }

    /** Adds a refund that the provider shows for the first time, and ends the call that made it. */
    private static void record(Snapshot.Refund shown, CardChange change) {
        Match match = match(shown, change);
        if (match == null) {
            return;
        }
        boolean failed = shown.status() == Snapshot.RefundStatus.FAILED;
        if (!(change.refund(match.number()) instanceof PaymentRefund same && same.amount() == shown.amount())) {
            change.put(change.debts().found(match.number(), shown.amount(), match.givenUp(shown)));
            change.put(PaymentRefund.pending(match.number(), shown.amount(), List.of()));
        }
        change.number(shown, match.number());
        if (match.sentAs() instanceof String sentAs) {
            boolean keyUsedUp = failed
                    && !sentAs.equals(match.number())
                    && match.request() instanceof PaymentRefund request
                    && request.status() == PENDING
                    && !change.isShown(sentAs);
            if (keyUsedUp) {
                fail(sentAs, Reasons.PROVIDER_REFUSED, change); // by a lost refund of another amount
            } else {
                closeCall(sentAs, true, change);
            }
        }
    }

    /**
     * Whether the provider's refund is the one with its number. A lost refund is adopted, even in place of a request for another amount.
     *
     * @param own null if a restore has lost it
     */
    private static boolean fits(Snapshot.Refund shown, @Nullable PaymentRefund own) {
        boolean sameAmount = own != null && own.amount() == shown.amount();
        return shown.status() == Snapshot.RefundStatus.FAILED
                ? sameAmount
                : own == null || own.status() == PENDING || sameAmount && own.isClaimed();
    }

    /** The number whose call made this refund. Dashboard users can edit the number at the provider, so the call's key must confirm it. */
    static Optional<String> requestedAs(Snapshot.Refund shown, Payment payment) {
        return Stream.concat(
                        payment.refunds().stream().map(PaymentRefund::refundNo),
                        Stream.concat(Stream.of(UnwantedCards.CANCEL), Stream.ofNullable(shown.refundNo())))
                .filter(number -> callId(payment, number).equals(shown.callId()))
                .findFirst();
    }

    private static void fail(String refundNo, String reason, CardChange change) {
        PaymentRefund refund = Objects.requireNonNull(change.refund(refundNo));
        if (refund.status() == FAILED) {
            return;
        }
        PaymentRefund failed = markFailed(refund, reason, change);
        if (isRequested(refund, change)
                || refund.status() == COMPLETED
                || change.card().published().pending().contains(refundNo)) {
            change.publishIfWanted(PaymentEvents.answer(failed, change.payment()));
        }
    }

    private static PaymentRefund markFailed(PaymentRefund refund, String reason, CardChange change) {
        PaymentRefund failed = refund.decided(FAILED, reason);
        change.put(failed);
        closeCall(refund.refundNo(), false, change);
        return failed;
    }

    private static void closeCall(String refundNo, boolean achieved, CardChange change) {
        change.put(change.card().promises().withLimit(refundNo, null));
        change.call(CardCall.Kind.REFUND, refundNo).filter(CardCall::open).ifPresent(call -> {
            change.put(call.closed(achieved));
            if (call.reported()) {
                change.put(
                        CardWorkOrders.refundUnknown(change.before(), call).settled("the refund's outcome is known"));
            }
        });
    }

    private static UUID callId(Payment payment, String refundNo) {
        return CardCall.idOf(payment.orderId(), CardCall.Kind.REFUND, refundNo, 0);
    }

    /** Whether the order has asked for this amount under this number, and so waits for the answer. */
    private static boolean isRequested(PaymentRefund refund, CardChange change) {
        return refund.kind() == RefundKind.REQUESTED
                && change.call(CardCall.Kind.REFUND, refund.refundNo())
                        .filter(call -> call.amount() == refund.amount())
                        .isPresent();
    }
}
