package dev.paysaga.chaos.verdict;

import dev.paysaga.chaos.clients.Returns;
import dev.paysaga.chaos.clients.Returns.Attempt;
import dev.paysaga.chaos.clients.Returns.Decision;
import dev.paysaga.chaos.clients.Returns.Sender;
import dev.paysaga.chaos.verdict.RefundHistory.WorkOrder;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.sandbox.Books;
import dev.paysaga.wire.Operations.Decision.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Judges one card order by what its payer is entitled to: the price of each returned item once, or everything if the order was canceled.
 * All amounts are in cents.
 */
record PayerAudit(List<Books.Entry> pages, boolean canceled, RefundHistory history) {

    List<String> brokenRules() {
        var rules = new ArrayList<String>();
        if (!canceled && hasUnrequestedRefund()) {
            rules.add("refunded-twice");
        }
        if (!canceled && !history.made().stream().allMatch(history::isKnown)) {
            rules.add("refund-differs-from-provider");
        }
        if (canceled ? repaid() > taken() : hasStoppableDuplicate()) {
            rules.add("payer-repaid-twice");
        }
        if (attempts().stream().anyMatch(attempt -> history.wasStopped(attempt) && !mayBeStopped(attempt))) {
            rules.add("due-refund-refused");
        }
        if (history.awaitsAnswer()) {
            rules.add("question-not-answered");
        } else if (!isBalanceShown()) {
            rules.add("payer-balance-not-shown");
        }
        return rules;
    }

    /** Whether the payer has got more than is due through refunds and payments elsewhere. */
    boolean hasExcess() {
        return repaid() > due();
    }

    private boolean hasUnrequestedRefund() {
        Set<String> unused = attempts().stream().map(Attempt::number).collect(Collectors.toCollection(HashSet::new));
        return !history.made().stream().map(RefundHistory::number).allMatch(unused::remove);
    }

    /**
     * Whether an item was made good twice. Paysaga cannot stop a retry in the dashboard, but it must stop what is requested or decided after one.
     */
    private boolean hasStoppableDuplicate() {
        Map<String, Long> prices = prices();
        var given = new HashMap<String, Long>();
        for (Returns.Entry entry : history.returns().entries()) {
            boolean stoppable =
                    !(entry instanceof Attempt attempt && attempt.retry() && attempt.sender() == Sender.DASHBOARD);
            for (Map.Entry<String, Long> part : given(entry).entrySet()) {
                long total = given.merge(part.getKey(), part.getValue(), Long::sum);
                if (stoppable && part.getValue() > 0 && total > prices.getOrDefault(part.getKey(), 0L)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** A shop's only refund for an item is never withheld. Any other refund is stopped only for a cause, and its item stays owed. */
    private boolean mayBeStopped(Attempt attempt) {
        if (!prices().containsKey(attempt.item())) {
            // After a payment elsewhere, a request needs replaces or alreadyReturned. The response tells the shop so.
            return attempt.sender() == Sender.SHOP_WITHOUT_REPLACES && history.settled(Action.PAY_OUT) > 0;
        }
        if (attempt.sender() != Sender.OPERATOR && !attempt.retry() && history.wasWithheld(attempt)) {
            return attempts().stream()
                    .anyMatch(other -> !other.retry()
                            && !other.equals(attempt)
                            && other.item().equals(attempt.item()));
        }
        return history.questions().findAny().isPresent()
                || history.settled(Action.PAY_OUT) + history.settled(Action.WRITE_OFF) > 0
                || attempts().stream()
                        .filter(other -> other.retry() || other.sender() == Sender.DASHBOARD)
                        .anyMatch(other -> history.hasArrived(other) && !history.wasStopped(other));
    }

    /** Whether the payer has got exactly what is due, or one work order shows the difference. Staff may have accepted a payer's debt. */
    private boolean isBalanceShown() {
        long owed = due() + acceptedExcess() - repaid() - CardAudit.sum(pages, Books.Entry::withdrawn);
        List<WorkOrder> open = history.workOrders().stream()
                .filter(workOrder -> workOrder.action() == null)
                .toList();
        if (!open.isEmpty()) {
            return open.size() == 1 && shows(open.getFirst(), owed);
        }
        return owed == 0
                || owed < 0
                        && history.workOrders().stream()
                                .anyMatch(workOrder ->
                                        Action.WRITE_OFF.name().equals(workOrder.action()) && shows(workOrder, owed));
    }

    /** What staff have accepted, as far as items are still paid twice. It offsets no debt. */
    private long acceptedExcess() {
        long accepted = history.workOrders().stream()
                .filter(workOrder -> workOrder.kind() == WorkOrderKind.REPAID_TWICE
                        && Action.WRITE_OFF.name().equals(workOrder.action()))
                .mapToLong(WorkOrder::amount)
                .sum();
        var excess = new HashMap<String, Long>();
        prices().forEach((item, price) -> excess.put(item, -price));
        history.returns()
                .entries()
                .forEach(entry -> given(entry).forEach((item, part) -> excess.merge(item, part, Long::sum)));
        return canceled ? 0 : Math.min(accepted, CardAudit.sum(excess.values(), part -> Math.max(0, part)));
    }

    /** By item. */
    private Map<String, Long> given(Returns.Entry entry) {
        return switch (entry) {
            case Attempt attempt -> Map.of(attempt.item(), history.paid(attempt));
            case Decision decision -> history.settled(decision);
        };
    }

    private boolean shows(WorkOrder workOrder, long owedToPayer) {
        return switch (workOrder.kind()) {
            case REFUND_OWED, REFUND_SUSPENDED -> workOrder.amount() == owedToPayer;
            case REPAID_TWICE -> workOrder.amount() == -owedToPayer;
            case CHARGED_BACK -> workOrder.amount() == -owedToPayer && !hasExcess();
            default -> false;
        };
    }

    /** The price of each item for which a refund has reached account-service or the provider. */
    private Map<String, Long> prices() {
        return attempts().stream()
                .filter(history::hasArrived)
                .collect(Collectors.toMap(Attempt::item, Attempt::amount, (first, retry) -> first));
    }

    private long due() {
        return canceled
                ? taken()
                : CardAudit.sum(prices().values(), Long::longValue) - history.settled(Action.WRITE_OFF);
    }

    private long repaid() {
        return CardAudit.sum(pages, Books.Entry::refunded) + history.settled(Action.PAY_OUT);
    }

    private long taken() {
        return CardAudit.sum(pages, Books.Entry::captured);
    }

    private List<Attempt> attempts() {
        return history.returns().attempts();
    }
}
