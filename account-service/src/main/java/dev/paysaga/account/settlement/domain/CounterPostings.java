package dev.paysaga.account.settlement.domain;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.suspense.domain.AccountWorkOrder;
import dev.paysaga.events.Amounts;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

/**
 * Takes back what was posted for statement lines.
 *
 * <pre>
 * posting                                counter-posting
 * fee, settlement                        the same in the other direction
 * in suspense                            back to the source; its work order closes
 * paid out to fees or outside            from there to the source
 * paid out to a wallet or a merchant     from suspense to the source, with a work order: only an operator debits these accounts
 * </pre>
 */
public final class CounterPostings {

    private final UUID importId;
    private final List<Transfer> transfers = new ArrayList<>();
    private final List<AccountWorkOrder> opened = new ArrayList<>();
    private final List<UUID> settled = new ArrayList<>();

    private CounterPostings(UUID importId) {
        this.importId = importId;
    }

    /** @param posted the transfers of some lines; of each line all */
    public static MatchDecision decide(UUID importId, List<Transfer> posted) {
        var counter = new CounterPostings(importId);
        for (Transfer transfer : posted) {
            if (transfer.workOrderId() == null) {
                counter.post(
                        transfer,
                        transfer.kind(),
                        transfer.creditAccount(),
                        transfer.debitAccount(),
                        transfer.amount());
            } else if (transfer.kind() == Transfer.Kind.ADJUSTMENT) {
                posted.stream()
                        .filter(other -> transfer.workOrderId().equals(other.workOrderId()) && !other.equals(transfer))
                        .findAny()
                        .ifPresentOrElse(
                                end -> counter.afterResolution(transfer, end), () -> counter.release(transfer));
            }
        }
        return new MatchDecision(List.of(), counter.transfers, List.of(), counter.opened, counter.settled, List.of());
    }

    private void release(Transfer suspension) {
        long amount = intoSuspense(suspension);
        var workOrder = AccountWorkOrder.lineSuspended(line(suspension), suspension.currency(), amount, "");
        transfers.add(workOrder.transfer(Transfer.Kind.RETURN, besidesSuspense(suspension), -amount));
        settled.add(workOrder.id());
    }

    private void afterResolution(Transfer suspension, Transfer end) {
        String source = besidesSuspense(suspension);
        String payee = besidesSuspense(end);
        long amount = intoSuspense(suspension);
        if (payee.equals(source)) {
            return;
        }
        if (payee.startsWith(Account.key(Account.SYSTEM, ""))) {
            Transfer.Kind kind =
                    AccountRole.of(payee) == AccountRole.FEES ? Transfer.Kind.FEE : Transfer.Kind.SETTLEMENT;
            post(end, kind, source, payee, -amount);
            return;
        }
        var workOrder = new AccountWorkOrder(
                AccountWorkOrder.idOf(AccountWorkOrder.Kind.LINE_SUSPENDED, end.id()),
                AccountWorkOrder.Kind.LINE_SUSPENDED,
                line(end),
                Account.SYSTEM,
                null,
                end.currency(),
                -amount,
                "Import " + importId + " was reversed after " + Amounts.format(amount, end.currency()) + " of line "
                        + line(end) + " had been assigned to " + payee
                        + ". PAY_OUT with that account undoes the assignment."
                        + " If the line is imported again, assign it only after that.",
                null);
        opened.add(workOrder);
        transfers.add(workOrder.transfer(Transfer.Kind.ADJUSTMENT, source, -amount));
    }

    /** @param gain of {@code account} */
    private void post(Transfer reversed, Transfer.Kind kind, String account, String other, long gain) {
        transfers.add(Transfer.ofLine(
                kind, line(reversed), "reversal/" + reversed.id(), account, other, gain, reversed.currency()));
    }

    private static UUID line(Transfer transfer) {
        return Objects.requireNonNull(transfer.lineId());
    }

    private static long intoSuspense(Transfer transfer) {
        return transfer.creditAccount().equals(Account.suspense(transfer.currency()))
                ? transfer.amount()
                : -transfer.amount();
    }

    private static String besidesSuspense(Transfer transfer) {
        return intoSuspense(transfer) > 0 ? transfer.debitAccount() : transfer.creditAccount();
    }
}
