package dev.paysaga.saga.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RowsTest {

    private record Row(String name, int count) {}

    @Test
    void a_column_keeps_the_order_of_the_rows_and_has_the_type_of_its_array() {
        List<Row> rows = List.of(new Row("a", 1), new Row("b", 2));

        assertThat(Rows.column(rows, Integer[]::new, Row::count)).isEqualTo(new Integer[] {1, 2});
        assertThat(Rows.column(rows, String[]::new, row -> row.count() == 1 ? null : row.name()))
                .isEqualTo(new String[] {null, "b"});
    }
}
