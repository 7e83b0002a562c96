package dev.paysaga.simulation;

import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.PaymentRefund;
import dev.paysaga.account.payment.domain.debts.RefundDebts;
import dev.paysaga.account.payment.domain.debts.RefundPurpose;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.ResolveWorkOrder;
import java.util.Objects;
import java.util.Optional;

/** Staff know what each refund was {@link Meant} for, and answer REFUND_UNCLEAR truthfully. */
final class StaffAnswers {

    private StaffAnswers() {}

    /** Names the next part that repeats an earlier refund. If there is none, the rest is a new return. */
    static ResolveWorkOrder answer(AccountWorkOrder question, Payment payment, Pocket pocket) {
        RefundPurpose asked = Objects.requireNonNull(payment.debts().question());
        long amount = payment.refund(asked.refundNo()).orElseThrow().amount();
        long answered = amount - asked.unclear();
        for (Meant part : Meant.by(asked.refundNo(), amount)) {
            if (first(part.item(), asked, payment, pocket).orElse(null) instanceof String repeated) {
                if (answered <= 0) {
                    return AccountRole.command(question, "RETRY", repeated, part.amount());
                }
                answered -= part.amount();
            }
        }
        return AccountRole.command(question, "RETURN", null, null);
    }

    /** The other refund that has granted the item. */
    private static Optional<String> first(String item, RefundPurpose asked, Payment payment, Pocket pocket) {
        RefundDebts debts = payment.debts();
        return payment.refunds().stream()
                .map(PaymentRefund::refundNo)
                .filter(refundNo ->
                        Meant.isFor(item, refundNo) && !pocket.declined().contains(refundNo))
                .filter(refundNo -> debts.purpose(refundNo) instanceof RefundPurpose other
                        && other.newReturn() > 0
                        && other.unclear() == 0
                        && !other.replaces().containsKey(asked.refundNo()))
                .findFirst();
    }
}
