package dev.paysaga.account.accounts;

import dev.paysaga.account.accounts.WithdrawalStore.Withdrawal;
import dev.paysaga.account.accounts.domain.WalletRules;
import dev.paysaga.account.ledger.LedgerStore;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.events.Amounts;
import dev.paysaga.saga.suspension.internal.Suspensions;
import dev.paysaga.saga.web.Problem;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Records money that a merchant pays out of a wallet by other means, such as a bank transfer. */
@Component
final class WithdrawalService {

    private final AccountService accounts;
    private final WithdrawalStore withdrawals;
    private final LedgerStore ledger;
    private final Suspensions suspensions;
    private final TransactionOperations transaction;

    WithdrawalService(
            AccountService accounts,
            WithdrawalStore withdrawals,
            LedgerStore ledger,
            Suspensions suspensions,
            TransactionOperations transaction) {
        this.accounts = accounts;
        this.withdrawals = withdrawals;
        this.ledger = ledger;
        this.suspensions = suspensions;
        this.transaction = transaction;
    }

    /**
     * Posts the withdrawal once per {@code withdrawalNo}.
     *
     * @param withdrawalNo in its normalized spelling
     * @return the stored withdrawal: this one, or the same one sent before
     * @throws Problem if the wallet refuses it, or the number was used for another withdrawal
     */
    Withdrawal withdraw(String merchantId, String accountId, String withdrawalNo, long amount, String actor) {
        return transaction.execute(status -> {
            Account wallet = accounts.find(merchantId, accountId);
            Transfer transfer = Transfer.withdrawal(wallet, withdrawalNo, amount);
            if (withdrawals.insert(transfer.id(), withdrawalNo, actor)) {
                suspensions.refuseIfSuspended("withdrawals", merchantId, "your withdrawals");
                ledger.post(wallet.key(), locked -> {
                    WalletProblems.check(locked, WalletRules.withdrawal(locked, amount));
                    accounts.checkNotAssigned(locked, withdrawalNo, -amount);
                    return transfer;
                });
            }
            Withdrawal stored = withdrawals.get(transfer.id());
            if (!stored.accountId().equals(wallet.accountId()) || stored.amount() != amount) {
                throw Problem.of(
                        HttpStatus.CONFLICT,
                        "withdrawal-no-conflict",
                        "Withdrawal " + withdrawalNo + " was made before, of "
                                + Amounts.format(stored.amount(), stored.currency()) + " from " + stored.accountId()
                                + ". Use another withdrawalNo for other money.");
            }
            return stored;
        });
    }
}
