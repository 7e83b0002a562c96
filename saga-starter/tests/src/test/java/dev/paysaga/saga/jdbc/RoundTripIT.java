package dev.paysaga.saga.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.testkit.PostgresServer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

final class RoundTripIT {

    private JdbcTemplate jdbc;
    private TransactionTemplate transaction;
    private RoundTrip trip;

    @BeforeEach
    void createTable() {
        var dataSource = PostgresServer.shared().createDatabase("trips").dataSource();
        jdbc = new JdbcTemplate(dataSource);
        transaction = new TransactionTemplate(new JdbcTransactionManager(dataSource));
        jdbc.execute("create table shelves (sku text primary key, units int not null)");
        trip = new RoundTrip(jdbc);
    }

    @Test
    void a_result_cannot_be_read_before_it_has_arrived() {
        Pending<Integer> count = trip.list((row, n) -> row.getString(1), "select sku from shelves")
                .map(List::size);
        assertThatThrownBy(count::get).hasMessageStartingWith("Send the round trip");

        trip.send();
        assertThat(count.get()).isZero();

        Pending<List<Integer>> failed = trip.list((row, n) -> row.getInt(1), "select 1 / 0");
        assertThatThrownBy(trip::send).hasMessageContaining("division by zero");
        assertThatThrownBy(failed::get).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void actions_run_once_even_without_statements() {
        var ran = new ArrayList<String>();
        trip.afterwards(() -> ran.add("check"));
        trip.send();
        trip.send();

        assertThat(ran).containsExactly("check");
    }

    @Test
    void statements_are_executed_in_order_and_each_gets_its_answer() {
        var before = new ArrayList<Integer>();
        var inserted = new ArrayList<String>();
        var after = new ArrayList<Integer>();
        var checked = new ArrayList<Integer>();
        trip.query(row -> before.add(row.getInt(1)), "select count(*) from shelves");
        trip.query(
                row -> inserted.add(row.getString(1)),
                "insert into shelves select * from unnest(?::text[], ?::int[]) returning sku",
                new String[] {"tea", "; drop table shelves", "cup"},
                new Integer[] {1, 2, 3});
        trip.updateAll(2, "shelves are missing", "update shelves set units = units + ? where units > ?", 10, 1);
        trip.update("delete from shelves where sku = ?", "cup");
        trip.query(row -> after.add(row.getInt("units")), "select units from shelves order by units");
        trip.afterwards(() -> checked.addAll(after));
        assertThat(rows()).isZero();

        trip.send();
        trip.send();

        assertThat(before).containsExactly(0);
        assertThat(inserted).containsExactly("tea", "; drop table shelves", "cup");
        assertThat(after).containsExactly(1, 12).isEqualTo(checked);
    }

    @Test
    void a_change_of_too_few_rows_fails() {
        transaction.executeWithoutResult(status -> {
            trip.update("insert into shelves values ('tea', 1)");
            trip.updateAll(2, "shelves no longer exist", "update shelves set units = 2");

            assertThatThrownBy(trip::send)
                    .isInstanceOf(OptimisticLockingFailureException.class)
                    .hasMessage("1 of 2 shelves no longer exist");
            status.setRollbackOnly();
        });
        assertThat(rows()).isZero();
    }

    @Test
    void nothing_behind_a_failed_statement_is_executed() {
        trip.update("insert into shelves values ('tea', 1)");
        trip.update("insert into shelves values ('tea', 2)");
        trip.update("create table never (id int)");

        assertThatThrownBy(() -> transaction.executeWithoutResult(status -> trip.send()))
                .isInstanceOf(DuplicateKeyException.class);

        assertThat(jdbc.queryForList("select 1 from pg_class where relname = 'never'"))
                .isEmpty();
        assertThat(rows()).isZero();
    }

    /** The driver prepares statements on the server after some uses, and then binds them otherwise. */
    @Test
    void the_answers_are_the_same_when_the_statements_are_prepared() {
        for (int i = 0; i < 12; i++) {
            var read = new ArrayList<Integer>();
            trip.update("insert into shelves values (?, ?)", "tea " + i, i);
            trip.query(row -> read.add(row.getInt(1)), "select units from shelves where sku = ?", "tea " + i);
            trip.send();

            assertThat(read).isEqualTo(List.of(i));
        }
    }

    @Test
    void the_row_limit_of_a_template_does_not_apply() {
        jdbc.setMaxRows(50);
        Pending<List<String>> inserted = trip.list(
                (row, n) -> row.getString(1),
                "insert into shelves select n, 1 from generate_series(1, 60) n returning sku");
        trip.send();

        assertThat(inserted.get()).hasSize(60);
    }

    private int rows() {
        return jdbc.queryForObject("select count(*) from shelves", Integer.class);
    }
}
