package dev.paysaga.saga.repair.internal;

import dev.paysaga.saga.repair.internal.Gap.Outcome;
import dev.paysaga.saga.repair.internal.Gap.State;
import dev.paysaga.saga.repair.internal.RepairTopic.Message;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.internal.MergedRecords;
import dev.paysaga.wire.internal.TopicState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

    private static final Logger log = LoggerFactory.getLogger(GapRepair.class);

    private final GroupPositions positions;
    private final Consumer<List<ConsumerRecord<byte[], byte[]>>> processing;
    private final boolean acts;
    private final GapWatch service;

    /** By {@link System#nanoTime}. A stop of this replica or an outage of Kafka starts the wait again. */
    private final Map<UUID, Long> waitingSince = new HashMap<>();

    private boolean requestsFail;

    /** @param acts false for a group that only keeps copies: those that act on an open topic's events report their loss */
    GapRepair(
            GroupPositions positions,
            Consumer<List<ConsumerRecord<byte[], byte[]>>> processing,
            boolean acts,
            GapWatch service) {
        this.positions = positions;
        this.processing = processing;
        this.acts = acts;
        this.service = service;
    }

    /** Takes the next step for each of these gaps. To be called by one thread. */
    void advance(List<Gap> recent) {
        List<Gap> undecided =
                recent.stream().filter(gap -> gap.state() != State.LOST).toList();
        List<Message> messages = undecided.isEmpty() ? List.of() : askFor(undecided);
        undecided.forEach(gap -> service.attempt(() -> advance(gap, messages)));
    }

    /** To be called while Kafka or the database is unavailable: no publisher could respond in that time. */
    void restartTimeouts() {
        waitingSince.clear();
    }

    /** Sends the requests that the repair topic lacks. Returns its messages; null if this service may not use it. */
    private @Nullable List<Message> askFor(List<Gap> undecided) {
        try {
            List<Message> messages = service.repairs.read();
            if (messages != null) {
                service.repairs.write(undecided.stream()
                        .filter(gap -> messages.stream().map(Message::request).noneMatch(gap.request()::equals))
                        .flatMap(gap -> gap.requestOf(positions.group).stream())
                        .toList());
            }
            requestsFail = false;
            return messages;
        } catch (AuthorizationException e) {
            return null;
        } catch (KafkaException e) {
            // The group's own topics work, so its partitions must not wait for this one without a limit.
            if (!requestsFail) {
                log.warn("Could not use the topic {}; this is retried: {}", service.repairs.name(), e.toString());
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
        boolean waits = gap.state() == State.WAITING;
        long now = System.nanoTime();
        TopicState topic = waits ? service.states.read(List.of(gap.topic())).get(gap.topic()) : null;
        var facts = new Gap.Facts(
                service.isOpen(gap.topic()),
                messages == null ? null : responses,
                waits && now - waitingSince.computeIfAbsent(gap.request(), any -> now) >= service.timeout.toNanos(),
                topic != null && topic.hasAllOffsets() ? topic : null);
        Gap.Step step = gap.on(facts, UUID.randomUUID());
        if (step.gap().equals(gap)) {
            return;
        }

        Map<TopicPartition, Long> held = waits ? held(gap) : Map.of();
        Map<TopicPartition, Long> next =
                step.resend() == null || topic == null ? held : processOthers(step.resend(), held, topic);
        service.transaction.executeWithoutResult(status -> {
            positions.changes.lock(gap.topic());
            // A gap that has changed since it was read may have more partitions now, or another topic id.
            if (positions.gaps.change(gap, step.gap()) && step.outcome() instanceof Outcome outcome) {
                next.forEach((partition, offset) -> positions.changes.set(partition, offset, null));
                if (acts || outcome != Outcome.NO_OUTBOX) {
                    service.reports.report(positions.group, gap, outcome, responses);
                }
            }
        });
        waitingSince.remove(gap.request());
        positions.read();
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

    /** Returns the offsets at which the resend begins. */
    private Map<TopicPartition, Long> processOthers(Resend resend, Map<TopicPartition, Long> held, TopicState topic) {
        var begins = new HashMap<>(held);
        begins.replaceAll((partition, next) -> resend.begin(partition.partition()));
        var starts = new HashMap<>(held);
        starts.replaceAll((partition, next) -> Math.max(next, topic.firsts().getOrDefault(partition.partition(), 0L)));
        begins.forEach((partition, begin) -> starts.merge(partition, begin, Math::min));
        MergedRecords.read(
                service.kafka, starts, begins, service.saga.consumer().maxPollRecords(), batch -> {
                    service.activity.delays();
                    var others = new ArrayList<>(batch);
                    others.removeIf(record -> Gap.isPartOf(
                            resend,
                            RecordHeaders.text(record, CloudEventHeaders.SOURCE),
                            RecordHeaders.time(record, CloudEventHeaders.TIME)));
                    if (!others.isEmpty()) {
                        processing.accept(others);
                    }
                });
        return begins;
    }
}
