package dev.paysaga.saga.relay;

import dev.paysaga.saga.datasource.ConnectionPool;
import dev.paysaga.saga.outbox.internal.RunningTime;
import dev.paysaga.saga.relay.OutboxTopics.Expected;
import dev.paysaga.saga.relay.internal.RepairTopic;
import dev.paysaga.saga.relay.internal.RepairTopic.Message;
import dev.paysaga.saga.relay.internal.Resend;
import dev.paysaga.saga.relay.internal.TopicState;
import dev.paysaga.saga.relay.internal.TopicStates;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * Finds the service's topics that have lost events: those with a new topic id, those whose young records were deleted, and those that a
 * consumer asks for. The relay then publishes all their retained rows again.
 *
 * <p>The new id is stored, and a request is answered, only after Kafka has acknowledged all rows. So the next leader repeats a resend
 * that was interrupted.
 */
final class LostTopics implements Resends, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(LostTopics.class);

    private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);

    /** The broker logs each request that it denies. */
    private static final Duration AFTER_DENIAL = Duration.ofMinutes(1);

    /** The start of the oldest day that has a partition. */
    private static final String OLDEST_DAY = """
            select to_date(right(min(relname), 8), 'YYYYMMDD')::timestamp at time zone 'UTC'
            from pg_inherits join pg_class on oid = inhrelid
            where inhparent = 'outbox'::regclass and starts_with(relname, 'outbox_day_')
            """;

    /** Older records may expire by their topic's retention. They are sent again only if a consumer asks. */
    private static final Duration YOUNG = Duration.ofHours(12);

    /** For one topic, day and process. A topic whose retention is too short would otherwise be sent again without end. */
    private static final int UNASKED_RESENDS = 3;

    private final String source;
    private final Set<String> topics;
    private final Duration retention;
    private final TopicStates states;
    private final RepairTopic repairs;
    private final JdbcOperations jdbc;
    private final OutboxTopics table;

    /** Topics that wait for a resend, or are being sent. */
    private final Set<String> wanted = new HashSet<>();

    /** Topics for which a resend that has already begun will not do. */
    private final Set<String> outdated = new HashSet<>();

    private final Set<UUID> seenRequests = new HashSet<>();
    private final Map<String, Resend> latest = new HashMap<>();
    private final Set<String> unasked = new HashSet<>();
    private final Map<String, Integer> unaskedToday = new HashMap<>();
    private long dayBegan = System.nanoTime();

    private volatile boolean due;
    private volatile long nextCheck = System.nanoTime();
    private @Nullable Long deniedAt;

    /**
     * @param source {@code ce_source} of the service's events
     * @param retention of the outbox
     */
    LostTopics(
            String source,
            List<String> topics,
            Duration retention,
            TopicStates states,
            RepairTopic repairs,
            JdbcOperations jdbc) {
        this.source = source;
        this.topics = Set.copyOf(topics);
        this.retention = retention;
        this.states = states;
        this.repairs = repairs;
        this.jdbc = jdbc;
        this.table = new OutboxTopics(jdbc);
    }

    /** To be called every second, by one thread. */
    void check(RelayState relay) {
        if (relay == RelayState.FOLLOWER) {
            leaveToLeader();
        } else if (!topics.isEmpty() && System.nanoTime() - nextCheck >= 0) {
            nextCheck = System.nanoTime() + IDLE_INTERVAL.toNanos();
            try {
                Map<String, TopicState> present = states.read(topics);
                ConnectionPool.COMPENSATION.run(() -> compare(present));
                respond();
            } catch (KafkaException | DataAccessException e) {
                LOG.debug("Could not check whether topics have lost events; this is retried", e);
            }
        }
    }

    private synchronized void leaveToLeader() {
        wanted.clear();
        due = false;
    }

    private synchronized void compare(Map<String, TopicState> present) {
        Map<String, Expected> stored = table.read();
        present.forEach((topic, state) -> {
            if (wanted.contains(topic) || !state.hasAllOffsets()) {
                return;
            }
            Expected expected = stored.get(topic);
            if (expected == null) {
                noteYoungRecords(topic, state);
            } else if (!expected.topicId().equals(state.id())) {
                want(topic, "it was deleted and created again");
            } else if (expected.lacksRecords(state) && mayResendUnasked(topic)) {
                unasked.add(topic);
                want(topic, "Kafka has deleted them; its retention must be longer than the outbox's");
            } else if (expected.outdated() || expected.lacksRecords(state)) {
                noteYoungRecords(topic, state);
            }
        });
    }

    private void noteYoungRecords(String topic, TopicState state) {
        List<TopicPartition> partitions = state.ends().keySet().stream()
                .map(number -> new TopicPartition(topic, number))
                .toList();
        var keptFrom = new HashMap<Integer, Long>();
        states.firstSince(partitions, Instant.now().minus(YOUNG))
                .forEach((partition, first) -> keptFrom.put(partition.partition(), first.offset()));
        table.note(topic, state, keptFrom);
    }

    private boolean mayResendUnasked(String topic) {
        if (System.nanoTime() - dayBegan > Duration.ofDays(1).toNanos()) {
            dayBegan = System.nanoTime();
            unaskedToday.clear();
        }
        return unaskedToday.getOrDefault(topic, 0) < UNASKED_RESENDS;
    }

    private void respond() {
        List<Message> requests = unansweredRequests();
        if (!requests.isEmpty()) {
            repairs.write(responses(requests, states.read(topics)));
        }
    }

    private List<Message> unansweredRequests() {
        Long denied = deniedAt;
        if (denied != null && System.nanoTime() - denied < AFTER_DENIAL.toNanos()) {
            return List.of();
        }
        try {
            List<Message> messages = repairs.read();
            deniedAt = null;
            Set<UUID> answered = messages.stream()
                    .filter(message -> message.resend() instanceof Resend resend && source.equals(resend.source()))
                    .map(Message::request)
                    .collect(Collectors.toCollection(HashSet::new));
            return messages.stream()
                    .filter(message -> message.resend() == null && topics.contains(message.topic()))
                    .filter(request -> answered.add(request.request()))
                    .toList();
        } catch (AuthorizationException e) {
            if (denied == null) {
                LOG.warn(
                        "This service may not use the topic {}. Grant it CREATE, WRITE and READ there:"
                                + " until then, no consumer can ask it for events that Kafka has lost",
                        repairs.name());
            }
            deniedAt = System.nanoTime();
            return List.of();
        }
    }

    /** One resend serves all consumers, also those that ask later, while the topic still has it. */
    private synchronized List<Message> responses(List<Message> requests, Map<String, TopicState> present) {
        var responses = new ArrayList<Message>();
        for (Message request : requests) {
            String topic = request.topic();
            if (request.truncated() && seenRequests.add(request.request())) {
                latest.remove(topic);
                outdated.add(topic);
            }
            Resend resend = latest.get(topic);
            TopicState state = present.get(topic);
            if (state != null && resend != null && resend.isRetainedIn(state)) {
                responses.add(request.answeredBy(resend));
            } else if (state != null) {
                want(topic, request.consumer() + " lacks some of them");
            }
        }
        return responses;
    }

    private void want(String topic, String reason) {
        if (wanted.add(topic)) {
            LOG.warn("If the outbox has events for topic {}, they are published again, because {}", topic, reason);
        }
        due = true;
    }

    @Override
    public boolean isDue() {
        return due;
    }

    @Override
    public @Nullable Plan begin() {
        Set<String> now;
        synchronized (this) {
            now = Set.copyOf(wanted);
            outdated.clear();
        }
        if (now.isEmpty()) {
            return null;
        }

        Map<String, TopicState> before = states.read(now);
        if (before.size() < now.size() || !before.values().stream().allMatch(TopicState::hasAllOffsets)) {
            throw new KafkaException("One of the topics " + now + " is missing, or has a partition without a leader");
        }
        return ConnectionPool.COMPENSATION.call(() -> {
            RunningTime time = RunningTime.read(jdbc);
            return new Plan(before, completeSince(time), time);
        });
    }

    /** An earlier release or setting may have deleted days that the present retention would keep. */
    private Instant completeSince(RunningTime time) {
        Instant start = time.start(retention);
        OffsetDateTime oldestDay = jdbc.queryForObject(OLDEST_DAY, OffsetDateTime.class);
        return oldestDay != null && oldestDay.toInstant().isAfter(start) ? oldestDay.toInstant() : start;
    }

    @Override
    public synchronized void done(Plan plan, Map<String, Instant> oldest) {
        plan.topics().forEach((topic, before) -> {
            ConnectionPool.COMPENSATION.run(() -> table.note(topic, before, before.ends()));
            if (unasked.remove(topic)) {
                unaskedToday.merge(topic, 1, Integer::sum);
            }
            if (!outdated.contains(topic)) {
                latest.put(
                        topic, new Resend(source, before.id(), before.ends(), plan.completeSince(), oldest.get(topic)));
                wanted.remove(topic);
            }
        });
        due = !wanted.isEmpty();
        nextCheck = System.nanoTime();
    }

    @Override
    public void close() {
        states.close();
    }
}
