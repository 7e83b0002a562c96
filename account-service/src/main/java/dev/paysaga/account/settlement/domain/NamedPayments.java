package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.settlement.domain.StatementLine.Status;
import dev.paysaga.statements.Line;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Matches lines with the deposits or withdrawals that they name although the amounts differ: a payment in parts, one for several
 * deposits, a short one or one in excess. If the sums differ, they wait for more until the grace period of one line has ended.
 * A {@link Words#isBare bare} number counts only if the sums are equal.
 */
final class NamedPayments {

    private final Bookings bookings;
    private final Function<StatementLine, List<ExpectedTransfer>> named;

    /** @param named the open transfers in a line's direction whose numbers it has */
    NamedPayments(Bookings bookings, Function<StatementLine, List<ExpectedTransfer>> named) {
        this.bookings = bookings;
        this.named = named;
    }

    /** A bank's fee can name the payment that it is charged for. */
    static boolean canTakePart(StatementLine line) {
        return line.kind() != Line.Kind.FEE && (line.status() == Status.OPEN || line.status() == Status.SUSPENDED);
    }

    /**
     * @param due the lines to decide about
     * @param waiting others that may name the same transfers
     */
    void match(List<StatementLine> due, List<StatementLine> waiting, Predicate<StatementLine> isOverdue) {
        // First, so that a line's excess goes to the further transfer that it names.
        for (StatementLine stored : due) {
            StatementLine line = bookings.current(stored);
            if (canTakePart(line) && line.matchId() != null) {
                List<ExpectedTransfer> all = named.apply(line);
                List<ExpectedTransfer> further = Bookings.sum(all) == line.suspended() ? all : namedForCertain(line);
                if (!further.isEmpty()) {
                    bookings.extend(line, further);
                }
            }
        }
        matchGroups(due, waiting, line -> false);
        new NamedPayments(bookings, this::namedForCertain).matchGroups(due, waiting, isOverdue);
    }

    private List<ExpectedTransfer> namedForCertain(StatementLine line) {
        return named.apply(line).stream()
                .filter(transfer -> !Words.isBare(transfer.reference()))
                .toList();
    }

    private void matchGroups(List<StatementLine> due, List<StatementLine> waiting, Predicate<StatementLine> isOverdue) {
        var byTransfer = new HashMap<UUID, List<StatementLine>>();
        var seen = new HashSet<UUID>();
        for (List<StatementLine> lines : List.of(due, waiting)) {
            for (StatementLine stored : lines) {
                StatementLine line = bookings.current(stored);
                if (canTakePart(line) && line.matchId() == null && seen.add(line.id())) {
                    named.apply(line)
                            .forEach(transfer -> byTransfer
                                    .computeIfAbsent(transfer.id(), any -> new ArrayList<>())
                                    .add(line));
                }
            }
        }
        var examined = new HashSet<UUID>();
        for (StatementLine stored : due) {
            StatementLine line = bookings.current(stored);
            if (canTakePart(line) && line.matchId() == null && !examined.contains(line.id())) {
                matchGroup(line, byTransfer, examined, isOverdue);
            }
        }
    }

    private void matchGroup(
            StatementLine first,
            Map<UUID, List<StatementLine>> byTransfer,
            Set<UUID> examined,
            Predicate<StatementLine> isOverdue) {
        var lines = new ArrayList<StatementLine>();
        var transfers = new LinkedHashSet<ExpectedTransfer>();
        examined.add(first.id());
        for (var next = new ArrayDeque<>(List.of(first)); !next.isEmpty(); ) {
            StatementLine line = next.remove();
            lines.add(line);
            named.apply(line).stream()
                    .filter(transfers::add)
                    .flatMap(transfer -> byTransfer.getOrDefault(transfer.id(), List.of()).stream())
                    .filter(other -> examined.add(other.id()))
                    .forEach(next::add);
        }
        // Lines beyond those that cover the transfers are other money.
        long missing =
                Math.abs(transfers.stream().mapToLong(ExpectedTransfer::amount).sum());
        lines.sort(Comparator.comparing(StatementLine::date));
        var parts = new ArrayList<StatementLine>();
        while (missing > 0 && parts.size() < lines.size()) {
            parts.add(lines.get(parts.size()));
            missing -= Math.abs(parts.getLast().gross());
        }
        if (!parts.isEmpty() && (missing == 0 || lines.stream().anyMatch(isOverdue))) {
            bookings.match(parts, List.copyOf(transfers), parts.getLast().id());
        }
    }
}
