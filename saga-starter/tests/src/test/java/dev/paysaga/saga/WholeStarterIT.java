package dev.paysaga.saga;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.datasource.LaneDataSourceAutoConfiguration;
import dev.paysaga.saga.deadline.DeadlineAutoConfiguration;
import dev.paysaga.saga.inbox.EventHandler;
import dev.paysaga.saga.inbox.HandlerMethodsAutoConfiguration;
import dev.paysaga.saga.inbox.InboxAutoConfiguration;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.saga.inbox.Lane;
import dev.paysaga.saga.inbox.Participant;
import dev.paysaga.saga.inbox.ReceivedEvent;
import dev.paysaga.saga.outbox.EventPublisher;
import dev.paysaga.saga.outbox.OutboxAutoConfiguration;
import dev.paysaga.saga.outbox.ThingHappened;
import dev.paysaga.saga.outbox.Things;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.Records;
import dev.paysaga.wire.ConfluentWire;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/** What an application of the small artifacts meets in the whole starter, with plain JDBC. */
final class WholeStarterIT {
    private final PostgresDatabase database = PostgresServer.shared().createDatabase("whole");
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    DataSourceAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class,
                    LaneDataSourceAutoConfiguration.class,
                    SagaAutoConfiguration.class,
                    FlywayAutoConfiguration.class))
            .withPropertyValues(
                    "spring.application.name=whole",
                    "spring.datasource.url=" + database.url(),
                    "spring.datasource.username=" + database.username(),
                    "spring.datasource.password=" + database.password(),
                    "spring.flyway.locations=classpath:migrations/own");
    private final ApplicationContextRunner standalone = application.withPropertyValues("saga.standalone=true");

    @Test
    void a_separate_history_needs_the_standalone_setting() {
        standalone.run(context -> assertThat(context).hasNotFailed());

        assertRefused(application, "Set saga.standalone=true");
        standalone.run(context ->
                assertThat(context.getBean(Flyway.class).info().applied()).hasSize(1));
    }

    @Test
    void a_shared_history_cannot_become_a_separate_one() {
        application.run(context -> assertThat(context).hasNotFailed());

        assertRefused(standalone.withPropertyValues("spring.flyway.enabled=false"), "Keep saga-starter");
        application.run(context -> assertThat(context).hasNotFailed());
    }

    @Test
    void settings_that_would_break_a_guarantee_are_refused() {
        assertRefused(standalone.withPropertyValues("spring.flyway.locations=classpath:db"), "includes the library's");
        assertRefused(
                standalone.withBean(
                        PlatformTransactionManager.class, () -> new JdbcTransactionManager(database.dataSource())),
                "does not manage the primary DataSource");
        assertRefused(withMessaging(standalone).withPropertyValues("saga.produces=echoes"), "set saga.relay.username");
    }

    @Test
    void methods_for_avro_and_json_work_beside_a_participant() {
        withMessaging(application)
                .withBean(Things.class)
                .withBean(Echo.class)
                .withBean(Participant.class, () -> participantOf("others"))
                .withPropertyValues("saga.produces=echoes")
                .run(context -> {
                    var avro = new Records(context.getBean(ConfluentWire.class), new Things())
                            .of(EventIds.next(0), new ThingHappened("avro"));
                    var json = new ConsumerRecord<byte[], byte[]>(
                            "echoes", 0, 0, null, "{\"text\": \"json\"}".getBytes(UTF_8));
                    json.headers().add("ce_type", "Echoed".getBytes(UTF_8));

                    context.getBean(InboxProcessor.class).process(List.of(avro, avro, json, json));

                    assertThat(context.getBean(JdbcTemplate.class)
                                    .queryForList(
                                            "select event_type || ' ' || aggregate_id from outbox order by seq",
                                            String.class))
                            .containsExactly("Echoed avro", "ThingHappened json");
                });
    }

    @Test
    void methods_that_would_miss_events_or_leave_the_transaction_are_refused() {
        var messaging = withMessaging(standalone);
        assertRefused(messaging.withBean(Echo.class), "the EventCatalog does not list");
        assertRefused(messaging.withBean(Detached.class), "must run in the inbox's transaction");
        var echo = messaging.withBean(Things.class).withBean(Echo.class);
        assertRefused(echo.withBean("second", Echo.class), "the same topic and type");
        assertRefused(echo.withBean(Participant.class, () -> participantOf("echoes")), "shares its topic");
        assertRefused(
                messaging
                        .withBean(Things.class)
                        .withBean("first", Object.class, Object::new, bean -> bean.setDependsOn("sagaHandlerMethods"))
                        .withBean("hidden", Object.class, Echo::new),
                "found too late");
    }

    private static Participant<?> participantOf(String topic) {
        return new Participant<String>() {
            @Override
            public Map<Lane, Set<String>> topics() {
                return Map.of(Lane.FORWARD, Set.of(topic));
            }

            @Override
            public String load(Collection<ReceivedEvent> events) {
                return "";
            }

            @Override
            public List<ThingHappened> react(ReceivedEvent event, String state) {
                return List.of(new ThingHappened("participant"));
            }

            @Override
            public void save(String state) {}
        };
    }

    private static ApplicationContextRunner withMessaging(ApplicationContextRunner application) {
        return application
                .withConfiguration(AutoConfigurations.of(
                        KafkaAutoConfiguration.class,
                        HandlerMethodsAutoConfiguration.class,
                        DeadlineAutoConfiguration.class,
                        OutboxAutoConfiguration.class,
                        InboxAutoConfiguration.class))
                .withPropertyValues(
                        "spring.kafka.bootstrap-servers=" + KafkaBroker.shared().bootstrapServers(),
                        "saga.schema-registry-url=mock://whole",
                        "saga.partitions=1",
                        "saga.consumer.enabled=false");
    }

    private static void assertRefused(ApplicationContextRunner application, String message) {
        application.run(context -> assertThat(context).getFailure().hasMessageContaining(message));
    }

    record Echoed(String text) {}

    static class Echo {
        @Autowired
        EventPublisher events;

        @EventHandler(topic = Things.TOPIC)
        void on(ThingHappened event) {
            events.publish("echoes", event.get(0), new Echoed("echo"));
        }

        @EventHandler(topic = "echoes")
        void on(Echoed event) {
            events.publish(new ThingHappened(event.text()));
        }
    }

    static class Detached {
        @EventHandler(topic = "echoes")
        @Transactional(propagation = Propagation.REQUIRES_NEW)
        void on(Echoed event) {}
    }
}
