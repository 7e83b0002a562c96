package dev.paysaga.account.settlement;

import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.saga.approval.Allowances;
import dev.paysaga.saga.approval.ApprovableRequest;
import dev.paysaga.saga.approval.Proposals;
import dev.paysaga.saga.approval.Stake;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** A text for unrelated business pays out lines of any amount, so a second person approves each new one while limits are set. */
@Component
final class UnrelatedTextApprovals implements ApprovableRequest<UnrelatedTextApprovals.Addition> {

    private final OpeningBalanceApprovals balances;
    private final SourceService sources;
    private final Allowances allowances;
    private final Proposals proposals;
    private final TransactionOperations transaction;

    UnrelatedTextApprovals(
            OpeningBalanceApprovals balances,
            SourceService sources,
            Allowances allowances,
            Proposals proposals,
            TransactionOperations transaction) {
        this.balances = balances;
        this.sources = sources;
        this.allowances = allowances;
        this.proposals = proposals;
        this.transaction = transaction;
    }

    record Addition(String source, List<String> texts) {}

    Submitted<Source> create(Source wanted, String actor) {
        var withheld = new ArrayList<String>();
        List<String> approved = sources.list().stream()
                .filter(stored -> stored.name().equals(wanted.name()))
                .flatMap(stored -> stored.unrelatedTexts().stream())
                .toList();
        return transaction.execute(
                status -> propose(balances.create(allowed(wanted, approved, withheld), actor), withheld, actor));
    }

    Submitted<Source> change(String name, UnaryOperator<Source> change, String actor) {
        var withheld = new ArrayList<String>();
        UnaryOperator<Source> allowed = before -> allowed(change.apply(before), before.unrelatedTexts(), withheld);
        return transaction.execute(status -> propose(balances.change(name, allowed, actor), withheld, actor));
    }

    /** @param withheld receives the texts that need an approval */
    private Source allowed(Source wanted, List<String> approved, List<String> withheld) {
        var texts = new ArrayList<String>();
        wanted.unrelatedTexts()
                .forEach(text -> (allowances.areLimited() && !approved.contains(text) ? withheld : texts).add(text));
        return wanted.withUnrelatedTexts(texts);
    }

    private Submitted<Source> propose(Submitted<Source> stored, List<String> texts, String actor) {
        if (texts.isEmpty()) {
            return stored;
        }
        Source source = stored.result();
        String detail = (source.type() == Source.Type.BANK
                        ? "Debits of " + source.name() + " with one of these texts would leave the ledger"
                        : "Debits and credits of " + source.name() + " in one of these categories would be posted")
                + " as unrelated business,"
                + " in any amount and including those now in suspense: \"" + String.join("\", \"", texts) + "\".";
        var addition = new Addition(source.name(), texts);
        var proposal = proposals.open(this, addition, new Stake(source.currency(), 0), detail, actor);
        return new Submitted<>(source, Objects.requireNonNullElse(stored.workOrderId(), proposal.workOrderId()));
    }

    @Override
    public String workOrderKind() {
        return "UNRELATED_TEXTS_PROPOSED";
    }

    @Override
    public Class<Addition> type() {
        return Addition.class;
    }

    @Override
    public void execute(Addition addition, String proposer) {
        UnaryOperator<Source> add = source ->
                source.withUnrelatedTexts(Stream.concat(source.unrelatedTexts().stream(), addition.texts().stream())
                        .distinct()
                        .toList());
        sources.change(addition.source(), add, proposer);
    }
}
