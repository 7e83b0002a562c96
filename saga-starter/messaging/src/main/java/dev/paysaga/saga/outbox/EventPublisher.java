package dev.paysaga.saga.outbox;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.outbox.OutboxRows.Encoded;
import dev.paysaga.saga.outbox.OutboxRows.Row;
import dev.paysaga.saga.outbox.internal.BeforeCommitListeners;
import dev.paysaga.saga.outbox.internal.ContextHeaders;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.EventCatalog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.Assert;

/**
 * Publishes events through the {@link Outbox}: an event reaches Kafka if, and only if, the caller's transaction commits.
 *
 * <p>Publish after changing the row that the key identifies. Its lock keeps the events of concurrent transactions in order, so
 * pending JPA changes are flushed first.
 */
public final class EventPublisher {

    /** A longer id could make the events that answer it too large. */
    private static final int LONGEST_CAUSATION_ID = 200;

    private final Function<SpecificRecord, Encoded> avro;
    private final BiConsumer<Origin, Encoded> destination;
    private final Predicate<String> declared;
    private final BiFunction<Origin, Encoded, Row> later;

    /** Null in a context without a transaction manager, such as that of a web test. */
    private final @Nullable TransactionTemplate transaction;

    private final ThreadLocal<@Nullable Origin> handled = new ThreadLocal<>();

    /** The name of the class that was published first, by topic and type. */
    private final Map<List<String>, String> classes = new ConcurrentHashMap<>();

    /**
     * @param cause what the ids of the events derive from
     * @param causationId the id that its producer gave the cause
     */
    record Origin(UUID cause, String causationId, @Nullable String traceparent, AtomicInteger published) {

        /** Recovery finds the cause of an Avro event by the id that the inbox has for it. */
        Encoded named(Encoded event) {
            var headers = new HashMap<>(ContextHeaders.toSend());
            headers.put(CloudEventHeaders.CAUSATION_ID, causationId);
            if (event.source() instanceof SpecificRecord && !causationId.equals(cause.toString())) {
                headers.put(CloudEventHeaders.INBOX_CAUSE, cause.toString());
            }
            return event.with(headers);
        }
    }

    EventPublisher(Outbox outbox, List<String> topics, PlatformTransactionManager transactions) {
        this(outbox::encode, outbox::append, topics::contains, outbox::prepare, transactions);
    }

    private EventPublisher(
            Function<SpecificRecord, Encoded> avro,
            BiConsumer<Origin, Encoded> destination,
            Predicate<String> declared,
            BiFunction<Origin, Encoded, Row> later,
            @Nullable PlatformTransactionManager transactions) {
        this.avro = avro;
        this.destination = destination;
        this.declared = declared;
        this.later = later;
        this.transaction = transactions == null
                ? null
                : new TransactionTemplate(
                        transactions, new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_MANDATORY));
    }

    /**
     * A publisher that passes its events to a sink instead of Kafka. It makes those of the usual checks that the context allows: of
     * the topic if {@code saga.produces} is set, and of the transaction if there is a transaction manager.
     */
    public static EventPublisher withoutOutbox(ApplicationContext context, EventSink sink) {
        var topics = Binder.get(context.getEnvironment()).bind("saga.produces", Bindable.listOf(String.class));
        return new EventPublisher(
                event -> new Encoded(
                        context.getBean(EventCatalog.class).route(event),
                        event.getSchema().getName(),
                        new byte[0],
                        event),
                (origin, event) -> sink.accept(
                        event.route().topic(), event.route().aggregateId(), event.source(), ContextHeaders.current()),
                topic -> !topics.isBound() || topics.get().contains(topic),
                (origin, event) -> new Row(origin.cause(), origin.cause(), null, event),
                context.getBeanProvider(PlatformTransactionManager.class).getIfUnique());
    }

    /**
     * Publishes a record as JSON with CloudEvents headers.
     *
     * @param topic one of {@code saga.produces}
     * @param key a string, number or UUID; events with the same topic and key are handled in order
     * @throws IllegalStateException outside a transaction
     * @throws IllegalArgumentException if the topic is not declared, the key is invalid, or the event is too large for Kafka
     */
    public void publish(String topic, Object key, Record event) {
        append(encode(topic, key, event));
    }

    /** Publishes an Avro event with the topic and key that the {@code EventCatalog} gives it. */
    public void publish(SpecificRecord event) {
        requireTransaction();
        append(avro.apply(event));
    }

    /**
     * Sets a header, such as a tenant, for the events and deadlines that follow in this transaction. Their handlers read it from
     * {@code ReceivedEvent.headers()}, and pass it on to their own events and deadlines.
     *
     * @param value null removes the header
     * @throws IllegalStateException outside a transaction
     * @throws IllegalArgumentException if the name is invalid or reserved, or the headers exceed 32 or 4,096 bytes
     */
    public void setHeader(String name, @Nullable String value) {
        requireTransaction();
        ContextHeaders.set(name, value);
    }

    /** For deadlines: checks and encodes an event like {@code publish}, but does not publish it. */
    public PreparedEvent prepare(String topic, Object key, Record event) {
        Origin origin = origin();
        Encoded encoded = origin.named(encode(topic, key, event));
        Row row = later.apply(origin, encoded);
        return new PreparedEvent(
                row.id(), encoded.type(), encoded.payload(), row.headers(), event, ContextHeaders.current());
    }

    /** For deadlines: checks the topic, the key and the transaction like {@code publish}, and returns the key as text. */
    public String check(String topic, Object key) {
        // A topic that does not exist would block all later events.
        Assert.isTrue(declared.test(topic), () -> "Add the topic " + topic + " to saga.produces");
        Assert.isTrue(
                key instanceof Number || key instanceof UUID || key instanceof String text && !text.isEmpty(),
                () -> "The key of an event must be a non-empty string, a number or a UUID, and is: " + key);
        requireTransaction();
        return key.toString();
    }

    private Encoded encode(String topic, Object key, Record event) {
        Encoded encoded = JsonFormat.encode(topic, check(topic, key), event);
        String name = event.getClass().getName();
        String first = classes.computeIfAbsent(List.of(topic, encoded.type()), any -> name);
        Assert.isTrue(
                first.equals(name),
                () -> first + " and " + name + " both have the type " + encoded.type() + " in " + topic
                        + ", so one handler would get both. Give one of them an @EventType");
        return encoded;
    }

    /**
     * Runs work whose events derive their ids from a cause, so that repeating it publishes duplicates instead of new events. Handler
     * methods already run this way.
     *
     * @param cause an id of {@link EventIds}
     */
    public void causedBy(UUID cause, @Nullable String traceparent, Runnable work) {
        causedBy(cause, null, traceparent, work);
    }

    /** @param eventId the {@code ce_id} of the event that is the cause; null if it has none */
    public void causedBy(UUID cause, @Nullable String eventId, @Nullable String traceparent, Runnable work) {
        String causationId = eventId == null || eventId.isBlank() || eventId.length() > LONGEST_CAUSATION_ID
                ? cause.toString()
                : eventId;
        Origin outer = handled.get();
        var origin = new Origin(cause, causationId, traceparent, new AtomicInteger());
        handled.set(origin);
        try {
            work.run();
        } finally {
            handled.set(outer);
        }
        if (TransactionSynchronizationManager.isSynchronizationActive()
                && !TransactionSynchronizationManager.getSynchronizations().isEmpty()) {
            // BEFORE_COMMIT listeners publish for the same cause.
            BeforeCommitListeners.runWith(handled, origin);
        }
    }

    private Origin origin() {
        Origin current = handled.get();
        if (current != null) {
            return current;
        }
        UUID cause = EventIds.next(System.currentTimeMillis());
        return new Origin(cause, cause.toString(), null, new AtomicInteger());
    }

    private void requireTransaction() {
        // In an AFTER_COMMIT listener the transaction still counts as active, but its synchronization has ended.
        Assert.state(
                transaction == null
                        || TransactionSynchronizationManager.isActualTransactionActive()
                                && TransactionSynchronizationManager.isSynchronizationActive(),
                "Publish events inside the transaction of their change, for example in a @Transactional method");
    }

    private void append(Encoded plain) {
        Origin origin = origin();
        Encoded event = origin.named(plain);
        if (transaction == null) {
            destination.accept(origin, event);
            return;
        }
        transaction.executeWithoutResult(status -> {
            status.flush();
            destination.accept(origin, event);
        });
    }
}
