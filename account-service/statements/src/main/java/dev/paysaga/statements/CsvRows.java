package dev.paysaga.statements;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvReader;
import de.siegmar.fastcsv.reader.CsvRecord;
import de.siegmar.fastcsv.reader.CsvRecordHandler;
import de.siegmar.fastcsv.reader.FieldMismatchStrategy;
import java.io.Closeable;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Streams the rows of a CSV file that are not empty. */
final class CsvRows implements Closeable {

    /** @param number the line of the file on which the row starts */
    record Row(long number, List<String> cells) {

        /** The number of cells without empty ones at the end. */
        int filledWidth() {
            int width = cells.size();
            while (width > 0 && cells.get(width - 1).isEmpty()) {
                width--;
            }
            return width;
        }

        String position() {
            return "row " + number;
        }
    }

    private static final int MAX_COLUMNS = 1000;
    static final int MAX_ROW_CHARACTERS = 65_536;

    /** All rows of a spreadsheet. */
    private static final int MAX_EMPTY_ROWS = 1_048_576;

    private static final Pattern LINE = Pattern.compile("line (\\d+)");

    private final CsvReader<CsvRecord> reader;
    private final Iterator<CsvRecord> records;
    private int emptyRows;

    CsvRows(TextFile file, char delimiter) throws IOException {
        reader = CsvReader.builder()
                .fieldSeparator(delimiter)
                .extraFieldStrategy(FieldMismatchStrategy.IGNORE)
                .missingFieldStrategy(FieldMismatchStrategy.IGNORE)
                .allowUnclosedQuote(false)
                .trimWhitespacesAroundQuotes(!Character.isWhitespace(delimiter))
                .maxBufferSize(2 * MAX_ROW_CHARACTERS)
                .build(
                        CsvRecordHandler.builder()
                                .maxFields(MAX_COLUMNS)
                                .maxFieldSize(MAX_ROW_CHARACTERS)
                                .maxRecordSize(MAX_ROW_CHARACTERS)
                                .build(),
                        file.open());
        records = reader.iterator();
    }

    @Nullable
    Row next() {
        try {
            while (records.hasNext()) {
                CsvRecord next = records.next();
                var row = new Row(
                        next.getStartingLineNumber(),
                        next.getFields().stream().map(CsvRows::content).toList());
                if (row.filledWidth() > 0) {
                    return row;
                }
                if (++emptyRows > MAX_EMPTY_ROWS) {
                    throw StatementException.malformed(
                            row.position(), "there are more than " + MAX_EMPTY_ROWS + " empty rows");
                }
            }
            return null;
        } catch (CsvParseException e) {
            Matcher line = LINE.matcher(String.valueOf(e.getMessage()));
            String cause =
                    String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage());
            throw StatementException.malformed(
                    "row " + (line.find() ? line.group(1) : "1"),
                    "invalid or truncated CSV: " + cause.split("\\. ", 2)[0]);
        }
    }

    /** Exports write {@code ="007"} so that spreadsheets keep a value as text. */
    private static String content(String field) {
        String cell = BankText.clean(field);
        boolean wrapped = cell.startsWith("=\"") && cell.indexOf('"', 2) == cell.length() - 1;
        return wrapped ? cell.substring(2, cell.length() - 1) : cell;
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
