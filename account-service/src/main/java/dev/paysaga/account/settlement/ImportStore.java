package dev.paysaga.account.settlement;

import static dev.paysaga.saga.jdbc.Rows.column;
import static java.util.Objects.requireNonNull;

import dev.paysaga.account.settlement.domain.BankHistory;
import dev.paysaga.account.settlement.domain.NewEntry;
import dev.paysaga.account.settlement.domain.NewEntry.Row;
import dev.paysaga.account.settlement.domain.ProviderHistory;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.account.settlement.domain.StatedBalance;
import dev.paysaga.saga.jdbc.BatchStatement;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.statements.Line;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads what an import compares with, and writes its lines and balances. The caller holds the source's lock. */
@Component
public final class ImportStore {

    /** Rows in one statement. */
    public static final int CHUNK = 200;

    /** A reversal can remove lines that other imports have found known, so those imports must be repeated. */
    private static final String SINCE_LAST_REVERSAL = """
            from statement_imports where source = :source and imported_at > coalesce(
                (select max(reversed_at) from statement_imports where source = :source and reversed_at is not null), '-infinity')
            """;

    private static final BatchStatement<Row> INSERT_LINES = new BatchStatement<Row>("""
            insert into statement_lines (source, import_id, {columns}) select ?, ?, * from unnest({arrays})
            """)
            .uuid("line_id", Row::id)
            .date("booking_date", Row::date)
            .bigint("gross", Row::gross)
            .bigint("fee", Row::fee)
            .text("kind", row -> row.kind().name())
            .text("category", Row::category)
            .text("provider_id", Row::providerId)
            .text("provider_ref", Row::providerRef)
            .bigint("entry_amount", Row::entryAmount)
            .integer("text_hash", Row::textHash);

    private static final BatchStatement<Row> INSERT_DETAILS = new BatchStatement<Row>("""
            insert into line_details ({columns}) select * from unnest({arrays})
            """)
            .uuid("line_id", Row::id)
            .text("reference", row -> requireNonNull(row.details()).reference())
            .text("text", row -> requireNonNull(row.details()).text())
            .text("counterparty", row -> requireNonNull(row.details()).counterparty())
            .text("counterparty_account", row -> requireNonNull(row.details()).counterpartyAccount());

    private final JdbcClient jdbc;
    private final JdbcOperations rows;

    ImportStore(JdbcClient jdbc, JdbcOperations rows) {
        this.jdbc = jdbc;
        this.rows = rows;
    }

    public boolean isKnownFile(Source source, String sha256) {
        return jdbc.sql("select exists (select " + SINCE_LAST_REVERSAL + "and sha256 = :sha256)")
                .param("source", source.name())
                .param("sha256", sha256)
                .query(Boolean.class)
                .single();
    }

    /** When the provider's API was last read to its end. */
    public Optional<Instant> lastFetch(Source source) {
        return jdbc.sql("select max(imported_at) " + SINCE_LAST_REVERSAL + "and sha256 is null")
                .param("source", source.name())
                .query(Timestamp.class)
                .optional()
                .map(Timestamp::toInstant);
    }

    /** The number of reversed imports. */
    public int reversals(Source source) {
        return jdbc.sql("select count(*) from statement_imports where source = ? and reversed_at is not null")
                .param(source.name())
                .query(Integer.class)
                .single();
    }

    /** The net sum of the lines. */
    public long sumThrough(Source source, LocalDate date) {
        return jdbc.sql(
                        "select coalesce(sum(gross - fee), 0) from statement_lines where source = ? and booking_date <= ?")
                .params(source.name(), date)
                .query(Long.class)
                .single();
    }

    List<StatedBalance> balances(Source source) {
        return jdbc.sql(
                        "select stated_on, balance, fingerprint, interim from stated_balances where source = ? order by seq")
                .param(source.name())
                .query((row, number) -> new StatedBalance(
                        row.getObject(1, LocalDate.class),
                        row.getLong(2),
                        row.getObject(3, UUID.class),
                        row.getBoolean(4)))
                .list();
    }

    /** @param dates of the lines to compare */
    public BankHistory bankHistory(Source source, Collection<LocalDate> dates) {
        var sums = new HashMap<LocalDate, Long>();
        jdbc.sql("select booking_date, sum(gross - fee) from statement_lines where source = ? group by booking_date")
                .param(source.name())
                .query(row -> {
                    sums.put(row.getObject(1, LocalDate.class), row.getLong(2));
                });
        List<BankHistory.Entry> entries = jdbc.sql("""
                select booking_date, entry_amount, text_hash, (select layout from statement_imports i where i.import_id = l.import_id)
                from statement_lines l where source = ? and booking_date = any(?::date[]) and entry_amount is not null order by seq
                """)
                .params(source.name(), column(dates, String[]::new, LocalDate::toString))
                .query((row, number) -> new BankHistory.Entry(
                        row.getObject(1, LocalDate.class), row.getLong(2), row.getInt(3), row.getString(4)))
                .list();
        return new BankHistory(source, sums, entries, balances(source));
    }

    /** The stored lines with the ids of these. The limit forces one index lookup each, also with outdated statistics. */
    public Map<String, ProviderHistory.Amounts> known(Source source, List<Line> lines) {
        var known = new HashMap<String, ProviderHistory.Amounts>();
        jdbc.sql("""
                select k.id, l.gross, l.fee from unnest(?::text[]) k (id),
                     lateral (select gross, fee from statement_lines where provider_id = k.id and source = ? limit 1) l
                """)
                .params(column(lines, String[]::new, Line::id), source.name())
                .query(row -> {
                    known.put(row.getString(1), new ProviderHistory.Amounts(row.getLong(2), row.getLong(3)));
                });
        return known;
    }

    /** Adds the references that an earlier report lacked, and has those lines matched again. */
    public void addReferences(Source source, List<Line> lines) {
        jdbc.sql("""
                update statement_lines l set provider_ref = k.reference, due_at = l.imported_at
                from unnest(?::text[], ?::text[]) k (id, reference)
                where l.line_id = (select line_id from statement_lines where provider_id = k.id and source = ?)
                  and k.reference is not null and l.provider_ref is null and l.match_id is null and l.status in %s
                """.formatted(LineStore.UNFINISHED))
                .params(
                        column(lines, String[]::new, Line::id),
                        column(lines, String[]::new, line -> line.details().reference()),
                        source.name())
                .update();
    }

    public void insert(Source source, UUID importId, List<NewEntry> entries, Runnable afterChunk) {
        var chunk = new ArrayList<Row>();
        for (NewEntry entry : entries) {
            for (Row row : entry.rows(source)) {
                chunk.add(row);
                if (chunk.size() == CHUNK) {
                    insertRows(source, importId, chunk);
                    chunk.clear();
                    afterChunk.run();
                }
            }
        }
        if (!chunk.isEmpty()) {
            insertRows(source, importId, chunk);
            afterChunk.run();
        }
    }

    private void insertRows(Source source, UUID importId, List<Row> lines) {
        var trip = new RoundTrip(rows);
        trip.update(INSERT_LINES.sql(), INSERT_LINES.parameters(lines, source.name(), importId));
        INSERT_DETAILS.update(
                lines.stream().filter(row -> row.details() != null).toList(), trip);
        trip.send();
    }

    /** The position of the newest line; 0 without lines. */
    public long lastLine(Source source) {
        return jdbc.sql("select coalesce(max(seq), 0) from statement_lines where source = ?")
                .param(source.name())
                .query(Long.class)
                .single();
    }

    /**
     * Stores a balance of a statement, unless it repeats the latest one of its date. A bank's balance was checked against the lines so
     * far, and covers no later ones. A provider's reports of one period can come in several files.
     */
    public void state(Source source, UUID importId, StatedBalance balance) {
        if (source.type() == Source.Type.BANK) {
            insertBalance(source, importId, balance, balance.date(), lastLine(source));
        } else if (!repeats(source, balance)) {
            insertBalance(source, importId, balance, balance.date(), null);
        }
    }

    /** Stores a provider's current balance, which covers the lines up to this position. */
    public void stateLive(Source source, UUID importId, StatedBalance balance, long uptoLine) {
        insertBalance(source, importId, balance, null, uptoLine);
    }

    private boolean repeats(Source source, StatedBalance balance) {
        return jdbc.sql(
                        "select balance = ? and upto_line is null from stated_balances where source = ? and stated_on = ? order by seq desc limit 1")
                .params(balance.amount(), source.name(), balance.date())
                .query(Boolean.class)
                .optional()
                .orElse(false);
    }

    private void insertBalance(
            Source source,
            UUID importId,
            StatedBalance balance,
            @Nullable LocalDate uptoDate,
            @Nullable Long uptoLine) {
        rows.update(
                """
                insert into stated_balances (source, stated_on, balance, upto_date, upto_line, fingerprint, interim, import_id)
                values (?, ?, ?, ?, ?, ?, ?, ?)
                """,
                source.name(),
                balance.date(),
                balance.amount(),
                uptoDate,
                uptoLine,
                balance.fingerprint(),
                balance.interim(),
                importId);
    }

    /** @param sha256 null for the provider's API */
    public void recordImport(
            Source source,
            UUID importId,
            @Nullable String sha256,
            @Nullable String layout,
            int newLines,
            String actor) {
        rows.update(
                "insert into statement_imports (import_id, source, sha256, layout, new_lines, actor) values (?, ?, ?, ?, ?, ?)",
                importId,
                source.name(),
                sha256,
                layout,
                newLines,
                actor);
    }
}
