package dev.paysaga.stack.chaos.verdict;

import dev.paysaga.sandbox.Books;
import dev.paysaga.stack.chaos.clients.CardClients;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Judges one payer's balance by the provider's books and by what staff were told to pay. All amounts are in cents.
 *
 * @param largestRefund the largest refund that the order lists; 0 if it has none
 * @param debts the order's work orders about debts
 */
record PayerAudit(
        List<Books.Entry> pages, boolean canceled, CardClients.Intent intent, long largestRefund, List<Debt> debts) {

    /**
     * @param owedToPayer as the work order shows it; negative if the payer owes it
     * @param action null while it is open
     */
    record Debt(long owedToPayer, @Nullable String action) {}

    /** @return the broken rule; null if the payer has paid what is due, or one work order shows the difference */
    @Nullable
    String brokenRule() {
        long taken = CardAudit.sum(pages, Books.Entry::captured);
        long repaid = CardAudit.sum(pages, Books.Entry::refunded) + decided("PAY_OUT");
        if (repaid > (canceled ? taken : intent.granted())) {
            return "payer-repaid-twice";
        }
        long returned = repaid + CardAudit.sum(pages, Books.Entry::withdrawn);
        // Of two refunds, the second may replace a failed first one.
        long least = canceled ? taken : Math.max(repaid, largestRefund - decided("WRITE_OFF"));
        long most = canceled ? taken : intent.granted() - decided("WRITE_OFF");
        List<Debt> open = debts.stream().filter(debt -> debt.action() == null).toList();
        long shown =
                open.isEmpty() ? accepted(least - returned) : open.getFirst().owedToPayer();
        return open.size() <= 1 && least - returned <= shown && shown <= Math.max(least, most) - returned
                ? null
                : "payer-balance-not-shown";
    }

    /** The debt of the payer, if staff have accepted exactly that; otherwise 0. */
    private long accepted(long owed) {
        return owed < 0 && debts.contains(new Debt(owed, "WRITE_OFF")) ? owed : 0;
    }

    private long decided(String action) {
        return CardAudit.sum(debts, debt -> action.equals(debt.action()) ? Math.max(0, debt.owedToPayer()) : 0);
    }
}
