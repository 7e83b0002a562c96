package dev.paysaga.chaos.verdict;

import dev.paysaga.chaos.clients.Promise;
import dev.paysaga.chaos.clients.Promise.Terms;
import dev.paysaga.reconciliation.Difference;
import java.util.List;

/**
 * The requests that failovers have lost and {@link AllowedLoss may lose}, and the list of their consequences that a run tolerates. Each
 * entry of that list names the loss that causes it. A rule that is not listed fails the run, even with a work order.
 *
 * @param requests one finding for each lost request
 * @param deposits the lost deposits, each once
 * @param receipts the lost receipts, each once
 */
record RecordedLosses(List<Difference> requests, List<Promise.Deposit> deposits, List<Promise.Receipt> receipts) {

    static final RecordedLosses NONE = new RecordedLosses(List.of(), List.of(), List.of());

    /** Whether the books lack no more than was lost of this wallet or shelf. */
    boolean explain(Difference difference) {
        long lost = switch (difference.rule()) {
            case "wallet-overdrawn" -> money(difference.subject());
            case "oversold" -> units(difference.subject());
            default -> 0;
        };
        return difference.amount() instanceof Long missing && missing < 0 && missing >= -lost;
    }

    /** Whether the order's wallet has lost a deposit. */
    boolean includeMoneyOf(Terms order) {
        return money(order.merchant() + "/" + order.payer()) > 0;
    }

    /** Whether the order's shelf has lost a receipt. */
    boolean includeStockOf(Terms order) {
        return units(order.merchant() + "/" + order.sku()) > 0;
    }

    private long money(String wallet) {
        return deposits.stream()
                .filter(deposit -> wallet.equals(deposit.merchant() + "/" + deposit.account()))
                .mapToLong(Promise.Deposit::amount)
                .sum();
    }

    private long units(String shelf) {
        return receipts.stream()
                .filter(receipt -> shelf.equals(receipt.merchant() + "/" + receipt.sku()))
                .mapToLong(Promise.Receipt::quantity)
                .sum();
    }
}
