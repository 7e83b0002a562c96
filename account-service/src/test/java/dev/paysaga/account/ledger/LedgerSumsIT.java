package dev.paysaga.account.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.account.AccountTestBase;
import dev.paysaga.events.OrderCanceled;
import dev.paysaga.events.OrderConfirmed;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The sums that reconciliation reads, compared with those of the whole ledger in the same snapshot. */
class LedgerSumsIT extends AccountTestBase {

    private static final Duration NEVER = Duration.ofDays(1000);
    private static final Duration ALWAYS = Duration.ZERO;

    @Autowired
    private LedgerSums sums;

    @Autowired
    private LedgerJobs jobs;

    @Autowired
    private MeterRegistry meters;

    @AfterEach
    void no_difference_is_left() {
        assertThat(accounts("accounts")).isEqualTo(accounts("accountsFromLedger"));
    }

    @Test
    void they_are_exact_at_each_moment_while_transactions_commit_concurrently() throws Exception {
        openAccounts("EUR", 100_000);
        int writers = 3;
        var writing = new AtomicInteger(writers);
        var works = new ArrayList<Callable<Integer>>();
        for (int i = 0; i < writers; i++) {
            works.add(() -> {
                try {
                    return payOrders(15);
                } finally {
                    writing.decrementAndGet();
                }
            });
        }
        works.add(() -> {
            int runs = 0;
            for (; writing.get() > 0; runs++) {
                rollup.run();
                sums.run(ALWAYS, 7);
            }
            return runs;
        });
        works.add(() -> {
            int statements = 0;
            for (; writing.get() > 0; statements++) {
                JsonNode statement = statement("accounts,accountsFromLedger");
                assertThat(rows(statement, "accounts")).isEqualTo(rows(statement, "accountsFromLedger"));
            }
            return statements;
        });

        assertThat(atOnce(works)).allMatch(done -> done > 0);
        assertLedgerBalances();
    }

    @Test
    void they_are_added_up_without_jit_whatever_the_servers_default_is() {
        openAccounts("EUR", 100);
        rollup.run();

        String jit = transaction.execute(status -> {
            jdbc.sql("set local jit = on").update();
            sums.run(NEVER);
            return jdbc.sql("show jit").query(String.class).single();
        });

        assertThat(jit).isEqualTo("off");
    }

    @Test
    void a_deleted_transfer_is_found_by_the_next_check_and_gone_after_the_repair() {
        openAccounts("EUR", 100);
        deposit("w", "D2", 7).expectStatus().isCreated();
        finishCheck();
        String intact = wallet("accounts");

        change("""
                create table kept as select * from transfers where credit_account = '%s/w' and amount = 7;
                delete from transfers where transfer_id in (select transfer_id from kept);
                """.formatted(merchant));
        rollup.run();
        sums.run(NEVER);
        assertThat(wallet("accounts")).as("not read again yet").isEqualTo(intact);
        finishCheck();
        assertThat(wallet("accounts")).isEqualTo(wallet("accountsFromLedger")).isNotEqualTo(intact);

        change("insert into transfers overriding system value select * from kept; drop table kept;");
        finishCheck();
        assertThat(wallet("accounts")).isEqualTo(intact);
    }

    @Test
    void a_check_counts_as_work_until_it_ends() {
        sums.run(ALWAYS, 1);
        finishCheck();
        assertThat(sums.isChecking()).isFalse();

        sums.run(ALWAYS, 1);
        assertThat(sums.isChecking()).isTrue();
        finishCheck();
    }

    @Test
    void the_age_of_the_last_check_is_measured() {
        Gauge gauge = meters.get("paysaga.sums.check.age").gauge();
        jdbc.sql("update ledger_checks set in_use_since = now() - interval '2 days' where in_use_since is not null")
                .update();
        jobs.refreshCheckAge();
        assertThat(gauge.value()).isGreaterThan(86_400);

        finishCheck();
        jobs.refreshCheckAge();

        assertThat(gauge.value()).isLessThan(86_400);
    }

    @Test
    void a_statement_reads_only_the_transfers_that_are_not_added_up_yet() {
        openAccounts("EUR", 100);
        rollup.run();
        sums.run(NEVER);

        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            jdbc.sql("""
                            insert into transfers (transfer_id, debit_account, credit_account, amount, currency, kind, tx)
                            select gen_random_uuid(), '~/EXTERNAL-EUR', ?, 1, 'EUR', 'DEPOSIT', '1'
                              from generate_series(1, 50000)
                            """).param(merchant + "/t").update();
            jdbc.sql("analyze transfers").update();
            long before = transfersRead();
            jdbc.sql(AccountStatement.accountsOfStatement().sql()).query(row -> {});
            assertThat(transfersRead() - before).isLessThan(5000);
        });
    }

    private long transfersRead() {
        return jdbc.sql("""
                        select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables where relname = 'transfers'
                        """).query(Long.class).single();
    }

    private int payOrders(int count) {
        for (int i = 0; i < count; i++) {
            UUID paid = newOrder();
            UUID canceled = newOrder();
            pollUntilCommitted(reserved(paid, "EUR", 10), reserved(canceled, "EUR", 5));
            pollUntilCommitted(new OrderConfirmed(paid, merchant), new OrderCanceled(canceled, merchant, "TIMED_OUT"));
            pollUntilCommitted(refund(paid, "R1", "EUR", 3));
        }
        return count;
    }

    /** Completes the check that is running, if any, and a whole new one. */
    private void finishCheck() {
        rollup.run();
        int last = lastCheck();
        while (inUse() <= last) {
            sums.run(ALWAYS);
        }
    }

    private int lastCheck() {
        return jdbc.sql("select max(id) from ledger_checks")
                .query(Integer.class)
                .single();
    }

    private int inUse() {
        return jdbc.sql("select id from ledger_checks where in_use_since is not null")
                .query(Integer.class)
                .single();
    }

    private void change(String statements) {
        jdbc.sql("""
                        do $$ begin
                            alter table transfers disable trigger transfers_are_for_ever;
                            %s
                            alter table transfers enable trigger transfers_are_for_ever;
                        end $$
                        """.formatted(statements)).update();
    }

    private String wallet(String section) {
        return accounts(section).stream()
                .filter(row -> row.startsWith(merchant + "/w "))
                .findFirst()
                .orElseThrow();
    }

    private List<String> accounts(String section) {
        return rows(statement(section), section);
    }

    /** Key and sums of each account, sorted. */
    private static List<String> rows(JsonNode statement, String section) {
        var rows = new TreeSet<String>();
        for (JsonNode row : statement.path(section)) {
            rows.add(String.join(
                    " ",
                    List.of(
                                    "accountKey",
                                    "currency",
                                    "postedByTransfers",
                                    "heldByTransfers",
                                    "rolledUpByTransfers",
                                    "capturedPast")
                            .stream()
                            .map(member -> row.path(member).asString())
                            .toList()));
        }
        return List.copyOf(rows);
    }

    private JsonNode statement(String sections) {
        return JsonMapper.shared()
                .readTree(Objects.requireNonNull(get(OPS, "/v1/statement?sections=" + sections)
                        .expectStatus()
                        .isOk()
                        .returnResult(byte[].class)
                        .getResponseBody()));
    }
}
