package dev.paysaga.account.settlement;

import dev.paysaga.account.ledger.LedgerStore;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.provider.domain.Snapshot;
import dev.paysaga.account.settlement.domain.ExpectedTransfer;
import dev.paysaga.account.settlement.domain.MatchDecision;
import dev.paysaga.account.settlement.domain.MatchDecision.ExpectedChange;
import dev.paysaga.account.settlement.domain.Matching;
import dev.paysaga.account.settlement.domain.PaymentFacts;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.account.settlement.domain.StatementLine;
import dev.paysaga.account.suspense.AccountWorkOrders;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Loads what lines can match, and saves decisions. One lock serializes all matching, because a bank's lines depend on those of
 * providers. It locks no account, so payments never wait for it. Work orders are locked before lines, as in an operator's resolution.
 */
@Component
public final class MatchStore {

    /** Statistics are outdated right after a large import, and a table scan in each batch would take quadratic time. */
    private static final String LOCK = """
            select now(), require_recovered(false), set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true),
                   pg_advisory_xact_lock('expected_transfers'::regclass::oid::bigint)
            """;

    private final JdbcClient jdbc;
    private final JdbcOperations rows;
    private final LineStore lines;
    private final ExpectedStore expected;
    private final LedgerStore ledger;
    private final AccountWorkOrders workOrders;

    MatchStore(
            JdbcClient jdbc,
            JdbcOperations rows,
            LineStore lines,
            ExpectedStore expected,
            LedgerStore ledger,
            AccountWorkOrders workOrders) {
        this.jdbc = jdbc;
        this.rows = rows;
        this.lines = lines;
        this.expected = expected;
        this.ledger = ledger;
        this.workOrders = workOrders;
    }

    /** @return the time of the caller's transaction */
    public Instant lock() {
        return jdbc.sql(LOCK)
                .query((row, number) -> row.getTimestamp(1).toInstant())
                .single();
    }

    /** Stops expecting this account's unmatched transfers. Needs the {@link #lock}. */
    void deleteUnmatchedTransfers(String account) {
        jdbc.sql("delete from expected_transfers where account_key = ? and match_id is null")
                .param(account)
                .update();
    }

    PaymentFacts payments(Source source, List<StatementLine> batch, Set<UUID> unasked) {
        String[] references = batch.stream()
                .filter(line -> source.providerAccountId() != null)
                .map(StatementLine::snapshotReference)
                .filter(Objects::nonNull)
                .toArray(String[]::new);
        return new PaymentFacts(
                references.length == 0
                        ? List.of()
                        : jdbc.sql("""
                select card ->> 'snapshot' from card_payments
                where order_id = any(array(select order_id from provider_references where reference = any(?)))
                  and card ->> 'snapshot' is not null
                """)
                                .param(references)
                                .query((row, number) -> JsonMapper.shared().readValue(row.getString(1), Snapshot.class))
                                .list(),
                unasked);
    }

    Matching.Candidates candidates(
            Source source, List<StatementLine> batch, PaymentFacts payments, List<Source> sources) {
        Set<Integer> lengths = source.providerAccountId() == null ? expected.depositLengths() : Set.of();
        var transfers = new ArrayList<>(expected.withLookups(batch.stream()
                .flatMap(line -> Matching.lookups(source, line, lengths).stream())
                .collect(Collectors.toSet())));
        transfers.addAll(expected.payouts(
                sources.stream()
                        .filter(other -> source.name().equals(other.paysTo()))
                        .toList(),
                batch));
        if (source.type() == Source.Type.BANK && !source.unrelatedTexts().isEmpty()) {
            transfers.addAll(expected.open(Account.external(source.currency()), batch));
        }
        List<StatementLine> counterparts =
                lines
                        .withReferences(
                                batch.stream().flatMap(payments::counterparts).toList())
                        .stream()
                        .map(payments::complete)
                        .toList();
        List<StatementLine> parts = lines.otherParts(source.name(), Matching.partsOf(source, batch, transfers));
        if (!parts.isEmpty()) {
            transfers.addAll(expected.withLookups(parts.stream()
                    .flatMap(line -> Matching.lookups(source, line, lengths).stream())
                    .collect(Collectors.toSet())));
        }
        return new Matching.Candidates(
                transfers, Stream.concat(counterparts.stream(), parts.stream()).toList(), payments, sources);
    }

    /**
     * @param operator null for automatic matching
     * @throws OptimisticLockingFailureException if an operator has resolved one of the lines meanwhile; try again
     */
    void save(MatchDecision decision, @Nullable String operator) {
        post(decision, operator, "the line was matched");
        var trip = new RoundTrip(rows);
        lines.save(decision.lines(), trip);
        expected.save(decision.expected(), trip);
        trip.send();
        lines.wake(decision.expected().stream()
                .map(ExpectedChange::transfer)
                .filter(ExpectedTransfer::isMatchable)
                .toList());
    }

    /**
     * Saves only the transfers and work orders of a decision.
     *
     * @param why the note of the work orders that it closes
     */
    public void post(MatchDecision decision, @Nullable String operator, String why) {
        workOrders.settleLines(decision.settled(), why);
        workOrders.open(decision.opened());
        ledger.postOwn(decision.transfers(), operator);
    }

    void recordManual(UUID matchId, String actor, String note) {
        jdbc.sql("insert into manual_matches (match_id, actor, note) values (?, ?, ?) on conflict do nothing")
                .params(matchId, actor, note)
                .update();
    }
}
