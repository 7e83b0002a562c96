package dev.paysaga.statements;

import dev.paysaga.statements.CsvMapping.Column;
import dev.paysaga.statements.CsvRows.Row;
import dev.paysaga.statements.CsvStatements.Entry;
import dev.paysaga.statements.SkippedRow.Reason;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Currency;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads CSV as a {@link CsvMapping} describes it. Each row becomes a line, continues a line's text, or is listed as skipped. */
final class MappedCsvReader {

    private static final List<Column> MONEY =
            List.of(Column.AMOUNT, Column.GROSS, Column.FEE, Column.CREDIT, Column.DEBIT);
    private static final List<Column> TEXTS = List.of(Column.REFERENCE, Column.TEXT, Column.COUNTERPARTY);
    private static final Pattern DIGIT = Pattern.compile("\\p{Nd}");

    private final CsvTable table;
    private final CsvMapping mapping;
    private final CsvSigns signs;
    private final UnmappedDirection direction;
    private final Quota quota;
    private final List<Entry> entries = new ArrayList<>();
    private final List<CsvStatements.Skipped> skipped = new ArrayList<>();

    /** The texts of the last entry, while further rows can continue them. */
    private final Map<Column, StringBuilder> texts = new EnumMap<>(Column.class);

    /** The currency cell of a skipped row, for a file that has nothing else. */
    private @Nullable Value skippedCurrency;

    private boolean afterFirstDate;

    /** The latest amount that lacks decimals of its currency, and how many do and do not. */
    private @Nullable Value lastShortAmount;

    private int shortAmounts;
    private int fullAmounts;

    private MappedCsvReader(CsvTable table, CsvMapping mapping, Quota quota) {
        this.quota = quota;
        this.table = table;
        this.mapping = mapping;
        this.signs = new CsvSigns(mapping);
        this.direction = new UnmappedDirection(mapping);
    }

    static CsvTable find(TextFile file, CsvMapping mapping) throws IOException {
        List<String> names = Stream.concat(mapping.columns.values().stream(), mapping.only.keySet().stream())
                .distinct()
                .toList();
        CsvTable table = mapping.header
                ? CsvTable.find(file, mapping.delimiter, mapping.skip, names)
                : CsvTable.withoutHeader(file, mapping.delimiter, mapping.skip);
        if (table == null) {
            throw StatementException.malformed(
                    "row " + (mapping.skip + 1), "found no header with the columns " + names);
        }
        table.require(names);
        return table;
    }

    static List<Statement> read(TextFile file, CsvMapping mapping, Quota quota) throws IOException {
        return new MappedCsvReader(find(file, mapping), mapping, quota).readAll(file);
    }

    private List<Statement> readAll(TextFile file) throws IOException {
        table.titleRows().forEach(this::leaveOut);
        for (Row footer : table.forEachRow(mapping.skipLast, this::isRemark, this::add)) {
            if (!mapping.datedFooter && isEntry(footer)) {
                throw StatementException.malformed(
                        footer.position(),
                        "skipLast would drop a row with a date and an amount, so the file may be truncated; if this row is a footer, set datedFooter in the mapping");
            }
            leaveOut(footer);
        }
        if (lastShortAmount instanceof Value last
                && shortAmounts == 1
                && fullAmounts > 0
                && mapping.skipLast == 0
                && file.endsWith(table.delimiter() + last.text())) {
            throw last.malformed(
                    "ends the file without the decimals of the other amounts, so the file may be truncated; if it is complete, add a line break at its end");
        }
        finishTexts();
        direction.refuse();
        signs.refuseUnmarked();
        makeCostsPositive();
        Currency certain = mapping.currency == null && entries.isEmpty() && skippedCurrency != null
                ? skippedCurrency.currency(null)
                : mapping.currency;
        return CsvStatements.of(mapping.newestFirst ? entries.reversed() : entries, skipped, certain);
    }

    private void add(Row written) {
        Row row = isRemark(written) ? table.padded(written) : written;
        boolean accepted = isAccepted(row);
        if (accepted && !texts.isEmpty() && hasOnlyText(row)) {
            continueTexts(row);
            return;
        }
        finishTexts();
        Reason reason = accepted ? reasonToSkip(row) : Reason.FILTERED_OUT;
        afterFirstDate |= DIGIT.matcher(cell(row, Column.DATE).text()).find();
        if (reason == null) {
            Entry entry = entry(row, signs);
            quota.count(entry.line(), row.position());
            direction.observe(row, entry.line().gross());
            entries.add(entry);
            TEXTS.forEach(column ->
                    texts.put(column, new StringBuilder(cell(row, column).text())));
            return;
        }
        quota.count(0, row.position());
        skip(row, reason);
        if (skippedCurrency == null || skippedCurrency.isEmpty()) {
            skippedCurrency = cell(row, Column.CURRENCY);
        }
        if (reason == Reason.NO_AMOUNT) {
            addBalance(row);
        }
    }

    /** A row without a date and money. Banks leave out its last cells; any other short row may be cut off. */
    private boolean isRemark(Row row) {
        return isEmpty(table.peek(row, mapping.columns.get(Column.DATE)), false)
                && MONEY.stream().allMatch(column -> isEmpty(table.peek(row, mapping.columns.get(column)), true));
    }

    private static boolean isEmpty(@Nullable String cell, boolean ifMissing) {
        return cell == null ? ifMissing : CsvAmounts.isEmpty(cell);
    }

    private boolean isAccepted(Row row) {
        return mapping.only.entrySet().stream()
                .allMatch(filter -> filter.getValue()
                        .contains(BankText.key(table.cell(row, filter.getKey()).text())));
    }

    private boolean hasOnlyText(Row row) {
        return isRemark(row)
                && row.cells().stream()
                                .filter(cell -> !CsvAmounts.isEmpty(cell))
                                .count()
                        == TEXTS.stream()
                                .filter(column ->
                                        !CsvAmounts.isEmpty(cell(row, column).text()))
                                .map(mapping.columns::get)
                                .distinct()
                                .count();
    }

    private @Nullable Reason reasonToSkip(Row row) {
        String date = cell(row, Column.DATE).text();
        if (MONEY.stream()
                .allMatch(column -> CsvAmounts.isEmpty(cell(row, column).text()))) {
            // An empty credit and an empty debit are each 0.
            return !hasSignedAmount() && dateOrNull(row) != null ? null : Reason.NO_AMOUNT;
        }
        // Below a dated row, an empty date can also mean the same day.
        boolean pending = CsvAmounts.isEmpty(date)
                ? !afterFirstDate
                : !DIGIT.matcher(date).find();
        return pending ? Reason.NOT_BOOKED : null;
    }

    private void continueTexts(Row row) {
        quota.count(0, row.position());
        texts.forEach((column, text) -> {
            Value more = cell(row, column);
            if (!CsvAmounts.isEmpty(more.text())) {
                if (text.length() + more.text().length() > CsvRows.MAX_ROW_CHARACTERS) {
                    throw more.malformed("continues a text beyond " + CsvRows.MAX_ROW_CHARACTERS + " characters");
                }
                quota.countText(row.position(), more.text());
                text.append(' ').append(more.text());
            }
        });
    }

    private void finishTexts() {
        if (!texts.isEmpty()) {
            Entry last = entries.removeLast();
            var details = new Details(
                    String.valueOf(texts.get(Column.REFERENCE)),
                    String.valueOf(texts.get(Column.TEXT)),
                    String.valueOf(texts.get(Column.COUNTERPARTY)),
                    null);
            entries.add(last.with(last.line().amount(), last.line().fee(), details));
            texts.clear();
        }
    }

    /** A title or footer is listed only if it may have an amount. */
    private void leaveOut(Row row) {
        if (MONEY.stream()
                .map(column -> table.peek(row, mapping.columns.get(column)))
                .anyMatch(cell -> cell != null && DIGIT.matcher(cell).find())) {
            skip(row, Reason.OUTSIDE_TABLE);
        }
    }

    private void skip(Row row, Reason reason) {
        String currency = Objects.requireNonNullElse(table.peek(row, mapping.columns.get(Column.CURRENCY)), "");
        skipped.add(new CsvStatements.Skipped(
                BankText.shorten(currency, 3), SkippedRow.of(row.position(), reason, row.cells().stream())));
    }

    private void addBalance(Row row) {
        boolean hasCurrency =
                mapping.currency != null || !cell(row, Column.CURRENCY).isEmpty();
        if (hasCurrency
                && DIGIT.matcher(cell(row, Column.BALANCE).text()).find()
                && dateOrNull(row) instanceof LocalDate date) {
            Currency currency = currency(row);
            Line nothing = Line.ofBank(date, 0, false, new Details(null, null, null, null), List.of());
            entries.add(new Entry(currency, nothing, balance(row, currency, signs), false));
        }
    }

    private @Nullable LocalDate dateOrNull(Row row) {
        try {
            return CsvDates.parse(cell(row, Column.DATE), mapping);
        } catch (StatementException noDate) {
            return null;
        }
    }

    private boolean isEntry(Row row) {
        try {
            return isAccepted(row) && entry(row, new CsvSigns(mapping)).line().amount() != 0;
        } catch (StatementException unreadable) {
            return false;
        }
    }

    private Entry entry(Row row, CsvSigns signs) {
        LocalDate date = CsvDates.parse(cell(row, Column.DATE), mapping);
        Currency currency = currency(row);
        String category = cell(row, Column.KIND).text();
        Line.Kind kind = mapping.kinds.getOrDefault(BankText.key(category), Line.Kind.OTHER);
        Value feeCell = cell(row, Column.FEE);
        long fee = amountOrZero(feeCell, currency);
        long gain = gain(row, currency, signs);
        long net = mapping.has(Column.GROSS) ? gain - fee : gain;
        if (hasGrossAndNet()) {
            net = signed(row, Column.AMOUNT, currency, signs);
            fee = signs.fee(gain, fee, net, cell(row, Column.AMOUNT));
        } else {
            signs.observeFee(feeCell, fee, gain > 0 && (kind == Line.Kind.CHARGE || !mapping.has(Column.KIND)));
        }
        var details = new Details(
                cell(row, Column.REFERENCE).text(),
                cell(row, Column.TEXT).text(),
                cell(row, Column.COUNTERPARTY).text(),
                null);
        var line = new Line(
                date,
                net,
                fee,
                BankText.orNull(cell(row, Column.ID).text()),
                kind,
                BankText.orNull(category),
                details,
                List.of());
        return new Entry(currency, line, balance(row, currency, signs), true);
    }

    private Currency currency(Row row) {
        Value code = cell(row, Column.CURRENCY);
        return mapping.currency != null && CsvAmounts.isEmpty(code.text())
                ? mapping.currency
                : code.currency(mapping.currency);
    }

    private @Nullable Long balance(Row row, Currency currency, CsvSigns signs) {
        Value cell = cell(row, Column.BALANCE);
        if (CsvAmounts.isEmpty(cell.text())) {
            return null;
        }
        CsvSigns.Marked marked = signs.split(cell);
        return signs.balance(marked, amount(marked.number(), currency));
    }

    private boolean hasGrossAndNet() {
        return mapping.has(Column.GROSS) && mapping.has(Column.AMOUNT);
    }

    private boolean hasSignedAmount() {
        return mapping.has(Column.GROSS) || mapping.has(Column.AMOUNT);
    }

    /** Gross if that column is mapped, and otherwise net. */
    private long gain(Row row, Currency currency, CsvSigns signs) {
        if (hasSignedAmount()) {
            return signed(row, mapping.has(Column.GROSS) ? Column.GROSS : Column.AMOUNT, currency, signs);
        }
        long gain = 0;
        for (Column side : List.of(Column.CREDIT, Column.DEBIT)) {
            CsvSigns.Marked marked = signs.split(cell(row, side));
            gain += signs.gain(side, marked, amountOrZero(marked.number(), currency));
        }
        return gain;
    }

    private long signed(Row row, Column column, Currency currency, CsvSigns signs) {
        CsvSigns.Marked marked = signs.split(cell(row, column));
        long written = amount(marked.number(), currency);
        if (!mapping.has(Column.DIRECTION) || written == 0) {
            return signs.amount(marked, written);
        }
        Value direction = cell(row, Column.DIRECTION);
        Column side = mapping.directions.get(BankText.key(direction.text()));
        if (side == null) {
            throw direction.malformed("is not a known direction; add it to directions in the mapping");
        }
        return signs.gain(side, marked, written);
    }

    /** Without both gross and net, only the whole file shows the sign of its fees. */
    private void makeCostsPositive() {
        if (hasGrossAndNet() || !signs.costsAreNegative()) {
            return;
        }
        var corrected = new Quota();
        entries.replaceAll(entry -> {
            Line line = entry.line();
            long net = mapping.has(Column.GROSS) ? line.gross() + line.fee() : line.amount();
            corrected.count(net, "the fees");
            return entry.with(net, -line.fee(), line.details());
        });
    }

    private long amountOrZero(Value cell, Currency currency) {
        return CsvAmounts.isEmpty(cell.text()) ? 0 : amount(cell, currency);
    }

    private long amount(Value cell, Currency currency) {
        // A spreadsheet that changed the delimiter may have changed the decimal separator too.
        if (table.delimiter() != mapping.delimiter) {
            CsvAmounts.refuseAmbiguous(cell);
        }
        int separator = cell.text().lastIndexOf(mapping.decimal);
        int decimals = separator < 0 ? 0 : cell.text().length() - separator - 1;
        if (decimals < currency.getDefaultFractionDigits()) {
            lastShortAmount = cell;
            shortAmounts++;
        } else {
            fullAmounts++;
        }
        return CsvAmounts.parse(cell, currency, mapping.decimal, mapping.minorUnits);
    }

    /** An unmapped column reads as empty. */
    private Value cell(Row row, Column column) {
        String name = mapping.columns.get(column);
        return name == null ? new Value("", row.position()) : table.cell(row, name);
    }
}
