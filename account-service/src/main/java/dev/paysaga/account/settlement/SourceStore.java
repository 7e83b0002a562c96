package dev.paysaga.account.settlement;

import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.settlement.domain.Source;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The tables {@code statement_sources} and {@code source_progress}. */
@Component
public final class SourceStore {

    private final JdbcClient jdbc;
    private final JdbcOperations rows;

    SourceStore(JdbcClient jdbc, JdbcOperations rows) {
        this.rows = rows;
        this.jdbc = jdbc;
    }

    /** Oldest first. */
    public List<Source> list() {
        return jdbc.sql("select * from statement_sources order by created_at, name")
                .query(SourceStore::source)
                .list();
    }

    Optional<Source> find(String name) {
        return find(name, "");
    }

    /** Serializes the imports and changes of a source. Matching does not wait for this lock. */
    public Optional<Source> lock(String name) {
        return find(name, " for no key update");
    }

    /** Serializes the checks of one source against the others. */
    void lockNames() {
        jdbc.sql("select pg_advisory_xact_lock('statement_sources'::regclass::oid::bigint)")
                .query()
                .singleRow();
    }

    void insert(Source source, String actor) {
        jdbc.sql("""
                insert into statement_sources
                    (name, type, currency, account_numbers, start_date, zone, starts_at, opening_balance, opening_id, mapping,
                     provider_account_id, payout_text, pays_to, merchant_id, account_key, transit_account, fees_account, actor,
                     unrelated_texts, charset)
                values (:name, :type, :currency, :accountNumbers, :startDate, :zone, :startsAt, :openingBalance, :openingId, :mapping,
                        :providerAccountId, :payoutText, :paysTo, :merchantId, :account, :transitAccount, :feesAccount, :actor,
                        :unrelatedTexts, :charset)
                """)
                .param("name", source.name())
                .param("type", source.type().name())
                .param("currency", source.currency())
                .param("accountNumbers", source.accountNumbers().toArray(String[]::new))
                .param("startDate", source.startDate())
                .param("zone", source.zone().getId())
                .param("startsAt", Timestamp.from(source.startsAt()))
                .param("openingBalance", source.openingBalance())
                .param("openingId", source.openingId())
                .param("mapping", source.mapping())
                .param("charset", source.charset())
                .param("providerAccountId", source.providerAccountId())
                .param("payoutText", source.payoutText())
                .param("paysTo", source.paysTo())
                .param("merchantId", source.merchantId())
                .param("account", source.account())
                .param("transitAccount", source.type() == Source.Type.PROVIDER ? source.key(AccountRole.TRANSIT) : null)
                .param("feesAccount", source.key(AccountRole.FEES))
                .param("actor", actor)
                .param("unrelatedTexts", source.unrelatedTexts().toArray(String[]::new))
                .update();
        jdbc.sql("insert into source_progress (source) values (?)")
                .param(source.name())
                .update();
    }

    /** @return the new version */
    int update(Source source, String actor) {
        return Objects.requireNonNull(rows.queryForObject(
                """
                update statement_sources
                set account_numbers = ?, opening_balance = ?, mapping = ?, payout_text = ?, pays_to = ?, retired = ?, actor = ?,
                    unrelated_texts = ?, charset = ?, version = version + 1
                where name = ? returning version
                """,
                Integer.class,
                source.accountNumbers().toArray(String[]::new),
                source.openingBalance(),
                source.mapping(),
                source.payoutText(),
                source.paysTo(),
                source.retired(),
                actor,
                source.unrelatedTexts().toArray(String[]::new),
                source.charset(),
                source.name()));
    }

    /** The cash that the source's account held at its start, according to the ledger, less what was found to be converted since. */
    long heldAtStart(Source source) {
        return jdbc.sql("""
                select coalesce(sum(case when debit_account = :account then amount else -amount end), 0)
                       - (select coalesce(sum(amount), 0) from expected_transfers
                          where account_key = :account and created_at < :start and matched_at >= :start)
                from transfers where (debit_account = :account or credit_account = :account) and created_at < :start
                """)
                .param("account", source.account())
                .param("start", Timestamp.from(source.startsAt()))
                .query(Long.class)
                .single();
    }

    public Instant now() {
        return jdbc.sql("select now()").query(Timestamp.class).single().toInstant();
    }

    private Optional<Source> find(String name, String locking) {
        return jdbc.sql("select * from statement_sources where name = ?" + locking)
                .param(name)
                .query(SourceStore::source)
                .optional();
    }

    private static Source source(ResultSet row, int number) throws SQLException {
        return new Source(
                row.getString("name"),
                Source.Type.valueOf(row.getString("type")),
                row.getString("currency"),
                List.of((String[]) row.getArray("account_numbers").getArray()),
                row.getObject("start_date", LocalDate.class),
                ZoneId.of(row.getString("zone")),
                row.getLong("opening_balance"),
                row.getString("mapping"),
                row.getString("charset"),
                row.getObject("provider_account_id", UUID.class),
                row.getString("payout_text"),
                row.getString("pays_to"),
                row.getString("merchant_id"),
                List.of((String[]) row.getArray("unrelated_texts").getArray()),
                row.getBoolean("retired"));
    }
}
