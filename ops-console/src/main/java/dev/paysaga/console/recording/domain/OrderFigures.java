package dev.paysaga.console.recording.domain;

import dev.paysaga.events.Amounts;
import dev.paysaga.events.PaymentBalance;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The state and the amounts of an order, in minor units. Every page and export takes them from here.
 *
 * @param returned the completed refunds, including the manual ones, without chargebacks
 * @param pending the refunds without an outcome
 * @param owed to the payer, beyond the pending refunds; negative if the payer owes it
 */
public record OrderFigures(
        ListedState state,
        boolean atRisk,
        boolean disputed,
        long captured,
        long returned,
        long manualRefunds,
        long pending,
        long chargedBack,
        long owed) {

    public static final OrderFigures UNKNOWN = plain(ListedState.UPDATING, null, 0);

    /**
     * @param status see {@link ListedState#ofStatus}
     * @param reason why the order was canceled
     * @param paidAgain the part of a chargeback that a later order with the reference has made good
     */
    public static OrderFigures of(
            ListedState status,
            @Nullable String reason,
            PaymentBalance balance,
            long paidAgain,
            boolean atRisk,
            boolean disputed) {
        long returned = balance.refunded() + balance.paidElsewhere();
        long owed = balance.unsettled() + paidAgain;
        ListedState state = switch (status) {
            case CANCELED, REFUNDING -> owed > 0 ? ListedState.REFUND_OWED : status.orReason(reason);
            case PAID, PARTIALLY_REFUNDED, REFUNDED -> {
                if (owed > 0) {
                    yield ListedState.REFUND_OWED;
                }
                if (returned > 0) {
                    yield returned < balance.taken() ? ListedState.PARTIALLY_REFUNDED : ListedState.REFUNDED;
                }
                yield !atRisk ? ListedState.PAID : disputed ? ListedState.DISPUTED : ListedState.AT_RISK;
            }
            default -> status.orReason(reason);
        };
        return new OrderFigures(
                state,
                atRisk,
                disputed,
                balance.taken(),
                returned,
                balance.paidElsewhere(),
                balance.pending(),
                balance.chargedBack(),
                owed);
    }

    /** Of an order without refunds, disputes and reviews. */
    public static OrderFigures plain(ListedState status, @Nullable String reason, long captured) {
        return of(status, reason, new PaymentBalance(false, captured, 0, 0, 0, 0, 0, 0), 0, false, false);
    }

    /** What speaks against shipping; null if nothing does. */
    public @Nullable String risk() {
        return atRisk ? (disputed ? ListedState.DISPUTED : ListedState.AT_RISK).label() : null;
    }

    /** What became of the captured amount: each label with its amount, unless that is 0. */
    public Map<String, String> details(String currency) {
        var amounts = new LinkedHashMap<String, Long>();
        amounts.put("Returned", returned);
        amounts.put("Of that, manual refunds", manualRefunds);
        amounts.put("Refund pending", pending);
        amounts.put("Charged back", chargedBack);
        amounts.put(owed > 0 ? "Still owed to the payer" : "Still owed by the payer", Math.abs(owed));
        var texts = new LinkedHashMap<String, String>();
        amounts.forEach((label, amount) -> {
            if (amount != 0) {
                texts.put(label, Amounts.format(amount, currency));
            }
        });
        return texts;
    }
}
