package dev.paysaga.account.settlement;

import dev.paysaga.account.settlement.domain.MatchDecision;
import dev.paysaga.account.settlement.domain.Matching;
import dev.paysaga.account.settlement.domain.PaymentFacts;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.account.settlement.domain.StatementLine;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.PeriodicTask.FirstRun;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Matches imported lines in short transactions. It pauses after each, so that payments keep most of the CPU and disk. */
@Component
public final class LineMatching {

    private static final int BATCH_SIZE = 200;

    private final SourceStore sources;
    private final LedgerScan scan;
    private final LineStore lines;
    private final MatchStore matches;
    private final InquiryStore inquiries;
    private final BypassWorkOrders bypasses;
    private final SettlementProperties properties;
    private final TransactionOperations transaction;
    private volatile boolean reconsidered;

    LineMatching(
            SourceStore sources,
            LedgerScan scan,
            LineStore lines,
            MatchStore matches,
            InquiryStore inquiries,
            BypassWorkOrders bypasses,
            SettlementProperties properties,
            TransactionOperations transaction) {
        this.sources = sources;
        this.scan = scan;
        this.lines = lines;
        this.matches = matches;
        this.inquiries = inquiries;
        this.bypasses = bypasses;
        this.properties = properties;
        this.transaction = transaction;
    }

    /** It has a thread of its own, since a large import keeps it busy for minutes. */
    @Bean
    PeriodicTask lineMatchingTask() {
        Runnable work = PeriodicTask.loggingOutageOnce("line-matching", this::poll);
        return new PeriodicTask("line-matching", properties.poll(), FirstRun.AFTER_INTERVAL, work);
    }

    private void poll() {
        if (!reconsidered) {
            reconsider();
            reconsidered = true;
        }
        run();
    }

    /** Returns when no line is due, or the thread is interrupted. */
    public void run() {
        boolean worked = true;
        while (worked && !Thread.currentThread().isInterrupted()) {
            try {
                worked = pass();
            } catch (OptimisticLockingFailureException operatorWasFirst) {
                worked = true;
            }
        }
    }

    /** Has the waiting lines matched again, since an earlier release can have left lines that this one matches. */
    void reconsider() {
        paced(now -> {
            lines.wakeAll();
            return now;
        });
    }

    /** Takes only lines that were due before the scan, so that none is suspended although its transfer existed. */
    private boolean pass() {
        List<Source> all = sources.list();
        if (all.isEmpty()) {
            return false;
        }
        paced(now -> lines.noteAssignments() + inquiries.wakeAnswered());
        Instant cutoff = sources.now();
        all.forEach(this::scan);
        boolean worked = false;
        // Providers first: their payouts are what banks' lines match.
        for (Source source : all.stream()
                .sorted(Comparator.comparing(each -> each.type() == Source.Type.BANK))
                .toList()) {
            while (!Thread.currentThread().isInterrupted() && paced(now -> matchBatch(source.name(), cutoff, now))) {
                worked = true;
            }
        }
        return worked;
    }

    private void scan(Source source) {
        Optional<LedgerScan.Cursor> next = Optional.of(scan.begin(source));
        while (next.isPresent() && !Thread.currentThread().isInterrupted()) {
            LedgerScan.Cursor cursor = next.get();
            next = paced(now -> scan.next(source, cursor));
        }
    }

    private boolean matchBatch(String name, Instant cutoff, Instant now) {
        List<StatementLine> due = lines.due(name, cutoff, BATCH_SIZE);
        if (!due.isEmpty()) {
            match(due, unasked(due), now, properties.grace());
        }
        return !due.isEmpty();
    }

    /** Ends the grace period of an open line. It stays open if it awaits its provider. Never call it in a transaction. */
    void decideNow(UUID lineId) {
        // Both before the scan, which then has the transfers that the provider has reported.
        Set<UUID> unasked = inquiries.unasked(List.of(lineId));
        if (inquiries.isTooRecent(lineId)) {
            inquiries.listChangesNow(lineId);
            return;
        }
        sources.list().forEach(this::scan);
        transaction.executeWithoutResult(status -> {
            Instant now = matches.lock();
            List<StatementLine> line = lines.find(List.of(lineId));
            if (line.stream().anyMatch(found -> found.status() == StatementLine.Status.OPEN)) {
                match(line, unasked, now, Duration.ZERO);
            }
        });
    }

    private Set<UUID> unasked(List<StatementLine> due) {
        List<UUID> ids = due.stream()
                .filter(line -> PaymentFacts.ASKED_KINDS.contains(line.kind()))
                .map(StatementLine::id)
                .toList();
        return ids.isEmpty() ? Set.of() : inquiries.unasked(ids);
    }

    /** @param due lines of one source */
    private void match(List<StatementLine> due, Set<UUID> unasked, Instant now, Duration grace) {
        List<Source> all = sources.list();
        Source source = all.stream()
                .filter(each -> each.name().equals(due.getFirst().source()))
                .findAny()
                .orElseThrow();
        PaymentFacts payments = matches.payments(source, due, unasked);
        List<StatementLine> batch = due.stream().map(payments::complete).toList();
        MatchDecision decision =
                Matching.decide(source, batch, matches.candidates(source, batch, payments, all), now, grace);
        matches.save(decision, null);
        bypasses.report(source, decision.bypassed());
    }

    private <T> T paced(Function<Instant, T> work) {
        var pace = new BackgroundPace(properties.pauseFactor());
        T result = transaction.execute(status -> work.apply(matches.lock()));
        pace.pause();
        return result;
    }
}
