package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.events.Amounts;
import dev.paysaga.saga.EventIds;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * An operator's statement that these lines and transfers are the same money.
 *
 * @param acceptDifference whether one line may have another amount than transfers that it does not name; null in proposals of release 0.5.0
 */
public record ManualMatch(
        List<UUID> lines,
        List<UUID> transfers,
        String note,
        @Nullable Boolean acceptDifference) {

    /** @param amount the larger of the money in and the money out, so it is positive also if the items cancel out */
    public record MatchResult(UUID matchId, String currency, long amount) {}

    public record Outcome(MatchResult result, MatchDecision decision) {}

    /**
     * @param foundLines those of {@code lines} that exist
     * @param foundTransfers those of {@code transfers} that await a line or had one
     * @throws Refusal if the sums differ although the line does not name the transfers, or an item cannot be part of this match
     */
    public Outcome decide(
            List<StatementLine> foundLines, List<ExpectedTransfer> foundTransfers, List<Source> sources, Instant now) {
        boolean ofExcess = foundLines.size() == 1
                && lines.size() == 1
                && foundLines.getFirst().hasExcess()
                && isExcessOf(foundLines.getFirst(), foundTransfers);
        checkOpen(foundLines, foundTransfers, ofExcess);
        Source source = source(foundLines, foundTransfers, sources);
        String currency = foundLines.isEmpty() ? foundTransfers.getFirst().currency() : source.currency();
        boolean named = foundLines.size() == 1 && mayDiffer(foundLines.getFirst(), foundTransfers);
        long amount = amount(currency, foundLines, foundTransfers, named || ofExcess);
        UUID matchId = EventIds.named(0, "account\nMATCH\n" + new TreeSet<>(lines) + new TreeSet<>(transfers));
        var bookings = new Bookings(source, now);
        if (ofExcess) {
            bookings.extend(foundLines.getFirst(), foundTransfers);
            return new Outcome(new MatchResult(matchId, currency, amount), bookings.decision());
        }
        if (named) {
            bookings.match(foundLines, foundTransfers, matchId);
            return new Outcome(new MatchResult(matchId, currency, amount), bookings.decision());
        }
        foundLines.forEach(line -> bookings.close(line, matchId));
        var byAccount = new TreeMap<String, Long>();
        for (ExpectedTransfer transfer : foundTransfers) {
            bookings.put(transfer.with(matchId, null));
            byAccount.merge(transfer.account(), transfer.amount(), Long::sum);
        }
        byAccount.forEach((account, sum) -> {
            if (sum != 0 && !account.equals(source.account())) {
                bookings.post(Transfer.Kind.SETTLEMENT, foundLines.getFirst(), account, account, sum);
            }
        });
        return new Outcome(new MatchResult(matchId, currency, amount), bookings.decision());
    }

    /** Whether the amounts may differ: the line has the numbers of these transfers in any spelling, or the operator accepts it. */
    private boolean mayDiffer(StatementLine line, List<ExpectedTransfer> transfers) {
        var text = new AssignedLine(line.id(), line.text());
        return !transfers.isEmpty()
                && transfers.stream()
                        .allMatch(transfer -> transfer.isOutside()
                                && Long.signum(transfer.amount()) == Long.signum(line.gross())
                                && (Boolean.TRUE.equals(acceptDifference)
                                        || (transfer.reference() instanceof String number && text.names(number))));
    }

    /** Whether these deposits or withdrawals are what a matched line has beyond its other ones. */
    private boolean isExcessOf(StatementLine line, List<ExpectedTransfer> transfers) {
        return mayDiffer(line, transfers)
                || transfers.stream().allMatch(ExpectedTransfer::isOutside)
                        && transfers.stream()
                                        .mapToLong(ExpectedTransfer::amount)
                                        .sum()
                                == line.suspended();
    }

    private void checkOpen(List<StatementLine> foundLines, List<ExpectedTransfer> foundTransfers, boolean ofExcess) {
        var missing = new TreeSet<>(lines);
        missing.addAll(transfers);
        for (StatementLine line : foundLines) {
            if (!line.isUnmatched() && !line.isPostedByRule() && !ofExcess) {
                throw new Refusal(
                        Refusal.Reason.ALREADY_MATCHED, "Line " + line.id() + " is already matched or resolved.");
            }
            if (line.status() == StatementLine.Status.NEW) {
                throw notMatchable("Line " + line.id() + " awaits automatic matching. Try again shortly.");
            }
            missing.remove(line.id());
        }
        for (ExpectedTransfer transfer : foundTransfers) {
            if (transfer.matchId() != null) {
                throw new Refusal(Refusal.Reason.ALREADY_MATCHED, "Transfer " + transfer.id() + " is already matched.");
            }
            missing.remove(transfer.id());
        }
        if (!missing.isEmpty()) {
            throw notMatchable(missing.first() + " is not an open item of the proof of cash.");
        }
    }

    private static Source source(List<StatementLine> lines, List<ExpectedTransfer> transfers, List<Source> sources) {
        if (lines.stream().map(StatementLine::source).distinct().count() > 1) {
            throw notMatchable("The lines must belong to one source.");
        }
        if (lines.isEmpty()
                && transfers.stream().map(ExpectedTransfer::account).distinct().count() > 1) {
            throw notMatchable("Transfers without a line cancel out only on one account.");
        }
        Source source = sources.stream()
                .filter(each -> lines.isEmpty()
                        ? confirms(each, transfers.getFirst())
                                || each.settles(transfers.getFirst().account())
                        : each.name().equals(lines.getFirst().source()))
                .findFirst()
                .orElseThrow();
        for (ExpectedTransfer transfer : transfers) {
            if (!lines.isEmpty() && !confirms(source, transfer)) {
                throw notMatchable("Transfer " + transfer.id() + " belongs to another provider or currency than "
                        + source.name() + ".");
            }
        }
        return source;
    }

    private static boolean confirms(Source source, ExpectedTransfer transfer) {
        return AccountRole.of(transfer.account()) == AccountRole.CLEARING
                ? transfer.account().equals(source.account())
                : transfer.currency().equals(source.currency());
    }

    private static long amount(
            String currency, List<StatementLine> lines, List<ExpectedTransfer> transfers, boolean mayDiffer) {
        long[] stated = lines.stream().mapToLong(StatementLine::gross).toArray();
        long[] posted = transfers.stream().mapToLong(ExpectedTransfer::amount).toArray();
        long amount = Math.max(turnover(stated), turnover(posted));
        long ofLines = LongStream.of(stated).sum();
        long ofTransfers = LongStream.of(posted).sum();
        if (ofLines != ofTransfers && !mayDiffer) {
            throw new Refusal(
                    Refusal.Reason.SUMS_DIFFER,
                    "The lines add up to " + Amounts.format(ofLines, currency) + ", the transfers to "
                            + Amounts.format(ofTransfers, currency) + ".");
        }
        return amount;
    }

    private static long turnover(long[] amounts) {
        try {
            return Math.max(
                    LongStream.of(amounts).filter(amount -> amount > 0).reduce(0, Math::addExact),
                    LongStream.of(amounts).filter(amount -> amount < 0).reduce(0, Math::subtractExact));
        } catch (ArithmeticException e) {
            throw notMatchable("The sum of the amounts is too large.");
        }
    }

    private static Refusal notMatchable(String why) {
        return new Refusal(Refusal.Reason.NOT_MATCHABLE, why);
    }
}
