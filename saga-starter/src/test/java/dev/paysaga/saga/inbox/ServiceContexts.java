package dev.paysaga.saga.inbox;

import dev.paysaga.saga.SagaAutoConfiguration;
import dev.paysaga.saga.datasource.LaneDataSourceAutoConfiguration;
import dev.paysaga.saga.outbox.OutboxAutoConfiguration;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.EventRoute;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.avro.Schema;
import org.apache.avro.specific.SpecificRecord;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcClientAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Application contexts in which neither the database nor the broker answers: the beans do not depend on them. */
public final class ServiceContexts {

    /** A service without events and participant. */
    public static final ApplicationContextRunner BARE = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    SagaAutoConfiguration.class,
                    LaneDataSourceAutoConfiguration.class,
                    OutboxAutoConfiguration.class,
                    InboxAutoConfiguration.class,
                    DataSourceAutoConfiguration.class,
                    DataSourceTransactionManagerAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class,
                    JdbcClientAutoConfiguration.class,
                    TransactionAutoConfiguration.class,
                    KafkaAutoConfiguration.class))
            .withBean(ClosedPools.class)
            .withPropertyValues(
                    "spring.application.name=shop",
                    "spring.datasource.url=jdbc:postgresql://127.0.0.1:1/nowhere",
                    "spring.kafka.bootstrap-servers=127.0.0.1:1",
                    "saga.schema-registry-url=mock://shop");

    /** A service that consumes events in both lanes, or in one with {@code test.topics=forward}. */
    public static final ApplicationContextRunner SERVICE = BARE.withUserConfiguration(Service.class);

    private ServiceContexts() {}

    /** Closes each pool before its first use, so that queries fail at once. Hikari sleeps for a second after each refused connection. */
    public static final class ClosedPools implements BeanPostProcessor {

        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (bean instanceof DataSource && bean instanceof AutoCloseable pool) {
                try {
                    pool.close();
                } catch (Exception e) {
                    throw new IllegalStateException("Could not close the pool " + name, e);
                }
            }
            return bean;
        }
    }

    @Configuration(proxyBeanMethods = false)
    public static class Language {

        @Bean
        EventCatalog language() {
            return new EventCatalog() {
                @Override
                public EventRoute route(SpecificRecord event) {
                    throw new IllegalArgumentException("no events here");
                }

                @Override
                public Collection<Schema> schemasOf(String topic) {
                    return List.of();
                }
            };
        }
    }

    @Configuration(proxyBeanMethods = false)
    public static class Service extends Language {

        @Bean
        Participant<String> participant(org.springframework.core.env.Environment environment) {
            return new Participant<>() {
                @Override
                public Map<Lane, Set<String>> topics() {
                    return environment.containsProperty("test.topics")
                            ? Map.of(Lane.FORWARD, Set.of("sales"))
                            : Map.of(Lane.FORWARD, Set.of("sales"), Lane.COMPENSATION, Set.of("returns"));
                }

                @Override
                public String load(Collection<ReceivedEvent> events) {
                    return "";
                }

                @Override
                public List<? extends SpecificRecord> react(ReceivedEvent event, String world) {
                    return List.of();
                }

                @Override
                public void save(String world) {}
            };
        }
    }
}
