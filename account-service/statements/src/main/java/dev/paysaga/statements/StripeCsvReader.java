package dev.paysaga.statements;

import dev.paysaga.statements.CsvRows.Row;
import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads Stripe's itemized reports. Descriptions and customer columns are left out, so that they cannot be stored. */
final class StripeCsvReader {

    private static final String ID = "balance_transaction_id";
    private static final String CATEGORY = "reporting_category";

    private final CsvTable table;
    private final ZoneId zone;
    private final String dateColumn;
    private final List<String> referenceColumns;

    private StripeCsvReader(CsvTable table, ZoneId zone) {
        this.table = table;
        this.zone = zone;
        dateColumn = Stream.of("created_utc", "effective_at_utc", "created", "effective_at")
                .filter(table::has)
                .findFirst()
                .orElse("created");
        referenceColumns =
                Stream.of("source_id", "payout_id").filter(table::has).toList();
        table.require(List.of(ID, dateColumn, "currency", "gross", "fee", "net", CATEGORY));
    }

    static @Nullable CsvTable find(TextFile file) throws IOException {
        return CsvTable.find(file, ',', 0, List.of(ID));
    }

    static List<Statement> read(CsvTable table, ZoneId zone, Quota quota) throws IOException {
        var reader = new StripeCsvReader(table, zone);
        var byCurrency = new LinkedHashMap<String, List<Line>>();
        table.forEachRow(0, row -> false, row -> {
            Currency currency = table.cell(row, "currency").currency(null);
            Line line = reader.line(row, currency);
            quota.count(line, row.position());
            byCurrency
                    .computeIfAbsent(currency.getCurrencyCode(), code -> new ArrayList<>())
                    .add(line);
        });
        return byCurrency.entrySet().stream()
                .map(group -> new Statement(
                        Statement.Format.STRIPE_CSV, null, group.getKey(), null, null, null, group.getValue()))
                .toList();
    }

    private Line line(Row row, Currency currency) {
        String category = required(row, CATEGORY);
        Line.Kind kind = StripeCategories.kindOf(category);
        long gross = CsvAmounts.parseEitherDecimal(table.cell(row, "gross"), currency);
        Value feeCell = table.cell(row, "fee");
        long fee = feeCell.isEmpty() ? 0 : CsvAmounts.parseEitherDecimal(feeCell, currency);
        Value netCell = table.cell(row, "net");
        long net = CsvAmounts.parseEitherDecimal(netCell, currency);
        // The payouts report can show amounts from the bank account's side.
        if ((kind == Line.Kind.PAYOUT && gross > 0) || (kind == Line.Kind.PAYOUT_REVERSAL && gross < 0)) {
            if (Math.abs(net) != Math.abs(gross) + Math.abs(fee) || Long.signum(net) != Long.signum(gross)) {
                throw netCell.malformed("is not the payout plus its fee, so the effect on the balance is unclear");
            }
            fee = net - gross;
            net = -net;
        } else if (net != gross - fee) {
            throw netCell.malformed("is not gross less fee");
        }
        String reference = BankText.firstPresent(referenceColumns.stream()
                .map(name -> table.cell(row, name).text())
                .toArray(String[]::new));
        return new Line(
                date(row),
                net,
                fee,
                required(row, ID),
                kind,
                category,
                new Details(reference, null, null, null),
                List.of());
    }

    /** A column without the suffix is in the time zone that was chosen for the report. */
    private LocalDate date(Row row) {
        Value time = table.cell(row, dateColumn);
        return dateColumn.endsWith("_utc") ? time.isoDateIn(zone) : time.isoDate();
    }

    private String required(Row row, String column) {
        Value cell = table.cell(row, column);
        if (cell.isEmpty()) {
            throw cell.malformed("is missing");
        }
        return cell.text();
    }
}
