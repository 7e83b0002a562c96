package dev.paysaga.account.payment.domain;

import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.ResolveWorkOrder;
import java.util.Optional;

/** Refuses a decision that relies on a card payment's balance, if that balance may lack a dashboard refund or a dispute. */
public final class UnverifiedBalances {

    private static final String NO_RESPONSE =
            "Send no money yet. The provider did not confirm this payment's refunds in time,"
                    + " so the payer may already have been repaid. Try again in a minute. If this continues, check the merchant's provider account.";

    private static final String MISMATCH =
            "Send no money yet. The provider's report about this payment does not fit its record,"
                    + " so the payer may already have been repaid. Resolve the order's provider mismatch first.";

    private UnverifiedBalances() {}

    /**
     * @param verified whether an inquiry that began after the command has succeeded, or the provider account is declared closed
     * @return the work order, still open and with the reason; empty if the command can be carried out
     */
    public static Optional<Decision> refusal(
            ResolveWorkOrder command,
            AccountWorkOrder workOrder,
            Payment payment,
            PaymentAccounts accounts,
            boolean verified) {
        boolean reliesOnProvider = workOrder.isOpen()
                && payment.card() != null
                && CardCalls.needsSnapshot(payment)
                && WorkOrderReactions.needsInquiry(command.getAction(), workOrder.kind());
        return reliesOnProvider
                ? reason(payment.requireCard(), verified)
                        .map(why -> Decision.of(payment, accounts).opening(workOrder.withLastAttempt(why)))
                : Optional.empty();
    }

    /** No inquiry records dashboard refunds during a mismatch. Staff who resolve its work order have looked the payment up instead. */
    private static Optional<String> reason(Card card, boolean verified) {
        if (card.has(Card.Fact.MISMATCH)) {
            return card.has(Card.Fact.MISMATCH_WRITTEN_OFF) ? Optional.empty() : Optional.of(MISMATCH);
        }
        return verified ? Optional.empty() : Optional.of(NO_RESPONSE);
    }
}
