package dev.paysaga.notification.store;

import dev.paysaga.events.WorkOrderKind;
import dev.paysaga.notification.domain.DeliveryStatus;
import dev.paysaga.saga.jdbc.BatchStatement;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The deliveries of notifications to endpoints, and their attempts. */
@Component
public final class DeliveryStore {

    private static final String DELIVERY = """
            select d.delivery_id, d.merchant_id, e.name as endpoint, d.notification_id as webhook_id, d.type, d.order_id, d.status,
                   d.attempts, d.due_at as next_attempt_at, d.last_status, d.last_problem, d.created_at, d.finished_at
              from webhook_deliveries d
              join webhook_endpoints e on e.endpoint_id = d.endpoint_id and e.deleted_at is null
            """;

    private static final String DUE_NOW = """
            set status = :pending, due_at = now(), finished_at = null, attempts = 0, replayed = true
            """;

    private static final BatchStatement<NewDelivery> INSERT = new BatchStatement<NewDelivery>("""
            insert into webhook_deliveries ({columns}, due_at, finished_at)
            select delivery_id, endpoint_id, notification_id, merchant_id, type, order_id,
                   coalesce(seq, nextval(pg_get_serial_sequence('notifications', 'seq'))), url, body, status,
                   case when status = ? then now() end, case when status <> ? then now() end
              from unnest({arrays}) with ordinality as added ({columns}, place)
             order by place
            on conflict do nothing
            returning endpoint_id, due_at is not null as due
            """)
            .uuid("delivery_id", NewDelivery::id)
            .uuid("endpoint_id", NewDelivery::endpointId)
            .uuid("notification_id", NewDelivery::notificationId)
            .text("merchant_id", NewDelivery::merchantId)
            .text("type", NewDelivery::type)
            .uuid("order_id", NewDelivery::subject)
            .bigint("seq", NewDelivery::seq)
            .text("url", NewDelivery::url)
            .bytea("body", NewDelivery::body)
            .text("status", delivery -> delivery.status().name());

    private final JdbcOperations rows;
    private final JdbcClient jdbc;

    DeliveryStore(JdbcOperations rows, JdbcClient jdbc) {
        this.rows = rows;
        this.jdbc = jdbc;
    }

    /**
     * A delivery to make.
     *
     * @param subject deliveries with one subject are sent in order
     * @param seq its place in that order; null for the next one
     * @param url the address that the order names; null for the endpoint's
     * @param status PENDING or HELD
     */
    public record NewDelivery(
            UUID id,
            UUID endpointId,
            UUID notificationId,
            String merchantId,
            String type,
            UUID subject,
            @Nullable Long seq,
            @Nullable String url,
            byte[] body,
            DeliveryStatus status) {}

    /**
     * A delivery, as shown.
     *
     * @param webhookId the notification's id, which the receiver gets as {@code webhook-id}
     * @param orderId what it is about: an order, or a parked event
     * @param attempts since it was made, or replayed
     * @param nextAttemptAt null unless it is PENDING
     */
    public record Delivery(
            UUID deliveryId,
            String merchantId,
            String endpoint,
            UUID webhookId,
            String type,
            UUID orderId,
            DeliveryStatus status,
            int attempts,
            @Nullable Instant nextAttemptAt,
            @Nullable Integer lastStatus,
            @Nullable String lastProblem,
            Instant createdAt,
            @Nullable Instant finishedAt) {}

    /** An attempt, as shown. */
    public record Attempt(
            Instant startedAt,
            int tookMs,
            String cause,
            @Nullable Integer httpStatus,
            @Nullable String problem,
            @Nullable String answer) {}

    /** Which deliveries to list; null for all. */
    public record Filter(
            @Nullable String merchantId,
            @Nullable String endpoint,
            @Nullable DeliveryStatus status,
            @Nullable String type,
            @Nullable UUID orderId,
            @Nullable Instant since,
            @Nullable Instant until) {}

    /**
     * Stores new deliveries, except those that are there already.
     *
     * @return the endpoints that have something due now
     */
    public Set<UUID> insert(List<NewDelivery> deliveries) {
        if (deliveries.isEmpty()) {
            return Set.of();
        }
        return rows
                .query(
                        INSERT.sql(),
                        (row, number) -> row.getBoolean("due")
                                ? Optional.of(row.getObject("endpoint_id", UUID.class))
                                : Optional.<UUID>empty(),
                        INSERT.parameters(deliveries, DeliveryStatus.PENDING.name(), DeliveryStatus.PENDING.name()))
                .stream()
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
    }

    /** Deliveries, oldest first; {@code after} is the id that the page before ended with. */
    public List<Delivery> list(Filter filter, @Nullable UUID after, int limit) {
        DeliveryStatus status = filter.status();
        return jdbc.sql(DELIVERY + """
                         where (:merchant::text is null or d.merchant_id = :merchant)
                           and (:endpoint::text is null or e.name = :endpoint)
                           and (:status::text is null or d.status = :status)
                           and (:type::text is null or d.type = :type)
                           and (:order::uuid is null or d.order_id = :order)
                           and (:since::timestamptz is null or d.created_at >= :since::timestamptz)
                           and (:until::timestamptz is null or d.created_at < :until::timestamptz)
                           and (:after::uuid is null or d.delivery_id > :after)
                         order by d.delivery_id
                         limit :limit
                        """)
                .param("merchant", filter.merchantId())
                .param("endpoint", filter.endpoint())
                .param("status", status == null ? null : status.name())
                .param("type", filter.type())
                .param("order", filter.orderId())
                .param("since", text(filter.since()))
                .param("until", text(filter.until()))
                .param("after", after)
                .param("limit", limit)
                .query(new SimplePropertyRowMapper<>(Delivery.class))
                .list();
    }

    /** @param merchantId only if it is this merchant's; null for any */
    public Optional<Delivery> find(UUID deliveryId, @Nullable String merchantId) {
        return jdbc.sql(DELIVERY
                        + " where d.delivery_id = :id and (:merchant::text is null or d.merchant_id = :merchant)")
                .param("id", deliveryId)
                .param("merchant", merchantId)
                .query(Delivery.class)
                .optional();
    }

    /** The bytes that are sent, as text. */
    public String body(UUID deliveryId) {
        return new String(
                Objects.requireNonNull(jdbc.sql("select body from webhook_deliveries where delivery_id = ?")
                        .param(deliveryId)
                        .query((row, number) -> row.getBytes(1))
                        .single()),
                StandardCharsets.UTF_8);
    }

    /** The attempts of a delivery, oldest first. */
    public List<Attempt> attempts(UUID deliveryId) {
        return jdbc.sql("""
                        select started_at, took_ms, cause, http_status, problem, answer
                          from webhook_attempts
                         where delivery_id = ?
                         order by started_at
                        """)
                .param(deliveryId)
                .query(new SimplePropertyRowMapper<>(Attempt.class))
                .list();
    }

    /**
     * Makes a delivery of any status due now, with a new schedule.
     *
     * @return its endpoint; empty if that is disabled
     */
    public Optional<UUID> replay(UUID deliveryId) {
        return jdbc.sql("update webhook_deliveries " + DUE_NOW + """
                         where delivery_id = :id
                           and endpoint_id in (select endpoint_id from webhook_endpoints where disabled_because is null)
                        returning endpoint_id
                        """)
                .param("pending", DeliveryStatus.PENDING.name())
                .param("id", deliveryId)
                .query((row, number) -> row.getObject(1, UUID.class))
                .optional();
    }

    /**
     * Makes those deliveries of an endpoint due now that were given up or held.
     *
     * @param since when they were made; null for the beginning
     * @param until null for no end
     * @return how many there were
     */
    public int recover(UUID endpointId, @Nullable Instant since, @Nullable Instant until) {
        return jdbc.sql("update webhook_deliveries " + DUE_NOW
                        + """
                         where endpoint_id = :endpoint and status in ('%s', '%s')
                           and (:since::timestamptz is null or created_at >= :since::timestamptz)
                           and (:until::timestamptz is null or created_at < :until::timestamptz)
                        """.formatted(
                                DeliveryStatus.EXHAUSTED, DeliveryStatus.HELD)) // a partial index must match them
                .param("pending", DeliveryStatus.PENDING.name())
                .param("endpoint", endpointId)
                .param("since", text(since))
                .param("until", text(until))
                .update();
    }

    /**
     * Makes those deliveries of an endpoint due now that were held.
     *
     * @param since when they were made
     */
    public void resume(UUID endpointId, Instant since) {
        jdbc.sql("""
                        update webhook_deliveries set status = ?, due_at = now(), finished_at = null
                         where endpoint_id = ? and status = '%s' and created_at >= ?::timestamptz
                        """.formatted(DeliveryStatus.HELD)) // a partial index must match it
                .params(DeliveryStatus.PENDING.name(), endpointId, since.toString())
                .update();
    }

    /** Takes back what waits for an endpoint that was disabled. */
    public void hold(UUID endpointId) {
        jdbc.sql("""
                        update webhook_deliveries set status = ?, due_at = null, finished_at = now()
                         where endpoint_id = ? and due_at is not null
                        """).params(DeliveryStatus.HELD.name(), endpointId).update();
    }

    /** How many deliveries wait for an endpoint. */
    public long waiting(UUID endpointId) {
        return jdbc.sql("select count(*) from webhook_deliveries where endpoint_id = ? and due_at is not null")
                .param(endpointId)
                .query(Long.class)
                .single();
    }

    /**
     * Deletes old deliveries and those of deleted endpoints, with their attempts. Undelivered ones stay while their endpoint has an
     * open work order, whose RETRY sends them.
     *
     * @param retention counted from when they were delivered, given up or held
     * @return how many were deleted
     */
    public int purge(Duration retention, int limit) {
        int old = jdbc.sql("""
                        delete from webhook_deliveries
                         where delivery_id in (select delivery_id from webhook_deliveries
                                                where finished_at < now() - ? * interval '1 second'
                                                  and (status not in (?, ?) or endpoint_id not in (
                                                      select aggregate_id from work_orders
                                                       where status = 'OPEN' and kind = ? and aggregate_id is not null))
                                                limit ?
                                                  for update skip locked)
                        """)
                .params(
                        retention.toSeconds(),
                        DeliveryStatus.EXHAUSTED.name(),
                        DeliveryStatus.HELD.name(),
                        WorkOrderKind.WEBHOOK_FAILING.name(),
                        limit)
                .update();
        int orphaned = jdbc.sql("""
                        delete from webhook_deliveries
                         where delivery_id in (select d.delivery_id
                                                 from webhook_endpoints e
                                                 join webhook_deliveries d on d.endpoint_id = e.endpoint_id
                                                where e.deleted_at is not null
                                                limit ?
                                                  for update of d skip locked)
                        """).param(limit).update();
        return Math.max(old, orphaned);
    }

    /**
     * What waits now.
     *
     * @param oldestSeconds how long the oldest delivery is due that could be sent: neither to a failing endpoint nor behind
     *     another one of its order
     */
    public record Backlog(long waiting, double oldestSeconds) {}

    public Backlog backlog() {
        return jdbc.sql("""
                        select (select count(*) from webhook_deliveries where due_at is not null),
                               (select coalesce(extract(epoch from now() - min(d.due_at)), 0)
                                  from webhook_endpoints e
                                  join webhook_deliveries d on d.endpoint_id = e.endpoint_id and d.due_at <= now()
                                 where e.disabled_because is null and e.failures = 0
                                   and not exists (select from webhook_deliveries b
                                                    where b.endpoint_id = d.endpoint_id and b.order_id = d.order_id
                                                      and b.due_at is not null and b.seq < d.seq))
                        """)
                .query((row, number) -> new Backlog(row.getLong(1), row.getDouble(2)))
                .single();
    }

    private static @Nullable String text(@Nullable Instant time) {
        return time == null ? null : time.atOffset(ZoneOffset.UTC).toString();
    }
}
