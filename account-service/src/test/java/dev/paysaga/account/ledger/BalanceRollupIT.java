package dev.paysaga.account.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.AccountTestBase;
import dev.paysaga.events.OrderConfirmed;
import java.math.BigInteger;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** A merchant's balance is the roll-up and the later transfers, in any order of commits. */
class BalanceRollupIT extends AccountTestBase {

    @Test
    void a_capture_that_commits_late_is_counted_exactly_once() {
        openAccounts("EUR", 100);
        UUID early = newOrder();
        UUID late = newOrder();
        poll(reserved(early, "EUR", 10), reserved(late, "EUR", 20));
        rollup.run();

        transaction.executeWithoutResult(open -> {
            poll(new OrderConfirmed(late, merchant)); // in this transaction, which stays open
            inAnotherThread(() -> {
                // the open transaction has locked the wallet, so this deposit goes to the other account
                UUID deposit = UUID.randomUUID();
                deposit("t", deposit.toString(), 7).expectStatus().isCreated();
                rollup.run();
                rollup.run();
                assertThat(merchantBalance()).isEqualTo(7);
            });
        });

        assertThat(merchantBalance()).isEqualTo(27);
        for (int round = 0; round < 3; round++) {
            rollup.run();
            assertThat(merchantBalance()).isEqualTo(27);
        }
        assertLedgerBalances();
    }

    @Test
    void the_roll_up_changes_no_balance() {
        openAccounts("EUR", 100);
        for (int i = 1; i <= 5; i++) {
            UUID order = newOrder();
            poll(reserved(order, "EUR", 10));
            poll(new OrderConfirmed(order, merchant));
            assertThat(merchantBalance()).isEqualTo(10 * i);
            rollup.run();
            assertThat(merchantBalance()).isEqualTo(10 * i);
        }
        assertThat(rolledUp("t")).isEqualTo(50);
        assertThat(rolledUp("w")).as("a wallet stores its own balance").isZero();
        assertLedgerBalances();
    }

    @Test
    void the_roll_up_reports_work_only_while_it_has_some() {
        openAccounts("EUR", 100);

        assertThat(rollup.run()).isTrue();
        assertThat(rollup.run()).isFalse();
    }

    @Test
    void a_merchants_balance_may_exceed_the_limit_of_a_wallet() {
        openAccounts("EUR", Long.MAX_VALUE);
        deposit("t", "D2", Long.MAX_VALUE).expectStatus().isCreated();
        UUID order = newOrder();
        poll(reserved(order, "EUR", Long.MAX_VALUE));
        poll(new OrderConfirmed(order, merchant));
        BigInteger twice = BigInteger.valueOf(Long.MAX_VALUE).shiftLeft(1);
        assertThat(merchantBalance()).isEqualTo(twice);
        rollup.run();
        assertThat(merchantBalance()).isEqualTo(twice);
        assertLedgerBalances();
    }

    @Test
    void the_trial_balance_finds_a_balance_that_is_not_the_sum_of_its_transfers() {
        openAccounts("KMF", 100);
        jdbc.sql("update accounts set posted = posted + 1 where account_key = ?")
                .param(merchant + "/w")
                .update();
        try {
            get(OPS, "/v1/ledger/trial-balance")
                    .expectBody()
                    .jsonPath("$.balanced")
                    .isEqualTo(false)
                    .jsonPath("$.currencies[?(@.currency == 'KMF')].differences")
                    .isEqualTo(1);
        } finally {
            jdbc.sql("update accounts set posted = posted - 1 where account_key = ?")
                    .param(merchant + "/w")
                    .update();
        }
        get(OPS, "/v1/ledger/trial-balance")
                .expectBody()
                .jsonPath("$.currencies[?(@.currency == 'KMF')].accounts.WALLET.posted")
                .isEqualTo(100)
                .jsonPath("$.currencies[?(@.currency == 'KMF')].accounts.EXTERNAL.posted")
                .isEqualTo(-100);
        assertLedgerBalances();
    }

    private static void inAnotherThread(Runnable work) {
        var failure = new Throwable[1];
        var thread = new Thread(work);
        thread.setUncaughtExceptionHandler((t, e) -> failure[0] = e);
        thread.start();
        try {
            thread.join();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        if (failure[0] != null) {
            throw new AssertionError(failure[0]);
        }
    }

    private int rolledUp(String accountId) {
        return jdbc.sql("select coalesce(sum(posted), 0)::int from balance_rollups where account_key = ?")
                .param(merchant + "/" + accountId)
                .query(Integer.class)
                .single();
    }
}
