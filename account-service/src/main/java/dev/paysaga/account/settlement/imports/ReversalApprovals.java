package dev.paysaga.account.settlement.imports;

import dev.paysaga.account.settlement.Submitted;
import dev.paysaga.account.settlement.domain.ImportReversal;
import dev.paysaga.account.settlement.domain.ImportReversal.ReversalResult;
import dev.paysaga.events.Amounts;
import dev.paysaga.saga.approval.Allowances;
import dev.paysaga.saga.approval.ApprovableRequest;
import dev.paysaga.saga.approval.Proposals;
import dev.paysaga.saga.approval.Stake;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Has a second person approve reversals of imports above the limit. */
@Component
final class ReversalApprovals implements ApprovableRequest<ImportReversal> {

    private final ImportReversals reversals;
    private final Allowances allowances;
    private final Proposals proposals;
    private final TransactionOperations transaction;

    ReversalApprovals(
            ImportReversals reversals, Allowances allowances, Proposals proposals, TransactionOperations transaction) {
        this.reversals = reversals;
        this.allowances = allowances;
        this.proposals = proposals;
        this.transaction = transaction;
    }

    Submitted<ReversalResult> reverse(ImportReversal reversal, String actor, boolean dryRun) {
        return transaction.execute(status -> {
            allowances.lock(actor);
            ReversalResult planned = reversals.reverse(reversal, actor, true);
            if (dryRun) {
                return new Submitted<>(planned, null);
            }
            var stake = new Stake(planned.currency(), planned.turnover());
            if (allowances.tryUse(actor, stake)) {
                return new Submitted<>(reversals.reverse(reversal, actor, false), null);
            }
            String detail = "Reversing import " + reversal.importId() + " of " + reversal.source()
                    + " needs an approval. Lines: " + planned.lines() + ", with a net sum of "
                    + Amounts.format(planned.amount(), planned.currency()) + " and a turnover of "
                    + Amounts.format(planned.turnover(), planned.currency()) + ". Note: " + reversal.note();
            return new Submitted<>(
                    planned,
                    proposals.open(this, reversal, stake, detail, actor).workOrderId());
        });
    }

    @Override
    public String workOrderKind() {
        return "REVERSAL_PROPOSED";
    }

    @Override
    public Class<ImportReversal> type() {
        return ImportReversal.class;
    }

    @Override
    public void execute(ImportReversal reversal, String proposer) {
        reversals.reverse(reversal, proposer, false);
    }
}
