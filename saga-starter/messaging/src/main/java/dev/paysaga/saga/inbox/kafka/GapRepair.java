package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.inbox.kafka.Gap.Cause;
import dev.paysaga.saga.inbox.kafka.Gap.State;
import dev.paysaga.saga.relay.internal.RepairTopic;
import dev.paysaga.saga.relay.internal.RepairTopic.Message;
import dev.paysaga.saga.relay.internal.Resend;
import dev.paysaga.saga.relay.internal.TopicState;
import dev.paysaga.saga.relay.internal.TopicStates;
import dev.paysaga.wire.CloudEventHeaders;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.support.TransactionOperations;

/**
 * Asks the publishers for the events that a consumer group lacks, and releases its held partitions.
 *
 * <pre>
 * a held partition:   (lost) | a b c | the resend: lost, b, c | new events
 * </pre>
 *
 * The group goes on at the resend, so that b and c follow the lost events of their keys. Before that it processes the records that are
 * not part of the resend: a, which another publisher wrote or which the outbox no longer has. Replicas may do this at the same time.
 */
final class GapRepair {

    private static final int BATCH_SIZE = 500;

    private static final Logger log = LoggerFactory.getLogger(GapRepair.class);

    private final GroupPositions positions;
    private final Consumer<List<ConsumerRecord<byte[], byte[]>>> processing;
    private final GapReports reports;
    private final Means means;
    private final GapTable gaps;
    private final PositionChanges changes;

    /** By {@link System#nanoTime}. A stop of this replica or an outage of Kafka starts the wait again. */
    private final Map<UUID, Long> waitingSince = new HashMap<>();

    private boolean requestsFail;

    /**
     * What the repairs of all groups share.
     *
     * @param isOpen whether systems without an outbox write to a topic
     * @param consumerSettings of the application's Kafka consumers
     * @param timeout for a response
     */
    record Means(
            RepairTopic repairs,
            TopicStates states,
            Predicate<String> isOpen,
            Map<String, Object> consumerSettings,
            Duration timeout,
            JdbcOperations jdbc,
            TransactionOperations transaction) {}

    /** @param processing takes records without storing a position, and may get them twice */
    GapRepair(
            GroupPositions positions,
            Consumer<List<ConsumerRecord<byte[], byte[]>>> processing,
            GapReports reports,
            Means means) {
        this.positions = positions;
        this.processing = processing;
        this.reports = reports;
        this.means = means;
        this.gaps = new GapTable(means.jdbc(), positions.group());
        this.changes = new PositionChanges(means.jdbc(), positions.group());
    }

    /** Takes the next step for each of these gaps. To be called by one thread. */
    void advance(List<Gap> recent) {
        List<Gap> undecided =
                recent.stream().filter(gap -> gap.state() != State.LOST).toList();
        if (undecided.isEmpty()) {
            return;
        }
        List<Message> messages = askFor(undecided);
        RuntimeException failure = null;
        for (Gap gap : undecided) {
            try {
                advance(gap, messages);
            } catch (RuntimeException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** To be called while Kafka or the database is unavailable: no publisher could respond in that time. */
    void restartTimeouts() {
        waitingSince.clear();
    }

    /** Sends the requests that the repair topic lacks. Returns its messages; null if this service may not use it. */
    private @Nullable List<Message> askFor(List<Gap> undecided) {
        try {
            List<Message> messages = means.repairs().read();
            means.repairs()
                    .write(undecided.stream()
                            .filter(gap -> gap.state() != State.REPAIRED)
                            .filter(gap -> messages.stream()
                                    .noneMatch(message -> message.request().equals(gap.request())))
                            .map(gap -> new Message(
                                    gap.request(),
                                    positions.group(),
                                    gap.topic(),
                                    gap.cause() == Cause.TRUNCATED,
                                    null))
                            .toList());
            requestsFail = false;
            return messages;
        } catch (AuthorizationException e) {
            return null;
        } catch (KafkaException e) {
            // The group's own topics work, so its partitions must not wait for this one without a limit.
            if (!requestsFail) {
                log.warn(
                        "Could not use the topic {}; this is retried: {}",
                        means.repairs().name(),
                        e.toString());
            }
            requestsFail = true;
            return List.of();
        }
    }

    private void advance(Gap gap, @Nullable List<Message> messages) {
        List<Resend> responses = Objects.requireNonNullElse(messages, List.<Message>of()).stream()
                .filter(message -> message.request().equals(gap.request()))
                .map(Message::resend)
                .filter(Objects::nonNull)
                .toList();
        if (gap.state() != State.WAITING) {
            if (gap.after(responses) != gap.state()) {
                conclude(gap, gap.after(responses), Map.of(), () -> reports.answered(gap, responses));
            }
        } else if (means.isOpen().test(gap.topic())) {
            conclude(gap, State.LOST, held(gap), () -> reports.withoutOutbox(gap));
        } else if (!responses.isEmpty()) {
            repair(gap, responses);
        } else if (messages == null) {
            conclude(
                    gap,
                    State.UNANSWERED,
                    held(gap),
                    () -> reports.denied(gap, means.repairs().name()));
        } else if (System.nanoTime() - waitingSince.computeIfAbsent(gap.id(), any -> System.nanoTime())
                >= means.timeout().toNanos()) {
            conclude(gap, State.UNANSWERED, held(gap), () -> reports.unanswered(gap));
        }
    }

    private void repair(Gap gap, List<Resend> responses) {
        TopicState topic = means.states().read(List.of(gap.topic())).get(gap.topic());
        if (topic == null || !topic.hasAllOffsets()) {
            return;
        }
        Resend resend = responses.stream()
                .filter(response -> response.isRetainedIn(topic))
                .findFirst()
                .orElse(null);
        if (resend == null) {
            gaps.askAgain(gap);
            return;
        }

        var starts = new HashMap<TopicPartition, Long>();
        var begins = new HashMap<TopicPartition, Long>();
        held(gap).forEach((partition, next) -> {
            long begin = resend.begin(partition.partition());
            starts.put(
                    partition, Math.min(begin, Math.max(next, topic.firsts().getOrDefault(partition.partition(), 0L))));
            begins.put(partition, begin);
        });
        processOthers(resend, starts, begins);
        conclude(gap, gap.after(responses), begins, () -> reports.answered(gap, responses));
    }

    private void processOthers(Resend resend, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        try (var consumer = MergedRecords.consumer(means.consumerSettings(), Map.of())) {
            var records = new MergedRecords(consumer, starts, ends);
            for (var batch = records.next(BATCH_SIZE); !batch.isEmpty(); batch = records.next(BATCH_SIZE)) {
                List<ConsumerRecord<byte[], byte[]>> others = batch.stream()
                        .filter(record -> !Gap.isPartOf(
                                resend,
                                RecordHeaders.text(record, CloudEventHeaders.SOURCE),
                                RecordHeaders.time(record, CloudEventHeaders.TIME)))
                        .toList();
                if (!others.isEmpty()) {
                    processing.accept(others);
                }
            }
        }
    }

    /** The next offsets of the gap's partitions. */
    private Map<TopicPartition, Long> held(Gap gap) {
        var held = new HashMap<TopicPartition, Long>();
        positions.read().forEach((partition, position) -> {
            if (position.held() && partition.topic().equals(gap.topic())) {
                held.put(partition, position.next());
            }
        });
        return held;
    }

    /** Does nothing if the gap has changed since it was read: it may have more partitions now, or another topic id. */
    private void conclude(Gap gap, State state, Map<TopicPartition, Long> released, Runnable report) {
        means.transaction().executeWithoutResult(status -> {
            changes.lock(gap.topic());
            if (gaps.change(gap, state)) {
                released.forEach(changes::release);
                report.run();
                if (state == State.REPAIRED) {
                    log.info(
                            "The events of topic {} that {} lacked were published again",
                            gap.topic(),
                            positions.group());
                }
            }
        });
        waitingSince.remove(gap.id());
        positions.read();
    }
}
