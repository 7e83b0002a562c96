package dev.paysaga.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.events.OrderConfirmed;
import dev.paysaga.testkit.PgBouncer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.function.IntConsumer;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.ContextConfiguration;

/** The busiest paths, concurrently behind PgBouncer in transaction mode. */
@ContextConfiguration(initializers = PgBouncer.InFrontOfService.class)
final class PooledAccountIT extends AccountTestBase {

    private static final int ROUNDS = 10;
    private static final int DEPOSITORS = 4;

    @BeforeAll
    static void needsPgBouncer() {
        PgBouncer.assumeInstalled();
    }

    @Test
    void reports_do_not_disturb_deposits_and_payments(@Autowired PgBouncer pooler, @Autowired DataSource pool)
            throws Exception {
        openAccounts("EUR", 1000);
        var clients = new ArrayList<Callable<Integer>>();
        for (int client = 0; client < DEPOSITORS; client++) {
            String prefix = "C" + client + "-";
            clients.add(repeat(
                    round -> deposit("w", prefix + round, 1).expectStatus().isCreated()));
        }
        clients.add(repeat(round -> {
            UUID order = newOrder();
            poll(reserved(order, "EUR", 30));
            poll(new OrderConfirmed(order, merchant));
            poll(refund(order, "F1", "EUR", 10));
            rollup.run();
        }));
        for (String report : List.of(
                "/v1/statement", "/v1/ledger/proof-of-cash", "/v1/ledger/journal", "/v1/ledger/trial-balance")) {
            clients.add(repeat(round -> get(OPS, report)
                    .expectStatus()
                    .isOk()
                    .expectBody(String.class)
                    .returnResult()));
        }

        atOnce(clients);

        assertThat(pooler.sessionState(pool)).isEmpty();
        assertThat(wallet()).isEqualTo((1000 + ROUNDS * (DEPOSITORS - 30 + 10)) + "/0");
        assertLedgerBalances();
    }

    private static Callable<Integer> repeat(IntConsumer work) {
        return () -> {
            for (int round = 0; round < ROUNDS; round++) {
                work.accept(round);
            }
            return ROUNDS;
        };
    }
}
