package dev.paysaga.account.settlement;

import dev.paysaga.account.settlement.domain.ManualMatch;
import dev.paysaga.account.settlement.domain.ManualMatch.MatchResult;
import dev.paysaga.account.settlement.domain.Refusal;
import dev.paysaga.saga.web.Problem;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Carries out operators' matches. */
@Component
final class ManualMatches {

    private final MatchStore matches;
    private final LineStore lines;
    private final ExpectedStore expected;
    private final SourceStore sources;
    private final TransactionOperations transaction;

    ManualMatches(
            MatchStore matches,
            LineStore lines,
            ExpectedStore expected,
            SourceStore sources,
            TransactionOperations transaction) {
        this.matches = matches;
        this.lines = lines;
        this.expected = expected;
        this.sources = sources;
        this.transaction = transaction;
    }

    /** @param dryRun checks the match without storing it */
    MatchResult match(ManualMatch match, String actor, boolean dryRun) {
        try {
            return transaction.execute(status -> {
                Instant now = matches.lock();
                ManualMatch.Outcome outcome =
                        match.decide(lines.find(match.lines()), expected.find(match.transfers()), sources.list(), now);
                if (!dryRun) {
                    matches.save(outcome.decision(), actor);
                    // A transfer that takes a line's excess joins that line's match, so that counts as made by hand
                    // too.
                    Stream.concat(
                                    Stream.of(outcome.result().matchId()),
                                    outcome.decision().expected().stream()
                                            .map(change -> change.transfer().matchId()))
                            .filter(Objects::nonNull)
                            .distinct()
                            .forEach(id -> matches.recordManual(id, actor, match.note()));
                }
                return outcome.result();
            });
        } catch (Refusal refusal) {
            throw Refusals.problem(refusal);
        } catch (OptimisticLockingFailureException e) {
            throw Problem.of(
                    HttpStatus.CONFLICT, "already-matched", "Another operator has just resolved one of the lines.");
        }
    }
}
