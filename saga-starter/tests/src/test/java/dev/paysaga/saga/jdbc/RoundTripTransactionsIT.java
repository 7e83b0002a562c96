package dev.paysaga.saga.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.saga.AfterCommit;
import dev.paysaga.saga.jdbc.RoundTrip.RowsAreMissing;
import dev.paysaga.testkit.PostgresServer;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Statements that travel with the commit of their transaction. */
final class RoundTripTransactionsIT {

    private JdbcTemplate jdbc;
    private PlatformTransactionManager usual;
    private TransactionTemplate transaction;

    @BeforeEach
    void createTable() {
        DataSource dataSource = PostgresServer.shared().createDatabase("trips").dataSource();
        jdbc = new JdbcTemplate(dataSource);
        usual = new JdbcTransactionManager(dataSource);
        transaction = new TransactionTemplate(RoundTripTransactions.like(usual));
        jdbc.execute("create table shelves (sku text primary key, units int not null)");
    }

    @Test
    void the_last_statements_are_executed_with_the_commit() {
        var told = new ArrayList<String>();
        // The driver prepares statements on the server after some uses, and then sends them otherwise.
        for (int i = 0; i < 12; i++) {
            String sku = "tea " + i;
            transaction.executeWithoutResult(status -> {
                insert(sku);
                last("update shelves set units = 2 where sku = ?", 1, sku).sendWithCommit();
                AfterCommit.run(() -> told.add(sku));

                assertThat(units(sku)).containsExactly(1);
            });
            assertThat(units(sku)).containsExactly(2);
        }
        assertThat(told).hasSize(12);
    }

    @Test
    void too_few_rows_prevent_the_commit() {
        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    insert("tea");
                    last("update shelves set units = 2 where sku = ?", 2, "tea").sendWithCommit();
                }))
                .isInstanceOf(RowsAreMissing.class)
                .hasMessageContaining("shelves no longer exist");

        assertThat(units("tea")).isEmpty();
    }

    @Test
    void a_failed_statement_prevents_the_commit() {
        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    insert("tea");
                    last("insert into shelves values (?, 2)", 1, "tea").sendWithCommit();
                }))
                .isInstanceOf(DuplicateKeyException.class);

        assertThat(units("tea")).isEmpty();
    }

    @Test
    void a_rollback_discards_them() {
        transaction.executeWithoutResult(status -> {
            last("insert into shelves values (?, 1)", 1, "tea").sendWithCommit();
            status.setRollbackOnly();
        });
        transaction.executeWithoutResult(status -> insert("cup"));

        assertThat(units("tea")).isEmpty();
        assertThat(units("cup")).containsExactly(1);
    }

    @Test
    void a_later_round_trip_sends_them_first() {
        transaction.executeWithoutResult(status -> {
            last("insert into shelves values (?, 1)", 1, "tea").sendWithCommit();
            last("update shelves set units = 2 where sku = ?", 1, "tea").sendWithCommit();
            last("update shelves set units = units + 1 where sku = ?", 1, "tea").send();

            assertThat(units("tea")).containsExactly(3);
        });
        assertThat(units("tea")).containsExactly(3);
    }

    /** As when a request handler has transactions of its own. */
    @Test
    void inner_transactions_keep_theirs() {
        var own = new TransactionTemplate(RoundTripTransactions.like(usual));
        own.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        transaction.executeWithoutResult(status -> {
            last("insert into shelves values (?, 1)", 1, "tea").sendWithCommit();
            own.executeWithoutResult(
                    inner -> last("insert into shelves values (?, 1)", 1, "cup").sendWithCommit());

            assertThat(units("cup")).containsExactly(1);
            assertThat(units("tea")).isEmpty();
        });
        assertThat(units("tea")).containsExactly(1);
    }

    /** A transaction of another manager has suspended the one whose commit they would wait for. */
    @Test
    void they_do_not_wait_for_a_suspended_transaction() {
        var other = new TransactionTemplate(usual);
        other.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        transaction.executeWithoutResult(status -> {
            last("insert into shelves values (?, 1)", 1, "tea").sendWithCommit();
            other.executeWithoutResult(inner -> {
                last("insert into shelves values (?, 1)", 1, "cup").sendWithCommit();
                last("insert into shelves values (?, 1)", 1, "pot").send();
            });
            status.setRollbackOnly();
        });
        assertThat(units("tea")).isEmpty();
        assertThat(units("cup")).containsExactly(1);
        assertThat(units("pot")).containsExactly(1);
    }

    /** Such as those of JPA, whose own statements are sent during the commit. */
    @Test
    void with_other_transactions_they_are_sent_at_once() {
        new TransactionTemplate(usual).executeWithoutResult(status -> {
            last("insert into shelves values (?, 1)", 1, "tea").sendWithCommit();

            assertThat(units("tea")).containsExactly(1);
        });
        var other = new JdbcTransactionManager(jdbc.getDataSource()) {};
        assertThat(RoundTripTransactions.like(other)).isSameAs(other);
    }

    @Test
    void a_row_callback_that_throws_prevents_the_commit() {
        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> {
                    RoundTrip trip = last("insert into shelves values (?, 1)", 1, "tea");
                    trip.query(
                            row -> {
                                throw new IllegalStateException("stale version");
                            },
                            "select 1");
                    trip.sendWithCommit();
                }))
                .hasMessage("stale version");

        assertThat(units("tea")).isEmpty();
    }

    @Test
    void synchronizations_see_them_before_the_commit() {
        var seen = new ArrayList<Integer>();
        transaction.executeWithoutResult(status -> {
            last("insert into shelves values (?, 1)", 1, "tea").sendWithCommit();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    seen.addAll(units("tea"));
                    last("insert into shelves values (?, 2)", 1, "cup").sendWithCommit();
                    seen.addAll(units("cup"));
                }
            });
        });

        assertThat(seen).containsExactly(1, 2);
    }

    /** A time-out cancels the statement, and with it the commit's wait for a synchronous standby. */
    @ParameterizedTest
    @CsvSource({"-1, -1, commit", "600, -1, COMMIT", "-1, 600, COMMIT"})
    void with_a_time_out_the_driver_commits_separately(int ofTransaction, int ofQuery, String commit) {
        // The driver spells its own commit in capitals.
        jdbc.execute("""
                create table commits (query text);
                create function record_commit() returns trigger language plpgsql as
                    'begin insert into commits values (current_query()); return null; end';
                create constraint trigger at_commit after insert on shelves deferrable initially deferred
                    for each row execute function record_commit()
                """);
        transaction.setTimeout(ofTransaction);
        jdbc.setQueryTimeout(ofQuery);

        transaction.executeWithoutResult(status -> {
            AfterCommit.run(() -> {});
            last("insert into shelves values (?, 1)", 1, "tea").sendWithCommit();
        });

        assertThat(jdbc.queryForList("select query from commits", String.class)).containsExactly(commit);
    }

    @Test
    void the_row_limit_of_a_template_does_not_apply() {
        var inserted = new ArrayList<String>();
        jdbc.setMaxRows(50);
        var trip = new RoundTrip(jdbc);
        trip.query(
                row -> inserted.add(row.getString(1)),
                "insert into shelves select n, 1 from generate_series(1, 60) n returning sku");

        trip.send();

        assertThat(inserted).hasSize(60);
    }

    private RoundTrip last(String sql, int rows, String sku) {
        var trip = new RoundTrip(jdbc);
        trip.updateAll(rows, "shelves no longer exist", sql, sku);
        return trip;
    }

    private void insert(String sku) {
        jdbc.update("insert into shelves values (?, 1)", sku);
    }

    private List<Integer> units(String sku) {
        return jdbc.queryForList("select units from shelves where sku = ?", Integer.class, sku);
    }
}
