package dev.paysaga.saga.relay;

import static dev.paysaga.saga.relay.RelayFixture.soon;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariDataSource;
import dev.paysaga.saga.relay.internal.Resends;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.flywaydb.core.Flyway;
import org.springframework.jdbc.core.simple.JdbcClient;

/** An outbox, a topic and the relays between them. */
final class RelayFixture implements AutoCloseable {

    final PostgresServer server;
    final KafkaBroker broker;
    final PostgresDatabase database;
    final JdbcClient jdbc;
    private final HikariDataSource pool;
    final String topic = "outbox-" + UUID.randomUUID();
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final List<OutboxRelay> relays = new ArrayList<>();
    Duration streamTimeout = Duration.ofSeconds(30);
    Resends resends = new NothingLost();

    RelayFixture() {
        this(PostgresServer.shared(), KafkaBroker.shared());
    }

    RelayFixture(PostgresServer server, KafkaBroker broker) {
        this(server, broker, "public");
    }

    /** @param schema is in the search path of the application's role only */
    RelayFixture(PostgresServer server, KafkaBroker broker, String schema) {
        this.server = server;
        this.broker = broker;
        this.database = server.createDatabase("relay");
        JdbcClient.create(database.dataSource()).sql("""
                        do $$ begin
                            create schema if not exists "%1$s";
                            alter role current_user set search_path = "%1$s";
                        end $$
                        """.formatted(schema)).update();
        this.pool = new HikariDataSource();
        pool.setDataSource(database.dataSource());
        this.jdbc = JdbcClient.create(pool);
        Flyway.configure()
                .dataSource(pool)
                .locations("classpath:db/saga")
                .placeholders(Map.of("relay_role", database.relayUsername()))
                .load()
                .migrate();
        broker.createTopics(List.of(topic), 3);
    }

    static ConditionFactory within(Duration patience) {
        return Awaitility.await().atMost(patience).pollInterval(Duration.ofMillis(50));
    }

    /** Usually takes seconds. The time-out allows for an overloaded machine. */
    static ConditionFactory soon() {
        return within(Duration.ofMinutes(2));
    }

    OutboxRelay newRelay() {
        return newRelay(database.url());
    }

    OutboxRelay newRelay(String url) {
        return newRelay(url, meters, List.of());
    }

    /** @param produces the topics that the service creates itself */
    OutboxRelay newRelay(String url, MeterRegistry meters, List<String> produces) {
        Map<String, Object> kafka = Map.of("bootstrap.servers", broker.bootstrapServers());
        var properties = new RelayProperties(
                true, database.relayUsername(), database.relayPassword(), database.name(), streamTimeout, null);
        var relayDatabase = relayDatabase(url, database.relayUsername(), database.relayPassword());
        var relay = new OutboxRelay(
                relayDatabase,
                relayDatabase(url, database.username(), database.password()),
                properties,
                kafka,
                new CloudEvents("test"),
                new RelayMetrics(meters),
                new ProducedTopics(produces, kafka),
                resends,
                Traces.OFF);
        relays.add(relay);
        return relay;
    }

    OutboxRelay startRelay() {
        OutboxRelay relay = newRelay();
        relay.start();
        return relay;
    }

    OutboxRelay startLeader() {
        OutboxRelay relay = startRelay();
        soon().until(() -> relay.state() == RelayState.LEADER);
        return relay;
    }

    /** The database as this role. User and password in the URL are ignored. */
    static RelayDatabase relayDatabase(String url, String username, String password) {
        return RelayDatabase.ofService(url, username, password, Map.of()).as(username, password);
    }

    /** The reason that health reports as soon as the relay lags at all. */
    static String reason(OutboxRelay relay) {
        return String.valueOf(
                new RelayHealth(relay, Duration.ZERO).health().getDetails().get("reason"));
    }

    /** Commits this many rows for one key in one transaction. */
    void append(String key, int rows) {
        append(topic, key, rows);
    }

    void append(String topic, String key, int rows) {
        jdbc.sql("""
                        insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload, headers)
                        select gen_random_uuid(), 'thing', :key, 'ThingHappened', :topic,
                               convert_to(:key || '#' || n, 'utf8'), '{"paysaga_causation_id":"c","quoted":"a \\"b\\""}'
                        from generate_series(1, :rows) n
                        """)
                .param("key", key)
                .param("topic", topic)
                .param("rows", rows)
                .update();
    }

    List<String> outboxIds() {
        return jdbc.sql("select id::text from outbox").query(String.class).list();
    }

    /** Ids of one key in the order of the outbox, which receivers must get after they have dropped duplicates. */
    List<String> outboxIdsOf(String key) {
        return jdbc.sql("select id::text from outbox where aggregate_id = ? order by seq")
                .param(key)
                .query(String.class)
                .list();
    }

    List<ConsumerRecord<String, byte[]>> records() {
        return broker.read(List.of(topic));
    }

    List<String> topicIds() {
        return records().stream().map(RelayFixture::id).toList();
    }

    /** Ids of one key in the topic, without duplicates. */
    List<String> topicIdsOf(String key) {
        return records().stream()
                .filter(record -> key.equals(record.key()))
                .map(RelayFixture::id)
                .distinct()
                .toList();
    }

    static String id(ConsumerRecord<?, ?> record) {
        return header(record, "ce_id");
    }

    static String header(ConsumerRecord<?, ?> record, String name) {
        return new String(record.headers().lastHeader(name).value(), UTF_8);
    }

    /** Whether all rows of the outbox are proven to be relayed. */
    boolean isQuiet() {
        return jdbc.sql("select not exists (select from outbox where tx >= (select watermark from relay_state))")
                .query(Boolean.class)
                .single();
    }

    void awaitQuiet() {
        soon().until(this::isQuiet);
    }

    /** Whether a commit with rows of this table is in the log and waits for the synchronous standby. */
    boolean commitIsHeldBack(String table) {
        return jdbc.sql("select exists (select from pg_stat_activity where wait_event = 'SyncRep' and query like ?)")
                .param("%insert into " + table + "%")
                .query(Boolean.class)
                .single();
    }

    boolean slot(String condition) {
        return jdbc.sql("select exists (select from pg_replication_slots where slot_name = ? and " + condition + ")")
                .param(database.name())
                .query(Boolean.class)
                .single();
    }

    /** Drops the slot and terminates its reader: the session of a stopped relay may last a moment longer. */
    void dropSlot() {
        server.administer("""
                do $$ begin loop
                    begin
                        perform pg_terminate_backend(active_pid, 5000) from pg_replication_slots
                            where slot_name = '%1$s' and active_pid is not null;
                        perform pg_drop_replication_slot('%1$s');
                        exit;
                    exception
                        when object_in_use then null; -- another reader has started
                        when undefined_object then exit;
                    end;
                end loop; end $$
                """.formatted(database.name()));
    }

    /** Terminates all connections of the relay's role, as if its process had ended. */
    void killRelayConnections() {
        server.administer("select pg_terminate_backend(pid) from pg_stat_activity where usename = '"
                + database.relayUsername() + "'");
    }

    @Override
    public void close() {
        relays.forEach(OutboxRelay::stop);
        dropSlot();
        pool.close();
    }
}
