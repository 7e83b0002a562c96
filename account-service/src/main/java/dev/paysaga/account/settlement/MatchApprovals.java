package dev.paysaga.account.settlement;

import dev.paysaga.account.settlement.domain.ManualMatch;
import dev.paysaga.account.settlement.domain.ManualMatch.MatchResult;
import dev.paysaga.events.Amounts;
import dev.paysaga.saga.approval.Allowances;
import dev.paysaga.saga.approval.ApprovableRequest;
import dev.paysaga.saga.approval.Proposals;
import dev.paysaga.saga.approval.Stake;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Has a second person approve manual matches above the limit. */
@Component
final class MatchApprovals implements ApprovableRequest<ManualMatch> {

    private final ManualMatches matches;
    private final Allowances allowances;
    private final Proposals proposals;
    private final TransactionOperations transaction;

    MatchApprovals(
            ManualMatches matches, Allowances allowances, Proposals proposals, TransactionOperations transaction) {
        this.matches = matches;
        this.allowances = allowances;
        this.proposals = proposals;
        this.transaction = transaction;
    }

    /** The dry run's lock lasts until the transaction ends, so the amount cannot change after its comparison with the limit. */
    Submitted<MatchResult> match(ManualMatch match, String actor) {
        return transaction.execute(status -> {
            allowances.lock(actor);
            MatchResult planned = matches.match(match, actor, true);
            var stake = new Stake(planned.currency(), planned.amount());
            if (allowances.tryUse(actor, stake)) {
                return new Submitted<>(matches.match(match, actor, false), null);
            }
            String detail = "A manual match of " + Amounts.format(planned.amount(), planned.currency())
                    + " needs an approval. Lines: " + match.lines() + ". Transfers: " + match.transfers() + ". Note: "
                    + match.note();
            return new Submitted<>(
                    planned, proposals.open(this, match, stake, detail, actor).workOrderId());
        });
    }

    @Override
    public String workOrderKind() {
        return "MATCH_PROPOSED";
    }

    @Override
    public Class<ManualMatch> type() {
        return ManualMatch.class;
    }

    @Override
    public void execute(ManualMatch match, String proposer) {
        matches.match(match, proposer, false);
    }
}
