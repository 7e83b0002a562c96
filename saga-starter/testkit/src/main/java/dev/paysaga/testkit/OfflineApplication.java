package dev.paysaga.testkit;

import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.deadline.Deadline;
import dev.paysaga.saga.deadline.PendingDeadlines;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.util.Assert;

/** An application without Kafka and background jobs, so that it acts only when the test delivers an event or fires a deadline. */
final class OfflineApplication implements AutoCloseable {

    /** @param id changes when the deadline is moved */
    record Scheduled(String id, String type, Deadline deadline) {}

    private final Class<?> main;
    private final ConfigurableApplicationContext context;
    private final String name;
    private final JdbcOperations jdbc;
    private final @Nullable InboxProcessor inbox;
    private final DatabaseSnapshot snapshot;

    private long offset;

    private OfflineApplication(Class<?> main, ConfigurableApplicationContext context, PostgresDatabase database) {
        this.main = main;
        this.context = context;
        Assert.state(
                context.getBeanNamesForType(ConfluentWire.class).length > 0,
                () -> main.getName() + " has no outbox: it needs saga-messaging, without saga.enabled=false");
        SagaProperties saga = context.getBean(SagaProperties.class);
        name = saga.serviceName();
        jdbc = context.getBean(SagaDatabase.class).jdbc();
        // An application with a DataSource of its own would otherwise be tested on a database that is never reset.
        String used = jdbc.queryForObject("select current_database()", String.class);
        Assert.state(
                database.name().equals(used),
                () -> name + " uses the database " + used + ". The test needs it to use spring.datasource.url");
        inbox = context.getBeanProvider(InboxProcessor.class).getIfAvailable();
        context.getBean(ConfluentWire.class).register(context.getBean(EventCatalog.class), saga.produces());
        snapshot = new DatabaseSnapshot(database);
    }

    /** @param registry the URL of the schema registry that the applications share */
    static OfflineApplication start(Launcher launcher, String registry) {
        PostgresDatabase database = launcher.createDatabase();
        // This JVM reserves the port, so a client of the application reaches no broker of the developer's.
        Map<String, Object> properties = TestServers.properties(database, "127.0.0.1:" + FreePorts.two()[0]);
        properties.putAll(Map.of(
                "saga.schema-registry-url", registry,
                "saga.relay.enabled", false,
                "saga.consumer.enabled", false,
                "saga.handlers.back-off", "0s",
                "spring.kafka.admin.auto-create", false));
        ConfigurableApplicationContext context =
                launcher.with(OfflineApplication::disableJobs).start(properties);
        try {
            return new OfflineApplication(launcher.main(), context, database);
        } catch (RuntimeException e) {
            context.close();
            throw e;
        }
    }

    private static void disableJobs(GenericApplicationContext context) {
        context.registerBean(
                AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME,
                WithoutMessaging.class,
                WithoutMessaging::new);
        context.addBeanFactoryPostProcessor(beans -> {
            String scheduler = TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;
            if (beans.containsBeanDefinition(scheduler)) {
                ((BeanDefinitionRegistry) beans).removeBeanDefinition(scheduler);
            }
        });
    }

    Class<?> main() {
        return main;
    }

    ConfigurableApplicationContext context() {
        return context;
    }

    String name() {
        return name;
    }

    /** Returns the database to its state after the start. */
    void reset() {
        snapshot.restore();
    }

    boolean wants(OutboxEvent event) {
        return inbox != null && inbox.wants(received(event));
    }

    /** @throws RuntimeException after a temporary failure; any other parks the event */
    void deliver(OutboxEvent event) {
        if (inbox != null) {
            inbox.process(List.of(received(event)));
        }
    }

    private ConsumerRecord<byte[], byte[]> received(OutboxEvent event) {
        ProducerRecord<byte[], byte[]> sent = event.record();
        return new ConsumerRecord<>(
                sent.topic(),
                0,
                offset++,
                System.currentTimeMillis(),
                TimestampType.CREATE_TIME,
                sent.key().length,
                sent.value().length,
                sent.key(),
                sent.value(),
                sent.headers(),
                Optional.empty());
    }

    /** Those that are neither canceled nor handled, the shortest first. */
    List<Scheduled> deadlines() {
        return new ArrayList<>(jdbc.query(
                "select id, event_type, topic, key, name, wait_millis from saga_deadlines order by wait_millis, due_at",
                (row, number) -> new Scheduled(
                        row.getString(1),
                        row.getString(2),
                        new Deadline(
                                row.getString(3),
                                row.getString(4),
                                row.getString(5),
                                Duration.ofMillis(row.getLong(6))))));
    }

    OutboxEvent fire(Scheduled scheduled) {
        Assert.state(
                context.getBean(PendingDeadlines.class).fire(scheduled.deadline),
                () -> scheduled.deadline + " has been fired outside the test");
        return OutboxEvent.allOf(context).getLast();
    }

    List<String> parkedEvents() {
        return HeldCommits.parkedEvents(jdbc);
    }

    @Override
    public void close() {
        context.close();
        snapshot.close();
    }

    /** Starts the web server and the application's own beans, but no consumer and no task of the library. */
    private static final class WithoutMessaging extends DefaultLifecycleProcessor {

        @Override
        protected Map<String, Lifecycle> getLifecycleBeans() {
            Map<String, Lifecycle> beans = super.getLifecycleBeans();
            beans.values()
                    .removeIf(bean -> Stream.of("dev.paysaga.saga.", "org.springframework.kafka.")
                            .anyMatch(bean.getClass().getName()::startsWith));
            return beans;
        }
    }
}
