package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.settlement.domain.StatementLine.Status;
import dev.paysaga.statements.Line;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what the lines of one source match. An amount alone never matches.
 *
 * <pre>
 * line                       matches                                        posting
 * charge, refund, dispute    the transfer with its provider's id            none; an excess goes to suspense
 * the same, converted        that transfer, in the payment's currency       each amount to CONVERSION in its currency
 * the same, without amount   that transfer: its money is elsewhere          EXTERNAL to CLEARING
 * refund and its failure     each other, if the ledger has neither          none; if the rate has changed, both to CONVERSION
 * charge and its failure     the same                                       the same
 * fee                                                                       FEES to the source
 * provider's payout          its reversal, unless the bank has paid         TRANSIT to CLEARING
 * bank's payout              same amount and payout text, within 7 days     BANK to TRANSIT
 * deposit, withdrawal        the only one of this amount that it names      the source to EXTERNAL
 * the same, other amounts    all that it names: {@link NamedPayments}       the same; the difference goes to suspense
 * unknown refund, dispute    waits until its provider has responded
 * reserve                                                                   none
 * unrelated business         nothing, until a transfer claims it            the source to EXTERNAL
 * other, after the grace                                                    the source to SUSPENSE
 * </pre>
 */
public final class Matching {

    private static final Duration PENDING_REFUND_POLL = Duration.ofHours(1);

    /** Only a fallback: the capture or the failure's line ends the wait at once. */
    private static final Duration PENDING_CHARGE_POLL = Duration.ofDays(1);

    private static final Map<Line.Kind, Transfer.Kind> TRANSFER_KINDS = Map.of(
            Line.Kind.CHARGE, Transfer.Kind.CHARGE,
            Line.Kind.REFUND, Transfer.Kind.REFUND,
            Line.Kind.REFUND_FAILURE, Transfer.Kind.REFUND_REVERSAL,
            Line.Kind.DISPUTE, Transfer.Kind.CHARGEBACK,
            Line.Kind.DISPUTE_REVERSAL, Transfer.Kind.CHARGEBACK_REVERSAL);

    /**
     * What the lines can match. The lists may contain more than that.
     *
     * @param transfers those with the {@link #lookups} of the lines, and for a bank the payouts in transit and the
     *     open withdrawals of the lines' amounts
     * @param lines those with the {@link PaymentFacts#counterparts} of the lines, and the other {@link #partsOf} their payments
     * @param sources all sources
     */
    public record Candidates(
            List<ExpectedTransfer> transfers, List<StatementLine> lines, PaymentFacts payments, List<Source> sources) {}

    private final Source source;
    private final Candidates candidates;
    private final Instant now;
    private final Bookings bookings;
    private final Map<String, List<ExpectedTransfer>> byLookup = new HashMap<>();
    private final Map<Long, List<ExpectedTransfer>> payoutsByAmount = new HashMap<>();
    private final Set<Integer> depositLengths = new HashSet<>();

    private Matching(Source source, Candidates candidates, Instant now) {
        this.source = source;
        this.candidates = candidates;
        this.now = now;
        this.bookings = new Bookings(source, now);
        candidates.transfers().stream()
                .filter(transfer -> transfer.currency().equals(source.currency()) || source.settles(transfer.account()))
                .distinct()
                .sorted(Comparator.comparing(ExpectedTransfer::date).thenComparing(ExpectedTransfer::createdAt))
                .forEach(this::index);
    }

    /**
     * The {@link ExpectedTransfer#lookup} values that a line can match.
     *
     * @param depositLengths the lengths that deposit numbers have
     */
    public static Set<String> lookups(Source source, StatementLine line, Set<Integer> depositLengths) {
        var lookups = new LinkedHashSet<String>();
        Stream.of(line.providerId(), line.providerRef())
                .filter(Objects::nonNull)
                .forEach(lookups::add);
        boolean numbered = source.type() == Source.Type.BANK || (line.kind() == Line.Kind.CHARGE && line.gross() > 0);
        if (source.providerAccountId() == null && numbered) {
            lookups.addAll(Words.of(Objects.requireNonNullElse(line.providerRef(), line.text()), depositLengths));
        }
        return lookups;
    }

    /** The open deposits and withdrawals of each line that may be one part of their payment. */
    public static Map<UUID, List<UUID>> partsOf(
            Source source, List<StatementLine> lines, List<ExpectedTransfer> transfers) {
        var matching = new Matching(
                source, new Candidates(transfers, List.of(), new PaymentFacts(List.of()), List.of()), Instant.EPOCH);
        var parts = new HashMap<UUID, List<UUID>>();
        for (StatementLine line : source.providerAccountId() == null ? lines : List.<StatementLine>of()) {
            List<ExpectedTransfer> named = matching.numbered(line);
            if (named.size() > 1 || named.stream().anyMatch(transfer -> transfer.amount() != line.gross())) {
                parts.put(line.id(), named.stream().map(ExpectedTransfer::id).toList());
            }
        }
        return parts;
    }

    /** @param grace how long after its import a line may wait for its transfer */
    public static MatchDecision decide(
            Source source, List<StatementLine> lines, Candidates candidates, Instant now, Duration grace) {
        var matching = new Matching(source, candidates, now);
        Bookings bookings = matching.bookings;
        for (StatementLine line : lines) {
            if (line.status() == Status.NEW) {
                bookings.open(line);
            } else {
                bookings.keep(line, null);
            }
            if (line.isUnmatched()) {
                matching.match(bookings.current(line));
            } else if (line.isPostedByRule()) {
                matching.takeNamed(line);
            } else if (line.gross() == 0) {
                matching.bypassing(line).ifPresent(transfer -> bookings.bypass(line, transfer));
            } else if (line.isUnprovenPayout() && source.paysTo() != null) {
                matching.redirectPayout(line);
            }
        }
        matching.pairFailures(lines);
        if (source.providerAccountId() == null) {
            // As before its suspension, a new line waits once for the rest of its import.
            Set<UUID> fresh = lines.stream()
                    .filter(line -> line.status() == Status.NEW)
                    .map(StatementLine::id)
                    .collect(Collectors.toSet());
            new NamedPayments(bookings, matching::numbered)
                    .match(
                            lines,
                            candidates.lines(),
                            line -> !fresh.contains(line.id())
                                    && !line.importedAt().plus(grace).isAfter(now));
        }
        lines.stream().map(bookings::current).filter(matching::hasRule).forEach(bookings::closeByRule);
        lines.forEach(line -> matching.waitOrSuspend(line, grace));
        return bookings.decision();
    }

    private void match(StatementLine line) {
        if (bypassing(line).orElse(null) instanceof ExpectedTransfer transfer) {
            bookings.bypass(line, transfer);
            return;
        }
        if (line.gross() == 0 && cardTransfer(line).isEmpty()) {
            bookings.close(line, line.id());
            return;
        }
        if (source.type() == Source.Type.BANK) {
            takeNamed(line);
            return;
        }
        switch (line.kind()) {
            case FEE -> {
                bookings.post(Transfer.Kind.FEE, line, "gross", source.key(AccountRole.FEES), line.gross());
                bookings.close(line, line.id());
            }
            case RESERVE -> bookings.keep(line.with(Status.MATCHED, line.id(), 0), null);
            case PAYOUT, PAYOUT_REVERSAL -> payOut(line);
            default -> takeNamed(line);
        }
    }

    private void takeNamed(StatementLine line) {
        if (source.providerAccountId() != null) {
            cardTransfer(line).ifPresent(transfer -> confirm(line, transfer));
        } else {
            payout(line).or(() -> deposit(line)).ifPresent(transfer -> take(line, transfer));
        }
    }

    /** The transfer of a line without an amount. A converted refund can be so small that it rounds to 0, but a charge cannot. */
    private Optional<ExpectedTransfer> bypassing(StatementLine line) {
        return line.gross() != 0
                ? Optional.empty()
                : cardTransfer(line).filter(transfer -> !isConverted(transfer) || line.kind() == Line.Kind.CHARGE);
    }

    private boolean hasRule(StatementLine line) {
        return line.isUnmatched()
                && (source.type() == Source.Type.BANK
                        ? line.kind() == Line.Kind.FEE || isUnrelatedDebit(line)
                        : line.kind() == Line.Kind.OTHER
                                && source.isUnrelatedCategory(line.category())
                                && withLookupOf(line).findAny().isEmpty());
    }

    /**
     * Payers choose the text of a credit, so only debits count. One that can be a returned deposit or payout, or a withdrawal with a
     * wrong number or amount, is left to an operator.
     */
    private boolean isUnrelatedDebit(StatementLine line) {
        return line.gross() < 0
                && Words.hasAny(line.text() + " | " + line.counterparty(), source.unrelatedTexts())
                && withLookupOf(line).findAny().isEmpty()
                && candidates.sources().stream().noneMatch(provider -> isPayoutOf(provider, line))
                && candidates.transfers().stream()
                        .map(bookings::current)
                        .noneMatch(transfer -> transfer.matchId() == null && transfer.amount() == line.gross());
    }

    private Optional<ExpectedTransfer> cardTransfer(StatementLine line) {
        return named(line)
                .filter(transfer -> source.settles(transfer.account()) && isOfKind(line, transfer))
                // The rate is the provider's, so only the direction of a converted amount can be checked.
                .filter(transfer ->
                        !isConverted(transfer) || Long.signum(line.gross()) != -Long.signum(transfer.amount()))
                .min(Comparator.comparing(transfer -> transfer.amount() != line.gross()));
    }

    /** A dispute's transfer has the id of its line. An adjustment can have either sign in any category. */
    private static boolean isOfKind(StatementLine line, ExpectedTransfer transfer) {
        // Stripe returns a failed refund of a payment without a card under the refund's own type.
        boolean returned = line.kind() == Line.Kind.REFUND && line.gross() > 0;
        return transfer.kind() == TRANSFER_KINDS.get(returned ? Line.Kind.REFUND_FAILURE : line.kind())
                || (transfer.kind().isDispute() && Objects.equals(transfer.reference(), line.providerId()));
    }

    private boolean isConverted(ExpectedTransfer transfer) {
        return !transfer.currency().equals(source.currency());
    }

    private void confirm(StatementLine line, ExpectedTransfer transfer) {
        if (isConverted(transfer)) {
            bookings.convert(line, transfer);
        } else {
            bookings.match(line, transfer);
        }
    }

    private Optional<ExpectedTransfer> deposit(StatementLine line) {
        List<ExpectedTransfer> deposits = named(line)
                .filter(transfer -> transfer.kind().isNumbered()
                        && transfer.amount() == line.gross()
                        && source.receivesDepositsOf(transfer.merchantId()))
                .toList();
        return deposits.size() == 1 ? Optional.of(deposits.getFirst()) : Optional.empty();
    }

    /** The open deposits or withdrawals that a line names. A number that several merchants use names none. */
    private List<ExpectedTransfer> numbered(StatementLine line) {
        return withLookupOf(line)
                .filter(transfer -> transfer.kind().isNumbered()
                        && Long.signum(transfer.amount()) == Long.signum(line.gross())
                        && source.receivesDepositsOf(transfer.merchantId()))
                .collect(Collectors.groupingBy(
                        transfer -> String.valueOf(transfer.lookup()), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .filter(equal -> equal.size() == 1)
                .map(List::getFirst)
                .filter(transfer -> transfer.matchId() == null)
                .toList();
    }

    /** A reversed payout comes last: the provider's second attempt has the same amount. */
    private Optional<ExpectedTransfer> payout(StatementLine line) {
        return payoutsByAmount.getOrDefault(line.gross(), List.of()).stream()
                .map(bookings::current)
                .filter(payout -> payout.isMatchable()
                        && Math.abs(ChronoUnit.DAYS.between(payout.date(), line.date()))
                                <= ExpectedTransfer.DAYS_TO_SETTLE
                        && candidates.sources().stream()
                                .anyMatch(provider ->
                                        provider.name().equals(payout.source()) && isPayoutOf(provider, line)))
                .min(Comparator.comparing(payout -> payout.offsetBy() != null));
    }

    private boolean isPayoutOf(Source provider, StatementLine line) {
        String text = provider.payoutText();
        return text != null
                && source.name().equals(provider.paysTo())
                && Words.contains(line.text() + " | " + line.counterparty(), text);
    }

    /** If the bank has paid a reversed payout after all, it must also show the return. */
    private void take(StatementLine line, ExpectedTransfer transfer) {
        payoutsByAmount.getOrDefault(-transfer.amount(), List.of()).stream()
                .filter(other -> other.id().equals(transfer.offsetBy()))
                .forEach(other -> bookings.put(other.with(null, null)));
        bookings.match(line, transfer);
    }

    /** Without a bank source nothing can confirm a payout, so its line gets no match id. */
    private void payOut(StatementLine line) {
        boolean provable = source.paysTo() != null;
        String account = provable ? source.key(AccountRole.TRANSIT) : Account.external(source.currency());
        Transfer posted = bookings.post(Transfer.Kind.SETTLEMENT, line, account, account, line.gross());
        bookings.close(line, provable ? line.id() : null);
        if (provable) {
            var payout = new ExpectedTransfer(
                    posted.id(),
                    posted.kind(),
                    account,
                    source.name(),
                    null,
                    source.currency(),
                    -line.gross(),
                    line.providerRef(),
                    line.date(),
                    now,
                    null,
                    null);
            ExpectedTransfer opposite = named(line)
                    .filter(other ->
                            other.isPayout() && other.account().equals(account) && other.amount() == line.gross())
                    .findFirst()
                    .orElse(null);
            if (opposite == null) {
                bookings.put(payout);
            } else {
                bookings.put(payout.with(payout.id(), opposite.id()));
                bookings.put(opposite.with(payout.id(), payout.id()));
            }
            index(payout);
        }
    }

    /** Takes a payout back from EXTERNAL, now that a bank source can confirm it. */
    private void redirectPayout(StatementLine line) {
        bookings.post(Transfer.Kind.SETTLEMENT, line, "redirect", Account.external(source.currency()), -line.gross());
        payOut(line);
    }

    /** A refund or charge that fails while it is pending never reaches the ledger. */
    private void pairFailures(List<StatementLine> lines) {
        var waiting = new HashMap<String, StatementLine>();
        for (StatementLine stored :
                Stream.concat(lines.stream(), candidates.lines().stream()).toList()) {
            StatementLine line = bookings.current(stored);
            if ((line.isRefund() || (source.providerAccountId() != null && line.isChargeOrFailure()))
                    && line.isUnmatched()
                    && line.status() != Status.NEW
                    && line.providerRef() != null
                    && line.source().equals(source.name())
                    && named(line).findAny().isEmpty()) {
                StatementLine other = waiting.putIfAbsent(line.providerRef(), line);
                if (other == null || !line.canOffset(other)) {
                    continue;
                }
                if (other.gross() == -line.gross()) {
                    waiting.remove(line.providerRef());
                    bookings.close(other, line.id());
                    bookings.close(line, line.id());
                } else if (candidates.payments().isConvertedAndUnpaid(line, source.currency())) {
                    waiting.remove(line.providerRef());
                    bookings.closeConverted(other, line.id());
                    bookings.closeConverted(line, line.id());
                }
            }
        }
    }

    /** A new line always waits once, since its counterpart can be further down in the same import. */
    private void waitOrSuspend(StatementLine before, Duration grace) {
        StatementLine line = bookings.current(before);
        if (line.status() != Status.OPEN) {
            return;
        }
        Instant deadline = line.importedAt().plus(grace);
        boolean lacksSnapshot = source.providerAccountId() != null && line.kind() == Line.Kind.CHARGE;
        if (before.status() == Status.NEW && (lacksSnapshot || !deadline.isAfter(now))) {
            bookings.keep(line, now);
        } else if (deadline.isAfter(now)) {
            bookings.keep(line, deadline);
        } else if (candidates.payments().isPendingRefund(line)
                || candidates.payments().isUnasked(line)) {
            bookings.keep(line, now.plus(PENDING_REFUND_POLL));
        } else if (candidates.payments().isPendingCharge(line, this::isProcessed)) {
            bookings.keep(line, now.plus(PENDING_CHARGE_POLL));
        } else {
            bookings.suspend(line, line.gross(), "matches no transfer. Its amount");
        }
    }

    private boolean isProcessed(String providerId) {
        return candidates.lines().stream()
                .anyMatch(line -> providerId.equals(line.providerId())
                        && bookings.current(line).status() != Status.NEW);
    }

    private Stream<ExpectedTransfer> named(StatementLine line) {
        return withLookupOf(line).filter(transfer -> transfer.matchId() == null);
    }

    private Stream<ExpectedTransfer> withLookupOf(StatementLine line) {
        return lookups(source, line, depositLengths).stream()
                .flatMap(lookup -> byLookup.getOrDefault(lookup, List.of()).stream())
                .map(bookings::current);
    }

    private void index(ExpectedTransfer transfer) {
        String lookup = transfer.lookup();
        if (lookup != null) {
            byLookup.computeIfAbsent(lookup, any -> new ArrayList<>()).add(transfer);
            if (transfer.kind().isNumbered()) {
                depositLengths.add(lookup.length());
            }
        }
        if (transfer.isPayout()) {
            payoutsByAmount
                    .computeIfAbsent(transfer.amount(), any -> new ArrayList<>())
                    .add(transfer);
        }
    }
}
