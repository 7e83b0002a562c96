package dev.paysaga.account.payment.domain;

import dev.paysaga.account.domain.provider.Snapshot;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.ResolutionAction;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.WorkOrderOpened;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Refuses a decision that relies on a card payment's balance, if that balance may lack a dashboard refund or a dispute. */
public final class UnverifiedBalances {

    private static final String REFUSED = "Send no money yet: the payer may already have been repaid. ";

    private static final String NO_RESPONSE = REFUSED
            + "The provider did not confirm this payment's refunds. Try again in a minute. If this continues, check the merchant's provider account.";

    private static final String MISMATCH = REFUSED
            + "The provider's report about this payment does not fit its record. Check its refunds and disputes in the provider's dashboard.";

    private UnverifiedBalances() {}

    /** Whether the payment knows of all money that this snapshot shows as returned. A mismatch keeps dashboard refunds out. */
    public static boolean hasRecorded(Snapshot shown, Payment payment) {
        Snapshot recorded = payment.requireCard().snapshot();
        return (recorded == null ? List.<String>of() : returns(recorded)).containsAll(returns(shown));
    }

    private static List<String> returns(Snapshot snapshot) {
        return Stream.concat(
                        snapshot.refunds().stream()
                                .filter(refund -> refund.status() != Snapshot.RefundStatus.FAILED)
                                .map(Snapshot.Refund::id),
                        snapshot.disputes().stream().map(Snapshot.Dispute::id))
                .toList();
    }

    /**
     * @param verified whether the payment {@link #hasRecorded} an inquiry that began after the command, or its provider account is declared closed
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
        if (verified || !reliesOnProvider) {
            return Optional.empty();
        }
        boolean mismatch = payment.requireCard().has(Card.Fact.MISMATCH);
        if (mismatch && ResolutionAction.of(command.getAction()) != ResolutionAction.PAY_OUT) {
            return Optional.empty(); // the only way to close a debt that a dashboard refund has made good
        }
        return Optional.of(
                Decision.of(payment, accounts).opening(workOrder.withLastAttempt(mismatch ? MISMATCH : NO_RESPONSE)));
    }

    static boolean isRefusal(WorkOrderOpened event) {
        return event.getDetail().startsWith(REFUSED);
    }
}
