package dev.paysaga.saga.relay;

import dev.paysaga.saga.datasource.ConnectionPool;
import dev.paysaga.saga.internal.RepairTopic;
import dev.paysaga.saga.internal.RepairTopic.Message;
import dev.paysaga.saga.internal.Resend;
import dev.paysaga.saga.internal.RunningTime;
import dev.paysaga.saga.internal.TopicState;
import dev.paysaga.saga.internal.TopicStates;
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
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcOperations;

/**
 * Finds the service's topics that have lost events: those with a new topic id, and those that a consumer asks for. The relay then
 * publishes all their retained rows again.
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

    private static final String STORE_ID =
            "insert into outbox_topics values (?, ?) on conflict (topic) do update set topic_id = excluded.topic_id";

    private final String source;
    private final Set<String> topics;
    private final Duration retention;
    private final TopicStates states;
    private final RepairTopic repairs;
    private final JdbcOperations jdbc;

    /** Topics that wait for a resend, or are being sent. */
    private final Set<String> wanted = new HashSet<>();

    /** Topics for which a resend that has already begun will not do. */
    private final Set<String> outdated = new HashSet<>();

    private final Set<UUID> seenRequests = new HashSet<>();
    private final Map<String, Resend> latest = new HashMap<>();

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
    }

    /** To be called every second, by one thread. */
    void check(RelayState relay) {
        if (relay == RelayState.FOLLOWER) {
            leaveToLeader();
        } else if (!topics.isEmpty() && System.nanoTime() - nextCheck >= 0) {
            nextCheck = System.nanoTime() + IDLE_INTERVAL.toNanos();
            try {
                ConnectionPool.COMPENSATION.run(() -> compareIds(states.ids(topics)));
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

    private synchronized void compareIds(Map<String, String> ids) {
        var stored = new HashMap<String, String>();
        jdbc.query("select topic, topic_id from outbox_topics", row -> {
            stored.put(row.getString(1), row.getString(2));
        });
        ids.forEach((topic, id) -> {
            if (!stored.containsKey(topic)) {
                jdbc.update(STORE_ID, topic, id);
            } else if (!id.equals(stored.get(topic))) {
                want(topic, "it was deleted and created again");
            }
        });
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
                                + " until then, events that Kafka loses are reported instead of repaired",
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
            LOG.warn("The events that the outbox has for topic {} are published again, because {}", topic, reason);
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
            ConnectionPool.COMPENSATION.run(() -> jdbc.update(STORE_ID, topic, before.id()));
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
