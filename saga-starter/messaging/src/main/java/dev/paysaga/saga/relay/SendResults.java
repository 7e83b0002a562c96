package dev.paysaga.saga.relay;

import dev.paysaga.saga.relay.internal.Resends;
import dev.paysaga.saga.trace.Spans;
import dev.paysaga.saga.trace.TraceSpan;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.wire.CloudEventHeaders;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts and traces the sends of one {@link Publisher}, and keeps their first failure. */
final class SendResults {

    private static final Logger LOG = LoggerFactory.getLogger(Publisher.class);

    private final Resends resends;
    private final Traces traces;
    private final RelayMetrics metrics;
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();

    SendResults(Resends resends, Traces traces, RelayMetrics metrics) {
        this.resends = resends;
        this.traces = traces;
        this.metrics = metrics;
    }

    Callback callback(OutboxRow row, ProducerRecord<byte[], byte[]> record) {
        TraceSpan span = span(row, record);
        return (metadata, e) -> {
            if (e != null) {
                span.fail(e.getClass().getSimpleName());
                failure.compareAndSet(null, e);
            } else if (resends.acknowledged(metadata)) {
                metrics.published();
            } else {
                failure.compareAndSet(null, new KafkaException("it was acknowledged with the old offset " + metadata));
            }
            span.end();
        };
    }

    void skipped(OutboxRow row) {
        metrics.refused();
        LOG.error("ALARM: outbox row {} has no payload or no topic and was not sent", row.id());
    }

    void throwFailure() {
        if (failure.get() instanceof Exception refusal) {
            throw new IllegalStateException("Kafka refused an event: " + refusal.getMessage(), refusal);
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
