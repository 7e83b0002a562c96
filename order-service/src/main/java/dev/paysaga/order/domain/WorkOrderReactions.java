package dev.paysaga.order.domain;

import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.ArrayList;
import java.util.List;
import org.apache.avro.specific.SpecificRecord;

/**
 * The decisions about commands of operators.
 *
 * <pre>
 * action        order does not progress     event still parked     event skipped
 * RESEND        requests sent again         impossible             impossible
 * WRITE_OFF     resolved                    impossible             resolved
 * any other     impossible                  impossible             impossible
 * </pre>
 */
public final class WorkOrderReactions {

    private static final String RESEND = "RESEND";
    private static final String WRITE_OFF = "WRITE_OFF";

    private WorkOrderReactions() {}

    /**
     * Resolves the work order of an event that was parked and skipped.
     *
     * @throws ImpossibleTransition if the event is still parked, or for another action: events are redriven over HTTP
     */
    public static List<SpecificRecord> resolve(ResolveWorkOrder command, OpenWorkOrder workOrder) {
        requireSameSubject(command, workOrder);
        if (workOrder.eventWaits()) {
            throw impossible(command, "a parked event that still waits: redrive or skip it first");
        }
        if (!command.getAction().equals(WRITE_OFF)) {
            throw impossible(command, "an event that was skipped: it takes " + WRITE_OFF);
        }
        return List.of(resolved(command, command.getMerchantId()));
    }

    /**
     * Resolves the work order of an order that does not progress.
     *
     * @throws ImpossibleTransition if orders do not have this action: only account-service moves money
     */
    public static Decision resolve(ResolveWorkOrder command, OpenWorkOrder workOrder, Order now) {
        requireSameSubject(command, workOrder);
        if (!(WorkOrderKind.of(workOrder.kind()) instanceof WorkOrderKind kind && kind.takes(command.getAction()))) {
            throw impossible(command, "work order " + workOrder.kind() + " of order " + now.orderId());
        }
        Decision decision = switch (command.getAction()) {
            case RESEND -> Reactions.resend(now);
            case WRITE_OFF -> Decision.withoutEvents(now);
            default -> throw impossible(command, now.status() + " (order " + now.orderId() + ")");
        };
        var events = new ArrayList<>(decision.events());
        events.add(resolved(command, now.merchantId()));
        return new Decision(decision.order(), events);
    }

    private static void requireSameSubject(ResolveWorkOrder command, OpenWorkOrder workOrder) {
        if (!command.getOrderId().equals(workOrder.aggregateId())
                || command.getRefundNo() != null
                || command.getAmount() != null
                || command.getAccount() != null) {
            throw new ImpossibleTransition(
                    "work order " + command.getWorkOrderId() + " about " + workOrder.aggregateId()
                            + ", which is about no refund and no money",
                    command);
        }
    }

    private static ImpossibleTransition impossible(ResolveWorkOrder command, String state) {
        return new ImpossibleTransition(state, command.getSchema().getName() + " " + command.getAction());
    }

    private static WorkOrderResolved resolved(ResolveWorkOrder command, String merchantId) {
        return new WorkOrderResolved(
                command.getWorkOrderId(), command.getOrderId(), merchantId, command.getAction(), command.getActor());
    }
}
