package dev.paysaga.account.cards;

import dev.paysaga.account.payment.domain.Payment;
import dev.paysaga.account.payment.domain.policy.LostNumber;
import dev.paysaga.account.provider.PaymentProvider.OrderPage;
import dev.paysaga.account.provider.domain.ProviderCall;
import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.StorableText;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The table {@code lost_payments}, and the time spans that restores have lost. */
@Component
final class LostPaymentStore {

    /** An order whose id is this much later than the backup cannot be in it. */
    private static final Duration CLOCKS = Duration.ofSeconds(10);

    /** Whether the payment of the lost page {@code l} is sending its first key again, for which the provider may replay that very page. */
    private static final String REPLAYED =
            "exists (select from provider_calls c where c.order_id = l.order_id and kind = 'START' and open and generation = 0)";

    /** Lost pages {@code l} with their possible {@code owner}. Merchants can share a provider's account, and a page without a tag names none of them. */
    private static final String OWNED = """
            lost_payments l join provider_accounts finder using (provider_account_id)
            join provider_accounts owner on owner.provider_account_id = finder.provider_account_id
                or l.untagged and (owner.provider, owner.external_id) = (finder.provider, finder.external_id)""";

    /** A subquery for a row {@code p} of {@code card_payments}: the states of the lost pages that have its order's number or reference. */
    static final String PAGES_WITH_NUMBER =
            """
            select l.number from %s
            where p.card -> 'page' = 'null'
              and (l.order_no = substr(p.card ->> 'description', %d) or l.order_reference = p.card -> 'options' ->> 'reference')
              and owner.merchant_id = (select merchant_id from payments own where own.order_id = p.order_id)
              and not exists (select from provider_references where reference = l.page)
              and not (l.order_id = p.order_id and %s)""".formatted(OWNED, ProviderCall.Start.describe("").length() + 1, REPLAYED);

    /** Whether the pages of a row of {@code provider_accounts} were searched since the database server started. */
    static final String START_SEARCHED = "searched_start = pg_postmaster_start_time()";

    private final JdbcClient jdbc;

    LostPaymentStore(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    record Restore(Instant backupAt, Instant restoredAt) {}

    /**
     * @param dueAt a hint changes it, which voids the result of a running check
     * @param known whether a payment has this page now
     * @param expected whether a payment may still get it
     */
    record Check(
            String page,
            UUID orderId,
            String orderNo,
            String merchantId,
            @Nullable UUID workOrderId,
            Instant dueAt,
            boolean known,
            boolean expected) {}

    List<Restore> unsearched(UUID account) {
        return jdbc.sql("""
                select backup_at, restored_at from backup_restores, provider_accounts
                where provider_account_id = ? and restored_at > searched_restore order by restored_at
                """)
                .param(account)
                .query(new SimplePropertyRowMapper<>(Restore.class))
                .list();
    }

    /** Whether the account's changes were last listed before a restore. */
    boolean isBehind(Instant changesAt) {
        return jdbc.sql("select exists (select from backup_restores where restored_at > ?)")
                .param(Timestamp.from(changesAt))
                .query(Boolean.class)
                .single();
    }

    /** A page is older than the backup if its call had no outcome then. Order ids begin with their time, which limits the scan. */
    Instant firstLostPage(Restore restore) {
        return jdbc.sql("""
                select least(?, min(first_sent_at)) from provider_calls where order_id > ? and kind = 'START' and state <> 'ACCEPTED'
                """)
                .params(
                        Timestamp.from(restore.backupAt()),
                        EventIds.named(
                                restore.backupAt().minus(Duration.ofDays(2)).toEpochMilli(), ""))
                .query(Instant.class)
                .single();
    }

    /** The minute lets the other services publish their outboxes again. */
    void add(UUID account, Restore restore, OrderPage page) {
        jdbc.sql("""
                insert into lost_payments (page, provider_account_id, order_id, order_no, order_reference, untagged, wait_until)
                values (?, ?, ?, ?, ?, ?, case when ? then now() + interval '1 minute' end) on conflict do nothing
                """)
                .params(page.reference(), account, page.orderId(), StorableText.of(page.orderNo()))
                .param(reference(page))
                .params(
                        page.tag() == null,
                        EventIds.time(page.orderId())
                                < restore.backupAt().plus(CLOCKS).toEpochMilli())
                .update();
    }

    /** Has the changes listed from the backup on, also for an account that was registered again. */
    void searched(UUID account, Restore restore) {
        jdbc.sql("analyze lost_payments")
                .update(); // each hint looks here, with a plan that was made for an empty table
        jdbc.sql("""
                update provider_accounts set searched_restore = :restored, changes_at = least(changes_at, :backup)
                where provider_account_id = :account and (select require_recovered(true))
                """)
                .param("restored", Timestamp.from(restore.restoredAt()))
                .param("backup", Timestamp.from(restore.backupAt()))
                .param("account", account)
                .update();
    }

    /**
     * A start of the database server, which may have been a restore that nobody has recorded.
     *
     * @param since until when the database is known to have all pages
     */
    record ServerStart(Instant at, Instant since, Instant now) {}

    /** Also postpones the next attempt, in case this one fails. */
    Optional<ServerStart> beginSearch(UUID account) {
        return jdbc.sql("""
                update provider_accounts set search_due_at = now() + interval '2 seconds' where provider_account_id = ? and not %s
                returning pg_postmaster_start_time() as at, searched_at as since, now()
                """.formatted(START_SEARCHED))
                .param(account)
                .query(new SimplePropertyRowMapper<>(ServerStart.class))
                .optional();
    }

    /** Whether a payment of this account has one of these pages. Other accounts may have created pages since the start. */
    boolean knowsAny(UUID account, List<OrderPage> pages) {
        return jdbc.sql(
                        "select exists (select from provider_references join card_payments using (order_id) where reference = any(?) and provider_account_id = ?)")
                .param(pages.stream().map(OrderPage::reference).toArray(String[]::new))
                .param(account)
                .query(Boolean.class)
                .single();
    }

    /** Adds nothing if the page's order has a page. */
    void addIfLost(UUID account, OrderPage page) {
        jdbc.sql("""
                insert into lost_payments (page, provider_account_id, order_id, order_no, order_reference, untagged)
                select ?, ?, order_id, ?, ?, false from (select ?::uuid as order_id) l
                where not exists (select from card_payments p where p.order_id = l.order_id and card -> 'page' <> 'null')
                on conflict do nothing
                """)
                .params(page.reference(), account, StorableText.of(page.orderNo()))
                .param(reference(page))
                .param(page.orderId())
                .update();
    }

    private static @Nullable String reference(OrderPage page) {
        return page.orderReference() instanceof String reference ? StorableText.of(reference) : null;
    }

    void searched(UUID account, ServerStart start) {
        jdbc.sql("""
                update provider_accounts set searched_start = ?, searched_at = ?
                where provider_account_id = ? and (select require_recovered(true))
                """)
                .params(Timestamp.from(start.at()), Timestamp.from(start.now()), account)
                .update();
    }

    /** Postpones the longest due row, so that it is checked again unless the check ends. */
    Optional<Check> claim(UUID account, Duration pause) {
        return jdbc.sql("""
                update lost_payments l set due_at = now() + :pause * interval '1 millisecond'
                where page = (select page from lost_payments where provider_account_id = :account and due_at <= now() order by due_at limit 1)
                returning page, order_id, order_no, work_order_id, due_at,
                    (select merchant_id from provider_accounts where provider_account_id = :account) as merchant_id,
                    exists (select from provider_references where reference = l.page) as known,
                    %s
                        or coalesce(wait_until > now(), false) and not exists (select from payments p where p.order_id = l.order_id) as expected
                """.formatted(REPLAYED))
                .param("pause", pause.toMillis())
                .param("account", account)
                .query(Check.class)
                .optional();
    }

    /** Whether a later payment with the same order number has taken money. It reads all payments since the lost one. */
    boolean isRepeated(Check check) {
        return jdbc.sql("""
                select exists (select from payments where order_id >= ? and merchant_id = ? and order_no = ? and state = any(?))
                """)
                .params(check.orderId(), check.merchantId(), check.orderNo())
                .param(Stream.of(Payment.Status.values())
                        .filter(Payment.Status::canMoveMoney)
                        .map(Payment.Status::code)
                        .toArray(Integer[]::new))
                .query(Boolean.class)
                .single();
    }

    /**
     * @param pause until the next check; null if only a hint causes one
     * @return false if the check is outdated
     */
    boolean checked(
            Check check,
            LostNumber number,
            @Nullable Duration pause,
            @Nullable String paymentRef,
            @Nullable UUID workOrderId) {
        return jdbc.sql("""
                update lost_payments
                set due_at = now() + ?::bigint * interval '1 millisecond', checked = true, payment_ref = coalesce(?, payment_ref), work_order_id = ?,
                    number = ?
                where page = ? and due_at = ? and (select require_recovered(true))
                """)
                        .param(pause == null ? null : pause.toMillis())
                        .param(paymentRef)
                        .param(workOrderId)
                        .param(number.name())
                        .params(check.page(), Timestamp.from(check.dueAt()))
                        .update()
                == 1;
    }

    /** Whether a search or a first check is still to come, so that {@link #paidNumbers} can grow soon. */
    boolean isSearching() {
        return jdbc.sql("""
                select exists (select from backup_restores, provider_accounts where restored_at > searched_restore and active and not key_rejected)
                    or exists (select from lost_payments join provider_accounts using (provider_account_id) where number = ? and not key_rejected)
                """)
                .param(LostNumber.UNDECIDED.name())
                .query(Boolean.class)
                .single();
    }

    /** @param orderNo only this number; null for all */
    Set<OrderNumber> paidNumbers(@Nullable String orderNo) {
        return jdbc.sql("""
                select owner.merchant_id, order_no from %s
                where number = :paid and (:no::text is null or order_no = :no)
                """.formatted(OWNED))
                .param("paid", LostNumber.PAID.name())
                .param("no", orderNo)
                .query((row, number) -> new OrderNumber(row.getString(1), row.getString(2)))
                .set();
    }

    /** What the merchant's lost pages with this reference mean for a new payment. A search that cannot end does not count. */
    LostNumber ofReference(String merchantId, String reference) {
        return jdbc.sql("""
                select not exists (select from backup_restores, provider_accounts
                                   where merchant_id = :merchant and restored_at > searched_restore and active and not key_rejected),
                       array(select l.number from %s
                             where owner.merchant_id = :merchant and l.order_reference = :reference
                               and not exists (select from provider_references where reference = l.page))
                """.formatted(OWNED))
                .param("merchant", merchantId)
                .param("reference", reference)
                .query((row, number) -> LostNumber.of(
                        row.getBoolean(1),
                        Stream.of((String[]) row.getArray(2).getArray())
                                .map(LostNumber::valueOf)
                                .toList()))
                .single();
    }

    record OrderNumber(String merchantId, String orderNo) {}

    void delete(Check check) {
        jdbc.sql("delete from lost_payments where page = ?").param(check.page()).update();
    }

    /** Makes the rows due whose order has got its page after all, or that only a replica of release 0.4.0 has checked. */
    void scheduleOverlooked() {
        jdbc.sql("""
                update lost_payments l set due_at = now()
                where wait_until is not null and checked and exists (select from provider_references where reference = l.page)
                   or number = ? and due_at is null
                """).param(LostNumber.UNDECIDED.name()).update();
    }
}
