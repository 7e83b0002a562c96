package dev.paysaga.account.settlement;

import static dev.paysaga.account.ledger.SqlConstants.text;
import static dev.paysaga.saga.jdbc.Rows.column;

import dev.paysaga.account.ledger.domain.Account;
import dev.paysaga.account.ledger.domain.AccountRole;
import dev.paysaga.account.ledger.domain.Transfer;
import dev.paysaga.account.settlement.domain.ExpectedTransfer;
import dev.paysaga.account.settlement.domain.MatchDecision.LineChange;
import dev.paysaga.account.settlement.domain.Matching;
import dev.paysaga.account.settlement.domain.Source;
import dev.paysaga.account.settlement.domain.StatementLine;
import dev.paysaga.account.settlement.domain.StatementLine.Status;
import dev.paysaga.saga.jdbc.BatchStatement;
import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.statements.Line;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The imported lines in {@code statement_lines}, with their {@code line_details}. */
@Component
public final class LineStore {

    /** The waiting lines whose text is searched for a new deposit's number. An older one waits for its deadline or an operator. */
    private static final int MOST_SEARCHED = 1000;

    private static final String WAITING = "(%s, %s)".formatted(text(Status.OPEN), text(Status.SUSPENDED));

    static final String UNFINISHED =
            "(%s, %s, %s)".formatted(text(Status.NEW), text(Status.OPEN), text(Status.SUSPENDED));

    /** Matching reads only the beginning of a text, which bounds the work of a batch. */
    private static final String LINE = """
            select l.*, left(concat_ws(' | ', d.reference, d.text), 2000) as text, left(coalesce(d.counterparty, ''), 500) as counterparty
            from (select * from statement_lines where %s) l left join lateral
                 (select * from line_details where line_id = l.line_id limit 1) d on true
            order by l.seq
            """;

    private static final String VIEW = """
            select l.*, s.currency, coalesce(l.provider_ref, d.reference) as reference, d.text, d.counterparty, d.counterparty_account,
                   array(select transfer_id from expected_transfers e where e.match_id = l.match_id order by 1) as transfer_ids,
                   (select (select reference from payment_references where order_id = r.order_id)
                    from provider_references r where r.reference = coalesce(l.provider_ref, l.provider_id) limit 1) as order_reference
            from statement_lines l join statement_sources s on s.name = l.source left join line_details d using (line_id)
            """;

    private static final BatchStatement<LineChange> SAVE = new BatchStatement<LineChange>(
                    """
            update statement_lines l
            set status = c.status, match_id = c.match_id, suspended = c.suspended, due_at = c.due_at,
                provider_ref = coalesce(l.provider_ref, c.provider_ref), work_order_id = coalesce(c.work_order_id, l.work_order_id),
                seen_at = coalesce(l.seen_at, now()), posted_at = coalesce(l.posted_at, c.posted_at)
            from unnest({arrays}) c ({columns})
            where l.line_id = c.line_id and l.status <> %s
            """.formatted(text(Status.RESOLVED)))
            .uuid("line_id", change -> change.line().id())
            .text("status", change -> change.line().status().name())
            .uuid("match_id", change -> change.line().matchId())
            .bigint("suspended", change -> change.line().suspended())
            .text("provider_ref", change -> change.line().providerRef())
            .uuid("work_order_id", LineChange::workOrderId)
            .timestamptz("due_at", LineChange::dueAt)
            .timestamptz("posted_at", LineChange::postedAt);

    private final JdbcClient jdbc;

    LineStore(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /**
     * A line as operators see it.
     *
     * @param amount net of the fee
     * @param transferIds the transfers that it confirms
     * @param orderReference of the order that a provider's line belongs to
     */
    public record LineView(
            UUID lineId,
            String source,
            String currency,
            LocalDate bookingDate,
            long amount,
            long fee,
            String kind,
            @Nullable String category,
            @Nullable String providerId,
            @Nullable String reference,
            @Nullable String text,
            @Nullable String counterparty,
            @Nullable String counterpartyAccount,
            Status status,
            @Nullable UUID matchId,
            List<UUID> transferIds,
            @Nullable UUID workOrderId,
            long suspended,
            Instant importedAt,
            @Nullable String orderReference) {}

    public Optional<LineView> view(UUID lineId) {
        return jdbc.sql(VIEW + "where l.line_id = ?")
                .param(lineId)
                .query(LineStore::view)
                .optional();
    }

    /**
     * @param from the first booking date; null for no limit
     * @param to the day after the last one; null for no limit
     * @param newestFirst by booking date; otherwise in the order of their import
     */
    public record Filter(
            @Nullable Status status,
            @Nullable LocalDate from,
            @Nullable LocalDate to,
            boolean newestFirst) {}

    public List<LineView> list(String source, Filter filter, @Nullable UUID after, int limit) {
        String order = filter.newestFirst() ? "l.booking_date desc, l.seq desc" : "l.seq";
        String following =
                filter.newestFirst() ? """
                  l.booking_date <= (select booking_date from statement_lines where line_id = :after)
                  and (l.booking_date, l.seq) < (select booking_date, seq from statement_lines where line_id = :after)""" : "l.seq > (select seq from statement_lines where line_id = :after)";
        return jdbc.sql(VIEW
                        + """
                where l.line_id = any(array(
                    select line_id from statement_lines l where l.source = :source and %s and %s and %s and %s order by %s limit :limit))
                order by %5$s
                """.formatted(
                                filter.status() instanceof Status status ? "l.status = " + text(status) : "true",
                                filter.from() == null ? "true" : "l.booking_date >= :from",
                                filter.to() == null ? "true" : "l.booking_date < :to",
                                after == null ? "true" : following,
                                order))
                .param("source", source)
                .param("from", filter.from())
                .param("to", filter.to())
                .param("after", after)
                .param("limit", limit)
                .query(LineStore::view)
                .list();
    }

    List<StatementLine> due(String source, Instant until, int limit) {
        return jdbc.sql(LINE.formatted("source = ? and due_at <= ? order by due_at, seq limit ?"))
                .params(source, Timestamp.from(until), limit)
                .query(LineStore::line)
                .list();
    }

    List<StatementLine> find(List<UUID> ids) {
        return jdbc.sql(LINE.formatted("line_id = any(?)"))
                .param(ids.toArray(UUID[]::new))
                .query(LineStore::line)
                .list();
    }

    /**
     * Remembers a transfer of each of these lines, and finds the waiting lines that have named any of them.
     *
     * @param named transfers by line
     */
    List<StatementLine> otherParts(String source, Map<UUID, List<UUID>> named) {
        if (named.isEmpty()) {
            return List.of();
        }
        List<UUID> ids = List.copyOf(named.keySet());
        jdbc.sql("""
                insert into payment_parts select * from unnest(?::uuid[], ?::uuid[]) on conflict (line_id) do update set transfer_id = excluded.transfer_id
                """)
                .params(
                        ids.toArray(UUID[]::new),
                        column(
                                ids,
                                UUID[]::new,
                                id -> named.getOrDefault(id, List.of()).getFirst()))
                .update();
        return jdbc.sql(LINE.formatted(
                        "line_id = any(array(select line_id from payment_parts where transfer_id = any(?))) and source = ? and status in "
                                + WAITING))
                .params(named.values().stream().flatMap(List::stream).toArray(UUID[]::new), source)
                .query(LineStore::line)
                .list();
    }

    private List<StatementLine> newestWaiting(String source) {
        return jdbc.sql(LINE.formatted(
                        "status in " + WAITING + " and source = ? order by imported_at desc limit " + MOST_SEARCHED))
                .param(source)
                .query(LineStore::line)
                .list();
    }

    /** Schedules matching for waiting lines that contain one of these deposit or withdrawal numbers. Ignores amounts. */
    void wakeNaming(List<ExpectedTransfer> transfers, Supplier<List<Source>> sources) {
        Set<String> numbers = transfers.stream()
                .filter(transfer -> transfer.kind().isNumbered())
                .map(ExpectedTransfer::lookup)
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        if (numbers.isEmpty()) {
            return;
        }
        Set<Integer> lengths = numbers.stream().map(String::length).collect(Collectors.toSet());
        UUID[] naming = sources.get().stream()
                .filter(source -> source.providerAccountId() == null)
                .flatMap(source -> newestWaiting(source.name()).stream()
                        .filter(line ->
                                Matching.lookups(source, line, lengths).stream().anyMatch(numbers::contains)))
                .map(StatementLine::id)
                .toArray(UUID[]::new);
        jdbc.sql("update statement_lines set due_at = imported_at where line_id = any(?) and status in " + WAITING)
                .param(naming)
                .update();
    }

    /** Notes where the money of resolved lines went, so that a deposit finds those of its account. */
    int noteAssignments() {
        return jdbc.sql("""
                update statement_lines l set assigned_to = coalesce((
                    select case when t.debit_account like '%s%%' then t.credit_account else t.debit_account end
                    from transfers t where t.work_order_id = l.work_order_id and t.kind <> %s), '')
                where status = %s and assigned_to is null
                """.formatted(Account.suspense(""), text(Transfer.Kind.ADJUSTMENT), text(Status.RESOLVED)))
                .update();
    }

    /** The lines that have one of these as their reference or transaction id. */
    List<StatementLine> withReferences(List<String> references) {
        return references.isEmpty()
                ? List.of()
                : jdbc.sql(LINE.formatted("provider_ref = any(:ids) or provider_id = any(:ids)"))
                        .param("ids", references.toArray(String[]::new))
                        .query(LineStore::line)
                        .list();
    }

    /** Has the waiting lines of a source matched again. */
    void wake(String source) {
        wakeWhere("source = ?", source);
    }

    /**
     * Has the waiting lines of all sources matched again. So are lines without an amount that name an open transfer, unless an operator
     * has posted that to suspense.
     */
    public void wakeAll() {
        wakeWhere("true");
        jdbc.sql("""
                update statement_lines l set due_at = imported_at
                where gross = 0 and provider_ref is not null
                  and exists (select from expected_transfers e where e.lookup = l.provider_ref and e.match_id is null and not exists (
                      select from expected_transfers o
                      where o.account_key = e.account_key and o.match_id is null and o.kind = %s and o.amount = -e.amount))
                """.formatted(text(Transfer.Kind.ADJUSTMENT))).update();
    }

    /** Has the payouts of a provider matched again that were posted while it had no bank source. */
    void wakeUnprovenPayouts(String source) {
        jdbc.sql(
                        "update statement_lines set due_at = imported_at where source = ? and kind in (%s, %s) and match_id is null"
                                .formatted(text(Line.Kind.PAYOUT), text(Line.Kind.PAYOUT_REVERSAL)))
                .param(source)
                .update();
    }

    /** Has the lines matched again that can belong to these transfers: waiting ones, those that a rule has posted, and those without an amount. */
    void wake(List<ExpectedTransfer> transfers) {
        Map<Boolean, List<ExpectedTransfer>> byCard = transfers.stream()
                .collect(Collectors.partitioningBy(
                        transfer -> AccountRole.of(transfer.account()) == AccountRole.CLEARING));
        List<ExpectedTransfer> cards = byCard.getOrDefault(true, List.of());
        Object references = column(cards, String[]::new, ExpectedTransfer::reference);
        Object amounts = column(byCard.getOrDefault(false, List.of()), Long[]::new, ExpectedTransfer::amount);
        if (cards.size() < transfers.size()) {
            jdbc.sql(
                            "update statement_lines set due_at = imported_at where status = %s and match_id is null and gross = any(?)"
                                    .formatted(text(Status.MATCHED)))
                    .param(amounts)
                    .update();
        }
        if (!cards.isEmpty()) {
            jdbc.sql("""
                    update statement_lines set due_at = imported_at
                    where status = %s and (gross = 0 and provider_ref = any(?) or match_id is null and provider_id = any(?))
                    """.formatted(text(Status.MATCHED)))
                    .params(
                            references,
                            cards.stream()
                                    .filter(transfer -> transfer.kind().isDispute())
                                    .map(ExpectedTransfer::reference)
                                    .toArray(String[]::new))
                    .update();
        }
        if (!transfers.isEmpty()) {
            wakeWhere(
                    "(gross = any(?) or provider_ref = any(?) or provider_id = any(?) or provider_ref is null and gross = any(?) and provider_id is not null)",
                    amounts,
                    references,
                    references,
                    column(cards, Long[]::new, ExpectedTransfer::amount));
        }
    }

    private void wakeWhere(String condition, Object... values) {
        jdbc.sql("""
                update statement_lines set due_at = imported_at
                where status in %s and match_id is null and due_at is distinct from imported_at and %s
                """.formatted(WAITING, condition)).params(values).update();
    }

    void save(List<LineChange> changes, RoundTrip trip) {
        trip.updateAll(changes.size(), "statement lines were resolved meanwhile", SAVE.sql(), SAVE.parameters(changes));
        trip.update("update line_details set closed_at = now() where line_id = any(?) and closed_at is null", (Object)
                changes.stream()
                        .map(LineChange::line)
                        .filter(line -> line.status() == Status.MATCHED)
                        .map(StatementLine::id)
                        .toArray(UUID[]::new));
    }

    private static StatementLine line(ResultSet row, int number) throws SQLException {
        return new StatementLine(
                row.getObject("line_id", UUID.class),
                row.getString("source"),
                row.getObject("booking_date", LocalDate.class),
                row.getLong("gross"),
                row.getLong("fee"),
                Line.Kind.valueOf(row.getString("kind")),
                row.getString("category"),
                row.getString("provider_id"),
                row.getString("provider_ref"),
                row.getString("text"),
                row.getString("counterparty"),
                Status.valueOf(row.getString("status")),
                row.getObject("match_id", UUID.class),
                row.getLong("suspended"),
                row.getTimestamp("imported_at").toInstant());
    }

    private static LineView view(ResultSet row, int number) throws SQLException {
        return new LineView(
                row.getObject("line_id", UUID.class),
                row.getString("source"),
                row.getString("currency"),
                row.getObject("booking_date", LocalDate.class),
                row.getLong("gross") - row.getLong("fee"),
                row.getLong("fee"),
                row.getString("kind"),
                row.getString("category"),
                row.getString("provider_id"),
                row.getString("reference"),
                row.getString("text"),
                row.getString("counterparty"),
                row.getString("counterparty_account"),
                Status.valueOf(row.getString("status")),
                row.getObject("match_id", UUID.class),
                List.of((UUID[]) row.getArray("transfer_ids").getArray()),
                row.getObject("work_order_id", UUID.class),
                row.getLong("suspended"),
                row.getTimestamp("imported_at").toInstant(),
                row.getString("order_reference"));
    }
}
