package dev.paysaga.saga.inbox.kafka;

import dev.paysaga.saga.EventIds;
import dev.paysaga.saga.inbox.Bumped;
import dev.paysaga.saga.inbox.Counters;
import dev.paysaga.saga.inbox.Lane;
import dev.paysaga.saga.inbox.Tally;
import dev.paysaga.saga.parking.ParkedEvents;
import dev.paysaga.saga.recovery.Recovery;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import java.nio.charset.StandardCharsets;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import tools.jackson.databind.json.JsonMapper;

/** One replica of the tallying service as it runs: Spring Boot, PostgreSQL, Kafka. */
final class Replica implements AutoCloseable {

    /** Longer than {@link #MAX_POLL_INTERVAL}, for which a rebalance may wait for a consumer. */
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    /** Property with the broker's address for the test's own clients, if the service needs a login. */
    static final String PLAIN_BROKER = "test.plain-broker";

    /** Property with a topic that counts as one to which others write. */
    static final String OPEN_TOPIC = "test.open-topic";

    private static final Duration MAX_POLL_INTERVAL = Duration.ofMinutes(1);

    /** Those that have not been closed: what there is to tell when something does not come. */
    private static final Set<Replica> RUNNING = ConcurrentHashMap.newKeySet();

    final ConfigurableApplicationContext context;
    final JdbcTemplate jdbc;
    final Tally tally;
    final ParkedEvents parked;
    final ConsumerLifecycle consumers;
    private final String name;
    private final ConfluentWire wire;
    private final String bootstrapServers;
    private final Admin admin;

    @SpringBootConfiguration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Service {

        @Bean
        @DependsOnDatabaseInitialization
        Tally tally(JdbcTemplate jdbc) {
            jdbc.execute(Tally.TABLES);
            return new Tally(jdbc);
        }

        @Bean
        Counters counters(Environment environment) {
            return new Counters(environment.getProperty(OPEN_TOPIC, ""));
        }
    }

    private Replica(Map<String, Object> properties) {
        var all = new HashMap<String, Object>(Map.of(
                "saga.produces", Counters.COUNTS,
                "saga.consumer.first-back-off", "20ms",
                "saga.consumer.max-back-off", "200ms",
                "spring.kafka.consumer.properties.max.poll.interval.ms", MAX_POLL_INTERVAL.toMillis(),
                "spring.main.banner-mode", "off"));
        all.putAll(properties);
        this.context = new SpringApplicationBuilder(Service.class)
                .web(WebApplicationType.NONE)
                .properties(all)
                .run();
        this.jdbc = context.getBean(JdbcTemplate.class);
        this.tally = context.getBean(Tally.class);
        this.parked = context.getBean(ParkedEvents.class);
        this.consumers = context.getBean(ConsumerLifecycle.class);
        this.wire = context.getBean(ConfluentWire.class);
        this.name = String.valueOf(all.get("spring.application.name"));
        this.bootstrapServers =
                String.valueOf(all.getOrDefault(PLAIN_BROKER, all.get("spring.kafka.bootstrap-servers")));
        this.admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers));
        RUNNING.add(this);
    }

    static Replica start(Map<String, Object> properties) {
        return new Replica(properties);
    }

    /** Topics are shared by all tests of a broker; a service of a test listens to the records after this point. */
    static void emptyTopics(KafkaBroker broker) throws ExecutionException, InterruptedException {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.deleteTopics(admin.listTopics().names().get()).all().get();
            await("deleted topics", () -> names(admin).isEmpty());
        }
    }

    private static Set<String> names(Admin admin) {
        try {
            return admin.listTopics().names().get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException(e);
        }
    }

    LaneListener forward() {
        return consumers.lanes().stream()
                .filter(lane -> lane.lane() == Lane.FORWARD)
                .findFirst()
                .orElseThrow()
                .listener();
    }

    /** Publishes bumps in order, as another service would. */
    void publish(Bumped... bumps) {
        publish(Counters.BUMPS, List.of(bumps));
    }

    void publish(String topic, List<Bumped> bumps) {
        send(bumps.stream().map(bump -> record(topic, bump)).toList());
    }

    void publishWithType(Bumped bump) {
        var record = record(Counters.BUMPS, bump);
        record.headers().add(CloudEventHeaders.TYPE, bytes(bump.getSchema().getName()));
        send(List.of(record));
    }

    ProducerRecord<byte[], byte[]> record(String topic, Bumped bump) {
        var record = new ProducerRecord<>(topic, bytes(bump.counter().toString()), wire.encode(topic, bump));
        record.headers().add(CloudEventHeaders.ID, bytes(id(bump).toString()));
        return record;
    }

    void publishGarbage(@Nullable String key, byte @Nullable [] value) {
        send(List.of(new ProducerRecord<>(Counters.BUMPS, key == null ? null : bytes(key), value)));
    }

    /** Either the broker has them all, or the test fails here and not where it waits for one that never was. */
    void send(List<ProducerRecord<byte[], byte[]>> records) {
        await("listening", consumers::isListening);
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrapServers),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            for (var sent : records.stream().map(producer::send).toList()) {
                sent.get();
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("not published", e);
        }
    }

    /** Publishes bumps in one Kafka transaction, which is committed or taken back. */
    void publishInTransaction(boolean commit, Bumped... bumps) {
        await("listening", consumers::isListening);
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", bootstrapServers, "transactional.id", name),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (Bumped bump : bumps) {
                producer.send(record(Counters.BUMPS, bump)).get();
            }
            if (commit) {
                producer.commitTransaction();
            } else {
                producer.abortTransaction();
            }
        } catch (InterruptedException | ExecutionException e) {
            throw new IllegalStateException("not published", e);
        }
    }

    /** Waits for a step of the database's progress that covers all changes so far, and returns its time. */
    Instant awaitStep() {
        Timestamp now = jdbc.queryForObject("select now(), pg_current_xact_id()", (row, number) -> row.getTimestamp(1));
        String later = "select at from recovery_progress where at > ?";
        await("a step", () -> !jdbc.queryForList(later, Timestamp.class, now).isEmpty());
        return now.toInstant();
    }

    /** Waits until Kafka has such a step. */
    void awaitRemembered(KafkaBroker broker) {
        Instant since = awaitStep();
        await(
                "the step in Kafka",
                () -> broker.read(List.of("paysaga.progress." + name)).stream()
                        .map(record -> JsonMapper.shared()
                                .readTree(record.value())
                                .path("at")
                                .asString())
                        .anyMatch(at -> Instant.parse(at).isAfter(since)));
    }

    /** Acts as the operator of a database that went back in time. */
    void acceptLoss() {
        Recovery recovery = context.getBean(Recovery.class);
        await("the refusal", () -> recovery.loss().isPresent());
        // Not through the service's pool, which may still have connections to the replaced database.
        Environment settings = context.getEnvironment();
        new JdbcTemplate(new DriverManagerDataSource(
                        settings.getRequiredProperty("spring.datasource.url"),
                        settings.getRequiredProperty("spring.datasource.username"),
                        settings.getRequiredProperty("spring.datasource.password")))
                .execute("select saga_accept_loss()");
        await("the open database", () -> recovery.isOpen() && !recovery.isClosed());
    }

    static UUID id(Bumped bump) {
        return EventIds.named(System.currentTimeMillis(), bump.counter() + "/" + bump.by() + "/" + bump.note());
    }

    List<String> notes(int counter) {
        return jdbc.queryForList(
                "select note from bumps where counter = ? order by seq", String.class, Counters.counter(counter));
    }

    int count(String table) {
        Integer count = jdbc.queryForObject("select count(*) from " + table, Integer.class);
        return count == null ? 0 : count;
    }

    /** How many forward events are done with for good. */
    long committed() {
        try {
            return admin
                    .listConsumerGroupOffsets(name + ".forward")
                    .partitionsToOffsetAndMetadata()
                    .get(1, TimeUnit.MINUTES)
                    .values()
                    .stream()
                    .mapToLong(offset -> offset == null ? 0 : offset.offset())
                    .sum();
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }

    static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > deadline) {
                throw new AssertionError("not within " + TIMEOUT.toSeconds() + " s: " + what + RUNNING);
            }
            java.util.concurrent.locks.LockSupport.parkNanos(
                    Duration.ofMillis(20).toNanos());
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** How it stands. */
    @Override
    public String toString() {
        var state = new StringBuilder(
                "\nlistening: " + consumers.isListening() + ", waiting for " + consumers.waitingFor());
        for (var lane : consumers.lanes()) {
            state.append("\n").append(lane.lane()).append(" has ");
            state.append(lane.container().getAssignedPartitions()).append(", trouble ");
            state.append(lane.listener().failure());
        }
        try {
            state.append("\ncommitted: ").append(committed());
            for (String table : List.of("inbox", "bumps", "parked_events")) {
                state.append(", ").append(table).append(": ").append(count(table));
            }
        } catch (RuntimeException e) {
            state.append("\n").append(e);
        }
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            if (thread.getName().startsWith(name + ".")) {
                state.append("\n").append(thread.getName()).append(": ").append(Arrays.toString(stack));
            }
        });
        return state.toString();
    }

    @Override
    public void close() {
        RUNNING.remove(this);
        context.close();
        admin.close();
    }
}
