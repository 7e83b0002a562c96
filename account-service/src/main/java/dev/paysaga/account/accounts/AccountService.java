package dev.paysaga.account.accounts;

import dev.paysaga.account.accounts.DepositStore.Deposit;
import dev.paysaga.account.accounts.domain.WalletRules;
import dev.paysaga.account.ledger.AccountStore;
import dev.paysaga.account.ledger.LedgerStore;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.Account.Status;
import dev.paysaga.account.ledger.domain.AccountBalance;
import dev.paysaga.account.ledger.domain.Reasons;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.suspense.SuspendedLines;
import dev.paysaga.events.Amounts;
import dev.paysaga.saga.web.Problem;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Changes of accounts by requests: opening, deposits, status. Each runs in a transaction of its own. */
@Component
public final class AccountService {

    private final AccountStore accounts;
    private final DepositStore deposits;
    private final LedgerStore ledger;
    private final SuspendedLines lines;
    private final TransactionOperations transaction;

    AccountService(
            AccountStore accounts,
            DepositStore deposits,
            LedgerStore ledger,
            SuspendedLines lines,
            TransactionOperations transaction) {
        this.ledger = ledger;
        this.lines = lines;
        this.accounts = accounts;
        this.deposits = deposits;
        this.transaction = transaction;
    }

    /** A stored deposit with the transfer that posted it. */
    public record PostedDeposit(Deposit deposit, String currency, UUID transferId) {}

    /** @throws Problem if the merchant has no account of this name */
    public AccountBalance get(String merchantId, String accountId) {
        return accounts.withBalance(find(merchantId, accountId));
    }

    /** @throws Problem if the merchant has no account of this name */
    public Account find(String merchantId, String accountId) {
        String key = accounts.resolveKey(merchantId, accountId);
        return accounts.find(key).orElseThrow(() -> notFound(key.substring(merchantId.length() + 1)));
    }

    /**
     * Opens an account.
     *
     * @return the account as it is now, also if the same request opened it before
     * @throws Problem if the name is used for another kind or currency, or the merchant has a MERCHANT account in this currency
     */
    public AccountBalance open(Account wanted) {
        return inTransaction(() -> {
            boolean created = accounts.create(wanted);
            Account stored = accounts.find(wanted.key()).orElseThrow(() -> merchantAccountExists(wanted));
            if (!created
                    && (stored.kind() != wanted.kind() || !stored.currency().equals(wanted.currency()))) {
                throw Problem.of(
                                HttpStatus.CONFLICT,
                                "account-conflict",
                                "Account " + wanted.accountId() + " exists as " + stored.kind() + " in "
                                        + stored.currency() + ". Use another accountId.")
                        .with("accountId", wanted.accountId());
            }
            return accounts.withBalance(stored);
        });
    }

    /**
     * Posts money from outside the ledger, once per {@code depositNo}.
     *
     * @param amount minor units, at least 1
     * @param actor the subject of the token
     * @return the stored deposit: this one, or the same one sent before
     * @throws Problem if the account takes no deposits, or the number was used for another deposit
     */
    public PostedDeposit deposit(String merchantId, String accountId, String depositNo, long amount, String actor) {
        return inTransaction(() -> {
            Account account = find(merchantId, accountId);
            String storedNo = deposits.resolveDepositNo(merchantId, depositNo);
            Transfer transfer = Transfer.deposit(account, storedNo, amount);
            if (deposits.insert(merchantId, account.accountId(), storedNo, amount, actor)) {
                ledger.post(account.key(), locked -> {
                    checkDeposit(locked, amount);
                    checkNotAssigned(locked, storedNo, amount);
                    return transfer;
                });
            }
            Deposit stored = deposits.find(merchantId, storedNo).orElseThrow();
            if (!stored.accountId().equals(account.accountId()) || stored.amount() != amount) {
                throw Problem.of(
                                HttpStatus.CONFLICT,
                                "deposit-no-conflict",
                                "Deposit " + storedNo + " was made before, of "
                                        + Amounts.format(
                                                stored.amount(),
                                                find(merchantId, stored.accountId())
                                                        .currency())
                                        + " to " + stored.accountId() + ". Use another depositNo for other money.")
                        .with("depositNo", storedNo);
            }
            return new PostedDeposit(stored, account.currency(), transfer.id());
        });
    }

    /**
     * Opens, blocks or closes an account. {@link WalletRules} decides which status may follow.
     *
     * @param actor the subject of the token
     * @throws Problem if the status cannot follow
     */
    public AccountBalance changeStatus(String merchantId, String accountId, Status next, String actor) {
        return inTransaction(() -> {
            Account account =
                    accounts.lock(accounts.resolveKey(merchantId, accountId)).orElseThrow(() -> notFound(accountId));
            if (account.status() == next) {
                return accounts.withBalance(account);
            }
            if (!WalletRules.mayChange(account, next)) {
                throw notOpen(account, "stays closed");
            }
            if (next == Status.CLOSED) {
                WalletProblems.check(account, WalletRules.closing(account));
            }
            Status reached = next == Status.OPEN ? WalletRules.unblocked(accounts.wasClosed(account)) : next;
            accounts.changeStatus(account, reached, actor);
            return accounts.withBalance(account.with(reached));
        });
    }

    /**
     * @param gain minor units that the locked account would get; negative for a withdrawal
     * @throws Problem if an operator has posted this money from its statement line
     */
    void checkNotAssigned(Account locked, String number, long gain) {
        if (lines.wasAssigned(locked.key(), number, gain)) {
            throw Problem.of(
                    HttpStatus.CONFLICT,
                    "already-assigned",
                    "An operator has already posted money to " + locked.accountId() + " from a bank line that names "
                            + number + ". If this is other money, use another number.");
        }
    }

    private static void checkDeposit(Account account, long amount) {
        String refusal = account.creditRefusal(amount);
        if (Reasons.BALANCE_LIMIT.equals(refusal)) {
            throw Problem.of(
                    HttpStatus.UNPROCESSABLE_CONTENT,
                    "balance-limit-exceeded",
                    "The balance of " + account.accountId() + " would exceed "
                            + Amounts.format(Long.MAX_VALUE, account.currency()) + ".");
        }
        if (refusal != null) {
            throw notOpen(account, "takes no deposits");
        }
    }

    private static Problem notFound(String accountId) {
        return Problem.notFound("Account " + accountId);
    }

    private static Problem merchantAccountExists(Account wanted) {
        return Problem.of(
                HttpStatus.CONFLICT,
                "merchant-account-exists",
                "There is a MERCHANT account in " + wanted.currency() + " already; a merchant has one per currency.");
    }

    private static Problem notOpen(Account account, String consequence) {
        boolean closed = account.status() == Status.CLOSED;
        return Problem.of(
                HttpStatus.CONFLICT,
                closed ? "account-closed" : "account-blocked",
                "Account " + account.accountId() + " is " + (closed ? "closed" : "blocked") + " and " + consequence
                        + ".");
    }

    private <T> T inTransaction(Supplier<T> work) {
        return transaction.execute(status -> work.get());
    }
}
