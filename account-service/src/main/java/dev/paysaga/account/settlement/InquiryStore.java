package dev.paysaga.account.settlement;

import static dev.paysaga.account.ledger.SqlConstants.text;

import dev.paysaga.account.cards.CardProperties;
import dev.paysaga.account.payment.CardStore;
import dev.paysaga.account.payment.domain.Card;
import dev.paysaga.account.settlement.domain.PaymentFacts;
import dev.paysaga.account.settlement.domain.StatementLine.Status;
import dev.paysaga.statements.Line;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The table {@code line_inquiries}: how far a provider has responded about its unmatched refunds and disputes. */
@Component
public final class InquiryStore {

    /** The lines {@code l} that await a response. A closed account cannot give one. */
    private static final String UNANSWERED = """
            from statement_lines l join statement_sources s on s.name = l.source
            left join lateral (select * from line_inquiries where line_id = l.line_id limit 1) i on true
            where l.kind = any(:kinds) and l.match_id is null and l.provider_id is not null and i.answered is not true
              and s.provider_account_id is not null and s.provider_account_id <> all(:closed)
            """;

    private final JdbcClient jdbc;
    private final CardProperties cards;

    InquiryStore(JdbcClient jdbc, CardProperties cards) {
        this.jdbc = jdbc;
        this.cards = cards;
    }

    /** @param providerRef of the refund or dispute; a report can lack it */
    public record Question(
            UUID lineId,
            UUID providerAccountId,
            Line.Kind kind,
            String providerId,
            @Nullable String providerRef,
            int retries) {}

    /** Those that have failed least often come first. */
    public List<Question> due(int limit) {
        return unanswered(
                        "select l.line_id, s.provider_account_id, l.kind, l.provider_id, l.provider_ref, coalesce(i.retries, 0) as retries",
                        "l.status in (%s, %s) and (i.line_id is null or i.retry_at <= now()) order by retries limit :limit"
                                .formatted(text(Status.OPEN), text(Status.SUSPENDED)))
                .param("limit", limit)
                .query(new SimplePropertyRowMapper<>(Question.class))
                .list();
    }

    /** @return false if another replica is asking */
    public boolean claim(Question question) {
        return jdbc.sql("""
                insert into line_inquiries as i (line_id, retry_at, retries) values (?, now() + ? * interval '1 millisecond', 1)
                on conflict (line_id) do update set retry_at = excluded.retry_at, retries = i.retries + 1 where i.retry_at <= now()
                """)
                        .params(
                                question.lineId(),
                                cards.retryPause(question.retries()).toMillis())
                        .update()
                == 1;
    }

    /**
     * Requests an inquiry about the payment that has one of the provider's ids.
     *
     * @return false if there is none
     */
    public boolean inquire(Question question, Collection<String> references) {
        return jdbc.sql("""
                with due as (
                    %s, hints = hints + 1 where provider_account_id = :account
                      and order_id = any(array(select order_id from provider_references where reference = any(:references)))
                    returning order_id, hints)
                update line_inquiries set order_id = due.order_id, hints = due.hints, asked_at = now(), retry_at = null from due where line_id = :line
                """.formatted(CardStore.DUE_NOW))
                        .param("account", question.providerAccountId())
                        .param("references", references.toArray(String[]::new))
                        .param("line", question.lineId())
                        .update()
                == 1;
    }

    /** Records that the line belongs to no payment of this database. */
    public void foreign(Question question) {
        jdbc.sql("update line_inquiries set retry_at = null where line_id = ?")
                .param(question.lineId())
                .update();
    }

    /**
     * Has the lines matched again whose payments are up to date. A mismatch keeps refunds out of the ledger, so their lines wait until an
     * operator has accepted it. Call it under the lock of {@link MatchStore}, before the scan of the ledger.
     */
    int wakeAnswered() {
        return jdbc.sql("""
                with done as (
                    update line_inquiries i set answered = true
                    where not answered and retry_at is null and (order_id is null or (
                        select p.inquired_hints >= i.hints or p.inquired_at > i.asked_at and jsonb_exists(p.card -> 'facts', %s)
                        from card_payments p where p.order_id = i.order_id))
                    returning line_id)
                update statement_lines set due_at = now() where line_id = any(array(select line_id from done)) and status in %s
                """.formatted(text(Card.Fact.MISMATCH_WRITTEN_OFF), LineStore.UNFINISHED))
                .update();
    }

    Set<UUID> unasked(List<UUID> lines) {
        return unanswered("select l.line_id", "l.line_id = any(:lines)")
                .param("lines", lines.toArray(UUID[]::new))
                .query((row, number) -> row.getObject(1, UUID.class))
                .set();
    }

    /** Whether the line is from the provider of the account's merchant, and news that it had at the line's import may be missing. */
    boolean isProviderBehind(UUID lineId, String account) {
        return jdbc.sql(CandidateStore.LINE + """
                select exists (
                    select from l join provider_accounts a using (provider_account_id)
                    where starts_with(:account, a.merchant_id || '/') and (
                        :unasked or a.changes_at < l.imported_at and a.last_error_at > a.changes_at
                        or exists (select from statement_lines join line_inquiries using (line_id) where line_id = :line and due_at is not null)
                        or exists (select from card_payments p
                                   where p.provider_account_id = a.provider_account_id and due_at is not null and (due_at <= now() or retries > 0)
                                     and (shown > 0 or hinted > 0) and inquired_at < l.imported_at)))
                """)
                .params(Map.of(
                        "line",
                        lineId,
                        "account",
                        account,
                        "unasked",
                        !unasked(List.of(lineId)).isEmpty()))
                .query(Boolean.class)
                .single();
    }

    /** Whether a provider's line may belong to a payment that was paid or changed so recently that Paysaga does not know yet. */
    boolean isTooRecent(UUID lineId) {
        return jdbc.sql(CandidateStore.LINE + """
                select exists (
                    select from l join provider_accounts a using (provider_account_id)
                    where a.changes_at < l.imported_at or exists (
                        select from card_payments c join payments p using (order_id)
                        where c.provider_account_id = a.provider_account_id and due_at is not null and (due_at <= now() or retries > 0)
                          and coalesce(inquired_at, p.updated_at) < l.imported_at))
                """)
                .param("line", lineId)
                .query(Boolean.class)
                .single();
    }

    void listChangesNow(UUID lineId) {
        jdbc.sql(
                        CandidateStore.LINE
                                + "update provider_accounts set changes_due_at = now() where provider_account_id = (select provider_account_id from l)")
                .param("line", lineId)
                .update();
    }

    private JdbcClient.StatementSpec unanswered(String select, String condition) {
        return jdbc.sql(select + " " + UNANSWERED + "and " + condition)
                .param(
                        "kinds",
                        PaymentFacts.ASKED_KINDS.stream().map(Enum::name).toArray(String[]::new))
                .param("closed", cards.closedAccounts().toArray(UUID[]::new));
    }
}
