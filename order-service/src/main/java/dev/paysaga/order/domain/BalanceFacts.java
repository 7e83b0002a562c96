package dev.paysaga.order.domain;

import dev.paysaga.events.PaymentBalance;
import dev.paysaga.events.PaymentBalanceChanged;
import dev.paysaga.events.RefundFacts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the last PaymentBalanceChanged of a card order has reported; that event explains the amounts. Stored as JSON, so components must
 * keep their names.
 *
 * @param refunds by number; empty until a failed refund has left a debt
 */
public record BalanceFacts(
        long taken,
        long refunded,
        long paidElsewhere,
        long promised,
        long unintended,
        int version,
        Map<String, Purpose> refunds) {

    /** As in RefundFacts. */
    public record Purpose(
            Map<String, Long> replaces,
            long unclear,
            long owed,
            @Nullable Boolean waiting) {

        public boolean waits() {
            return Boolean.TRUE.equals(waiting);
        }
    }

    public BalanceFacts {
        refunds = Map.copyOf(Objects.requireNonNullElse(refunds, Map.of())); // the rows of release 0.5.0 lack them
    }

    public static final BalanceFacts NONE = new BalanceFacts(0, 0, 0, 0, 0, 0, Map.of());

    static BalanceFacts of(PaymentBalanceChanged event) {
        return new BalanceFacts(
                event.getTaken(),
                event.getRefunded(),
                event.getPaidElsewhere(),
                event.getPromised(),
                event.getUnintended(),
                event.getVersion(),
                Objects.requireNonNullElse(event.getRefunds(), List.<RefundFacts>of()).stream()
                        .collect(Collectors.toMap(
                                RefundFacts::getRefundNo,
                                facts -> new Purpose(
                                        Map.copyOf(facts.getReplaces()),
                                        facts.getUnclear(),
                                        facts.getOwed(),
                                        facts.getWaiting()))));
    }

    /** Whether this refund waits for an answer from staff. */
    boolean waits(String refundNo) {
        return refunds.get(refundNo) instanceof Purpose purpose && purpose.waits();
    }

    /**
     * The order's balance, from these facts and its own. A canceled order has neither a capture nor refunds of its own.
     *
     * @param captured 0 until the order knows of the capture
     * @param completed the sum of its completed refunds
     * @param open the sum of its open refunds
     */
    public PaymentBalance balance(OrderStatus status, long captured, long completed, long open, Risk risk) {
        return new PaymentBalance(
                status.isCanceling(),
                captured + taken,
                completed + refunded,
                open,
                // A dispute can overtake the report of a canceled order's capture.
                captured + taken == 0 ? 0 : risk.withdrawn(),
                paidElsewhere,
                promised,
                unintended);
    }
}
