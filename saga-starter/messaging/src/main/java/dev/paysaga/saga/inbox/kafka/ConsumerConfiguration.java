package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.AccessCheck;
import dev.paysaga.saga.IntegrationProperties;
import dev.paysaga.saga.KafkaSettings;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.saga.PeriodicTask.FirstRun;
import dev.paysaga.saga.SagaDatabase;
import dev.paysaga.saga.SagaProperties;
import dev.paysaga.saga.inbox.Delivery;
import dev.paysaga.saga.inbox.FailureClassifier;
import dev.paysaga.saga.inbox.InboxProcessor;
import dev.paysaga.saga.inbox.Participant;
import dev.paysaga.saga.inbox.Participants;
import dev.paysaga.saga.inbox.kafka.ConsumerLifecycle.Preparation;
import dev.paysaga.saga.inbox.keys.Handlers;
import dev.paysaga.saga.outbox.Outbox;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.saga.recovery.ConsumedLog;
import dev.paysaga.saga.recovery.Recovery;
import dev.paysaga.saga.relay.OutboxRelay;
import dev.paysaga.saga.repair.internal.GapWatch;
import dev.paysaga.saga.repair.internal.RepairActivity;
import dev.paysaga.saga.repair.internal.RepairConfiguration;
import dev.paysaga.wire.ConfluentWire;
import dev.paysaga.wire.EventCatalog;
import dev.paysaga.wire.internal.TopicStates;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.kafka.autoconfigure.DefaultKafkaConsumerFactoryCustomizer;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.transaction.PlatformTransactionManager;

/** The beans that consume events from Kafka. The inbox's auto-configuration imports them. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({AccessCheckProperties.class, TakeoverProperties.class})
@Import(RepairConfiguration.class)
public final class ConsumerConfiguration {

    private static final String ENABLED = "saga.consumer.enabled";

    @Bean
    TopicCreation sagaTopicCreation(
            SagaProperties properties,
            ObjectProvider<EventCatalog> catalog,
            KafkaAdmin admin,
            LaneContainers lanes,
            TopicStates states) {
        EventCatalog events = catalog.getIfAvailable(() -> {
            throw new IllegalStateException(
                    "This service has no language: declare a bean of type EventCatalog with the events"
                            + " that it publishes and consumes.");
        });
        Set<String> topics = new HashSet<>(properties.produces());
        topics.addAll(lanes.topics());
        return new TopicCreation(
                admin.getConfigurationProperties(),
                topics,
                properties.produces(),
                events::isOpen,
                properties.partitions(),
                properties.replicationFactor(),
                properties.outbox().retention(),
                states);
    }

    /** While Kafka is unavailable, the outbox keeps the limits that it knows. */
    @Bean
    PeriodicTask sagaTopicLimits(SagaProperties properties, TopicStates states, Outbox outbox) {
        return new PeriodicTask("saga-topic-limits", Duration.ofSeconds(30), FirstRun.AFTER_START, () -> {
            try {
                states.retentions(properties.produces())
                        .forEach(topic -> outbox.limit(topic.topic(), topic.largestBatch()));
            } catch (KafkaException e) {
                LoggerFactory.getLogger(Outbox.class).debug("Could not read the topics' limits", e);
            }
        });
    }

    @Bean
    ConsumerLifecycle consumerLifecycle(
            SagaProperties properties,
            TopicCreation creation,
            EventCatalog events,
            ConfluentWire wire,
            Readiness readiness,
            LaneContainers lanes,
            ObjectProvider<Recovery> recovery) {
        // Without its schemas a service cannot publish events, so each request would fail.
        readiness.hold(wire, "Schema registry: no response yet");
        return new ConsumerLifecycle(
                List.of(
                        new Preparation("registering schemas", () -> {
                            try {
                                wire.register(events, properties.produces());
                            } catch (RuntimeException e) {
                                readiness.hold(wire, "Schema registry: " + FailureClassifier.withCause(e));
                                throw e;
                            }
                            readiness.release(wire);
                        }),
                        new Preparation("creating topics", creation::run),
                        new Preparation(
                                "comparing the database with Kafka", () -> recovery.ifAvailable(Recovery::finish)),
                        new Preparation(
                                "catching up with events that the database does not know", lanes::catchUpWithGroups)),
                lanes.containers());
    }

    @Bean
    @ConditionalOnBean(Participant.class)
    ConsumedLog consumedLog(LaneContainers lanes) {
        return lanes.catchUp() instanceof CatchUp catchUp ? catchUp::toEnds : transaction -> {};
    }

    @Bean
    GapWatch sagaGapWatch(SagaProperties saga, PlatformTransactionManager transactions, ApplicationContext context) {
        return new GapWatch(saga, transactions, context);
    }

    @Bean
    RecordingConsumers sagaRecordingConsumers(GapWatch gaps, SagaDatabase database, SagaProperties saga) {
        return new RecordingConsumers(gaps, database.jdbc(), saga.consumer());
    }

    /** Lanes get no repair before the rest of their database has caught up. */
    @Bean
    PeriodicTask sagaGapCheck(GapWatch gaps, TopicCreation creation, ConsumerLifecycle consumers) {
        return new PeriodicTask("saga-gap-check", Duration.ofSeconds(1), FirstRun.AFTER_INTERVAL, () -> {
            if (consumers.isListening() || consumers.lanes().isEmpty()) {
                gaps.check(creation.topics(), creation::runIfAnyIsMissing);
            }
        });
    }

    @Bean
    static DefaultKafkaConsumerFactoryCustomizer fetchLimit(Environment environment) {
        return IntegrationProperties.isStandalone(environment) ? consumers -> {} : new FetchLimit();
    }

    @Bean
    Readiness sagaReadiness(ApplicationContext context) {
        return new Readiness(context);
    }

    @Bean
    PeriodicTask sagaSchemaIdCheck(ConfluentWire wire, SagaDatabase database, Readiness readiness) {
        return SchemaIdCheck.task(wire, database.jdbc(), readiness);
    }

    @Bean
    AccessChecks sagaAccessChecks(
            AccessCheckProperties properties,
            ObjectProvider<AccessCheck> declared,
            SagaDatabase database,
            TopicCreation creation,
            Readiness readiness) {
        // Migrations may have used another URL or login than the pool.
        var pool = new AccessCheck(
                "PostgreSQL", () -> database.jdbc().execute((Connection connection) -> connection.getMetaData()));
        var topics = new AccessCheck("Kafka topics", creation::checkAccess);
        List<AccessCheck> all =
                Stream.concat(Stream.of(pool, topics), declared.orderedStream()).toList();
        return new AccessChecks(properties.enabled() ? all : List.of(), properties.timeout(), readiness);
    }

    /** The name is part of {@code /actuator/health}. */
    @Bean
    HealthIndicator peerAccessHealthIndicator(Readiness readiness) {
        return readiness::health;
    }

    /** The name is part of {@code /actuator/health}. */
    @Bean("listeningHealthIndicator")
    ConsumerHealth consumerHealth(
            ConsumerLifecycle consumers, ObjectProvider<ParkedEvents> parked, ObjectProvider<Handlers> handlers) {
        return new ConsumerHealth(consumers, parked.getIfAvailable(), handlers.getIfAvailable());
    }

    /** For a service that only publishes events. */
    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty(name = ENABLED, havingValue = "false")
    static final class ConsumersDisabled {

        @Bean
        LaneContainers laneContainers() {
            return LaneContainers.NONE;
        }

        @Bean
        @ConditionalOnMissingBean
        Delivery sagaDelivery() {
            return () -> Delivery.State.NOT_WATCHED;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty(name = ENABLED, havingValue = "true", matchIfMissing = true)
    static final class ConsumersEnabled {

        @Bean
        LaneContainers laneContainers(
                SagaProperties properties,
                TakeoverProperties takeover,
                ObjectProvider<Participant<?>> participant,
                ObjectProvider<InboxProcessor> processor,
                ObjectProvider<Handlers> handlers,
                CompensationLimit limit,
                GapWatch gaps,
                SagaDatabase database,
                ObjectProvider<Recovery> recovery,
                ApplicationContext context,
                ObjectProvider<MeterRegistry> meters) {
            return LaneContainers.of(
                    properties,
                    takeover,
                    participant(participant),
                    processor.getObject(),
                    handlers.getIfAvailable(),
                    limit,
                    gaps,
                    database.jdbc(),
                    () -> recovery.ifAvailable(Recovery::begin),
                    KafkaSettings.ofConsumers(context),
                    meters.getIfAvailable(SimpleMeterRegistry::new));
        }

        @Bean
        AccessCheck sagaConsumerAccess(SagaProperties properties, LaneContainers lanes, ApplicationContext context) {
            List<String> groups = lanes.containers().stream()
                    .map(container -> LaneContainers.group(properties, container.lane()))
                    .toList();
            return AccessCheck.ofConsumers(KafkaSettings.ofConsumers(context), lanes.topics(), groups);
        }

        @Bean
        CompensationLimit compensationLimit(SagaProperties properties) {
            SagaProperties.Consumer consumer = properties.consumer();
            return new CompensationLimit(consumer.compensationRate(), consumer.compensationShare());
        }

        /** Lazy, since it asks the broker once a second, and most services do not need it. */
        @Bean
        @Lazy
        @ConditionalOnMissingBean
        Delivery sagaDelivery(
                ObjectProvider<OutboxRelay> relay, LaneContainers lanes, RepairActivity repairs, KafkaAdmin admin) {
            OutboxRelay here = relay.getIfAvailable();
            return DeliveryWatch.start(
                    () -> !repairs.isUnderWay() && lanes.areConsuming(),
                    here == null ? () -> 0 : here::lagSeconds,
                    GroupProgress.of(lanes),
                    admin.getConfigurationProperties());
        }

        private static Participant<?> participant(ObjectProvider<Participant<?>> participant) {
            List<Participant<?>> all = Participants.of(participant);
            if (all.isEmpty()) {
                throw new IllegalStateException(
                        "This service consumes no events: declare a bean of type Participant, or set " + ENABLED
                                + "=false if it only publishes.");
            }
            return Participants.combine(all);
        }
    }
}
