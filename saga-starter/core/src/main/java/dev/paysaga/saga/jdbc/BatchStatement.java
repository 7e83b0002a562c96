package dev.paysaga.saga.jdbc;

import dev.paysaga.saga.Coded;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.RowMapper;

/**
 * A statement that writes any number of rows, with one array parameter per column. Each column's name, SQL type and value are
 * declared together, so their positions cannot differ. Immutable: build it once.
 *
 * <pre>
 * new BatchStatement&lt;Visit&gt;("insert into visits ({columns}) select * from unnest({arrays})")
 *         .uuid("visit_id", Visit::id)
 *         .text("sku", Visit::sku);
 * </pre>
 *
 * <p>{@code {rows}} stands for {@code unnest({arrays})}, and needs an alias. A single row is then sent as {@code VALUES}, which spares the
 * server a tuple store for each column.
 */
public final class BatchStatement<R> {

    private record Column<R>(
            String name,
            String type,
            Function<Collection<R>, Object> array,
            Function<R, ? extends @Nullable Object> value) {}

    private final String template;
    private final List<Column<R>> columns;
    private final String sql;
    private final String singleSql;
    private final int firstArray;

    /** @param template has {@code {arrays}} or {@code {rows}} once, and {@code {columns}} wherever the names belong. Each {@code ?} is a parameter */
    public BatchStatement(String template) {
        this(template, List.of());
    }

    private BatchStatement(String template, List<Column<R>> columns) {
        this.template = template;
        this.columns = columns;
        String named = template.replace("{columns}", join(columns, Column::name));
        String unnested = named.replace("{rows}", "unnest({arrays})");
        this.sql = unnested.replace("{arrays}", join(columns, column -> "?::" + column.type() + "[]"));
        this.singleSql = named.replace("{rows}", "(values (" + join(columns, column -> "?::" + column.type()) + "))");
        String before = unnested.substring(0, unnested.indexOf("{arrays}"));
        this.firstArray = before.length() - before.replace("?", "").length();
    }

    public BatchStatement<R> uuid(String name, Function<R, @Nullable UUID> value) {
        return with(name, "uuid", UUID[]::new, value);
    }

    public BatchStatement<R> text(String name, Function<R, @Nullable String> value) {
        return with(name, "text", String[]::new, value);
    }

    public BatchStatement<R> jsonb(String name, Function<R, @Nullable String> value) {
        return with(name, "jsonb", String[]::new, value);
    }

    public BatchStatement<R> bytea(String name, Function<R, byte @Nullable []> value) {
        return with(name, "bytea", byte[][]::new, value);
    }

    public BatchStatement<R> bool(String name, Function<R, @Nullable Boolean> value) {
        return with(name, "boolean", Boolean[]::new, value);
    }

    public BatchStatement<R> integer(String name, Function<R, @Nullable Integer> value) {
        return with(name, "int", Integer[]::new, value);
    }

    public BatchStatement<R> bigint(String name, Function<R, @Nullable Long> value) {
        return with(name, "bigint", Long[]::new, value);
    }

    /** A {@code smallint} column with the value's code. */
    public BatchStatement<R> code(String name, Function<R, Coded> value) {
        return with(
                name, "smallint", Short[]::new, row -> (short) value.apply(row).code());
    }

    public BatchStatement<R> timestamptz(String name, Function<R, @Nullable Instant> value) {
        return with(name, "timestamptz", String[]::new, row -> Objects.toString(value.apply(row), null));
    }

    public BatchStatement<R> date(String name, Function<R, @Nullable LocalDate> value) {
        return with(name, "date", String[]::new, row -> Objects.toString(value.apply(row), null));
    }

    public String sql() {
        return sql;
    }

    /**
     * All parameters of {@link #sql}.
     *
     * @param others the values of the template's own {@code ?}, in order
     */
    public Object[] parameters(Collection<R> rows, Object... others) {
        var all = new ArrayList<Object>(Arrays.asList(others));
        all.addAll(
                firstArray,
                columns.stream().map(column -> column.array().apply(rows)).toList());
        return all.toArray();
    }

    /** As {@link RoundTrip#update}; adds nothing if there are no rows. */
    public void update(Collection<R> rows, RoundTrip trip, Object... others) {
        if (!rows.isEmpty()) {
            trip.update(sqlFor(rows), parametersFor(rows, others));
        }
    }

    /** As {@link RoundTrip#list}. */
    public <T> Pending<List<T>> list(Collection<R> rows, RowMapper<T> mapper, RoundTrip trip, Object... others) {
        return trip.list(mapper, sqlFor(rows), parametersFor(rows, others));
    }

    private boolean isSingle(Collection<R> rows) {
        return rows.size() == 1 && template.contains("{rows}");
    }

    private String sqlFor(Collection<R> rows) {
        return isSingle(rows) ? singleSql : sql;
    }

    private @Nullable Object[] parametersFor(Collection<R> rows, Object... others) {
        if (!isSingle(rows)) {
            return parameters(rows, others);
        }
        R row = rows.iterator().next();
        var all = new ArrayList<@Nullable Object>(Arrays.asList(others));
        for (int column = 0; column < columns.size(); column++) {
            all.add(firstArray + column, columns.get(column).value().apply(row));
        }
        return all.toArray();
    }

    /** As {@link RoundTrip#updateAll}, which expects one change per row; adds nothing if there are no rows. */
    public void updateAll(Collection<R> rows, String reason, RoundTrip trip, Object... others) {
        if (!rows.isEmpty()) {
            trip.updateAll(rows.size(), reason, sql, parameters(rows, others));
        }
    }

    private <C> BatchStatement<R> with(
            String name, String type, IntFunction<C[]> array, Function<R, @Nullable C> value) {
        var longer = new ArrayList<>(columns);
        longer.add(new Column<>(name, type, rows -> Rows.column(rows, array, value), value));
        return new BatchStatement<>(template, longer);
    }

    private static <R> String join(List<Column<R>> columns, Function<Column<R>, String> part) {
        return columns.stream().map(part).collect(Collectors.joining(", "));
    }
}
