package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.KafkaSettings;
import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.datasource.ConnectionPool;
import dev.paysaga.saga.inbox.internal.Gaps;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.workorder.WorkOrderAnnouncer;
import dev.paysaga.saga.workorder.WorkOrders;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.internal.TopicState;
import dev.paysaga.wire.internal.TopicStates;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionOperations;
import org.springframework.transaction.support.TransactionTemplate;

/** Watches all consumer groups of a service for events that Kafka has lost, and holds what their repairs share. */
public final class GapWatch implements Gaps {

    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(10);
    private static final Duration SETTINGS_INTERVAL = Duration.ofHours(1);

    /** Keeps the order of a topic's parked events, below all offsets that it can use. As in V15. */
    private static final String MOVE_PARKED =
            "update parked_events set \"offset\" = \"offset\" - (1::bigint << 40) where consumer = ? and topic = ?";

    private static final Logger log = LoggerFactory.getLogger(GapWatch.class);

    final SagaProperties saga;
    final Map<String, Object> kafka;
    final RepairTopic repairs;
    final RepairActivity activity;
    final TopicStates states;
    final Duration timeout;
    final JdbcOperations jdbc;
    final TransactionOperations transaction;
    final GapReports reports;

    private final ApplicationContext context;
    private final List<GroupWatch> groups = new CopyOnWriteArrayList<>();
    private volatile long reported;
    private long nextCheck = System.nanoTime();
    private long nextSettingsCheck = System.nanoTime();
    private boolean failedBefore;
    private boolean failed;

    public GapWatch(SagaProperties saga, PlatformTransactionManager transactions, ApplicationContext context) {
        this.saga = saga;
        this.kafka = KafkaSettings.ofConsumers(context);
        this.context = context;
        this.repairs = context.getBean(RepairTopic.class);
        this.activity = context.getBean(RepairActivity.class);
        this.states = context.getBean(TopicStates.class);
        this.timeout = context.getBean(RepairProperties.class).timeout();
        this.jdbc = context.getBean(SagaDatabase.class).jdbc();
        this.transaction = new TransactionTemplate(transactions);
        // The catalog is looked up when needed, so that a service without one gets the message about that.
        this.reports = new GapReports(
                repairs.name(),
                saga.outbox().retention(),
                states,
                () -> new WorkOrderAnnouncer(
                        saga.serviceName(),
                        context.getBean(WorkOrders.class),
                        context.getBean(EventCatalog.class).operations(),
                        context.getBean(Outbox.class)));
        Gauge.builder("paysaga.gaps.reported", this, watch -> watch.reported)
                .description("Open work orders for events that Kafka has lost")
                .register(context.getBeanProvider(MeterRegistry.class).getIfAvailable(SimpleMeterRegistry::new));
    }

    @Override
    public Watch watch(
            String group,
            Set<String> topics,
            Consumer<List<ConsumerRecord<byte[], byte[]>>> processing,
            @Nullable Consumer<String> topicReplaced) {
        Consumer<String> ofLane = topic -> jdbc.update(MOVE_PARKED, saga.serviceName(), topic);
        var positions = new GroupPositions(group, topics, topicReplaced == null ? ofLane : topicReplaced, this);
        var watch = new GroupWatch(positions, processing, topicReplaced == null, this);
        groups.add(watch);
        return watch;
    }

    boolean isOpen(String topic) {
        return context.getBean(EventCatalog.class).isOpen(topic);
    }

    /**
     * To be called every second, by one thread.
     *
     * @param creation creates those of the service's topics that are missing
     */
    public void check(Set<String> topics, Runnable creation) {
        if (System.nanoTime() - nextCheck < 0 && groups.stream().noneMatch(GroupWatch::hasHeldPartitions)) {
            return;
        }
        nextCheck = System.nanoTime() + IDLE_INTERVAL.toNanos();
        failedBefore = failed;
        failed = false;
        var observed = new HashMap<String, TopicState>();
        attempt(() -> {
            observed.putAll(observe(topics));
            if (!observed.keySet().containsAll(topics)) {
                creation.run();
            }
        });
        groups.forEach(group -> attempt(() -> group.inspectAndRepair(observed)));
        attempt(() -> {
            List<UUID> open = jdbc.query(
                    "select aggregate_id from work_orders where status = 'OPEN' and kind = ?",
                    (row, number) -> row.getObject(1, UUID.class),
                    GapReports.KIND);
            reported = open.size();
            if (!failed && System.nanoTime() - nextSettingsCheck >= 0) {
                transaction.executeWithoutResult(status -> reports.checkSettings(saga.serviceName(), topics, open));
                nextSettingsCheck = System.nanoTime() + SETTINGS_INTERVAL.toNanos();
            }
        });
    }

    /** Asks once for the topics of the service and of all its groups. After a denial, each of them asks for its own. */
    private Map<String, TopicState> observe(Set<String> topics) {
        var all = new HashSet<>(topics);
        groups.forEach(group -> all.addAll(group.topics()));
        try {
            return states.read(all);
        } catch (AuthorizationException e) {
            return Map.of();
        }
    }

    /** Logs only the first of several failures in a row. */
    void attempt(Runnable work) {
        try {
            ConnectionPool.COMPENSATION.run(work);
        } catch (RuntimeException e) {
            if (!failed && !failedBefore && !Thread.currentThread().isInterrupted()) {
                log.warn(
                        "Could not check the topics for lost events; this is retried: {}",
                        String.valueOf(NestedExceptionUtils.getMostSpecificCause(e)));
            }
            failed = true;
        }
    }
}
