package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What to store about a batch of lines. A decision changes nothing by itself.
 *
 * @param expected new payouts, and expected transfers whose match has changed
 * @param settled the work orders of suspended lines that are now matched
 * @param bypassed the lines of charges whose money is not in the provider's balance
 */
public record MatchDecision(
        List<LineChange> lines,
        List<Transfer> transfers,
        List<ExpectedChange> expected,
        List<AccountWorkOrder> opened,
        List<UUID> settled,
        List<StatementLine> bypassed) {

    /**
     * @param postedAt since when the ledger contains its gross amount; null if that has not changed
     * @param dueAt of the next attempt; null if only a new transfer can change the result
     * @param workOrderId null if none was opened now
     */
    public record LineChange(
            StatementLine line,
            @Nullable Instant postedAt,
            @Nullable Instant dueAt,
            @Nullable UUID workOrderId) {}

    public record ExpectedChange(
            ExpectedTransfer transfer, @Nullable Instant matchedAt) {}
}
