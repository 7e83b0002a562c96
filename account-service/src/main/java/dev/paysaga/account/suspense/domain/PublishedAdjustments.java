package dev.paysaga.account.suspense.domain;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AdjustableAccount;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.events.WorkOrderOpened;
import dev.paysaga.events.WorkOrderResolved;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.stream.Stream;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;

/**
 * Restores operators' decisions about differences, as {@code PublishedDecisions} does for payments. A decision is restored by
 * repeating its command on an account that refuses nothing.
 */
public final class PublishedAdjustments {

    private PublishedAdjustments() {}

    /** A stand-in for an account that takes any posting: the money that it had may be restored later, or lost. */
    public static @Nullable AdjustableAccount unlimited(@Nullable AdjustableAccount real) {
        if (real == null) {
            return null;
        }
        Account account = real.account();
        return new AdjustableAccount(
                Account.open(account.merchantId(), account.accountId(), Account.Kind.MERCHANT, account.currency()),
                Long.MAX_VALUE);
    }

    /** Whether matching published this event. It needs no restoring: matching decides again once the statement is imported. */
    public static boolean isFromMatching(SpecificRecord published) {
        return switch (published) {
            case WorkOrderOpened opened ->
                opened.getKind().equals(AccountWorkOrder.Kind.LINE_SUSPENDED.name())
                        || opened.getKind().equals(WorkOrderKind.SETTLED_ELSEWHERE.name())
                        || opened.getKind().equals(WorkOrderKind.INVOICE_DIFFERENCE.name());
            case WorkOrderResolved resolved ->
                resolved.getMerchantId().equals(Account.SYSTEM) && ResolutionAction.of(resolved.getAction()) == null;
            default -> false;
        };
    }

    /** Whether this event reports that a difference was posted, or refused. */
    public static boolean isPosting(WorkOrderOpened published) {
        return Stream.of(AccountWorkOrder.Kind.values())
                .anyMatch(kind -> kind.isDifference() && kind.name().equals(published.getKind()));
    }

    /**
     * @param repeated the decision about the same command now; null if the command came over HTTP
     * @throws ImpossibleTransition if money was moved that cannot be moved again
     */
    public static AdjustmentDecision posting(WorkOrderOpened published, @Nullable AdjustmentDecision repeated) {
        var refused = AccountWorkOrder.Kind.DIFFERENCE_NOT_POSTED;
        if (published.getKind().equals(refused.name())) {
            return AdjustmentDecision.of(new AccountWorkOrder(
                    published.getWorkOrderId(),
                    refused,
                    published.getOrderId(),
                    published.getMerchantId(),
                    null,
                    null,
                    0,
                    published.getDetail(),
                    null));
        }
        if (repeated == null || repeated.transfers().isEmpty()) {
            throw new ImpossibleTransition("an unknown account", published);
        }
        return repeated;
    }

    /**
     * @param complete whether the command has the account of a PAY_OUT, which the outcomes of earlier releases lack
     * @param repeated the decision about the command now
     * @throws ImpossibleTransition if money was moved that cannot be moved again
     */
    public static AdjustmentDecision resolution(
            ResolveWorkOrder command, boolean complete, AdjustmentDecision repeated) {
        boolean accountUnknown = !complete && ResolutionAction.of(command.getAction()) == ResolutionAction.PAY_OUT;
        if (accountUnknown || repeated.workOrders().stream().anyMatch(AccountWorkOrder::isOpen)) {
            throw new ImpossibleTransition("an unknown account", command);
        }
        return repeated;
    }
}
