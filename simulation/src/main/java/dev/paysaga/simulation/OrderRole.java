package dev.paysaga.simulation;

import dev.paysaga.events.OrderRequested;
import dev.paysaga.events.RefundCompleted;
import dev.paysaga.events.RefundFailed;
import dev.paysaga.events.RefundSuspended;
import dev.paysaga.explorer.Step;
import dev.paysaga.order.domain.CaptureTerms;
import dev.paysaga.order.domain.CardReactions;
import dev.paysaga.order.domain.Decision;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.Reactions;
import dev.paysaga.order.domain.Refund;
import dev.paysaga.order.domain.RefundReactions;
import dev.paysaga.order.domain.RefundTerms;
import dev.paysaga.order.domain.Terms;
import dev.paysaga.order.domain.request.ChangeRequest;
import dev.paysaga.order.domain.request.OrderChange;
import dev.paysaga.order.domain.request.OrderRequest;
import dev.paysaga.order.domain.request.ProposedChange;
import dev.paysaga.order.domain.request.RefundRequest;
import dev.paysaga.order.domain.request.Validation.Invalid;
import dev.paysaga.order.domain.request.Validation.Valid;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/** Order-service in the simulation. Its local state is the order, once it is placed. */
final class OrderRole extends ServiceRole {

    static final String NAME = "order";

    private static final Object NOTHING_SHARED = "";

    OrderRole() {
        super(NAME, Reactions.HANDLERS);
    }

    @Override
    public Object start(int saga) {
        return Optional.empty();
    }

    @Override
    public Step react(Object event, Object local, Object shared) {
        if (event instanceof OrderRequested requested) {
            return requested(requested, local);
        }
        if (event instanceof SpecificRecord request && ChangeRequest.isOne(request)) {
            return change(request, local);
        }
        Order now = order(local).orElseThrow(() -> Reactions.withoutOrder(SampleData.ORDER, (SpecificRecord) event));
        return step(Reactions.on((SpecificRecord) event, now));
    }

    @Override
    public String label(Object local) {
        return order(local).map(order -> order.status().name()).orElse("UNSEEN");
    }

    @Override
    public String label(Object local, Object event) {
        return switch (event) {
            case RefundCompleted e -> label(local, e.getRefundNo());
            case RefundSuspended e -> label(local, e.getRefundNo());
            case RefundFailed e -> label(local, e.getRefundNo());
            default -> label(local);
        };
    }

    private static String label(Object local, String refundNo) {
        return order(local)
                .flatMap(order -> order.refund(refundNo))
                .map(refund -> "refund " + refund.status())
                .orElse("no such refund");
    }

    /** An OrderRequested, handled as the service does: validated, then found by its number or placed. */
    private static Step requested(OrderRequested requested, Object local) {
        return switch (OrderRequest.of(requested).validate(requested.getMerchantId())) {
            case Invalid<Terms> invalid ->
                Step.of(local, NOTHING_SHARED, OrderRequest.reject(requested, invalid.violations()));
            case Valid<Terms>(Terms terms) ->
                order(local)
                        .map(order -> Reactions.placeAgain(terms, order) instanceof Outcome.Refused refused
                                ? Step.of(local, NOTHING_SHARED, Reactions.reject(requested, refused))
                                : Step.of(local, NOTHING_SHARED))
                        .orElseGet(() -> step(Reactions.place(SampleData.ORDER, terms)));
        };
    }

    /** A cancellation, capture or refund from Kafka. */
    private static Step change(SpecificRecord event, Object local) {
        if (!(ChangeRequest.validate(event) instanceof Valid<ChangeRequest>(ChangeRequest request))) {
            throw new IllegalArgumentException("Clients publish only valid changes: " + event);
        }
        Outcome outcome =
                order(local).filter(request::names).map(request.decision()).orElse(null);
        if (outcome instanceof Outcome.Accepted accepted) {
            return step(accepted.decision());
        }
        if (outcome instanceof Outcome.Repeated) {
            return Step.of(local, NOTHING_SHARED);
        }
        String reason =
                outcome instanceof Outcome.Refused refused ? refused.refusal().name() : "NOT_FOUND";
        return Step.of(
                local,
                NOTHING_SHARED,
                ChangeRequest.refuse(request.merchantId(), ChangeRequest.describe(event), reason, ""));
    }

    /** A request over HTTP. Places nothing if the number is taken. */
    static @Nullable Step place(Object local, Terms terms) {
        return order(local).isEmpty() ? step(Reactions.place(SampleData.ORDER, terms)) : placeAgain(local, terms);
    }

    /** Repeated or refused: publishes no event in both cases. */
    static @Nullable Step placeAgain(Object local, Terms terms) {
        return order(local)
                .map(order -> Reactions.placeAgain(terms, order))
                .map(outcome -> Step.of(local, NOTHING_SHARED))
                .orElse(null);
    }

    static @Nullable Step cancel(Object local) {
        return order(local).map(Reactions::cancel).map(OrderRole::accepted).orElse(null);
    }

    /** A second capture follows if the first is refused. */
    static @Nullable Step capture(Object local, List<CaptureTerms.Part> parts) {
        return order(local)
                .filter(order -> order.card().captures().size() < 2)
                .map(order -> CardReactions.capture(
                        new CaptureTerms("capture-" + (order.card().captures().size() + 1), parts), order))
                .map(OrderRole::accepted)
                .orElse(null);
    }

    static @Nullable Step timeOut(Object local) {
        return order(local)
                .map(Reactions::timeOut)
                .filter(decision -> !decision.events().isEmpty())
                .map(OrderRole::step)
                .orElse(null);
    }

    /** The first deadline of an order with a payment page. */
    static @Nullable Step expire(Object local) {
        return order(local)
                .filter(order ->
                        order.card().actionUrl() != null && !order.attempt().expired())
                .map(Reactions::overdue)
                .map(OrderRole::step)
                .orElse(null);
    }

    static @Nullable Step resend(Object local) {
        return order(local)
                .map(Reactions::resend)
                .filter(decision -> !decision.events().isEmpty())
                .map(OrderRole::step)
                .orElse(null);
    }

    static @Nullable Step refund(Object local, int most, long amount, boolean restock) {
        return order(local)
                .filter(order -> order.refunds().size() < most)
                .map(order -> RefundReactions.request(
                        new RefundTerms(
                                "refund-" + (order.refunds().size() + 1),
                                amount,
                                null,
                                restock ? SampleData.TEA_BACK : List.of()),
                        order))
                .map(OrderRole::accepted)
                .orElse(null);
    }

    /**
     * Staff refund the claim, as long as the order shows no money going back.
     */
    static @Nullable Step refundInConsole(
            Object local, boolean stating, BiFunction<RefundTerms, Order, Outcome> request) {
        return order(local)
                .filter(order ->
                        order.balance().returning() == 0 && order.refunds().size() < 2)
                .map(order -> request.apply(
                        new RefundTerms(
                                Meant.number(
                                        (stating ? "stating-" : "console-")
                                                + (order.refunds().size() + 1),
                                        SampleData.FOR_CLAIM),
                                SampleData.CLAIM,
                                null,
                                List.of(),
                                stating ? Returns.replaces(SampleData.FOR_CLAIM, order) : null),
                        order))
                .map(OrderRole::accepted)
                .orElse(null);
    }

    /** A second person approves a refund of the claim that was proposed when the order had just been paid. */
    static @Nullable Step approve(Object local, BiPredicate<ProposedChange, Order> isOutdated) {
        var change = new OrderChange(
                SampleData.ORDER,
                SampleData.MERCHANT,
                null,
                new RefundRequest(Meant.number("proposed", SampleData.FOR_CLAIM), SampleData.CLAIM, null, null));
        var proposed = new ProposedChange(change, 0, 0L);
        return order(local)
                .filter(order -> !isOutdated.test(proposed, order))
                .map(change::decide)
                .map(OrderRole::accepted)
                .orElse(null);
    }

    /** The shop's program repeats the refund that a restore has lost. */
    static @Nullable Step repeatLostRefund(Object local) {
        return order(local)
                .map(order -> RefundReactions.request(
                        new RefundTerms(SampleData.LOST_REFUND, SampleData.CLAIM, null, List.of()), order))
                .map(OrderRole::accepted)
                .orElse(null);
    }

    static @Nullable Step accepted(Outcome outcome) {
        return outcome instanceof Outcome.Accepted accepted ? step(accepted.decision()) : null;
    }

    static Step step(Decision decision) {
        return new Step(Optional.of(unversioned(decision.order())), NOTHING_SHARED, decision.events());
    }

    /** Versions only count transitions; worlds that differ in them alone are the same. */
    static Order unversioned(Order order) {
        List<Refund> refunds = order.refunds().stream()
                .map(refund -> new Refund(
                        refund.terms(),
                        refund.status(),
                        refund.failure(),
                        1,
                        refund.reversed(),
                        refund.providerReason(),
                        refund.reported(),
                        refund.mostReturned(),
                        refund.byOperator(),
                        refund.decidedUnits()))
                .toList();
        return new Order(
                order.orderId(),
                order.terms(),
                order.status(),
                order.reason(),
                order.acks(),
                refunds,
                1,
                null,
                order.card(),
                order.risk(),
                order.facts(),
                order.attempt());
    }

    @SuppressWarnings("unchecked")
    static Optional<Order> order(Object local) {
        return (Optional<Order>) local;
    }
}
