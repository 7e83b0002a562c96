package dev.paysaga.account.settlement;

import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.events.Amounts;
import dev.paysaga.saga.approval.Allowances;
import dev.paysaga.saga.approval.ApprovableRequest;
import dev.paysaga.saga.approval.Proposals;
import dev.paysaga.saga.approval.Stake;
import dev.paysaga.saga.web.Problem;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Has a second person approve opening balances above the limit. The other settings of the source apply at once. */
@Component
final class OpeningBalanceApprovals implements ApprovableRequest<OpeningBalanceApprovals.Change> {

    private final SourceService sources;
    private final Allowances allowances;
    private final Proposals proposals;
    private final TransactionOperations transaction;

    OpeningBalanceApprovals(
            SourceService sources, Allowances allowances, Proposals proposals, TransactionOperations transaction) {
        this.sources = sources;
        this.allowances = allowances;
        this.proposals = proposals;
        this.transaction = transaction;
    }

    record Change(String source, String currency, long before, long after) {

        /** The new balance counts as well as the difference, so that small steps cannot reach a large balance. */
        private Stake stake() {
            long difference = Math.absExact(Math.subtractExact(after, before));
            return new Stake(currency, difference == 0 ? 0 : Math.max(difference, Math.absExact(after)));
        }
    }

    Submitted<Source> create(Source wanted, String actor) {
        return transaction.execute(status -> {
            allowances.lock(actor);
            Source empty = wanted.withOpeningBalance(0);
            boolean waits = !sources.list().contains(wanted) && !useAllowance(empty, wanted, actor);
            return submit(sources.create(waits ? empty : wanted, actor), wanted.openingBalance(), actor);
        });
    }

    Submitted<Source> change(String name, UnaryOperator<Source> change, String actor) {
        var balance = new AtomicLong();
        UnaryOperator<Source> allowed = before -> {
            Source wanted = change.apply(before);
            balance.set(wanted.openingBalance());
            return useAllowance(before, wanted, actor) ? wanted : wanted.withOpeningBalance(before.openingBalance());
        };
        return transaction.execute(status -> {
            allowances.lock(actor);
            return submit(sources.change(name, allowed, actor), balance.get(), actor);
        });
    }

    private boolean useAllowance(Source before, Source wanted, String actor) {
        return allowances.tryUse(
                actor, changeOf(before, wanted.openingBalance()).stake());
    }

    private Submitted<Source> submit(Source stored, long balance, String actor) {
        if (stored.openingBalance() == balance) {
            return new Submitted<>(stored, null);
        }
        Change change = changeOf(stored, balance);
        String detail =
                "An opening balance of " + Amounts.format(balance, stored.currency()) + " for source " + stored.name()
                        + " on " + stored.startDate() + " needs an approval. Until then it is "
                        + Amounts.format(stored.openingBalance(), stored.currency()) + ".";
        return new Submitted<>(
                stored,
                proposals.open(this, change, change.stake(), detail, actor).workOrderId());
    }

    private static Change changeOf(Source source, long balance) {
        return new Change(source.name(), source.currency(), source.openingBalance(), balance);
    }

    @Override
    public String workOrderKind() {
        return "OPENING_BALANCE_PROPOSED";
    }

    @Override
    public Class<Change> type() {
        return Change.class;
    }

    @Override
    public @Nullable String voidReason(Change change) {
        return voidReason(change, sources.get(change.source()));
    }

    private static @Nullable String voidReason(Change change, Source source) {
        return source.openingBalance() == change.before()
                ? null
                : "The opening balance of " + source.name() + " has changed since this proposal. Reject it.";
    }

    @Override
    public void execute(Change change, String proposer) {
        UnaryOperator<Source> approved = source -> {
            if (voidReason(change, source) instanceof String reason) {
                throw Problem.of(HttpStatus.CONFLICT, "proposal-void", reason);
            }
            return source.withOpeningBalance(change.after());
        };
        sources.change(change.source(), approved, proposer);
    }
}
