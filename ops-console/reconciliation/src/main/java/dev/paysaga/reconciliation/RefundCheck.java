package dev.paysaga.reconciliation;

import static dev.paysaga.reconciliation.OrderState.CANCELED;
import static dev.paysaga.reconciliation.OrderState.CONFIRMED;
import static dev.paysaga.reconciliation.OrderState.CONFIRMED_OR_LATER;
import static dev.paysaga.reconciliation.OrderState.PARTIALLY_REFUNDED;
import static dev.paysaga.reconciliation.OrderState.REFUNDED;
import static dev.paysaga.reconciliation.OrderState.REFUNDING;

import dev.paysaga.events.Amounts;
import dev.paysaga.reconciliation.StatementRows.Line;
import dev.paysaga.reconciliation.StatementRows.Order;
import dev.paysaga.reconciliation.StatementRows.Refund;
import dev.paysaga.reconciliation.StatementRows.Restock;
import dev.paysaga.reconciliation.StatementRows.Transfer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the refunds of one order with its state, its transfers and its restocks. */
record RefundCheck(
        Order order,
        List<Refund> refunds,
        List<Transfer> transfers,
        List<Restock> restocks,
        StatementRows rows,
        Findings findings) {

    void run() {

        Map<String, Long> paidBack = paidBack();
        long completed = 0;
        for (Refund refund : refunds) {
            if (refund.state() == Refund.COMPLETED) {
                completed += refund.amount();
                long paid = paidBack.getOrDefault(refund.number(), 0L);
                if (paid != refund.amount()) {
                    findings.add(
                            "refund-differs-from-ledger",
                            order.id(),
                            refund.key(),
                            order.merchant(),
                            "refunded " + Amounts.format(refund.amount(), order.currency()) + ", paid back "
                                    + Amounts.format(paid, order.currency()),
                            order.currency(),
                            paid - refund.amount());
                }
            }
            restock(refund);
        }
        restocksWithoutRefund();
        long byLedger = paidBack.values().stream().mapToLong(Long::longValue).sum();
        if (order.refunded() != completed || completed != byLedger) {
            findings.add(
                    "refunded-amount-differs",
                    order,
                    "order says " + Amounts.format(order.refunded(), order.currency()) + ", its refunds "
                            + Amounts.format(completed, order.currency()) + ", the ledger "
                            + Amounts.format(byLedger, order.currency()),
                    order.refunded() - byLedger);
        }
        if (byLedger > order.amount()) {
            findings.add(
                    "refunds-exceed-capture",
                    order,
                    Amounts.format(byLedger, order.currency()) + " of "
                            + Amounts.format(order.amount(), order.currency()),
                    byLedger - order.amount());
        }
        int derived = derived(completed);
        if (CONFIRMED_OR_LATER.contains(order.state()) && order.state() != CONFIRMED && order.state() != derived) {
            findings.add(
                    "order-state-differs-from-refunds",
                    order.id(),
                    order.merchant(),
                    OrderState.name(order.state()) + ", its refunds say " + OrderState.name(derived));
        }
    }

    /** By refund number. A canceled card order does not learn of the refunds of its payment: {@link ProviderCheck} covers them. */
    private Map<String, Long> paidBack() {
        var paidBack = new HashMap<String, Long>();
        if (order.card() != null && (order.state() == CANCELED || order.state() == OrderState.CANCELING)) {
            return paidBack;
        }
        for (Transfer transfer : transfers) {
            if (transfer.refund() != null) {
                // A failed card refund that was paid elsewhere stays failed.
                long paid = transfer.kind() == TransferKind.PAY_OUT && order.card() == null
                        ? transfer.amount()
                        : transfer.net(TransferKind.REFUND, TransferKind.REFUND_REVERSAL);
                paidBack.merge(transfer.refund(), paid, Math::addExact);
            }
        }
        return paidBack;
    }

    private void restock(Refund refund) {
        List<Line> back = restocks.stream()
                .filter(restock -> restock.refund().equals(refund.number()))
                .flatMap(restock -> restock.lines().stream())
                .toList();
        if (refund.hasRestocked()
                && !NameComparison.isSame(back, refund.restock())
                && !rows.waitingForDecision.contains(order.id())) {
            findings.add(
                    "restock-differs",
                    order.id(),
                    refund.key(),
                    order.merchant(),
                    "asked for " + refund.restock() + ", done " + back,
                    null,
                    units(back) - units(refund.restock()));
        }
    }

    /** Units return with the outcome of their refund. This holds for orders with an open work order, too. */
    private void restocksWithoutRefund() {
        if (rows.withUnhandledEvents.contains(order.id())) {
            return;
        }
        Set<String> completed =
                refunds.stream().filter(Refund::hasRestocked).map(Refund::key).collect(Collectors.toSet());
        restocks.stream()
                .filter(restock -> !completed.contains(restock.key()))
                .forEach(restock -> findings.add(
                        "restock-without-completed-refund",
                        order.id(),
                        restock.key(),
                        order.merchant(),
                        restock.lines().toString(),
                        null,
                        units(restock.lines())));
    }

    private int derived(long completed) {
        boolean undecided = refunds.stream()
                .anyMatch(refund -> refund.state() == Refund.REQUESTED || refund.state() == Refund.SUSPENDED);
        if (undecided) {
            return REFUNDING;
        }
        return completed == 0 ? OrderState.PAID : completed < order.amount() ? PARTIALLY_REFUNDED : REFUNDED;
    }

    private static long units(List<Line> lines) {
        return lines.stream().mapToLong(Line::quantity).sum();
    }
}
