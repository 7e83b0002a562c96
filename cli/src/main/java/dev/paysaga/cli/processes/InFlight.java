package dev.paysaga.cli.processes;

import dev.paysaga.events.PaymentSaga;
import dev.paysaga.reconciliation.ConsumerLag;
import dev.paysaga.reconciliation.KafkaLog;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds events, retries and deadlines that are still in flight. Reconciliation is complete only when there are none.
 *
 * <p>The order of the queries matters: first the lag of the consumers, then the rows in the outboxes, then whether a topic has grown in the
 * meantime. An event that a consumer had finished before the first query is then in an outbox or a topic at the second.
 */
public final class InFlight {

    private static final int SECONDS = 10;

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

    private static final String TOPICS_GREW = "events were published during the check";

    private static final String NOT_RELAYED =
            "select count(*) from outbox where tx >= (select watermark from relay_state)";

    /** Events that a restored database reads again, although its consumer group had passed them. */
    private static final String RECOVERING =
            "select coalesce(sum(passed - next_offset), 0) from lane_positions where passed > next_offset";

    /** Partitions that wait for events that Kafka has lost. */
    private static final String HELD = "select count(*) from lane_positions where gap is not null";

    /** Without those that wait behind another one about the same order, and those for endpoints that fail. */
    private static final String DUE_WEBHOOKS = """
            select count(*)
              from webhook_deliveries d
              join webhook_endpoints e on e.endpoint_id = d.endpoint_id and e.disabled_because is null and e.failures = 0
             where d.due_at <= now()
               and not exists (select from webhook_deliveries b
                                where b.endpoint_id = d.endpoint_id and b.order_id = d.order_id
                                  and b.due_at is not null and b.seq < d.seq)
            """;

    /** Without orders that wait for their payer, for a processing payment or, as AUTHORIZED (25), for their merchant. */
    private static final String DEADLINES =
            "select count(*) from orders where deadline_at is not null and action_url is null and not processing and state <> 25";

    private static final String DUE_CARDS =
            "select count(*) from card_payments join provider_accounts using (provider_account_id) where due_at <= now()";

    /** Retries and deadlines that the services have scheduled, and webhooks that are due. */
    private static final Map<String, List<String>> PLANNED = Map.of(
            "order", List.of(DEADLINES),
            "account", List.of("select count(*) from payment_refunds where next_attempt_at is not null", DUE_CARDS),
            "notification", List.of(DUE_WEBHOOKS));

    private final Databases databases;
    private final String bootstrapServers;

    public InFlight(Databases databases, String bootstrapServers) {
        this.databases = databases;
        this.bootstrapServers = bootstrapServers;
    }

    /**
     * The work in flight.
     *
     * @param notRelayed outbox rows that are not in Kafka yet, by service
     * @param lag records that a consumer group has not finished, by group
     * @param planned scheduled retries and deadlines, by service
     * @param unknown servers that could not be queried, with the reason; they may have work in flight
     */
    public record Pending(
            Map<String, Long> notRelayed, Map<String, Long> lag, Map<String, Long> planned, List<String> unknown) {

        /** Whether it is certain that there is none. */
        public boolean none() {
            return unknown.isEmpty()
                    && notRelayed.values().stream().allMatch(count -> count == 0)
                    && lag.values().stream().allMatch(count -> count == 0)
                    && planned.values().stream().allMatch(count -> count == 0);
        }

        /** Whether events wait for a relay or a consumer. */
        public boolean hasEvents() {
            return sum(notRelayed) + sum(lag) > 0;
        }

        /** Whether all servers were queried, so that the counts are complete. */
        private boolean counted() {
            return unknown.stream().allMatch(TOPICS_GREW::equals);
        }

        private long total() {
            return sum(notRelayed) + sum(lag) + sum(planned);
        }

        /** Ignores negative lags: the group has committed after the end of the topic was read. */
        private static long sum(Map<String, Long> counts) {
            return counts.values().stream()
                    .mapToLong(count -> Math.max(0, count))
                    .sum();
        }

        @Override
        public String toString() {
            return "not relayed " + notRelayed + ", consumer lag " + lag + ", planned " + planned
                    + (unknown.isEmpty() ? "" : ", unknown " + unknown);
        }
    }

    /** Queries all databases and the broker. */
    public Pending pending() {
        var notRelayed = new TreeMap<String, Long>();
        var lag = new TreeMap<String, Long>();
        var planned = new TreeMap<String, Long>();
        var unknown = new ArrayList<String>();
        try (Admin admin = Admin.create(Map.of(
                AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
                bootstrapServers,
                AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG,
                5_000,
                AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG,
                SECONDS * 1_000))) {
            Map<TopicPartition, Long> before = ends(admin);
            // The lag of the console or of a user's consumer delays no order.
            lag.putAll(ConsumerLag.of(admin, before, KafkaLog.GROUPS::contains));
            for (String service : Databases.SERVICES) {
                query(service, notRelayed, planned, unknown);
            }
            if (!before.equals(ends(admin))) {
                unknown.add(TOPICS_GREW);
            }
        } catch (ExecutionException | TimeoutException e) {
            unknown.add("kafka: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            unknown.add("interrupted");
        }
        return new Pending(notRelayed, lag, planned, unknown);
    }

    /** Without the topics of users, which may never rest. */
    private static Map<TopicPartition, Long> ends(Admin admin)
            throws ExecutionException, InterruptedException, TimeoutException {
        var ends = new HashMap<>(ConsumerLag.ends(admin));
        ends.keySet().removeIf(partition -> !PaymentSaga.topics().contains(partition.topic()));
        return ends;
    }

    /** Waits until there is no work in flight, up to a time limit; returns the work that is left. */
    public Pending await(Duration atMost) {
        return Await.poll(atMost, Duration.ofMillis(250), this::pending, Pending::none);
    }

    /**
     * As {@link #await}, but the time limit starts again whenever the amount of work has reached a new minimum, so that a long backlog
     * can finish.
     */
    public Pending awaitDrained(Duration atMost) {
        long least = Long.MAX_VALUE;
        long deadline = System.nanoTime() + atMost.toNanos();
        while (true) {
            Pending pending = await(CHECK_INTERVAL);
            if (pending.counted() && pending.total() < least) {
                least = pending.total();
                deadline = System.nanoTime() + atMost.toNanos();
            }
            if (pending.none()
                    || System.nanoTime() > deadline
                    || Thread.currentThread().isInterrupted()) {
                return pending;
            }
        }
    }

    /** After a loss, orders wait for account-service's suspensions, and webhooks for their endpoints'. Release 0.8.0 has none. */
    private boolean waitsForConfirmation(String service) throws SQLException {
        if (!List.of("order", "notification").contains(service)) {
            return false;
        }
        try (Connection holder = databases.connect(service.equals("order") ? "account" : service)) {
            return Sql.exists(holder, "select from pg_class where oid = to_regclass('suspendable')")
                    && Sql.exists(holder, "select from saga_suspensions join suspendable using (kind, id)");
        }
    }

    private void query(String service, Map<String, Long> notRelayed, Map<String, Long> planned, List<String> unknown) {
        try (Connection connection = databases.connect(service)) {
            notRelayed.put(service, Sql.number(connection, NOT_RELAYED));
            planned.merge(service, Sql.number(connection, RECOVERING) + Sql.number(connection, HELD), Long::sum);
            if (waitsForConfirmation(service)) {
                return;
            }
            for (String query : PLANNED.getOrDefault(service, List.of())) {
                planned.merge(service, Sql.number(connection, query), Long::sum);
            }
        } catch (SQLException e) {
            unknown.add(service + "-db: " + e.getMessage());
        }
    }
}
