package dev.paysaga.saga.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.dao.OptimisticLockingFailureException;

final class RowsTest {

    private record Row(String name, int count) {}

    @Test
    void a_column_keeps_the_order_of_the_rows_and_has_the_type_of_its_array() {
        List<Row> rows = List.of(new Row("a", 1), new Row("b", 2));

        assertThat(Rows.column(rows, Integer[]::new, Row::count)).isEqualTo(new Integer[] {1, 2});
        assertThat(Rows.column(rows, String[]::new, row -> row.count() == 1 ? null : row.name()))
                .isEqualTo(new String[] {null, "b"});
    }

    @Test
    void missing_rows_are_a_lost_race() {
        assertThatCode(() -> Rows.requireCount(3, 3, "rows are gone")).doesNotThrowAnyException();
        assertThatThrownBy(() -> Rows.requireCount(1, 3, "rows are gone"))
                .isInstanceOf(OptimisticLockingFailureException.class)
                .hasMessage("2 of 3 rows are gone");
    }
}
