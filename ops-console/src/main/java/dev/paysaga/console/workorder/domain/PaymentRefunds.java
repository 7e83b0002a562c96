package dev.paysaga.console.workorder.domain;

import dev.paysaga.console.order.domain.CardRefund;
import dev.paysaga.events.RefundKind;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.saga.EventIds;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What the refunds of a card payment mean for its work orders. account-service has the final say; this decides what to offer. */
public record PaymentRefunds(List<CardRefund> all) {

    /** The failed refunds for which the payer still lacks money. */
    public List<CardRefund> debts() {
        return all.stream().filter(refund -> refund.owed() > 0).toList();
    }

    public boolean isDebtCanceled() {
        return all.stream().anyMatch(refund -> refund.isCanceledDebt(all));
    }

    /** The refund that the open REFUND_UNCLEAR work order is about. */
    public Optional<CardRefund> asked() {
        return all.stream().filter(CardRefund::asked).findFirst();
    }

    /** The refunds that the asked one can be a retry of, failed ones first. */
    public List<CardRefund> repeatable() {
        return asked().stream()
                .flatMap(asked -> all.stream().filter(other -> !other.replaces().containsKey(asked.refundNo())))
                .filter(other -> other.unclear() == 0 && !isVoid(other))
                .sorted(Comparator.comparing(other -> !other.hasFailed()))
                .toList();
    }

    /** A refund that Paysaga stopped has a debt only if staff have since confirmed its return. */
    private boolean isVoid(CardRefund refund) {
        return CardRefund.wasStopped(refund.reason())
                && refund.owed() == 0
                && refund.waived() == 0
                && all.stream().noneMatch(other -> other.replaces().containsKey(refund.refundNo()));
    }

    /** How much of the asked refund can be a retry of this one. */
    public long mostRepeated(CardRefund other) {
        return Math.min(asked().map(CardRefund::unclear).orElse(0L), other.amount());
    }

    public Optional<CardRefund> find(@Nullable String refundNo) {
        return all.stream().filter(refund -> refund.refundNo().equals(refundNo)).findFirst();
    }

    /**
     * The payment elsewhere that a REFUND_OWED work order has recorded. One failed refund can have several, so its number does not identify
     * the payment. But account-service derives the work order's id and the payment's number from one counter, and both are stored.
     */
    public Optional<CardRefund> paidBy(UUID workOrder, UUID orderId) {
        int prefix = RefundKind.PAID_ELSEWHERE.number("").length();
        return all.stream()
                .filter(refund -> RefundKind.of(refund.refundNo()) == RefundKind.PAID_ELSEWHERE)
                .filter(refund -> {
                    String key =
                            WorkOrderKind.REFUND_OWED + "/" + refund.refundNo().substring(prefix);
                    return EventIds.derive(orderId, "account", key, 0).equals(workOrder);
                })
                .findFirst();
    }
}
