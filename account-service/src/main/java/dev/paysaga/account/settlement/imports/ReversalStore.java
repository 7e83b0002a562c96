package dev.paysaga.account.settlement.imports;

import static dev.paysaga.account.ledger.SqlConstants.text;
import static dev.paysaga.saga.jdbc.Rows.column;

import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.settlement.ImportStore;
import dev.paysaga.account.settlement.LineStore;
import dev.paysaga.account.settlement.domain.ImportReversal;
import dev.paysaga.account.settlement.domain.ImportReversal.StoredImport;
import dev.paysaga.account.settlement.domain.StatementLine.Status;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Lists imported files, and removes what one has stored. For that, the caller holds the locks of its source and of {@code MatchStore}. */
@Component
final class ReversalStore {

    private static final String FILES = """
            select import_id, sha256, new_lines, actor, imported_at, reversed_at, reversed_by, reversal_note
            from statement_imports where source = :source and sha256 is not null
            """;

    private static final String OWN = "source = :source and import_id = :import";

    /** The matches of the import's lines, and of the payouts that they have put in transit. */
    private static final String MATCHES = """
            (select match_id from statement_lines where %s
             union select match_id from expected_transfers where transfer_id = any(:posted))
            """.formatted(OWN);

    /** Transfers have no index by line. None is older than its line; the extra day allows for a clock that was set back. */
    private static final String TRANSFERS = """
            select * from transfers t
            where line_id is not null and created_at >= (select min(imported_at) - interval '1 day' from statement_lines where %s) and %s
            order by line_id
            """;

    private final JdbcClient jdbc;
    private final LineStore lines;

    ReversalStore(JdbcClient jdbc, LineStore lines) {
        this.jdbc = jdbc;
        this.lines = lines;
    }

    /** Newest first. */
    List<StoredImport> list(String source, @Nullable UUID after, int limit) {
        return jdbc.sql(FILES + "and (:after::uuid is null or import_id < :after) order by import_id desc limit :limit")
                .param("source", source)
                .param("after", after)
                .param("limit", limit)
                .query(new SimplePropertyRowMapper<>(StoredImport.class))
                .list();
    }

    Optional<StoredImport> find(ImportReversal reversal) {
        return sql(FILES + "and import_id = :import", reversal)
                .query(StoredImport.class)
                .optional();
    }

    ImportReversal.Content content(ImportReversal reversal) {
        return sql("""
                select lines, amount, turnover,
                       (select import_id from statement_lines
                        where source = :source and seq > own.last_line order by seq desc limit 1) as later_import
                from (select count(*) as lines, coalesce(sum(gross - fee), 0) as amount, max(seq) as last_line,
                             coalesce(greatest(sum(greatest(gross, 0) + greatest(-fee, 0)),
                                               sum(greatest(-gross, 0) + greatest(fee, 0))), 0) as turnover
                      from statement_lines where %s) own
                """.formatted(OWN), reversal)
                .query(ImportReversal.Content.class)
                .single();
    }

    /** Streams the transfers of the import's lines in chunks, none of which splits a line. */
    void transfersOfImport(ImportReversal reversal, Consumer<List<Transfer>> chunks) {
        String ofImport = "(select import_id from statement_lines l where l.line_id = t.line_id) = :import";
        stream(sql(TRANSFERS.formatted(OWN, ofImport), reversal), chunks);
    }

    /** As {@link #transfersOfImport}. */
    void transfersOfLines(List<UUID> ids, Consumer<List<Transfer>> chunks) {
        String named = "line_id = any(:ids)";
        stream(jdbc.sql(TRANSFERS.formatted(named, named)).param("ids", ids.toArray(UUID[]::new)), chunks);
    }

    /**
     * The lines of other imports that share a match with this one.
     *
     * @param posted the ids of the transfers of its lines
     */
    List<UUID> partners(ImportReversal reversal, List<UUID> posted) {
        return sql(
                        "select line_id from statement_lines where import_id <> :import and match_id in " + MATCHES,
                        reversal)
                .param("posted", posted.toArray(UUID[]::new))
                .query((row, number) -> row.getObject(1, UUID.class))
                .list();
    }

    /** Removes the import's lines and the balances that relied on them, and reopens what they were matched with. */
    void remove(ImportReversal reversal, List<UUID> posted, List<UUID> partners, String actor) {
        reopenTransfers(reversal, posted.toArray(UUID[]::new));
        sql("""
                delete from stated_balances
                where source = :source and (import_id = :import or upto_line >= (select min(seq) from statement_lines where %s))
                """.formatted(OWN), reversal).update();
        sql("""
                insert into reversed_lines (line_id, reversal_of, source, import_id, booking_date, gross, fee, provider_id)
                select line_id, :import, source, import_id, booking_date, gross, fee, provider_id from statement_lines
                where %s or line_id = any(:partners)
                """.formatted(OWN), reversal)
                .param("partners", partners.toArray(UUID[]::new))
                .update();
        sql("""
                with removed as (delete from statement_lines where %s returning line_id)
                delete from line_details where line_id in (select line_id from removed)
                """.formatted(OWN), reversal).update();
        reopenLines(partners);
        sql(
                        "update statement_imports set reversed_at = clock_timestamp(), reversed_by = :actor, reversal_note = :note where import_id = :import",
                        reversal)
                .param("actor", actor)
                .param("note", reversal.note())
                .update();
    }

    private void reopenTransfers(ImportReversal reversal, UUID[] posted) {
        sql(
                        "update expected_transfers set match_id = null, matched_at = null, offset_by = null where match_id in "
                                + MATCHES,
                        reversal)
                .param("posted", posted)
                .update();
        jdbc.sql("delete from expected_transfers where transfer_id = any(?)")
                .param(posted)
                .update();
        lines.wakeAll();
    }

    private void reopenLines(List<UUID> ids) {
        jdbc.sql("""
                with ids as (select * from unnest(?::uuid[], ?::uuid[]) k (old_id, new_id)),
                     details as (update line_details set line_id = new_id, closed_at = null from ids where line_id = old_id)
                update statement_lines
                set line_id = new_id, status = %s, match_id = null, work_order_id = null, suspended = 0, imported_at = now(),
                    due_at = now(), assigned_to = null, seen_at = null, posted_at = null
                from ids where line_id = old_id
                """.formatted(text(Status.NEW)))
                .params(ids.toArray(UUID[]::new), column(ids, UUID[]::new, ImportReversal::reopenedId))
                .update();
    }

    private JdbcClient.StatementSpec sql(String sql, ImportReversal reversal) {
        return jdbc.sql(sql).param("source", reversal.source()).param("import", reversal.importId());
    }

    private static void stream(JdbcClient.StatementSpec query, Consumer<List<Transfer>> chunks) {
        var chunk = new ArrayList<Transfer>();
        query.withFetchSize(ImportStore.CHUNK).query(row -> {
            Transfer transfer = transfer(row);
            if (chunk.size() >= ImportStore.CHUNK
                    && !Objects.equals(chunk.getLast().lineId(), transfer.lineId())) {
                chunks.accept(List.copyOf(chunk));
                chunk.clear();
            }
            chunk.add(transfer);
        });
        chunks.accept(chunk);
    }

    private static Transfer transfer(ResultSet row) throws SQLException {
        return new Transfer(
                row.getObject("transfer_id", UUID.class),
                Transfer.Kind.valueOf(row.getString("kind")),
                row.getString("debit_account"),
                row.getString("credit_account"),
                row.getLong("amount"),
                row.getString("currency"),
                null,
                null,
                null,
                row.getObject("work_order_id", UUID.class),
                null,
                row.getObject("line_id", UUID.class));
    }
}
