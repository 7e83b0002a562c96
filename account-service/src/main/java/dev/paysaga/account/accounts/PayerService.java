package dev.paysaga.account.accounts;

import dev.paysaga.account.accounts.domain.Erasure;
import dev.paysaga.account.ledger.AccountStore;
import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AccountBalance;
import dev.paysaga.account.shared.AccountProperties;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.web.Problem;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionOperations;

/** Stores, erases and purges what identifies a payer. */
@Component
final class PayerService {

    private static final Duration PURGE_POLL = Duration.ofMinutes(10);
    private static final int PURGE_SIZE = 100;

    private final AccountService service;
    private final AccountStore accounts;
    private final PayerStore payers;
    private final AccountProperties properties;
    private final TransactionOperations transaction;

    PayerService(
            AccountService service,
            AccountStore accounts,
            PayerStore payers,
            AccountProperties properties,
            TransactionOperations transaction) {
        this.service = service;
        this.accounts = accounts;
        this.payers = payers;
        this.properties = properties;
        this.transaction = transaction;
    }

    /** Also adds the reference to an existing wallet without one, unless it is closed: a repeated request must not undo an erasure. */
    AccountBalance open(Account wanted, String payerRef) {
        return transaction.execute(status -> {
            service.open(wanted);
            Account wallet = accounts.lock(wanted.key()).orElseThrow();
            if (wallet.status() != Account.Status.CLOSED
                    && !payers.addPayerRef(wallet.key(), payerRef).equals(payerRef)) {
                throw Problem.of(
                                HttpStatus.CONFLICT,
                                "account-conflict",
                                "Account " + wanted.accountId()
                                        + " exists with another payerRef. Use another accountId.")
                        .with("accountId", wanted.accountId());
            }
            return accounts.withBalance(wallet);
        });
    }

    Erasure erase(String merchantId, String accountId, String actor) {
        return transaction.execute(status -> {
            Account account =
                    accounts.lock(service.find(merchantId, accountId).key()).orElseThrow();
            String refusal = Erasure.refusal(account, payers.openWorkOrders(account.key()));
            if (refusal != null) {
                throw Problem.of(
                        HttpStatus.CONFLICT,
                        "erasure-refused",
                        "Account " + account.accountId() + " " + refusal
                                + ". An erasure needs a closed, empty wallet without open work orders.");
            }
            return payers.erase(account, actor);
        });
    }

    @Bean
    PeriodicTask lineDetailsPurgeTask() {
        return PeriodicTask.polling(
                "line-details-purge", PURGE_POLL, () -> PeriodicTask.drain(PURGE_SIZE, this::purgeLineDetails));
    }

    int purgeLineDetails(int limit) {
        return payers.purgeLineDetails(properties.lineDetailRetention(), limit);
    }
}
