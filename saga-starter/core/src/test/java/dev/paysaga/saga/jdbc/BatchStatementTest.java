package dev.paysaga.saga.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

final class BatchStatementTest {

    private record Visit(String sku, long units, @Nullable Instant at) {}

    private static final BatchStatement<Visit> INSERT = new BatchStatement<Visit>(
                    "insert into visits (shop, {columns}) select ?, * from unnest({arrays}) v ({columns}) where units > ?")
            .text("sku", Visit::sku)
            .bigint("units", Visit::units)
            .timestamptz("at", Visit::at);

    @Test
    void names_types_and_values_have_the_same_order() {
        var visits = List.of(new Visit("a", 1, Instant.EPOCH), new Visit("b", 2, null));

        assertThat(INSERT.sql())
                .isEqualTo("insert into visits (shop, sku, units, at) select ?, * "
                        + "from unnest(?::text[], ?::bigint[], ?::timestamptz[]) v (sku, units, at) where units > ?");
        assertThat(INSERT.parameters(visits, "shop", 0))
                .containsExactly(
                        "shop",
                        new String[] {"a", "b"},
                        new Long[] {1L, 2L},
                        new String[] {"1970-01-01T00:00:00Z", null},
                        0);
    }

    @Test
    void nothing_is_sent_without_rows() {
        var withoutDatabase = new RoundTrip(new JdbcTemplate());

        INSERT.update(List.of(), withoutDatabase, "shop", 0);
        INSERT.updateAll(List.of(), "visits exist", withoutDatabase, "shop", 0);
        assertThatCode(withoutDatabase::send).doesNotThrowAnyException();

        INSERT.update(List.of(new Visit("a", 1, null)), withoutDatabase, "shop", 0);
        assertThatIllegalStateException().isThrownBy(withoutDatabase::send);
    }
}
