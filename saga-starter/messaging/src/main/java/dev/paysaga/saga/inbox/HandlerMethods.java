package dev.paysaga.saga.inbox;

import dev.paysaga.saga.StorableText;
import dev.paysaga.saga.outbox.JsonFormat;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.EventCatalog;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.avro.specific.SpecificRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The participant that dispatches to {@link EventHandler} methods. They load and save their own state. */
final class HandlerMethods implements Participant<Object> {
    private static final Logger log = LoggerFactory.getLogger(HandlerMethods.class);

    private final Map<String, Map<String, HandlerMethod>> byTopicAndType = new HashMap<>();
    private final HandlerInvoker invoker;
    private final HandlerRetries retries;

    HandlerMethods(List<HandlerMethod> methods, EventCatalog catalog, HandlerInvoker invoker, HandlerRetries retries) {
        this.invoker = invoker;
        this.retries = retries;
        for (HandlerMethod method : methods) {
            method.validate(catalog);
            HandlerMethod other = byTopicAndType
                    .computeIfAbsent(method.topic(), topic -> new HashMap<>())
                    .put(method.type(), method);
            method.require(
                    other == null, "handles the same topic and type as " + other + ": call both from one method");
            method.require(
                    of(method.topic()).values().stream().allMatch(any -> any.isJson() == method.isJson()),
                    "mixes JSON and Avro in one topic");
            log.info("{} handles {} from the topic {}", method, method.type(), method.topic());
        }
    }

    HandlerRetries retries() {
        return retries;
    }

    /** As {@link JsonEvent#typeOf}. */
    Set<String> types(String topic) {
        return of(topic).keySet();
    }

    /** Null if no method takes the event. */
    @Nullable
    HandlerMethod methodFor(InboxRecord event) {
        return event.body() == null ? null : of(event.topic()).get(JsonEvent.typeOf(event.body()));
    }

    private Map<String, HandlerMethod> of(String topic) {
        return byTopicAndType.getOrDefault(topic, Map.of());
    }

    boolean contains(HandlerMethod method) {
        return of(method.topic()).values().stream()
                .anyMatch(known ->
                        known.bean().equals(method.bean()) && known.type().equals(method.type()));
    }

    boolean consumes(String topic) {
        return byTopicAndType.containsKey(topic);
    }

    boolean readsJson(String topic) {
        return of(topic).values().stream().anyMatch(HandlerMethod::isJson);
    }

    /** @throws JsonEvent.Invalid if the type is missing, or the value does not fit the method's record */
    JsonEvent decode(String topic, Function<String, @Nullable String> header, byte @Nullable [] value) {
        String type = header.apply(CloudEventHeaders.TYPE);
        if (type == null || type.isBlank()) {
            throw new JsonEvent.Invalid("the record has no header ce_type: send CloudEvents in binary mode");
        }
        HandlerMethod method = of(topic).get(type);
        try {
            return new JsonEvent(
                    type,
                    method == null ? null : JsonFormat.read(value, header.apply(JsonFormat.ZONES), method.eventType()));
        } catch (IllegalArgumentException e) {
            throw new JsonEvent.Invalid(StorableText.of(String.valueOf(e.getMessage())));
        }
    }

    @Override
    public Map<Lane, Set<String>> topics() {
        return Map.of(Lane.FORWARD, Set.copyOf(byTopicAndType.keySet()));
    }

    @Override
    public boolean concerns(SpecificRecord event) {
        return byTopicAndType.values().stream().anyMatch(types -> types.containsKey(JsonEvent.typeOf(event)));
    }

    @Override
    public Object load(Collection<ReceivedEvent> events) {
        return this;
    }

    @Override
    public List<? extends SpecificRecord> react(ReceivedEvent event, Object unused) {
        HandlerMethod method = of(event.topic()).get(JsonEvent.typeOf(event.body()));
        if (method != null) {
            invoker.invoke(method, event);
        }
        return List.of();
    }

    @Override
    public void save(Object unused) {}
}
