package dev.paysaga.statements;

import dev.paysaga.statements.CsvRows.Row;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The table inside a CSV file: its delimiter, its header below any title rows, and its data rows. */
final class CsvTable {

    private static final int HEADER_SEARCH_ROWS = 128;
    private static final String DELIMITERS = ",;\t|";

    private final TextFile file;
    private final char delimiter;
    private final int rowsBeforeData;
    private final @Nullable Row header;
    private final List<String> keys;
    private final Map<String, Integer> indexes = new HashMap<>();

    private CsvTable(TextFile file, char delimiter, int rowsBeforeData, @Nullable Row header) {
        this.file = file;
        this.delimiter = delimiter;
        this.rowsBeforeData = rowsBeforeData;
        this.header = header;
        keys = header == null
                ? List.of()
                : header.cells().stream().map(BankText::key).toList();
    }

    static CsvTable withoutHeader(TextFile file, char delimiter, int skip) {
        return new CsvTable(file, delimiter, skip, null);
    }

    /** Takes the row with most of the names as the header, preferring the expected place and delimiter. Null if no row has any. */
    static @Nullable CsvTable find(TextFile file, char expectedDelimiter, int skip, List<String> names)
            throws IOException {
        CsvTable best = null;
        long most = 0;
        for (char delimiter : (expectedDelimiter + DELIMITERS).toCharArray()) {
            List<Row> rows = firstRows(file, delimiter);
            for (int i = 0; i < rows.size(); i++) {
                var table = new CsvTable(file, delimiter, i + 1, rows.get(i));
                long found = names.stream().filter(table::has).count();
                if (found > most || (found == names.size() && i == skip)) {
                    best = table;
                    most = found;
                }
            }
            if (most == names.size()) {
                break;
            }
        }
        return best;
    }

    /** Whether the file is text that a common delimiter splits into columns. */
    static boolean isTable(TextFile file) throws IOException {
        if (file.head().chars().filter(character -> character < '\t').count()
                > file.head().length() / 100) {
            return false;
        }
        for (char delimiter : DELIMITERS.toCharArray()) {
            List<Row> rows = firstRows(file, delimiter);
            long split = rows.stream().filter(row -> row.filledWidth() > 1).count();
            if (split > 1 || (rows.size() == 1 && rows.getFirst().filledWidth() > 2)) {
                return true;
            }
        }
        return false;
    }

    private static List<Row> firstRows(TextFile file, char delimiter) throws IOException {
        var first = new ArrayList<Row>();
        try (var rows = new CsvRows(file, delimiter)) {
            for (Row row = rows.next(); row != null && first.size() < HEADER_SEARCH_ROWS; row = rows.next()) {
                first.add(row);
            }
            return first;
        } catch (StatementException unreadable) {
            // Either the delimiter is wrong, or reading the data rows reports this error.
            return first;
        }
    }

    char delimiter() {
        return delimiter;
    }

    boolean has(String name) {
        return keys.contains(BankText.key(name));
    }

    /** Refuses a file that does not have each column exactly once. */
    void require(List<String> names) {
        names.forEach(name -> indexes.put(name, indexOf(name)));
    }

    private int indexOf(String name) {
        if (header == null) {
            return Integer.parseInt(name) - 1;
        }
        String key = BankText.key(name);
        if (Collections.frequency(keys, key) > 1 && Collections.frequency(header.cells(), name) == 1) {
            return header.cells().indexOf(name);
        }
        if (Collections.frequency(keys, key) != 1) {
            throw StatementException.malformed(
                    header.position(),
                    "the column " + BankText.quote(name) + (has(name) ? " occurs twice" : " is missing"));
        }
        return keys.indexOf(key);
    }

    Value cell(Row row, String name) {
        int index = indexes.computeIfAbsent(name, this::indexOf);
        String position = row.position() + ", column " + (index + 1) + (header == null ? "" : " (" + name + ")");
        if (index >= row.cells().size()) {
            throw StatementException.malformed(position, "the row ends before this column");
        }
        return new Value(row.cells().get(index), position);
    }

    /** @return null without a name, or if the row ends before that column */
    @Nullable
    String peek(Row row, @Nullable String name) {
        int index = name == null ? Integer.MAX_VALUE : indexes.computeIfAbsent(name, this::indexOf);
        return index < row.cells().size() ? row.cells().get(index) : null;
    }

    /** The row with an empty cell for each required column that it lacks. */
    Row padded(Row row) {
        var cells = new ArrayList<>(row.cells());
        cells.addAll(Collections.nCopies(Math.max(0, Collections.max(indexes.values()) + 1 - cells.size()), ""));
        return new Row(row.number(), cells);
    }

    /** The rows before the header, or those that are skipped in a file without one. */
    List<Row> titleRows() throws IOException {
        return firstRows(file, delimiter).stream()
                .limit(header == null ? rowsBeforeData : rowsBeforeData - 1)
                .toList();
    }

    /**
     * Passes each data row to the action, and returns the footer rows.
     *
     * @param anyWidth the rows that need not have as many cells as the others
     */
    List<Row> forEachRow(int footerRows, Predicate<Row> anyWidth, Consumer<Row> action) throws IOException {
        var pending = new ArrayDeque<Row>();
        Row first = null;
        int count = 0;
        try (var rows = new CsvRows(file, delimiter)) {
            for (Row row = rows.next(); row != null; row = rows.next()) {
                if (++count > rowsBeforeData) {
                    pending.add(row);
                }
                if (pending.size() > footerRows) {
                    Row data = pending.remove();
                    if (!anyWidth.test(data)) {
                        first = first == null ? data : first;
                        checkWidth(data, first);
                    }
                    action.accept(data);
                }
            }
        }
        if (count < rowsBeforeData + footerRows) {
            throw StatementException.malformed(
                    "row " + count, "the file is truncated: it has fewer rows than skip and skipLast leave out");
        }
        return List.copyOf(pending);
    }

    /** A row of another width is cut off, or its cells have moved to other columns. A delimiter may end every row. */
    private void checkWidth(Row row, Row first) {
        Row model = first;
        if (header != null
                && (row.filledWidth() > header.cells().size() || row.cells().size() < header.filledWidth())) {
            model = header;
        }
        if (row.cells().size() != model.cells().size()) {
            throw StatementException.malformed(
                    row.position(),
                    "found " + row.cells().size() + (row.cells().size() == 1 ? " cell" : " cells") + ", but "
                            + model.position() + " has " + model.cells().size()
                            + "; look for a truncated row, a footer or an unquoted delimiter");
        }
    }
}
