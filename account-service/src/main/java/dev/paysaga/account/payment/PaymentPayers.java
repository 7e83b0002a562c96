package dev.paysaga.account.payment;

import dev.paysaga.account.provider.domain.Snapshot.Payer;
import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.jdbc.BatchStatement;
import dev.paysaga.saga.jdbc.RoundTrip;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The table {@code payment_payers}. Its values are personal data: keep them out of events, logs and responses to a POST, which are stored. */
@Component
public final class PaymentPayers {
    private static final BatchStatement<Map.Entry<UUID, Payer>> SAVE = new BatchStatement<Map.Entry<UUID, Payer>>("""
            insert into payment_payers as p ({columns}) select * from unnest({arrays})
            on conflict (order_id) do update
            set method = coalesce(excluded.method, p.method), brand = coalesce(excluded.brand, p.brand),
                last4 = coalesce(excluded.last4, p.last4), email = coalesce(excluded.email, p.email)
            where p.erased_at is null
            """)
            .uuid("order_id", Map.Entry::getKey)
            .text("method", row -> storable(row.getValue().method()))
            .text("brand", row -> storable(row.getValue().brand()))
            .text("last4", row -> storable(row.getValue().last4()))
            .text("email", row -> storable(row.getValue().email()));

    private static final String ERASE =
            "update payment_payers y set method = null, brand = null, last4 = null, email = null, erased_at = now(), erased_by = :actor where ";

    private final JdbcClient jdbc;

    PaymentPayers(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** @param payers by order id */
    public void save(Map<UUID, Payer> payers, RoundTrip trip) {
        SAVE.update(payers.entrySet(), trip);
    }

    @Nullable
    Payer find(UUID orderId) {
        return jdbc.sql(
                        "select method, brand, last4, email from payment_payers where order_id = ? and erased_at is null")
                .param(orderId)
                .query(Payer.class)
                .optional()
                .orElse(null);
    }

    /** The orders that were paid with this address, in any case, newest first. */
    public List<UUID> ordersOf(String email, int limit) {
        return jdbc.sql("""
                select order_id from payment_payers where left(lower(email), 254) = lower(?)
                order by order_id desc limit ?
                """)
                .params(email, limit)
                .query((row, number) -> row.getObject(1, UUID.class))
                .list();
    }

    long count(String email) {
        return jdbc.sql("select count(*) from payment_payers where left(lower(email), 254) = lower(?)")
                .param(email)
                .query(Long.class)
                .single();
    }

    /**
     * @param merchantId null for all merchants
     * @return the number of payments that had this address
     */
    int eraseAll(String email, @Nullable String merchantId, String actor) {
        return jdbc.sql(ERASE + """
                left(lower(email), 254) = lower(:email)
                and (:merchant::text is null or :merchant = (select merchant_id from payments p where p.order_id = y.order_id))
                """)
                .param("actor", actor)
                .param("email", email)
                .param("merchant", merchantId)
                .update();
    }

    /** Erases the payers of orders that were placed before this time, which their ids begin with. */
    public int eraseBefore(Instant end, int limit) {
        return jdbc.sql(ERASE + """
                order_id = any(array(select order_id from payment_payers where erased_at is null and order_id < :end
                                     order by order_id limit :limit for update skip locked))
                """)
                .param("actor", "retention")
                .param("end", new UUID(Math.max(0, end.toEpochMilli()) << 16, 0))
                .param("limit", limit)
                .update();
    }

    /** @return the time of the first erasure */
    Instant erase(UUID orderId, String actor) {
        return jdbc.sql("""
                insert into payment_payers as p (order_id, erased_at, erased_by) values (?, now(), ?)
                on conflict (order_id) do update
                set method = null, brand = null, last4 = null, email = null,
                    erased_at = coalesce(p.erased_at, now()), erased_by = coalesce(p.erased_by, excluded.erased_by)
                returning erased_at
                """)
                .params(orderId, actor)
                .query(OffsetDateTime.class)
                .single()
                .toInstant();
    }

    private static @Nullable String storable(@Nullable String text) {
        return text == null ? null : StorableText.of(text);
    }
}
