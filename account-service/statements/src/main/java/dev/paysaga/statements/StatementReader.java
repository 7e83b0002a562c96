package dev.paysaga.statements;

import dev.paysaga.statements.StatementException.Reason;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads all statements of a file, or none. The input is streamed, and its content determines the format. */
public final class StatementReader {

    public static final int MAX_BYTES = 64 * 1024 * 1024;

    /** ZIP (also XLSX), gzip, XLS, HTML, JSON and QIF. */
    private static final Pattern OTHER_FORMAT =
            Pattern.compile("PK\\x03|\\x1F|..\\x11|\\s*+(?:(?i:<!doctype html|<html)|(?:\\[\\s*+)?\\{\\s*+\"|!Type:)");

    private static final Pattern NAMED_FORMAT =
            Pattern.compile("%(PDF)|\\s*+(?:<\\?xml[^>]*+>\\s*+)?(?:OFXHEADER|<\\??OFX[ >])");

    private static final Pattern XML = Pattern.compile("\\s*+<(?![\\w ]++>[,;])");

    /** After a quotation mark, a tag could be a payer's text inside a CSV cell. */
    private static final Pattern MT940 = Pattern.compile("[^\"]*?(?:^|[\\p{Cc}&&[^\\t]]|\\{4:) *+:(?:20|25|60F):");

    private enum Syntax {
        XML,
        MT940,
        CSV
    }

    private StatementReader() {}

    /**
     * Reads content in memory. For files and ZIPs, see {@link StatementFiles}.
     *
     * @param mapping used if the file is CSV
     * @throws StatementException if the file is refused; an unbalanced statement is returned
     */
    public static List<Statement> read(byte[] content, @Nullable CsvMapping mapping) {
        return read(content, mapping, null, ZoneOffset.UTC);
    }

    /**
     * @param charset overrides the mapping's
     * @param zone in which Stripe's times in UTC are dated
     */
    public static List<Statement> read(
            byte[] content, @Nullable CsvMapping mapping, @Nullable Charset charset, ZoneId zone) {
        checkSize(content.length);
        try {
            TextFile.Bytes bytes = () -> new ByteArrayInputStream(content);
            count(bytes, mapping, charset, new Quota());
            return read(bytes, mapping, charset, zone, new Quota());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void checkSize(long bytes) {
        if (bytes > MAX_BYTES) {
            throw StatementException.malformed(
                    "byte " + MAX_BYTES, "the unpacked content is larger than 64 MB in total; export a shorter period");
        }
    }

    /** Refuses too many entries, at a fraction of the cost of reading them. Other faults are left to reading. */
    static void count(TextFile.Bytes bytes, @Nullable CsvMapping mapping, @Nullable Charset charset, Quota quota)
            throws IOException {
        try {
            TextFile file = open(bytes, mapping, charset);
            switch (syntax(file)) {
                case XML -> CamtReader.count(file, quota);
                case MT940 -> Mt940Reader.count(file, quota);
                case CSV -> {
                    CsvTable table = mapping == null ? StripeCsvReader.find(file) : MappedCsvReader.find(file, mapping);
                    if (table != null) {
                        table.forEachRow(
                                mapping == null ? 0 : mapping.skipLast,
                                row -> true,
                                row -> quota.count(0, row.position()));
                    }
                }
            }
        } catch (StatementException e) {
            if (quota.hasTooManyItems()) {
                throw e;
            }
        }
    }

    private static TextFile open(TextFile.Bytes bytes, @Nullable CsvMapping mapping, @Nullable Charset charset)
            throws IOException {
        return new TextFile(bytes, charset == null && mapping != null ? mapping.charset : charset);
    }

    static List<Statement> read(
            TextFile.Bytes bytes, @Nullable CsvMapping mapping, @Nullable Charset charset, ZoneId zone, Quota quota)
            throws IOException {
        TextFile file = open(bytes, mapping, charset);
        List<Statement> statements;
        try {
            statements = switch (syntax(file)) {
                case XML -> CamtReader.read(file, quota);
                case MT940 -> Mt940Reader.read(file, quota);
                case CSV ->
                    mapping == null ? readUnmapped(file, zone, quota) : MappedCsvReader.read(file, mapping, quota);
            };
        } catch (StatementException e) {
            // A file of another format, such as a PDF in a ZIP, need not be text.
            if (e.reason() != Reason.UNKNOWN_FORMAT) {
                file.verify();
            }
            throw e;
        }
        file.verify();
        return statements;
    }

    private static Syntax syntax(TextFile file) {
        if (file.head().isBlank()) {
            throw new StatementException(Reason.UNKNOWN_FORMAT, "line 1", "the file is empty");
        }
        Matcher named = NAMED_FORMAT.matcher(file.head());
        if (named.lookingAt()) {
            String format = named.group(1) == null ? "OFX" : "PDF";
            throw new StatementException(
                    Reason.UNKNOWN_FORMAT, "line 1", format + " cannot be imported, only camt, MT940 and CSV");
        }
        if (OTHER_FORMAT.matcher(file.head()).lookingAt()) {
            throw unknownFormat();
        }
        if (XML.matcher(file.head()).lookingAt()) {
            return Syntax.XML;
        }
        return MT940.matcher(file.head()).lookingAt()
                        || Mt940Lines.AT_SIGNS.matcher(file.head()).lookingAt()
                ? Syntax.MT940
                : Syntax.CSV;
    }

    private static List<Statement> readUnmapped(TextFile file, ZoneId zone, Quota quota) throws IOException {
        CsvTable stripe = StripeCsvReader.find(file);
        if (stripe != null) {
            return StripeCsvReader.read(stripe, zone, quota);
        }
        if (CsvTable.isTable(file)) {
            throw new StatementException(
                    Reason.MAPPING_NEEDED,
                    "row 1",
                    "this CSV file is not an itemized Stripe report, so it needs a column mapping");
        }
        throw unknownFormat();
    }

    static StatementException unknownFormat() {
        return new StatementException(
                Reason.UNKNOWN_FORMAT,
                "line 1",
                "expected camt.053, MT940 or CSV; unpack archives other than ZIP, and save workbooks as CSV first");
    }
}
