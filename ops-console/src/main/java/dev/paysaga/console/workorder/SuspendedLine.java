package dev.paysaga.console.workorder;

import dev.paysaga.console.client.WorkOrderItem;
import dev.paysaga.console.client.WorkOrderText;
import dev.paysaga.console.finance.CandidateItem;
import dev.paysaga.events.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.springframework.util.StringUtils;

/**
 * The statement line that a work order is about.
 *
 * @param stored false for other work orders, and once the line's import is reversed
 */
public record SuspendedLine(boolean stored, CandidateItem.Page candidates) {

    static final SuspendedLine NONE = new SuspendedLine(false, CandidateItem.Page.NONE);

    /** What staff must rule out before they assign the line to this account. */
    public List<UUID> questions(String account) {
        var ids = new ArrayList<UUID>();
        candidates.transfers().stream()
                .filter(transfer -> transfer.account().equals(account))
                .forEach(transfer -> ids.add(transfer.transferId()));
        candidates.debts().stream()
                .filter(debt -> debt.account().equals(account))
                .forEach(debt -> ids.add(debt.workOrderId()));
        return ids;
    }

    /** Explains the work order of a line that is matched except for a difference; empty for any other. */
    Optional<WorkOrderText> difference(WorkOrderItem order) {
        List<CandidateItem> matched = candidates.matched();
        if (matched.isEmpty()
                || !(order.amount() instanceof Long difference)
                || !(order.currency() instanceof String currency)) {
            return Optional.empty();
        }
        String transfers = matched.stream()
                .map(transfer -> StringUtils.uncapitalize(transfer.title()) + " of "
                        + Amounts.format(Math.abs(transfer.amount()), currency) + " for " + transfer.account())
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
}
