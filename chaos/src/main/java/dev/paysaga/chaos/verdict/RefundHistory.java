package dev.paysaga.chaos.verdict;

import dev.paysaga.chaos.clients.Returns;
import dev.paysaga.chaos.clients.Returns.Attempt;
import dev.paysaga.chaos.clients.Returns.Decision;
import dev.paysaga.events.RefundKind;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.sandbox.Books;
import dev.paysaga.wire.Operations.Decision.Action;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What became of each entry in the clients' record of one card order. Money comes from the provider's books and the operator's own
 * decisions. Of account-service, it reads only which requests have arrived and failed, and which decisions were accepted. Amounts are in cents.
 *
 * @param made the refunds in the provider's books
 * @param requests the refunds that account-service lists, by number
 * @param workOrders those about debts and unclear refunds
 */
record RefundHistory(
        Returns returns, List<Books.Refund> made, Map<String, Request> requests, List<WorkOrder> workOrders) {

    private static final String NUMBER_KEY = "paysaga_refund_no";

    /** The reasons with which account-service refuses a refund because of other refunds. */
    private static final Set<String> STOPPED = Set.of("REFUNDED_ELSEWHERE", "REFUND_EXCEEDS_CAPTURED");

    /** @param reason empty if it has none */
    record Request(boolean failed, String reason) {}

    /** @param action null while it is open */
    record WorkOrder(
            String id,
            WorkOrderKind kind,
            long amount,
            @Nullable String action) {}

    /** As in {@link Attempt#number}. */
    static String number(Books.Refund refund) {
        return refund.metadata().getOrDefault(NUMBER_KEY, Returns.DASHBOARD);
    }

    /** Whether account-service lists it, with the same outcome. */
    boolean isKnown(Books.Refund refund) {
        String outside = RefundKind.OUTSIDE.number(refund.id());
        return requests.get(requests.containsKey(outside) ? outside : number(refund)) instanceof Request request
                && request.failed() == refund.failed();
    }

    /** False if it was refused with its response, or was lost on its way. */
    boolean hasArrived(Attempt attempt) {
        return requests.containsKey(attempt.number()) || made(attempt).findAny().isPresent();
    }

    /** What the provider has paid for it, or is paying. */
    long paid(Attempt attempt) {
        return made(attempt)
                .filter(refund -> !refund.failed())
                .mapToLong(Books.Refund::amount)
                .sum();
    }

    boolean hasFailed(Attempt attempt) {
        return made(attempt).anyMatch(Books.Refund::failed)
                || requests.get(attempt.number()) instanceof Request request && request.failed();
    }

    /** Whether Paysaga has refused it by itself, at once or later. */
    boolean wasStopped(Attempt attempt) {
        return returns.wasRefused(attempt)
                || requests.get(attempt.number()) instanceof Request request && STOPPED.contains(request.reason());
    }

    /** Whether account-service has failed it as a duplicate. */
    boolean wasWithheld(Attempt attempt) {
        return requests.get(attempt.number()) instanceof Request request
                && request.reason().equals("REFUNDED_ELSEWHERE");
    }

    private Stream<Books.Refund> made(Attempt attempt) {
        return made.stream().filter(refund -> number(refund).equals(attempt.number()));
    }

    /** By item, what the decision has paid elsewhere or written off. */
    Map<String, Long> settled(Decision decision) {
        boolean accepted = workOrders.stream()
                .anyMatch(workOrder -> workOrder.id().equals(decision.workOrderId())
                        && decision.action().name().equals(workOrder.action()));
        return accepted && (decision.action() == Action.PAY_OUT || decision.action() == Action.WRITE_OFF)
                ? decision.parts()
                : Map.of();
    }

    /** The total of all decisions with this action. */
    long settled(Action action) {
        return returns.decisions().stream()
                .filter(decision -> decision.action() == action)
                .flatMap(decision -> settled(decision).values().stream())
                .mapToLong(Long::longValue)
                .sum();
    }

    Stream<WorkOrder> questions() {
        return workOrders.stream().filter(workOrder -> workOrder.kind() == WorkOrderKind.REFUND_UNCLEAR);
    }

    boolean awaitsAnswer() {
        return questions().anyMatch(question -> question.action() == null);
    }
}
