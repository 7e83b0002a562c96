package dev.paysaga.account.suspense;

import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrder.Resolution;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.wire.Operations.Subject;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.stereotype.Component;

/** Stores the work orders of this service among those of the starter. */
@Component
public final class AccountWorkOrders {

    private final WorkOrders workOrders;
    private final WorkOrderAnnouncer announcer;
    private final SuspendedLines lines;

    AccountWorkOrders(WorkOrders workOrders, WorkOrderAnnouncer announcer, SuspendedLines lines) {
        this.lines = lines;
        this.workOrders = workOrders;
        this.announcer = announcer;
    }

    /** Locks these work orders one by one: operators cause few of them. */
    public Map<UUID, AccountWorkOrder> lock(Stream<UUID> ids) {
        var locked = new HashMap<UUID, AccountWorkOrder>();
        ids.distinct()
                .sorted()
                .forEach(id -> workOrders
                        .lock(id)
                        .flatMap(AccountWorkOrders::read)
                        .ifPresent(workOrder -> locked.put(id, workOrder)));
        return locked;
    }

    /** Opens or resolves work orders. Of one that is open already, the detail is replaced. */
    public void save(Collection<AccountWorkOrder> changed) {
        var subjects = new HashMap<UUID, Subject>();
        changed.stream()
                .filter(workOrder -> workOrder.subject() != null)
                .forEach(workOrder -> subjects.put(workOrder.id(), workOrder.subject()));
        workOrders.describe(subjects);
        // One batch can open a work order and replace it, so resolved ones are inserted too.
        List<WorkOrder> open = changed.stream().map(AccountWorkOrders::write).toList();
        List<WorkOrder> opened = workOrders.openAll(open);
        changed.stream()
                .filter(workOrder -> workOrder.isOpen() && !opened.contains(write(workOrder)))
                .forEach(workOrder -> workOrders.amend(workOrder.id(), workOrder.detail()));
        for (AccountWorkOrder workOrder : changed) {
            AccountWorkOrder.Resolution decided = workOrder.resolution();
            if (decided != null) {
                if (workOrder.kind().choosesRefund() && workOrder.refundNo() instanceof String chosen) {
                    workOrders.narrow(workOrder.id(), chosen);
                }
                workOrders.resolve(workOrder.id(), new Resolution(decided.action(), decided.actor(), decided.note()));
                if (workOrder.kind() == Kind.LINE_SUSPENDED) {
                    lines.resolve(workOrder.orderId());
                }
            }
        }
    }

    /** Opens work orders and publishes them. */
    public void open(List<AccountWorkOrder> opened) {
        if (!opened.isEmpty()) {
            announcer.openAll(opened.stream().map(AccountWorkOrders::write).toList());
        }
    }

    /**
     * Closes the work orders of suspended lines that were matched or reversed.
     *
     * @throws OptimisticLockingFailureException if an operator has resolved one meanwhile
     */
    public void settleLines(Collection<UUID> ids, String why) {
        for (UUID id : ids.stream().sorted().toList()) {
            if (workOrders.lock(id).filter(WorkOrder::isOpen).isEmpty()) {
                throw new OptimisticLockingFailureException("work order " + id + " was resolved meanwhile");
            }
            announcer.settle(id, why);
        }
    }

    /** Resolves the work order about an overdue hold that was captured or voided. */
    public void resolveSettledHold(UUID orderId) {
        announcer.settle(AccountWorkOrder.idOf(Kind.HOLD_UNDECIDED, orderId), "the hold was captured or voided");
    }

    /** Empty for a work order of the starter, such as one about a parked event: resolving it posts nothing. */
    private static Optional<AccountWorkOrder> read(WorkOrder stored) {
        return Stream.of(Kind.values())
                .filter(kind -> kind.name().equals(stored.kind()))
                .findFirst()
                .map(kind -> read(kind, stored));
    }

    private static AccountWorkOrder read(Kind kind, WorkOrder stored) {
        Resolution decided = stored.resolution();
        return new AccountWorkOrder(
                stored.id(),
                kind,
                stored.aggregateId(),
                Objects.requireNonNullElse(stored.merchantId(), ""),
                stored.refundNo(),
                stored.currency(),
                Objects.requireNonNullElse(stored.amount(), 0L),
                stored.detail(),
                decided == null
                        ? null
                        : new AccountWorkOrder.Resolution(decided.action(), decided.actor(), decided.note()));
    }

    private static WorkOrder write(AccountWorkOrder workOrder) {
        String kind = workOrder.kind().name();
        String currency = workOrder.currency();
        return currency == null
                ? WorkOrder.about(workOrder.id(), kind, workOrder.orderId(), workOrder.merchantId(), workOrder.detail())
                : WorkOrder.aboutMoney(
                        workOrder.id(),
                        kind,
                        workOrder.orderId(),
                        workOrder.merchantId(),
                        workOrder.refundNo(),
                        currency,
                        workOrder.suspended(),
                        workOrder.detail());
    }
}
