package dev.paysaga.saga.relay;

import dev.paysaga.saga.relay.internal.Resends;
import dev.paysaga.saga.trace.Spans;
import dev.paysaga.saga.trace.TraceSpan;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.wire.CloudEventHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.StringUtils;
import tools.jackson.databind.json.JsonMapper;

/** Counts and traces the sends of one {@link Publisher}, and keeps the failure that has stopped it. */
final class SendResults {

    private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);

    private static final int LONGEST_SHOWN_KEY = 200;

    /** Names a row, without keeping its payload in memory. */
    private record Event(String id, String type, String topic, String key) {

        Event(OutboxRow row) {
            this(row.id(), row.eventType(), row.topic(), Objects.requireNonNullElse(row.aggregateId(), ""));
        }
    }

    private record Failure(Event event, Exception reason) {}

    private final Resends resends;
    private final Traces traces;
    private final RelayMetrics metrics;
    private final AtomicReference<@Nullable Failure> failure = new AtomicReference<>();
    private final Semaphore completed = new Semaphore(0);

    SendResults(Resends resends, Traces traces, RelayMetrics metrics) {
        this.resends = resends;
        this.traces = traces;
        this.metrics = metrics;
    }

    /** @param stop runs at the first failure */
    Callback callback(OutboxRow row, ProducerRecord<byte[], byte[]> record, Runnable stop) {
        TraceSpan span = span(row, record);
        var event = new Event(row);
        return (metadata, e) -> {
            try {
                if (e != null) {
                    failed(new Failure(event, e), stop);
                    span.fail(e.getClass().getSimpleName());
                } else if (resends.acknowledged(metadata)) {
                    metrics.published();
                } else {
                    var dropped = new KafkaException("it was acknowledged with the old offset " + metadata);
                    failed(new Failure(event, dropped), stop);
                }
                span.end();
            } finally {
                completed.release();
            }
        };
    }

    /** For an exception that the producer throws instead of passing it to the callback. */
    void failed(OutboxRow row, Exception reason, Runnable stop) {
        failed(new Failure(new Event(row), reason), stop);
    }

    /** If the broker refuses one record of a batch, only that record gets an {@link ApiException}. */
    private void failed(Failure next, Runnable stop) {
        Failure earlier = failure.getAndUpdate(known ->
                known == null || (next.reason instanceof ApiException && !(known.reason instanceof ApiException))
                        ? next
                        : known);
        if (earlier == null) {
            stop.run();
        }
    }

    /** Waits until this many further callbacks have run. */
    void await(int callbacks) {
        try {
            completed.acquire(callbacks);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    boolean hasFailed() {
        return failure.get() != null;
    }

    void skipped(OutboxRow row) {
        metrics.refused();
        LOG.error("ALARM: outbox row {} has no payload or no topic and was not sent", row.id());
    }

    /** The exception has no cause, because health shows the innermost message. */
    void throwFailure() {
        if (failure.get() instanceof Failure(Event event, Exception reason)) {
            String key = JsonMapper.shared().writeValueAsString(StringUtils.truncate(event.key, LONGEST_SHOWN_KEY));
            throw new IllegalStateException(
                    "Kafka refused the event %s (%s) with the key %s in the topic %s, and all later events wait: %s"
                            .formatted(
                                    event.id,
                                    event.type,
                                    key,
                                    event.topic,
                                    NestedExceptionUtils.getMostSpecificCause(reason)));
        }
    }

    /** Starts when the row was written, so that it shows the time in the outbox. */
    private TraceSpan span(OutboxRow row, ProducerRecord<byte[], byte[]> record) {
        Header parent = traces.isOn() ? record.headers().lastHeader(CloudEventHeaders.TRACEPARENT) : null;
        if (parent == null) {
            return TraceSpan.NONE;
        }
        return traces.start(
                        Spans.Kind.PRODUCER,
                        "send " + row.eventType(),
                        new String(parent.value(), StandardCharsets.UTF_8),
                        Objects.requireNonNullElse(row.aggregateId(), ""),
                        Instant.parse(row.time()))
                .tag("messaging.system", "kafka")
                .tag("messaging.operation.type", "send")
                .tag("messaging.destination.name", row.topic())
                .tag("messaging.message.id", row.id());
    }
}
