package dev.paysaga.order;

import dev.paysaga.events.PaymentBalance;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.order.domain.Order;
import dev.paysaga.order.domain.Outcome;
import dev.paysaga.order.domain.request.OrderChange;
import dev.paysaga.order.domain.request.ProposedChange;
import dev.paysaga.order.store.LockedOrders;
import dev.paysaga.order.store.OrderQueries;
import dev.paysaga.order.store.OrderStore;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.approval.Allowances;
import dev.paysaga.saga.approval.ApprovableRequest;
import dev.paysaga.saga.approval.Proposals;
import dev.paysaga.saga.approval.Stake;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.web.Problem;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;

/** Has a second person approve an operator's cancellations, captures and refunds above the limit. */
@Component
public final class OrderApprovals implements ApprovableRequest<ProposedChange> {

    private final OrderService service;
    private final OrderStore store;
    private final OrderQueries queries;
    private final Allowances allowances;
    private final SharedAllowances shared;
    private final Proposals proposals;

    OrderApprovals(
            OrderService service,
            OrderStore store,
            OrderQueries queries,
            Allowances allowances,
            SharedAllowances shared,
            Proposals proposals) {
        this.service = service;
        this.store = store;
        this.queries = queries;
        this.allowances = allowances;
        this.shared = shared;
        this.proposals = proposals;
    }

    /**
     * Call it in the transaction that executes the change. A request that is refused or repeated uses no allowance.
     *
     * @return the work order on which the change waits for an approval; empty if the operator may execute it
     */
    public Optional<UUID> proposeIfNeeded(OrderChange change, String actor) {
        if (!allowances.areLimited()) {
            return Optional.empty();
        }
        LockedOrders orders = lock(change);
        Order order = orders.find(change.orderId()).orElse(null);
        if (order == null || !change.changes(order, orders.withReferenceOf(order.terms()))) {
            return Optional.empty();
        }
        var stake = new Stake(order.terms().currency(), change.stake(order));
        if (shared.tryUse(EventIds.named(0, change.name(orders.withReferenceOf(order.terms()))), stake)) {
            return Optional.empty();
        }
        return Optional.of(proposals
                .open(
                        this,
                        ProposedChange.of(change, order),
                        stake,
                        change.describe(order),
                        actor,
                        change.subject(order))
                .workOrderId());
    }

    @Override
    public String workOrderKind() {
        return WorkOrderKind.ORDER_CHANGE_PROPOSED.name();
    }

    @Override
    public Class<ProposedChange> type() {
        return ProposedChange.class;
    }

    @Override
    public @Nullable String voidReason(ProposedChange proposed) {
        OrderChange change = proposed.change();
        int refunds = queries.refunds(change.orderId(), change.merchantId()).size();
        return queries.find(change.orderId(), change.merchantId())
                .map(order -> voidReason(proposed, refunds, order.balance()))
                .orElse(null);
    }

    private static @Nullable String voidReason(ProposedChange proposed, int refunds, PaymentBalance balance) {
        return proposed.isOutdated(refunds, balance)
                ? "Order " + proposed.change().orderId()
                        + " has had another refund or repayment since this proposal. Reject it, and check the order."
                : null;
    }

    @Override
    public void execute(ProposedChange proposed, String proposer) {
        OrderChange change = proposed.change();
        Order order = lock(change).find(change.orderId()).orElseThrow();
        if (voidReason(proposed, order.refunds().size(), order.balance()) instanceof String reason) {
            throw Problem.of(HttpStatus.CONFLICT, "proposal-void", reason);
        }
        if (execute(change, order, Actor.operator(proposer)).orElseThrow() instanceof Outcome.Refused refused) {
            throw Problem.of(HttpStatus.CONFLICT, "resolution-refused", refused.detail())
                    .with("refusal", refused.refusal().name());
        }
    }

    private Optional<Outcome> execute(OrderChange change, Order order, Actor actor) {
        if (change.anotherWay() != null) {
            return Optional.of(service.paidAnotherWay(order.terms(), actor));
        }
        if (change.refund() != null) {
            return service.refund(
                    change.orderId(),
                    change.merchantId(),
                    OrderChange.valid(change.refund().validate()),
                    change.refund().alreadyReturned(),
                    actor);
        }
        if (change.capture() != null) {
            return service.capture(
                    change.orderId(),
                    change.merchantId(),
                    OrderChange.valid(change.capture().validate()),
                    actor);
        }
        return service.cancel(change.orderId(), change.merchantId(), actor);
    }

    /** With its reference, whose lock must come before that of any row. Nothing if the merchant has no such order. */
    private LockedOrders lock(OrderChange change) {
        return queries.find(change.orderId(), change.merchantId())
                .map(order -> store.lockWithReference(order.terms()))
                .orElseGet(LockedOrders::none);
    }
}
