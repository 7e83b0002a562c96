package dev.paysaga.account.payment.domain;

import dev.paysaga.account.payment.domain.debts.RefundDebts;
import dev.paysaga.account.payment.domain.debts.RefundPurpose;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.account.suspense.domain.AccountWorkOrder.Kind;
import dev.paysaga.account.suspense.domain.ResolutionAction;
import dev.paysaga.events.ResolveWorkOrder;
import dev.paysaga.saga.ImpossibleTransition;
import java.util.Collection;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Keeps one REFUND_UNCLEAR work order open while {@link RefundDebts} has a question, and passes the answers on. */
final class RefundQuestions {

    private RefundQuestions() {}

    /** @param asked null if no refund is unclear */
    static void follow(@Nullable RefundPurpose asked, CardChange change) {
        Card.Purposes purposes = change.card().purposes();
        UUID open = purposes.asked();
        boolean waiting = !change.debts().waiting().isEmpty();
        UUID wanted = asked == null
                ? null
                : AccountWorkOrder.idOf(
                        Kind.REFUND_UNCLEAR, change.before().orderId(), key(asked, waiting, purposes.questions()));
        if (Objects.equals(open, wanted)) {
            return;
        }
        if (open != null) {
            Payment payment = change.before();
            change.put(new AccountWorkOrder(
                            open, Kind.REFUND_UNCLEAR, payment.orderId(), payment.merchantId(), null, null, 0, "", null)
                    .settled(asked == null ? "the answer no longer matters" : "the question has changed"));
        }
        if (asked == null) {
            change.put(purposes.answered());
        } else {
            AccountWorkOrder next = workOrder(asked, waiting, purposes.questions() + 1, change.payment());
            change.put(purposes.asking(next.id()));
            change.put(next);
        }
    }

    /**
     * RETRY says that the refund repeats another, and RETURN that it is a new return.
     *
     * @param named the refund that the command names; null if it names none
     * @return the refund that it repeats; null for a new return
     */
    static @Nullable String answer(ResolveWorkOrder command, @Nullable String named, CardChange change) {
        if (!command.getWorkOrderId().equals(change.card().purposes().asked())) {
            return null;
        }
        change.put(change.card().purposes().answered());
        RefundDebts debts = change.debts();
        if (!(debts.question() instanceof RefundPurpose asked)) {
            return null; // an older replica has failed the refund
        }
        Long amount = Objects.equals(command.getAmount(), 0L) ? null : command.getAmount();
        if (ResolutionAction.of(command.getAction()) == ResolutionAction.RETRY) {
            String repeated = named == null ? onlyDebt(asked, debts) : named;
            change.put(debts.answeredRetry(repeated, amount));
            return repeated;
        }
        if (named != null || amount != null) {
            throw new ImpossibleTransition("a new return, which repeats no refund", "a refundNo or an amount");
        }
        change.put(debts.answeredNew());
        return null;
    }

    private static String onlyDebt(RefundPurpose asked, RefundDebts debts) {
        Collection<String> failed = debts.debts()
                .filter(debt -> debts.unclear(debt) == 0)
                .map(RefundPurpose::refundNo)
                .toList();
        if (failed.size() != 1) {
            throw new ImpossibleTransition(
                    "refund " + asked.refundNo() + ", which could repeat "
                            + (failed.isEmpty() ? "a paid refund" : "any of " + failed),
                    "RETRY without a refundNo");
        }
        return failed.iterator().next();
    }

    /** A question is replaced when a refund begins to wait for it, so that staff are notified again. */
    private static String key(RefundPurpose asked, boolean waiting, int question) {
        return asked.refundNo() + "/" + asked.unclear() + "/" + question + (waiting ? "/waiting" : "");
    }

    private static AccountWorkOrder workOrder(RefundPurpose asked, boolean waiting, int question, Payment payment) {
        String sender = asked.byStaff() ? "BY_STAFF" : "BY_SHOP";
        return CardWorkOrders.withoutMoney(
                Kind.REFUND_UNCLEAR,
                payment,
                key(asked, waiting, question),
                PaymentWorkOrders.subject(payment, asked.unclear(), waiting ? "PAYER_WAITING" : sender),
                payment.story().question(asked, payment.requireCard().description() + " (" + payment.orderId() + ")"));
    }
}
