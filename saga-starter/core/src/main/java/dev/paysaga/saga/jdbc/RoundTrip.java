package dev.paysaga.saga.jdbc;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.RowCallbackHandler;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.SqlTypeValue;
import org.springframework.jdbc.core.StatementCreatorUtils;

/**
 * Statements that are sent to PostgreSQL together and executed in their order. Under load, waiting for an answer costs more than
 * most statements do: service and database are woken for each.
 *
 * <p>Nothing is executed before {@link #send}. If a statement fails, those behind it are not executed.
 *
 * <pre>{@code
 * var trip = new RoundTrip(jdbc);
 * Pending<List<String>> names = trip.list((row, n) -> row.getString(1), "select name from shelves where sku = ? for update", sku);
 * trip.update("insert into visits (sku) values (?)", sku);
 * trip.send();
 * return names.get();
 * }</pre>
 */
public final class RoundTrip {

    /** A statement may end with a comment. The next one begins at once, so that the server's views and logs show its first word. */
    private static final String SEPARATOR = "\n;";

    private final JdbcOperations jdbc;
    private final List<Step> steps = new ArrayList<>();
    private final List<Runnable> afterwards = new ArrayList<>();

    /** Sends its statements in the caller's transaction, if there is one. */
    public RoundTrip(JdbcOperations jdbc) {
        this.jdbc = jdbc;
    }

    /** Takes the result of one statement. */
    @FunctionalInterface
    private interface Answer {

        Answer NONE = statement -> {};

        void read(PreparedStatement statement) throws SQLException;
    }

    private record Step(String sql, @Nullable Object[] parameters, Answer answer) {}

    /** Fewer rows were changed than expected. */
    public static final class RowsAreMissing extends OptimisticLockingFailureException {

        RowsAreMissing(String message) {
            super(message);
        }
    }

    /**
     * Adds a query, or a change that returns rows.
     *
     * @param sql a single statement without a semicolon
     */
    public <T> Pending<List<T>> list(RowMapper<T> mapper, String sql, @Nullable Object... parameters) {
        var rows = new ArrayList<T>();
        var arrived = new AtomicBoolean();
        steps.add(new Step(sql, parameters, statement -> {
            try (ResultSet result = statement.getResultSet()) {
                while (result.next()) {
                    rows.add(mapper.mapRow(result, rows.size()));
                }
            }
            arrived.set(true);
        }));
        return () -> {
            if (!arrived.get()) {
                throw new IllegalStateException("Send the round trip before reading the result of: " + sql);
            }
            return rows;
        };
    }

    /**
     * Adds a query whose rows are streamed or ignored. To collect them, use {@link #list}.
     *
     * @param rows called for each row when the answers arrive
     * @param sql a single statement without a semicolon
     */
    public void query(RowCallbackHandler rows, String sql, @Nullable Object... parameters) {
        steps.add(new Step(sql, parameters, statement -> {
            try (ResultSet result = statement.getResultSet()) {
                while (result.next()) {
                    rows.processRow(result);
                }
            }
        }));
    }

    /**
     * Adds a change.
     *
     * @param sql a single statement without a semicolon
     */
    public void update(String sql, @Nullable Object... parameters) {
        steps.add(new Step(sql, parameters, Answer.NONE));
    }

    /**
     * Adds a change of so many rows. If it changes fewer, the round trip throws {@link RowsAreMissing}, and the transaction is to be
     * rolled back.
     *
     * @param reason why rows can be missing, as the end of a sentence: "orders were changed by a concurrent transaction"
     * @param sql a single statement without a semicolon, and without {@code returning}
     */
    public void updateAll(int expected, String reason, String sql, @Nullable Object... parameters) {
        steps.add(new Step(sql, parameters, statement -> {
            int changed = statement.getUpdateCount();
            if (changed != expected) {
                throw new RowsAreMissing(expected - changed + " of " + expected + " " + reason);
            }
        }));
    }

    /** Adds an action for when all answers have been read, such as a check of what was found. */
    public void afterwards(Runnable action) {
        afterwards.add(action);
    }

    /** Executes the statements that were added since the last call, and reads their answers. */
    public void send() {

        List<Step> sent = List.copyOf(steps);
        List<Runnable> actions = List.copyOf(afterwards);
        steps.clear();
        afterwards.clear();
        if (!sent.isEmpty()) {
            execute(sent);
        }
        actions.forEach(Runnable::run);
    }

    /** Adds these queries, sends them and returns their result. */
    public <T> T read(Function<RoundTrip, Supplier<T>> queries) {
        Supplier<T> result = queries.apply(this);
        send();
        return result.get();
    }

    /** Adds these changes and sends them. */
    public void write(Consumer<RoundTrip> changes) {
        changes.accept(this);
        send();
    }

    private void execute(List<Step> sent) {
        jdbc.execute(
                sent.stream().map(Step::sql).collect(Collectors.joining(SEPARATOR)), (PreparedStatement statement) -> {
                    int index = 1;
                    for (Step step : sent) {
                        for (Object parameter : step.parameters()) {
                            StatementCreatorUtils.setParameterValue(
                                    statement, index++, SqlTypeValue.TYPE_UNKNOWN, parameter);
                        }
                    }
                    // A row limit of the template would hide rows that a change returns.
                    statement.setMaxRows(0);
                    statement.execute();
                    for (Step step : sent) {
                        step.answer().read(statement);
                        statement.getMoreResults();
                    }
                    return sent.size();
                });
    }
}
