package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.settlement.domain.MatchDecision.ExpectedChange;
import dev.paysaga.account.settlement.domain.MatchDecision.LineChange;
import dev.paysaga.account.settlement.domain.StatementLine.Status;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.statements.Line;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Collects the postings and state changes of one source's lines into a {@link MatchDecision}. */
final class Bookings {

    private final Source source;
    private final Instant now;
    private final Map<UUID, LineChange> lines = new LinkedHashMap<>();
    private final Map<UUID, ExpectedChange> expected = new LinkedHashMap<>();
    private final List<Transfer> transfers = new ArrayList<>();
    private final List<AccountWorkOrder> opened = new ArrayList<>();
    private final List<UUID> settled = new ArrayList<>();
    private final List<StatementLine> bypassed = new ArrayList<>();

    Bookings(Source source, Instant now) {
        this.source = source;
        this.now = now;
    }

    StatementLine current(StatementLine line) {
        LineChange change = lines.get(line.id());
        return change == null ? line : change.line();
    }

    ExpectedTransfer current(ExpectedTransfer transfer) {
        ExpectedChange change = expected.get(transfer.id());
        return change == null ? transfer : change.transfer();
    }

    /** Posts the fee of a new line. */
    void open(StatementLine line) {
        if (line.fee() != 0) {
            post(Transfer.Kind.FEE, line, "fee", source.key(AccountRole.FEES), -line.fee());
        }
        keep(line.with(Status.OPEN, null, 0), null);
    }

    void keep(StatementLine line, @Nullable Instant dueAt) {
        lines.put(line.id(), new LineChange(line, null, dueAt, null));
    }

    /** Posts what the source has gained against another account. */
    Transfer post(Transfer.Kind kind, StatementLine line, String purpose, String other, long gain) {
        var transfer = Transfer.ofLine(kind, line.id(), purpose, source.account(), other, gain, source.currency());
        transfers.add(transfer);
        return transfer;
    }

    /** Posts a line as a bank's fee or as unrelated business. */
    void closeByRule(StatementLine line) {
        postByRule(line, "rule", line.gross());
        close(line, null);
    }

    private void postByRule(StatementLine line, String purpose, long gain) {
        if (line.kind() == Line.Kind.FEE) {
            post(Transfer.Kind.FEE, line, purpose, source.key(AccountRole.FEES), gain);
        } else {
            post(Transfer.Kind.SETTLEMENT, line, purpose, Account.external(source.currency()), gain);
        }
    }

    /** Marks a line as matched, and takes it back from suspense or from where a rule has posted it. */
    void close(StatementLine line, @Nullable UUID matchId) {
        close(line, matchId, now);
    }

    private void close(StatementLine line, @Nullable UUID matchId, Instant postedAt) {
        if (line.isPostedByRule()) {
            postByRule(line, "rule undone", -line.gross());
        }
        if (line.status() == Status.SUSPENDED) {
            var workOrder = AccountWorkOrder.lineSuspended(line.id(), source.currency(), line.suspended(), "");
            transfers.add(workOrder.transfer(Transfer.Kind.RETURN, source.account(), -line.suspended()));
            settled.add(workOrder.id());
        }
        lines.put(line.id(), new LineChange(line.with(Status.MATCHED, matchId, 0), postedAt, null, null));
    }

    /** Matches a line with a transfer. What it has beyond the transfer's amount goes to suspense. */
    void match(StatementLine line, ExpectedTransfer transfer) {
        boolean own = transfer.account().equals(source.account());
        long excess = Math.subtractExact(line.gross(), transfer.amount());
        // Without a posting, the ledger has contained the line since the transfer. A proof of an earlier date relies on
        // this.
        boolean unposted = line.status() != Status.SUSPENDED && !line.isPostedByRule();
        Instant at = own && excess == 0 && unposted ? transfer.createdAt() : now;
        if (!own) {
            post(Transfer.Kind.SETTLEMENT, line, transfer.account(), transfer.account(), transfer.amount());
        }
        close(line, line.id(), at);
        expected.put(transfer.id(), new ExpectedChange(transfer.with(line.id(), null), at));
        if (excess != 0) {
            suspend(
                    current(line),
                    excess,
                    "is for " + source.format(line.gross()) + ", but transfer " + transfer.id() + " is for "
                            + source.format(transfer.amount()) + ". The difference");
        }
    }

    /**
     * Matches lines with deposits or withdrawals. Each line posts its own amount, so that it can count on its own date. The last one posts
     * the rest, and has the difference in suspense.
     */
    void match(List<StatementLine> parts, List<ExpectedTransfer> named, UUID matchId) {
        String outside = Account.external(source.currency());
        long rest = sum(named);
        for (StatementLine line : parts) {
            long amount = line.equals(parts.getLast()) ? rest : line.gross();
            if (amount != 0) {
                post(Transfer.Kind.SETTLEMENT, line, outside, outside, amount);
            }
            close(line, matchId);
            suspendDifference(line, line.gross() - amount, named);
            rest -= amount;
        }
        named.forEach(transfer -> put(transfer.with(matchId, null)));
    }

    /** Adds transfers to the match of a line whose difference is in suspense. */
    void extend(StatementLine line, List<ExpectedTransfer> named) {
        String purpose = "with " + named.getFirst().id();
        post(Transfer.Kind.SETTLEMENT, line, purpose, Account.external(source.currency()), sum(named));
        close(line, line.matchId());
        suspendDifference(line, line.suspended() - sum(named), named);
        named.forEach(transfer -> put(transfer.with(line.matchId(), null)));
    }

    private void suspendDifference(StatementLine line, long difference, List<ExpectedTransfer> named) {
        if (difference != 0) {
            suspend(
                    current(line),
                    difference,
                    "is for " + source.format(line.gross()) + ", and was matched with "
                            + Objects.requireNonNullElse(named.getFirst().reference(), "a manual payment")
                            + (named.size() == 1 ? "" : " and " + (named.size() - 1) + " more")
                            + " for " + source.format(sum(named))
                            + ". The difference");
        }
    }

    static long sum(List<ExpectedTransfer> transfers) {
        return transfers.stream().mapToLong(ExpectedTransfer::amount).reduce(0, Math::addExact);
    }

    /** Matches a line with a transfer in another currency, and posts both sides of the provider's conversion. */
    void convert(StatementLine line, ExpectedTransfer transfer) {
        closeConverted(line, line.id());
        transfers.add(Transfer.ofLine(
                Transfer.Kind.SETTLEMENT,
                line.id(),
                "converted from",
                transfer.account(),
                source.conversionAccount(transfer.currency()),
                -transfer.amount(),
                transfer.currency()));
        put(transfer.with(line.id(), null));
    }

    /** Matches a line without an amount with its transfer, whose money the provider has reported but never held. */
    void bypass(StatementLine line, ExpectedTransfer transfer) {
        transfers.add(Transfer.ofLine(
                Transfer.Kind.SETTLEMENT,
                line.id(),
                "elsewhere " + transfer.id(),
                transfer.account(),
                transfer.currency().equals(source.currency())
                        ? Account.external(source.currency())
                        : source.conversionAccount(transfer.currency()),
                -transfer.amount(),
                transfer.currency()));
        close(line, line.id());
        put(transfer.with(line.id(), null));
        if (line.kind() == Line.Kind.CHARGE) {
            bypassed.add(line);
        }
    }

    /** Marks a line as matched, and posts it as the result of a conversion. */
    void closeConverted(StatementLine line, UUID matchId) {
        if (line.gross() != 0) {
            post(
                    Transfer.Kind.SETTLEMENT,
                    line,
                    "converted to",
                    source.conversionAccount(source.currency()),
                    line.gross());
        }
        close(line, matchId);
    }

    void put(ExpectedTransfer transfer) {
        expected.put(transfer.id(), new ExpectedChange(transfer, transfer.matchId() == null ? null : now));
    }

    /** The work order names only the line's id, because bank text must stay erasable. */
    void suspend(StatementLine line, long amount, String why) {
        var workOrder = AccountWorkOrder.lineSuspended(
                line.id(),
                source.currency(),
                amount,
                "Line " + line.id() + " of " + source.name() + ", booked on " + line.date() + ", " + why + " of "
                        + source.format(amount)
                        + " is in suspense. PAY_OUT moves it to a wallet, a merchant's account or "
                        + source.key(AccountRole.FEES)
                        + ", or outside the ledger if no account is named.");
        opened.add(workOrder);
        transfers.add(workOrder.transfer(Transfer.Kind.ADJUSTMENT, source.account(), amount));
        lines.put(
                line.id(),
                new LineChange(line.with(Status.SUSPENDED, line.matchId(), amount), now, null, workOrder.id()));
    }

    MatchDecision decision() {
        return new MatchDecision(
                List.copyOf(lines.values()),
                List.copyOf(transfers),
                List.copyOf(expected.values()),
                List.copyOf(opened),
                List.copyOf(settled),
                List.copyOf(bypassed));
    }
}
