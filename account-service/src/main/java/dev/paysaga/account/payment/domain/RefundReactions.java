package dev.paysaga.account.payment.domain;

import static dev.paysaga.account.payment.domain.PaymentEvents.answer;
import static dev.paysaga.account.payment.domain.PaymentRefund.Status.TRYING;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.payment.domain.policy.AttemptPolicy;
import dev.paysaga.events.RefundRequested;
import dev.paysaga.saga.ImpossibleTransition;
import java.time.Instant;

/**
 * Decides about the refunds of a captured payment. Pure, like {@link Reactions}.
 *
 * <pre>
 * refund      RefundRequested                   next attempt is due                   ResolveWorkOrder (2)
 * new         FAILED, RefundFailed; COMPLETED,  -                                     impossible
 *             RefundCompleted; or TRYING  (1)
 * TRYING      -                                 COMPLETED, RefundCompleted; TRYING;   impossible
 *                                               or SUSPENDED, RefundSuspended,
 *                                               WorkOrderOpened
 * COMPLETED   RefundCompleted                   -                                     impossible
 * FAILED      RefundFailed                      -                                     impossible
 * SUSPENDED   RefundSuspended                   -                                     RETRY, PAY_OUT: PAID_OUT, RefundCompleted
 *                                                                                     RETURN: RETURNED, RefundFailed
 * PAID_OUT    RefundCompleted                   -                                     RefundCompleted, WorkOrderResolved
 * RETURNED    RefundFailed                      -                                     RefundFailed, WorkOrderResolved
 * </pre>
 *
 * <p>(1) FAILED if all refunds together, also those being tried or in suspense, exceed the captured amount. If the payer's
 * account refuses the credit or the merchant's is blocked, there are three attempts in all; then the money goes into suspense and an operator decides. The
 * refund number makes a refund unique, so it is paid once, also after the inbox has been purged.
 *
 * <p>(2) See {@link WorkOrderReactions}.
 */
public final class RefundReactions {

    /** The merchant refunds all or part of the payment. */
    public static Decision on(
            RefundRequested event, Payment payment, PaymentAccounts accounts, AttemptPolicy attempts) {
        return switch (payment.status()) {
            case CAPTURED, REFUNDING, REFUNDED ->
                payment.refund(event.getRefundNo())
                        .map(refund -> repeatAnswer(event, refund, payment, accounts))
                        .orElseGet(() -> firstAttempt(event, payment, accounts, attempts));
            case UNSEEN, AUTHORIZED, REVERSED, FAILED, CANCELED, CREATED, AUTHORIZING, PROCESSING, CAPTURING ->
                throw new ImpossibleTransition(payment, event);
        };
    }

    /** The next attempt of a refund is due. Nothing changes if the refund was settled in the meantime. */
    public static Decision retry(String refundNo, Payment payment, PaymentAccounts accounts, AttemptPolicy attempts) {
        return payment.refund(refundNo)
                .filter(refund -> refund.status() == TRYING)
                .map(refund -> attempt(refund, payment, accounts, attempts))
                .orElseGet(() -> Decision.of(payment, accounts));
    }

    private static Decision firstAttempt(
            RefundRequested event, Payment payment, PaymentAccounts accounts, AttemptPolicy attempts) {
        if (event.getAmount() <= 0
                || !event.getCurrency().equals(payment.requireTerms().currency())) {
            throw new ImpossibleTransition(payment, event);
        }
        PaymentRefund requested = PaymentRefund.requested(event);
        if (event.getAmount() > payment.balance().refundable()) {
            PaymentRefund failed = requested.exceedsCaptured();
            return Decision.of(payment.with(failed), accounts, answer(failed, payment));
        }
        return attempt(requested, payment, accounts, attempts);
    }

    /** @throws ImpossibleTransition if the refund number was used for another amount */
    private static Decision repeatAnswer(
            RefundRequested event, PaymentRefund refund, Payment payment, PaymentAccounts accounts) {
        if (event.getAmount() != refund.amount()) {
            throw new ImpossibleTransition(payment, event);
        }
        return refund.status() == TRYING
                ? Decision.of(payment, accounts)
                : Decision.of(payment, accounts, answer(refund, payment));
    }

    private static Decision attempt(
            PaymentRefund refund, Payment payment, PaymentAccounts accounts, AttemptPolicy attempts) {
        Account payer = accounts.requirePayer();
        String ofPayer = payer.creditRefusal(refund.amount());
        String refusal = ofPayer == null && accounts.isMerchantBlocked() ? Reasons.ACCOUNT_BLOCKED : ofPayer;
        if (refusal == null) {
            PaymentRefund completed = refund.completed();
            return Decision.of(
                            payment.with(completed),
                            accounts.withPayer(payer.credit(refund.amount())),
                            answer(completed, payment))
                    .with(PaymentTransfers.ofRefund(
                            Transfer.Kind.REFUND,
                            payment,
                            refund,
                            accounts.requireMerchant().key(),
                            payer.key()));
        }
        Instant next = attempts.nextAfter(refund.attempts() + 1);
        PaymentRefund refused = refund.refused(refusal, next);
        return next == null
                ? suspend(refused, refusal, payment, accounts)
                : Decision.of(payment.with(refused), accounts);
    }

    private static Decision suspend(PaymentRefund refund, String refusal, Payment payment, PaymentAccounts accounts) {
        Account payer = accounts.requirePayer();
        String refuser = payer.creditRefusal(refund.amount()) == null
                ? "The merchant's account " + accounts.requireMerchant().accountId()
                : "The payer's account " + payer.accountId();
        return Decision.of(payment.with(refund), accounts, answer(refund, payment))
                .with(PaymentTransfers.ofRefund(
                        Transfer.Kind.SUSPEND,
                        payment,
                        refund,
                        accounts.requireMerchant().key(),
                        Account.suspense(payment.requireTerms().currency())))
                .opening(PaymentWorkOrders.refundSuspended(
                        payment,
                        refund,
                        refuser + " refused refund "
                                + refund.refundNo() + " of order " + payment.orderId() + " " + refund.attempts()
                                + " times (" + refusal
                                + "); its money is in suspense. RETRY pays the payer's account if it"
                                + " takes money, PAY_OUT lets you make a manual refund afterwards, RETURN gives"
                                + " it back to the merchant."));
    }

    private RefundReactions() {}
}
