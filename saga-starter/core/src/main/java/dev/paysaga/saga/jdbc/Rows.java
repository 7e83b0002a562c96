package dev.paysaga.saga.jdbc;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Collection;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Helps statements that write any number of rows at once: each column is one array parameter, which PostgreSQL's
 * {@code unnest} turns into rows again.
 */
public final class Rows {

    private Rows() {}

    /**
     * One column of the rows, as an array parameter.
     *
     * @param array makes the array, such as {@code UUID[]::new}; its type decides the column's
     */
    public static <R, C> Object column(
            Collection<R> rows, IntFunction<C[]> array, Function<? super R, ? extends @Nullable C> value) {
        return rows.stream().map(value).toArray(array);
    }

    /** The moment in a nullable column. */
    public static @Nullable Instant instant(@Nullable Timestamp timestamp) {
        return timestamp == null ? null : timestamp.toInstant();
    }
}
