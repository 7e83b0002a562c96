package dev.paysaga.console.workorder;

import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.WorkOrderItem;
import dev.paysaga.console.finance.CandidateItem;
import dev.paysaga.console.finance.FinanceCalls;
import java.util.List;
import java.util.Optional;
import org.springframework.http.HttpStatus;

/**
 * The statement line that a work order is about.
 *
 * @param stored false for other work orders, and once the line's import is reversed
 */
public record SuspendedLine(boolean stored, List<CandidateItem> candidates) {

    static SuspendedLine of(WorkOrderItem order, FinanceCalls calls) {
        if (!order.kind().equals("LINE_SUSPENDED")) {
            return new SuspendedLine(false, List.of());
        }
        Reply<CandidateItem.Page> reply =
                calls.ask("v1/statement-lines/" + order.aggregateId() + "/candidates", CandidateItem.Page.class);
        return new SuspendedLine(
                reply.status() != HttpStatus.NOT_FOUND.value(),
                reply.value() != null && order.isOpen() ? reply.value().transfers() : List.of());
    }

    /** Why the line should not be assigned to this account. */
    Optional<String> warning(String account) {
        return candidates.stream()
                .filter(transfer -> transfer.account().equals(account))
                .findFirst()
                .map(transfer -> "This could post the money twice, and will be refused: " + account
                        + " has an open transfer from " + transfer.date()
                        + ". Go back and match the line with it.");
    }
}
