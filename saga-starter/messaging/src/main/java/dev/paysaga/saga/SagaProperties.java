package dev.paysaga.saga;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;

/**
 * Properties of every service on the starter.
 *
 * <p>The {@code @param} tags here are the descriptions that IDEs and {@code docs/reference/configuration.md} show.
 *
 * @param serviceName Name of the service in event ids, consumer groups and metrics; spring.application.name by default. The
 *     database stores it at the first start, and refuses another.
 * @param schemaRegistryUrl Address of the schema registry with Confluent's API.
 * @param produces Topics that this service owns. Only it writes to them, creates them and registers their schemas.
 * @param partitions Partitions of each topic that this service creates.
 * @param replicationFactor Replicas of each topic that this service creates; -1 for default.replication.factor of the Kafka
 *     cluster.
 * @param relay How the outbox reaches Kafka.
 * @param consumer How events are consumed.
 * @param inbox How long handled events are known.
 * @param outbox How long announced events are kept.
 * @param parking How long closed parked events are kept.
 */
@ConfigurationProperties("saga")
public record SagaProperties(
        @DefaultValue("") String serviceName,

        @DefaultValue("http://127.0.0.1:8085/apis/ccompat/v7")
        String schemaRegistryUrl,

        @DefaultValue List<String> produces,
        @DefaultValue("12") int partitions,
        @DefaultValue("-1") short replicationFactor,
        @DefaultValue Relay relay,
        @DefaultValue Consumer consumer,
        @DefaultValue Inbox inbox,
        @DefaultValue Outbox outbox,
        @DefaultValue Parking parking) {

    /**
     * One day more than a record can stay in Kafka by default, so that a replayed topic still finds its inbox rows. A record can
     * stay for twice the topic's retention of 7 days: Kafka deletes whole segments, by their youngest record, and a segment
     * takes records for up to 7 days.
     */
    private static final String INBOX_RETENTION = "15d";

    public SagaProperties {
        require(partitions > 0, "saga.partitions must be at least 1");
        require(replicationFactor > 0 || replicationFactor == -1, "saga.replication-factor must be at least 1");
        require(
                inbox.retention().compareTo(outbox.retention()) > 0,
                "saga.inbox.retention must be longer than saga.outbox.retention: a row that is sent again must be recognised");
        produces = List.copyOf(produces);
    }

    /**
     * The login of the relay, as {@code RelayProperties} has it.
     *
     * @param username Database role with REPLICATION that reads the outbox and nothing else. Without it, the relay is off.
     * @param password Password of saga.relay.username.
     */
    public record Relay(@Nullable String username, @Nullable String password) {}

    /**
     * How events are consumed.
     *
     * @param enabled Whether to consume events. Disable it in a service that only publishes events.
     * @param concurrency Consumer threads for forward events, and as many for compensating events. Threads beyond the number
     *     of partitions stay idle.
     * @param maxPollRecords Maximum number of events handled in one transaction.
     * @param compensationPool Database connections for compensating events and operators' queries; at least the concurrency.
     * @param compensationRate Maximum number of compensating events per second and replica; 0 for no limit.
     * @param compensationShare Share of a replica's time for compensating events while it also has forward events, kept by a
     *     pause of up to one second after each poll; 1 for no pause.
     * @param firstBackOff Pause before a failed poll is retried. It doubles with each retry.
     * @param maxBackOff Longest pause before a retry.
     */
    public record Consumer(
            @DefaultValue("true") boolean enabled,
            @DefaultValue("1") int concurrency,
            @DefaultValue("500") int maxPollRecords,
            @DefaultValue("3") int compensationPool,
            @DefaultValue("100") int compensationRate,
            @DefaultValue("0.1") double compensationShare,
            @DefaultValue("100ms") Duration firstBackOff,
            @DefaultValue("5s") Duration maxBackOff) {

        public Consumer {
            require(concurrency > 0, "saga.consumer.concurrency must be at least 1");
            require(compensationRate >= 0, "saga.consumer.compensation-rate must not be negative; 0 is no limit");
            require(
                    compensationShare > 0 && compensationShare <= 1,
                    "saga.consumer.compensation-share must be above 0 and at most 1; 1 is no limit");
            require(maxPollRecords > 0, "saga.consumer.max-poll-records must be at least 1");
            require(
                    compensationPool >= concurrency,
                    "saga.consumer.compensation-pool must be at least saga.consumer.concurrency");
        }
    }

    /**
     * How long a repeated event is recognised by its id. After that, states and business numbers still prevent a second
     * effect.
     *
     * @param retention How long the ids of handled events are kept, counted from the start of their saga. Stops of
     *     over an hour do not count.
     */
    public record Inbox(@DefaultValue(INBOX_RETENTION) Duration retention) {}

    /**
     * How long announced events stay in the outbox. Events that are not in Kafka yet are never deleted.
     *
     * @param retention How long events are kept in the outbox, to send them again if Kafka or the replication slot loses
     *     them. Stops of over an hour do not count.
     */
    public record Outbox(@DefaultValue("3d") Duration retention) {}

    /**
     * How long a parked event is shown after its redrive or skip. Events that wait, or that have an open work order, are never
     * deleted.
     *
     * @param retention How long a parked event is kept after it was redriven or skipped.
     */
    public record Parking(@DefaultValue("30d") Duration retention) {}

    /**
     * Reads the properties of this environment.
     *
     * @throws RuntimeException if a property is missing or invalid; the message names it
     */
    static SagaProperties of(Environment environment) {
        SagaProperties bound = Binder.get(environment).bindOrCreate("saga", SagaProperties.class);
        return bound.serviceName().isBlank()
                ? bound.named(environment.getProperty("spring.application.name", ""))
                : bound;
    }

    private SagaProperties named(String name) {
        require(!name.isBlank(), "this service has no name: set saga.service-name or spring.application.name");
        return new SagaProperties(
                name,
                schemaRegistryUrl,
                produces,
                partitions,
                replicationFactor,
                relay,
                consumer,
                inbox,
                outbox,
                parking);
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
