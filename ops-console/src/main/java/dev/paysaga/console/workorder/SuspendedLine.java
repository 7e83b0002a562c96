package dev.paysaga.console.workorder;

import dev.paysaga.console.client.Reply;
import dev.paysaga.console.client.WorkOrderItem;
import dev.paysaga.console.client.WorkOrderText;
import dev.paysaga.console.finance.CandidateItem;
import dev.paysaga.console.finance.FinanceCalls;
import dev.paysaga.console.page.Text;
import dev.paysaga.events.Amounts;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.http.HttpStatus;

/**
 * The statement line that a work order is about.
 *
 * @param stored false for other work orders, and once the line's import is reversed
 */
public record SuspendedLine(boolean stored, List<CandidateItem> candidates, List<CandidateItem> matched) {

    static SuspendedLine of(WorkOrderItem order, FinanceCalls calls) {
        if (!order.kind().equals("LINE_SUSPENDED")) {
            return new SuspendedLine(false, List.of(), List.of());
        }
        Reply<CandidateItem.Page> reply =
                calls.ask("v1/statement-lines/" + order.aggregateId() + "/candidates", CandidateItem.Page.class);
        return new SuspendedLine(
                reply.status() != HttpStatus.NOT_FOUND.value(),
                reply.value() != null && order.isOpen() ? reply.value().transfers() : List.of(),
                reply.value() == null
                        ? List.of()
                        : Objects.requireNonNullElse(reply.value().matched(), List.of()));
    }

    /** Explains the work order of a line that is matched except for a difference; empty for any other. */
    Optional<WorkOrderText> difference(WorkOrderItem order) {
        if (matched.isEmpty()
                || !(order.amount() instanceof Long difference)
                || !(order.currency() instanceof String currency)) {
            return Optional.empty();
        }
        String transfers = matched.stream()
                .map(transfer -> Text.words(transfer.kind()).toLowerCase(Locale.ROOT) + " " + transfer.reference()
                        + " of " + Amounts.format(Math.abs(transfer.amount()), currency) + " for " + transfer.account())
                .collect(Collectors.joining(" and "));
        String amount = Amounts.format(Math.abs(difference), currency);
        boolean isShort =
                Long.signum(difference) != Long.signum(matched.getFirst().amount());
        return Optional.of(new WorkOrderText(
                "A statement shows " + amount + (isShort ? " less" : " more") + " than the " + transfers + ".",
                "That account already has the recorded amount. To "
                        + (difference < 0 ? "take " + amount + " from it" : "give it " + amount)
                        + ", choose “Assign the money” and enter it. If the bank has caused the difference, enter the fees account"
                        + " from the technical details instead.",
                "PAY_OUT",
                true));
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
