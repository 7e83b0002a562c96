package dev.paysaga.account;

import static dev.paysaga.events.Topics.INVENTORY_EVENTS;
import static dev.paysaga.events.Topics.OPS_COMMANDS;
import static dev.paysaga.events.Topics.ORDER_COMPENSATIONS;
import static dev.paysaga.events.Topics.ORDER_EVENTS;

import dev.paysaga.account.domain.AccountWorkOrder;
import dev.paysaga.account.domain.AdjustmentDecision;
import dev.paysaga.account.domain.Adjustments;
import dev.paysaga.account.domain.Decision;
import dev.paysaga.account.domain.Payment;
import dev.paysaga.account.domain.PaymentAccounts;
import dev.paysaga.account.domain.Reactions;
import dev.paysaga.account.domain.RefundReactions;
import dev.paysaga.account.domain.WorkOrderReactions;
import dev.paysaga.account.store.LockRequest;
import dev.paysaga.account.store.LockedPayments;
import dev.paysaga.account.store.PaymentBatches;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.events.PostToSuspense;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.StockReserved;
import dev.paysaga.saga.inbox.Lane;
import dev.paysaga.saga.inbox.Participant;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.state.Actor;
import dev.paysaga.saga.state.Cause;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Connects account-service to its events: loads and locks payments, has {@link Reactions} decide, saves the result. */
@Component
final class AccountParticipant implements Participant<LockedPayments> {

    /** The same topics carry events that do not concern account-service, such as OrderPlaced and StockCommitted. */
    private static final Set<Class<? extends SpecificRecord>> HANDLED_EVENTS = Set.of(
            StockReserved.class,
            OrderConfirmed.class,
            OrderCanceled.class,
            RefundRequested.class,
            ResolveWorkOrder.class,
            PostToSuspense.class);

    private final PaymentBatches payments;
    private final AccountMetrics metrics;
    private final AccountProperties properties;

    AccountParticipant(PaymentBatches payments, AccountMetrics metrics, AccountProperties properties) {
        this.payments = payments;
        this.metrics = metrics;
        this.properties = properties;
    }

    @Override
    public Map<Lane, Set<String>> topics() {
        return Map.of(
                Lane.FORWARD, Set.of(INVENTORY_EVENTS, ORDER_EVENTS),
                Lane.COMPENSATION, Set.of(ORDER_COMPENSATIONS, OPS_COMMANDS));
    }

    @Override
    public boolean concerns(SpecificRecord event) {
        return HANDLED_EVENTS.contains(event.getClass());
    }

    @Override
    public Set<String> workOrderKinds() {
        return Stream.of(AccountWorkOrder.Kind.values()).map(Enum::name).collect(Collectors.toSet());
    }

    @Override
    public LockedPayments load(Collection<ReceivedEvent> events) {
        return payments.lock(lockRequests(events));
    }

    @Override
    public Supplier<LockedPayments> load(Collection<ReceivedEvent> events, RoundTrip trip) {
        return payments.lock(lockRequests(events), trip);
    }

    @Override
    public List<SpecificRecord> react(ReceivedEvent event, LockedPayments locked) {
        Payment payment = locked.payment(lockRequest(event.body()).orderId());
        AdjustmentDecision adjustment = decideAboutDifference(event.body(), payment, locked);
        if (adjustment != null) {
            locked.record(cause(event), adjustment);
            return adjustment.events();
        }
        Decision decision = decide(event.body(), payment, locked);
        locked.record(event.id(), cause(event), payment, decision);
        return decision.events();
    }

    @Override
    public void save(LockedPayments locked) {
        payments.save(locked);
        metrics.countAfterCommit(locked);
    }

    @Override
    public void save(LockedPayments locked, RoundTrip trip) {
        payments.save(locked, trip);
        metrics.countAfterCommit(locked);
    }

    /** The actor of a command is its operator, not the service that published it. */
    private static Cause cause(ReceivedEvent event) {
        return switch (event.body()) {
            case ResolveWorkOrder command -> event.cause().by(Actor.operator(command.getActor()));
            case PostToSuspense command -> event.cause().by(Actor.operator(command.getActor()));
            default -> event.cause();
        };
    }

    /** @return null if the event is not about a difference */
    private static @Nullable AdjustmentDecision decideAboutDifference(
            SpecificRecord event, Payment payment, LockedPayments locked) {
        if (event instanceof PostToSuspense command) {
            return Adjustments.on(
                    command, locked.related(command), locked.adjustable(Adjustments.accountKey(command, payment)));
        }
        if (event instanceof ResolveWorkOrder command) {
            AccountWorkOrder workOrder = locked.workOrder(command.getWorkOrderId());
            if (workOrder != null && workOrder.kind().isDifference()) {
                return Adjustments.resolve(
                        command, workOrder, locked.adjustedBy(workOrder.id()), locked.adjustable(command.getAccount()));
            }
        }
        return null;
    }

    private Decision decide(SpecificRecord event, Payment payment, LockedPayments locked) {
        PaymentAccounts accounts = event instanceof StockReserved reserved && payment.status() == Payment.Status.UNSEEN
                ? locked.accounts(reserved)
                : locked.accounts(payment);
        return switch (event) {
            case StockReserved reserved -> Reactions.on(reserved, payment, accounts);
            case OrderConfirmed confirmed -> Reactions.on(confirmed, payment, accounts);
            case OrderCanceled canceled -> Reactions.on(canceled, payment, accounts);
            case RefundRequested requested ->
                RefundReactions.on(requested, payment, accounts, properties.attempts(locked.now()));
            case ResolveWorkOrder command ->
                WorkOrderReactions.resolve(command, locked.workOrder(command.getWorkOrderId()), payment, accounts);
            default -> throw unhandled(event);
        };
    }

    private static List<LockRequest> lockRequests(Collection<ReceivedEvent> events) {
        return events.stream().map(event -> lockRequest(event.body())).toList();
    }

    private static LockRequest lockRequest(SpecificRecord event) {
        return switch (event) {
            case StockReserved e -> LockRequest.of(e);
            case OrderConfirmed e -> LockRequest.of(e.getOrderId());
            case OrderCanceled e -> LockRequest.of(e.getOrderId());
            case RefundRequested e -> LockRequest.of(e.getOrderId());
            case ResolveWorkOrder e -> LockRequest.of(e);
            case PostToSuspense e -> LockRequest.of(e);
            default -> throw unhandled(event);
        };
    }

    private static IllegalArgumentException unhandled(SpecificRecord event) {
        return new IllegalArgumentException(
                "account-service does not handle " + event.getSchema().getName());
    }
}
