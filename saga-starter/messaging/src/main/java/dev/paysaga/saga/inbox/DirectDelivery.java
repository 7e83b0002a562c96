package dev.paysaga.saga.inbox;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.outbox.JsonFormat;
import dev.paysaga.saga.outbox.internal.ContextHeaders;
import dev.paysaga.saga.parking.MissingHandler;
import dev.paysaga.wire.EventCatalog;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.avro.specific.SpecificRecord;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Calls {@link EventHandler} methods without Kafka and the inbox. Tests use it through {@code RecordedEvents}. */
public final class DirectDelivery {
    private final ConfigurableApplicationContext context;

    public DirectDelivery(ConfigurableApplicationContext context) {
        this.context = context;
    }

    /** As topic/type. Searches all beans. */
    public Set<String> handlers() {
        return HandlerMethod.findAll(context.getBeanFactory(), context.getEnvironment()).stream()
                .map(method -> MissingHandler.name(method.topic(), method.type()))
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * @param event a record or an Avro event
     * @param headers as of {@code EventPublisher.setHeader}
     * @param first runs before the handler, in its transaction
     */
    public void deliver(String topic, String key, Object event, Map<String, String> headers, Runnable first) {
        String type =
                event instanceof SpecificRecord avro ? JsonEvent.typeOf(avro) : JsonFormat.typeOf(event.getClass());
        HandlerMethod method = find(topic, type);
        SpecificRecord body = switch (event) {
            case SpecificRecord avro -> avro;
            case Record json -> new JsonEvent(type, JsonFormat.copy(json, method.eventType()));
            default -> throw new IllegalArgumentException("An event must be a record or an Avro event: " + type);
        };
        Instant now = Instant.now();
        var received = new ReceivedEvent(
                EventIds.next(now.toEpochMilli()), body, topic, key, null, null, null, now, Map.copyOf(headers));
        ContextHeaders.with(
                headers,
                () -> inTransaction(() -> {
                    first.run();
                    method.invoke(context, received);
                }));
    }

    private void inTransaction(Runnable work) {
        PlatformTransactionManager transactions =
                context.getBeanProvider(PlatformTransactionManager.class).getIfUnique();
        if (transactions == null) {
            work.run();
            return;
        }
        new TransactionTemplate(transactions).executeWithoutResult(status -> {
            work.run();
            status.flush();
        });
    }

    private HandlerMethod find(String topic, String type) {
        var all = HandlerMethod.findAll(context.getBeanFactory(), context.getEnvironment());
        EventCatalog catalog = context.getBeanProvider(EventCatalog.class).getIfAvailable(EmptyCatalog::new);
        var ofTopic =
                all.stream().filter(method -> method.topic().equals(topic)).toList();
        ofTopic.forEach(method -> method.validate(catalog));
        return ofTopic.stream()
                .filter(method -> method.type().equals(type))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("No @EventHandler takes " + type + " from " + topic
                        + ". In a slice test, @Import its class. This context has " + all));
    }
}
