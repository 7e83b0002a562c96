package dev.paysaga.saga;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.paysaga.saga.jdbc.RoundTrip;
import dev.paysaga.saga.relay.OutboxRelay;
import dev.paysaga.saga.relay.RelayState;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PgBouncer;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.TestServers;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionCallback;
import org.springframework.transaction.support.TransactionTemplate;

/** Services behind a pooler, with several database hosts, and in a shared database. */
final class DatabaseLayoutsIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final PostgresServer server = PostgresServer.shared();
    private final PostgresDatabase database = server.createDatabase("layouts");
    private final String topic = "layouts-" + UUID.randomUUID();

    @BeforeEach
    void createTopic() {
        KafkaBroker.shared().createTopics(List.of(topic), 1);
    }

    @Test
    void a_service_works_behind_pgbouncer() throws IOException, SQLException {
        try (var pooler = PgBouncer.start(database);
                var service = start("spring.datasource.url=" + pooler.url(), "saga.relay.url=" + database.url())) {
            assertStreams(service, "pooled");

            assertThat(pooler.sessionState(service.getBean(DataSource.class))).isEmpty();
        }
    }

    @Test
    void behind_pgbouncer_an_isolation_level_applies_to_its_transaction_only() throws IOException, SQLException {
        try (var pooler = PgBouncer.start(database);
                var service = start(
                        "spring.datasource.url=" + pooler.url(),
                        "saga.relay.url=" + database.url(),
                        "saga.relay.enabled=false")) {
            var jdbc = service.getBean(JdbcTemplate.class);
            var transaction = new TransactionTemplate(service.getBean(PlatformTransactionManager.class));
            transaction.setIsolationLevel(TransactionDefinition.ISOLATION_SERIALIZABLE);
            transaction.setReadOnly(true);

            transaction.executeWithoutResult(status -> {
                assertThat(jdbc.queryForObject("show transaction_read_only", String.class))
                        .isEqualTo("on");
                assertThat(jdbc.queryForObject("show transaction_isolation", String.class))
                        .isEqualTo("serializable");
            });

            assertThat(jdbc.queryForObject("show transaction_isolation", String.class))
                    .isEqualTo("read committed");
            assertThat(pooler.sessionState(service.getBean(DataSource.class))).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({"true, read committed", "false, repeatable read"})
    void the_default_isolation_level_is_overridden_only_on_request(boolean requested, String level) {
        defaultToRepeatableRead();
        try (var service = start("saga.database.read-committed=" + requested)) {
            assertThat(service.getBean(JdbcTemplate.class).queryForObject("show transaction_isolation", String.class))
                    .isEqualTo(level);
            assertStreams(service, "isolated");
        }
    }

    @Test
    void an_isolation_level_that_cannot_be_overridden_is_refused() throws IOException {
        String requested = "saga.database.read-committed=true";
        assertRefused(
                "default to SERIALIZABLE",
                requested,
                "spring.datasource.hikari.transaction-isolation=TRANSACTION_SERIALIZABLE");

        defaultToRepeatableRead();
        try (var pooler = PgBouncer.start(database)) {
            assertRefused(
                    "default to REPEATABLE READ",
                    requested,
                    "spring.datasource.url=" + pooler.url(),
                    "saga.relay.url=" + database.url());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "transaction-isolation=TRANSACTION_REPEATABLE_READ",
                "connection-init-sql=set default_transaction_isolation = serializable",
                "data-source-properties.options=-c default_transaction_isolation=serializable"
            })
    void without_the_check_at_start_transactions_still_override_the_pools_level(String setting) throws SQLException {
        start().close();
        assertTransactionsReadCommitted("spring.datasource.hikari." + setting);
    }

    @Test
    void without_the_check_at_start_transactions_still_override_the_level_behind_a_pooler()
            throws IOException, SQLException {
        start().close();
        defaultToRepeatableRead();
        try (var pooler = PgBouncer.start(database)) {
            assertTransactionsReadCommitted(
                    "spring.datasource.url=" + pooler.url(), "saga.relay.url=" + database.url());
        }
    }

    /** Without {@code saga.relay.url} the pools, migrations and relay all use the first URL. */
    @ParameterizedTest
    @ValueSource(strings = {"spring.datasource.url", "saga.relay.url", "spring.flyway.url"})
    void a_service_works_while_its_first_database_host_is_silent(String url) throws IOException {
        limitIdleTransactions();
        String login = "&user=" + database.username() + "&password=" + database.password();
        try (var silent = new SilentHost(SilentHost.Kind.UNREACHABLE);
                var service = start(url + "=" + silent.before(database.url()) + login)) {
            assertStreams(service, "second-host");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"extra_float_digits", "extra_float_digits,options"})
    void a_pooler_without_its_settings_is_refused(String ignored) throws IOException {
        try (var pooler = PgBouncer.startIgnoring(database, ignored)) {
            String pooled = "spring.datasource.url=" + pooler.url();

            assertRefused("set saga.relay.url", pooled);
            assertRefused("set saga.relay.url", pooled, "saga.relay.url=" + pooler.url());
            assertRefused("set idle_in_transaction_session_timeout", pooled, "saga.relay.url=" + database.url());
        }
    }

    @Test
    void a_direct_url_of_another_database_is_refused() {
        limitIdleTransactions();

        assertRefused(
                "same database and schema",
                "saga.relay.url=" + server.createDatabase("other").url());
    }

    @Test
    void services_with_a_schema_each_share_a_database() {
        String role = database.name() + "_second";
        server.administer(
                "create role " + role + " login password 'app'",
                "grant create on database " + database.name() + " to " + role);
        String[] inSchema = {
            "spring.datasource.username=" + role,
            "spring.datasource.url=" + database.url() + "?currentSchema=second",
            "spring.flyway.schemas=second"
        };

        try (var first = start();
                var second = start(inSchema);
                var third = start("spring.datasource.hikari.schema=Third-Shop", "spring.flyway.schemas=Third-Shop")) {
            assertStreams(first, "first");
            assertStreams(second, "second");
            assertStreams(third, "third");

            assertThat(first.getBean(JdbcTemplate.class)
                            .queryForList(
                                    "select slot_name from pg_replication_slots where database = current_database()",
                                    String.class))
                    .hasSize(3)
                    .contains(database.name(), database.name() + "_second");
        }
        try (var restarted = start(inSchema)) {
            assertStreams(restarted, "restarted");
        }
    }

    /** Commits often enough for the driver to prepare statements on the server, if it may. */
    private void assertStreams(ConfigurableApplicationContext service, String key) {
        var relay = service.getBean(OutboxRelay.class);
        await().atMost(PATIENCE).until(() -> relay.state() == RelayState.LEADER);
        var transaction = new TransactionTemplate(service.getBean(PlatformTransactionManager.class));
        for (int i = 0; i < 20; i++) {
            transaction.executeWithoutResult(status -> {
                var trip = new RoundTrip(service.getBean(JdbcTemplate.class));
                trip.update("""
                        insert into outbox (id, aggregate_type, aggregate_id, event_type, topic, payload)
                        values (gen_random_uuid(), 'thing', ?, 'ThingHappened', ?, 'x')
                        """, key, topic);
                trip.send();
            });
        }
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(KafkaBroker.shared().read(List.of(topic)))
                        .filteredOn(record -> record.key().equals(key))
                        .hasSize(20));
    }

    private void assertTransactionsReadCommitted(String... settings) throws SQLException {
        var unchecked = Stream.of(
                "saga.database.read-committed=true", "spring.flyway.enabled=false", "saga.relay.enabled=false");
        try (var service = start(Stream.concat(unchecked, Stream.of(settings)).toArray(String[]::new))) {
            var jdbc = service.getBean(JdbcTemplate.class);
            var transaction = new TransactionTemplate(service.getBean(PlatformTransactionManager.class));
            TransactionCallback<String> level =
                    status -> jdbc.queryForObject("show transaction_isolation", String.class);

            assertThat(transaction.execute(level)).isEqualTo("read committed");
            transaction.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
            assertThat(transaction.execute(level)).isEqualTo("repeatable read");

            try (Connection connection = service.getBean(DataSource.class).getConnection();
                    Statement reused = connection.createStatement()) {
                connection.setAutoCommit(false);
                assertReadCommitted(reused);
                connection.commit();
                assertReadCommitted(reused);
                reused.execute("commit");
                assertReadCommitted(reused);
            }
        }
    }

    private static void assertReadCommitted(Statement sql) throws SQLException {
        try (ResultSet row = sql.executeQuery("show transaction_isolation")) {
            row.next();
            assertThat(row.getString(1)).isEqualTo("read committed");
        }
    }

    private void defaultToRepeatableRead() {
        server.administer(
                "alter database " + database.name() + " set default_transaction_isolation = 'repeatable read'");
    }

    private void limitIdleTransactions() {
        server.administer("alter role " + database.username() + " set idle_in_transaction_session_timeout = '5min'");
    }

    private void assertRefused(String advice, String... settings) {
        assertThatThrownBy(() -> start(settings).close()).hasMessageContaining(advice);
    }

    private ConfigurableApplicationContext start(String... settings) {
        return new SpringApplicationBuilder(StarterIT.Service.class)
                .properties(TestServers.properties(database, KafkaBroker.shared()))
                .properties(
                        "spring.application.name=things",
                        "spring.main.web-application-type=none",
                        "saga.consumer.enabled=false")
                .properties(settings)
                .run();
    }
}
