package dev.paysaga.console.pages;

import dev.paysaga.console.client.Reply;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.web.servlet.View;

/**
 * A list as a file for spreadsheets: CSV as in RFC 4180, in UTF-8 with a byte order mark, without which Excel reads another
 * encoding. Money is in minor units.
 */
final class CsvFile implements View {

    /** The most rows that a list is written with. */
    static final int MOST_ROWS = 10_000;

    /**
     * Spreadsheets take a cell that begins so for a formula, and run it. Where they expect semicolons between cells, a cell also
     * begins behind one, and behind a line break.
     */
    private static final Pattern FORMULA =
            Pattern.compile("(^|[;\\r\\n])(?=[^\\S\\r\\n]*[=+\\-@\\uFF1D\\uFF0B\\uFF0D\\uFF20])");

    /** Spreadsheets drop leading zeros, show 12 digits or more with an exponent, and convert what looks like a decimal or a date. */
    private static final Pattern CONVERTED = Pattern.compile("0\\d+|\\d{12,}|\\d+([-.,/:eE]\\d+){1,2}");

    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");
    private static final Pattern NEEDS_QUOTES = Pattern.compile("[\",;\\r\\n\\t]|^\\s|\\s$");

    private final String name;
    private final StringBuilder text = new StringBuilder("\uFEFF");

    /** @param name of the file, without its extension */
    CsvFile(String name, String... columns) {
        this.name = name;
        row((Object[]) columns);
    }

    /** Adds a row. Null is an empty cell. */
    CsvFile row(@Nullable Object... cells) {
        for (int i = 0; i < cells.length; i++) {
            text.append(i == 0 ? "" : ",").append(cell(cells[i]));
        }
        text.append("\r\n");
        return this;
    }

    /**
     * One page of a list.
     *
     * @param next where the next page begins; null if this is the last one
     * @param missing services that did not answer; their rows are not in the list
     */
    record Part<T>(List<T> rows, @Nullable String next, List<Reply<?>> missing) {

        static <T> Part<MergedList.Row<T>> of(MergedList<T> page) {
            return new Part<>(page.rows(), page.next(), page.missing());
        }
    }

    /** Reads a page of a list. */
    interface Source<T> {

        /** @param after the {@code next} of the page before; null for the first page */
        Part<T> read(@Nullable String after);
    }

    /** Adds all pages of a list. If rows are missing, the last line says so. */
    <T> CsvFile rows(Source<T> source, Function<T, @Nullable Object[]> cells) {
        Part<T> part = source.read(null);
        int count = 0;
        while (true) {
            part.rows().forEach(item -> row(cells.apply(item)));
            count += part.rows().size();
            if (!part.missing().isEmpty()) {
                part.missing().forEach(reply -> incomplete(reply.service() + " " + reply.problem()));
                return this;
            }
            if (part.next() == null) {
                return this;
            }
            if (count >= MOST_ROWS) {
                return incomplete("there are more rows. Limit the list.");
            }
            part = source.read(part.next());
        }
    }

    private CsvFile incomplete(String why) {
        return row("INCOMPLETE: " + why);
    }

    private static String cell(@Nullable Object value) {
        String plain = value == null ? "" : value.toString();
        String safe =
                NUMBER.matcher(plain).matches() ? plain : FORMULA.matcher(plain).replaceAll("$1'");
        if (value instanceof String && CONVERTED.matcher(plain).matches()) {
            safe = "'" + plain;
        }
        return NEEDS_QUOTES.matcher(safe).find() ? '"' + safe.replace("\"", "\"\"") + '"' : safe;
    }

    @Override
    public String getContentType() {
        return "text/csv;charset=UTF-8";
    }

    @Override
    public void render(@Nullable Map<String, ?> model, HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        byte[] bytes = toString().getBytes(StandardCharsets.UTF_8);
        response.setContentType(getContentType());
        response.setHeader(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"" + name + ".csv\"");
        response.setContentLength(bytes.length);
        response.getOutputStream().write(bytes);
    }

    /** The file's text. */
    @Override
    public String toString() {
        return text.toString();
    }
}
