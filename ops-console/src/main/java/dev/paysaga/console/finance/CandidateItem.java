package dev.paysaga.console.finance;

import dev.paysaga.console.page.Text;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * An open transfer that an unmatched statement line may be.
 *
 * @param orderName the reference or number of its order
 */
public record CandidateItem(
        UUID transferId,
        String kind,
        @Nullable String reference,
        long amount,
        LocalDate date,
        String account,
        @Nullable String orderName) {

    /** Such as "Deposit DEP-1". */
    public String title() {
        return (kind.equals("PAY_OUT") ? "Manual payment" : Text.words(kind))
                + (reference == null ? "" : " " + reference)
                + (orderName == null ? "" : " for order " + orderName);
    }

    /** Money that staff may have paid without recording it. */
    public record Debt(UUID workOrderId, @Nullable String orderName, long amount, String account) {}

    /** @param state of its latest attempt: PAYABLE, PAID, REFUNDED, UNPAID, HELD or TRANSFERRED */
    public record Invoice(
            UUID orderId,
            String reference,
            long amount,
            String account,
            String state,
            @Nullable Long received) {}

    public record OtherMoney(String actor, String note) {}

    public record Page(
            List<CandidateItem> transfers,
            List<CandidateItem> matched,
            List<Debt> debts,
            List<Invoice> invoices,
            List<OtherMoney> otherMoney) {

        public static final Page NONE = new Page(List.of(), List.of(), List.of(), List.of(), List.of());
    }
}
