package dev.paysaga.saga.ops;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.ImpossibleTransition;
import dev.paysaga.saga.inbox.CommandExecutor;
import dev.paysaga.saga.parking.ParkedEvent;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.saga.parking.ParkingLot;
import dev.paysaga.saga.web.FieldError;
import dev.paysaga.saga.web.Problem;
import dev.paysaga.saga.workorder.WorkOrder;
import dev.paysaga.saga.workorder.WorkOrder.Resolution;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.Operations;
import dev.paysaga.wire.Operations.Answer;
import dev.paysaga.wire.Operations.Decision;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.avro.specific.SpecificRecord;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Carries out the decisions of operators about work orders. For the kinds that the service's participant names, it executes the
 * command of the service's {@link Operations}, as if that had come from Kafka. All others are handled here.
 */
final class WorkOrderService {

    private static final String RETRY = "RETRY";
    private static final String WRITE_OFF = "WRITE_OFF";

    /** The action of a work order that a redrive has closed. */
    private static final String REDRIVE = "REDRIVE";

    private final String service;
    private final WorkOrders orders;
    private final CommandExecutor commands;
    private final ParkedEvents parked;
    private final EventCatalog catalog;
    private final Operations operations;
    private final WorkOrderAnnouncer announcer;
    private final TransactionOperations transaction;

    WorkOrderService(
            String service,
            WorkOrders orders,
            CommandExecutor commands,
            ParkedEvents parked,
            EventCatalog catalog,
            WorkOrderAnnouncer announcer,
            TransactionOperations transaction) {
        this.service = service;
        this.orders = orders;
        this.commands = commands;
        this.parked = parked;
        this.catalog = catalog;
        this.operations = catalog.operations();
        this.announcer = announcer;
        this.transaction = transaction;
    }

    /**
     * Resolves a work order, once. The same decision again changes nothing.
     *
     * @param decision without errors, see {@link #check}
     * @param actor who decided
     * @return the work order after it
     * @throws Problem if there is none, if it was resolved otherwise, or if the decision cannot be carried out
     */
    WorkOrder resolve(UUID id, Decision decision, String actor) {
        return transaction.execute(status -> {
            WorkOrder order = find(id);
            requireSameSubject(order, decision);
            if (order.isOpen()) {
                carryOut(order, decision, actor);
                order = find(id);
            }
            return requireResolvedBy(order, decision);
        });
    }

    /** The errors of a decision that do not depend on its work order. */
    List<FieldError> check(Decision decision) {
        return operations.check(decision).stream()
                .map(error -> new FieldError(error.field(), error.message()))
                .toList();
    }

    private static String action(Decision decision) {
        return Objects.requireNonNull(decision.action()).name();
    }

    WorkOrder find(UUID id) {
        return orders.find(id).orElseThrow(() -> Problem.notFound("Work order " + id));
    }

    void requireSameSubject(WorkOrder order, Decision decision) {
        operations.contradiction(decision, order.question(), order.refundNo()).ifPresent(why -> {
            throw impossible(order, decision, why);
        });
    }

    private void carryOut(WorkOrder order, Decision decision, String actor) {
        if (commands.workOrderKinds().contains(order.kind())) {
            command(order, decision, actor);
        } else if (order.kind().equals(ParkingLot.WORK_ORDER_KIND)
                && action(decision).equals(RETRY)) {
            redrive(order, actor);
        } else if (action(decision).equals(WRITE_OFF)) {
            writeOff(order, decision, actor);
        } else {
            throw impossible(
                    order,
                    decision,
                    order.kind() + " takes WRITE_OFF"
                            + (order.kind().equals(ParkingLot.WORK_ORDER_KIND) ? " and RETRY" : ""));
        }
    }

    /** The participant's reactions check whether the action fits the kind of work order. */
    private void command(WorkOrder order, Decision decision, String actor) {
        SpecificRecord command = operations
                .command(new Answer(
                        order.id(),
                        order.aggregateId(),
                        order.merchantId(),
                        action(decision),
                        decision.refundNo(),
                        decision.amount(),
                        actor,
                        decision.note(),
                        decision.where()))
                .orElseThrow(() ->
                        new IllegalStateException("the Operations of this service have no command for work orders"));
        // New for every command, since one that was refused may succeed later. Its time is that of the work order,
        // which is the
        // start of the saga.
        UUID id = EventIds.derive(order.id(), service, "Resolution/" + EventIds.next(System.currentTimeMillis()), 0);
        try {
            for (SpecificRecord outcome : commands.execute(id, command, catalog.route(command))) {
                Map<String, String> refusal = operations.refusal(outcome);
                if (!refusal.isEmpty()) {
                    Problem problem = staysOpen(find(order.id()), decision);
                    refusal.forEach(problem::with);
                    throw problem;
                }
            }
        } catch (ImpossibleTransition e) {
            throw impossible(order, decision, String.valueOf(e.getMessage()));
        }
    }

    private void redrive(WorkOrder order, String actor) {
        ParkedEvent event = parked.waitingFor(order)
                .orElseThrow(() -> refused(
                        order,
                        "EVENT_NOT_PARKED",
                        "Its event is no longer parked. Use WRITE_OFF once the cause is resolved."));
        if (event.cause() != null) {
            parked.redriveAlike(event, actor);
            return;
        }
        ParkedEvents.Release release = parked.redrive(event.id(), actor);
        if (release.outcome() == ParkedEvents.Outcome.NOT_FIRST) {
            throw refused(
                    order, "EVENT_NOT_FIRST", "Its event waits behind another one of its key, which comes first.");
        }
    }

    private void writeOff(WorkOrder order, Decision decision, String actor) {
        if (order.kind().equals(ParkingLot.WORK_ORDER_KIND)) {
            parked.waitingFor(order).ifPresent(event -> {
                throw refused(
                        order,
                        "EVENT_STILL_PARKED",
                        "Parked event " + event.id() + " still waits. Redrive or skip it first.");
            });
        }
        announcer.close(order, new Resolution(action(decision), actor, decision.note()), "WrittenOff");
    }

    private static WorkOrder requireResolvedBy(WorkOrder order, Decision decision) {
        Resolution how = order.resolution();
        if (how == null) {
            throw staysOpen(order, decision);
        }
        boolean redriven = how.action().equals(REDRIVE) && action(decision).equals(RETRY);
        if (!how.action().equals(action(decision)) && !redriven) {
            throw Problem.of(
                            HttpStatus.CONFLICT,
                            "work-order-resolved",
                            "Work order " + order.id() + " was resolved before: " + how.action() + " by " + how.actor()
                                    + ".")
                    .with("workOrderId", order.id())
                    .with("action", how.action());
        }
        return order;
    }

    private static Problem impossible(WorkOrder order, Decision decision, String why) {
        return Problem.of(
                        HttpStatus.UNPROCESSABLE_CONTENT,
                        "resolution-impossible",
                        action(decision) + " is no way to resolve work order " + order.id() + ": " + why + ".")
                .with("workOrderId", order.id());
    }

    private static Problem staysOpen(WorkOrder order, Decision decision) {
        return refused(
                order,
                "STILL_OPEN",
                "Work order " + order.id() + " stays open: " + action(decision) + " was tried and is still refused. "
                        + order.detail());
    }

    private static Problem refused(WorkOrder order, String code, String why) {
        return Problem.of(HttpStatus.CONFLICT, "resolution-refused", why)
                .with("workOrderId", order.id())
                .with("refusal", code);
    }
}
