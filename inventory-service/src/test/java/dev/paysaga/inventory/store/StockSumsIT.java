package dev.paysaga.inventory.store;

import static dev.paysaga.inventory.store.StockDatabase.KEPT;
import static dev.paysaga.inventory.store.StockDatabase.WHOLE;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Rows are written with plain SQL, as by a replica that knows nothing of the sums. */
final class StockSumsIT {

    private static final Duration NEVER = Duration.ofDays(1);

    /** Of the rows that the database has before it gets the sums. */
    private static final String TEA = "m tea t 10 1 20 -2 9 1 1";

    private final StockDatabase stock = new StockDatabase();

    @BeforeEach
    void upgrade() {
        stock.migrate("107");
        stock.execute("""
                insert into shelves (merchant_id, sku, on_hand, reserved) values ('m', 'tea', 10, 1);
                insert into stock_receipts (merchant_id, receipt_no, sku, quantity) values ('m', '1', 'tea', 20);
                insert into stock_adjustments values ('m', '1', 'tea', -2, 'broken', 'test');
                insert into reservations (order_id, merchant_id, state, reason, lines, version)
                select gen_random_uuid(), 'm', state, reason, jsonb_build_array(jsonb_build_object('sku', 'tea', 'quantity', units)), 1
                  from (values (1, null, 1), (2, null, 4), (2, null, 5), (3, 'ORDER_CANCELED', 7)) as r (state, reason, units);
                insert into restocks (order_id, refund_no, merchant_id, lines)
                select order_id, 'F1', 'm', '[{"sku": "tea", "quantity": 1}]' from reservations where state = 2 limit 1;
                """);
        stock.migrate("latest");
    }

    @AfterEach
    void close() {
        stock.close();
    }

    @Test
    void the_rows_of_an_older_release_count_before_during_and_after_the_first_check() {
        for (int run = 0; run < 6; run++) {
            assertThat(shelves(KEPT)).containsExactly(TEA);
            stock.sums.run(NEVER, 1, 100);
        }

        assertThat(stock.checks()).isOne();
        assertThat(shelves(WHOLE)).containsExactly(TEA);
    }

    @Test
    void moves_and_an_unfinished_check_count_as_work() {
        stock.sums.run(NEVER, 1, 100);
        assertThat(stock.sums.hasWork()).as("during a check").isTrue();
        stock.sums.run(NEVER);
        assertThat(stock.sums.hasWork()).isFalse();

        stock.execute("update reservations set state = 2 where state = 1");
        assertThat(stock.sums.hasWork()).as("with a move").isTrue();
    }

    @Test
    void the_statement_reads_no_history_once_there_are_sums() throws SQLException {
        stock.sums.run(NEVER);
        stock.execute("set lock_timeout = '1s'");

        try (Connection other = stock.database.dataSource().getConnection()) {
            other.setAutoCommit(false);
            other.createStatement().execute("lock table reservations, restocks, stock_receipts, stock_adjustments");

            assertThat(shelves(KEPT)).containsExactly(TEA);
        }
    }

    @Test
    void the_sums_equal_the_history_after_any_change_at_any_step_of_a_check() {
        var random = new Random(1);
        stock.jdbc.sql("select setseed(0.5)").query().singleRow();
        for (int step = 0; step < 150; step++) {
            for (int changes = random.nextInt(4); changes > 0; changes--) {
                stock.execute(change(random));
            }
            assertThat(shelves(KEPT)).as("before run %d", step).isEqualTo(shelves(WHOLE));

            stock.sums.run(Duration.ZERO, 1 + random.nextInt(8), 1 + random.nextInt(4));

            assertThat(shelves(KEPT)).as("after run %d", step).isEqualTo(shelves(WHOLE));
        }
        assertThat(stock.checks()).isGreaterThan(5);
        assertThat(stock.jdbc
                        .sql("select count(*) from stock_moves")
                        .query(Long.class)
                        .single())
                .isZero();
    }

    @Test
    void a_transaction_that_commits_after_the_check_has_passed_its_row_is_counted() throws SQLException {
        try (Connection other = stock.database.dataSource().getConnection()) {
            other.setAutoCommit(false);
            other.createStatement().execute("update reservations set state = 2 where state = 1");
            stock.sums.run(NEVER);
            other.commit();
        }
        stock.sums.run(NEVER);

        assertThat(shelves(KEPT)).containsExactly("m tea t 10 1 20 -2 10 1 0");
    }

    @Test
    void the_next_check_finds_a_change_that_bypassed_the_triggers() {
        stock.sums.run(NEVER);
        Instant first = stock.sums.checkedAt();
        stock.execute("truncate restocks");

        stock.sums.run(NEVER);
        assertThat(shelves(KEPT)).containsExactly(TEA);
        assertThat(stock.sums.checkedAt()).isEqualTo(first);

        stock.sums.run(Duration.ZERO);
        assertThat(shelves(KEPT)).containsExactly("m tea t 10 1 20 -2 9 0 1");
        assertThat(stock.sums.checkedAt()).isAfter(first);

        stock.sums.run(NEVER);
        assertThat(stock.jdbc
                        .sql("select distinct generation from stock_sums")
                        .query(Integer.class)
                        .list())
                .containsExactly(2);
    }

    /** Keys are random, so that rows change on both sides of the check's position. */
    private static String change(Random random) {
        String merchant = "'m" + random.nextInt(2) + "'";
        String number = "'" + random.nextInt(30) + "'";
        String lines = """
                '[{"sku": "tea", "quantity": %d}, {"sku": "cup", "quantity": 1}]'""".formatted(1 + random.nextInt(9));
        String open = " where order_id = (select order_id from reservations where state = 1 order by random() limit 1)";
        return switch (random.nextInt(9)) {
            case 0 ->
                "insert into stock_receipts values (%s, %s, 'tea', 5) on conflict do nothing"
                        .formatted(merchant, number);
            case 1 ->
                "insert into stock_adjustments values (%s, %s, 'cup', -1, 'broken', 'test') on conflict do nothing"
                        .formatted(merchant, number);
            case 2 -> "delete from stock_receipts where receipt_no = " + number;
            case 3, 4 ->
                "insert into reservations (order_id, merchant_id, state, lines, version) values (md5(random()::text)::uuid, %s, 1, %s, 1)"
                        .formatted(merchant, lines);
            case 5 -> "update reservations set state = 2, lines = " + lines + open;
            case 6 -> "update reservations set state = 3, reason = 'ORDER_CANCELED'" + open;
            case 7 -> "update reservations set overdue = true" + open;
            default ->
                "insert into restocks select order_id, %s, merchant_id, %s from reservations order by random() limit 1 on conflict do nothing"
                        .formatted(number, lines);
        };
    }

    /** Without products that have neither a shelf nor units. */
    private List<String> shelves(String section) {
        return stock.jdbc.sql("""
                        select concat_ws(' ', merchant_id, sku, shelf, on_hand, reserved, received, adjusted, committed, restocked,
                                         reserved_by_reservations)
                          from (%s) s
                         where shelf or (received, adjusted, committed, restocked, reserved_by_reservations) <> (0, 0, 0, 0, 0)
                         order by 1
                        """.formatted(section)).query(String.class).list();
    }
}
