package dev.paysaga.reconciliation;

import static dev.paysaga.reconciliation.OrderState.CANCELED;
import static dev.paysaga.reconciliation.OrderState.CONFIRMED;
import static dev.paysaga.reconciliation.OrderState.CONFIRMED_OR_LATER;

import dev.paysaga.reconciliation.StatementRows.CardOrder;
import dev.paysaga.reconciliation.StatementRows.Notification;
import dev.paysaga.reconciliation.StatementRows.Order;
import dev.paysaga.reconciliation.StatementRows.Refund;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares what happened to one order with the notifications that were recorded for its merchant. */
record NotificationCheck(Order order, CardPayment payment, List<Refund> refunds, Findings findings) {

    private static final String DISPUTED = "OrderDisputed";

    void run(List<Notification> recorded, boolean undecided) {
        Set<String> required = required();
        var missing = new HashSet<>(required);
        recorded.stream().collect(Collectors.groupingBy(Notification::key)).forEach((key, copies) -> {
            Notification first = copies.getFirst();
            // A dispute has one notification per version.
            String about =
                    first.kind().equals(DISPUTED) ? first.reference().replaceFirst("/\\d+$", "") : first.reference();
            String outcome = first.kind() + "/" + about;
            missing.remove(outcome);
            if (!required.contains(outcome) && !isPossible(first.kind(), about)) {
                add("merchant-told-what-is-not-so", key, "the order is " + OrderState.name(order.state()));
            } else if (copies.size() > 1) {
                add("merchant-told-twice", key, copies.size() + " notifications");
            }
        });
        if (!undecided) {
            missing.forEach(
                    outcome -> add("merchant-not-told", order.id() + "/" + outcome, "no notification is recorded"));
        }
    }

    private Set<String> required() {
        var required = new HashSet<String>();
        if (order.state() == CANCELED) {
            required.add("OrderClosed/");
        } else if (CONFIRMED_OR_LATER.contains(order.state()) && order.state() != CONFIRMED) {
            required.add("OrderPaid/");
        }
        payment.disputes().forEach(dispute -> required.add(DISPUTED + "/" + dispute));
        for (Refund refund : refunds) {
            if (refund.wasCompleted()) {
                required.add("OrderRefunded/" + refund.number());
            }
            if (refund.state() == Refund.FAILED) {
                required.add("OrderRefundFailed/" + refund.number());
            }
        }
        CardOrder card = order.card();
        if (card != null && card.manual() && card.authorized()) {
            required.add("OrderAuthorized/");
            // The last capture can also fail without a notification, because the order ended.
            card.captures().reversed().keySet().stream()
                    .skip(1)
                    .forEach(number -> required.add("OrderCaptureFailed/" + number));
        }
        return required;
    }

    /** Notifications that depend on the sequence of events, which the statements do not show. */
    private boolean isPossible(String kind, String about) {
        CardOrder card = order.card();
        if (card == null) {
            // Version 0 reports the removal of a mark, whose order is canceled.
            return order.state() == CANCELED && kind.equals("OrderBalanceChanged") && about.equals("0");
        }
        return switch (kind) {
            case "OrderProcessing" -> card.checkout();
            case "OrderAuthorized" -> card.manual();
            case "OrderCaptureFailed" -> card.manual() && card.captures().getOrDefault(about, false);
            case "OrderReviewed", "OrderBalanceChanged" -> true;
            default -> false;
        };
    }

    private void add(String rule, String subject, String detail) {
        findings.add(rule, order.id(), subject, order.merchant(), detail, null, null);
    }
}
