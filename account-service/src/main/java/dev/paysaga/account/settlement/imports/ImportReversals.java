package dev.paysaga.account.settlement.imports;

import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.settlement.MatchStore;
import dev.paysaga.account.settlement.Refusals;
import dev.paysaga.account.settlement.SourceStore;
import dev.paysaga.account.settlement.domain.CounterPostings;
import dev.paysaga.account.settlement.domain.ImportReversal;
import dev.paysaga.account.settlement.domain.ImportReversal.ReversalResult;
import dev.paysaga.account.settlement.domain.ImportReversal.StoredImport;
import dev.paysaga.account.settlement.domain.MatchDecision;
import dev.paysaga.account.settlement.domain.Refusal;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.saga.web.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Reverses imports, each in one transaction. Matching waits meanwhile; payments do not. */
@Component
final class ImportReversals {

    private final ReversalStore store;
    private final MatchStore matches;
    private final SourceStore sources;
    private final TransactionOperations transaction;

    ImportReversals(ReversalStore store, MatchStore matches, SourceStore sources, TransactionOperations transaction) {
        this.store = store;
        this.matches = matches;
        this.sources = sources;
        this.transaction = transaction;
    }

    /** @param dryRun checks the reversal without storing it */
    ReversalResult reverse(ImportReversal reversal, String actor, boolean dryRun) {
        try {
            return transaction.execute(status -> run(reversal, actor, dryRun));
        } catch (Refusal refusal) {
            throw Refusals.problem(refusal);
        } catch (OptimisticLockingFailureException e) {
            throw Problem.of(
                    HttpStatus.CONFLICT,
                    "line-resolved",
                    "Another operator has just resolved one of the lines. Try again.");
        }
    }

    private ReversalResult run(ImportReversal reversal, String actor, boolean dryRun) {
        Source source = sources.lock(reversal.source()).orElseThrow();
        matches.lock();
        StoredImport stored = store.find(reversal)
                .orElseThrow(() -> Problem.notFound("Imported file " + reversal.importId() + " of " + source.name()));
        ImportReversal.Content content = store.content(reversal);
        reversal.check(source, stored, content);
        var workOrders = new AtomicInteger();
        Consumer<List<Transfer>> takeBack = transfers -> {
            MatchDecision decision = CounterPostings.decide(reversal.importId(), transfers);
            workOrders.addAndGet(decision.opened().size());
            if (!dryRun) {
                matches.post(decision, actor, "its import was reversed");
            }
        };
        var posted = new ArrayList<UUID>();
        store.transfersOfImport(
                reversal, takeBack.andThen(chunk -> chunk.forEach(transfer -> posted.add(transfer.id()))));
        List<UUID> partners = store.partners(reversal, posted);
        store.transfersOfLines(partners, takeBack);
        if (!dryRun) {
            store.remove(reversal, posted, partners, actor);
        }
        return new ReversalResult(
                reversal.importId(),
                source.name(),
                source.currency(),
                dryRun,
                content.lines(),
                content.amount(),
                content.turnover(),
                partners.size(),
                workOrders.get());
    }
}
