package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.paysaga.testkit.PgBouncer;
import javax.sql.DataSource;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Primary;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/** The pools and databases with which keys work, and those that stop the start. */
final class DataSourcesIT {
    @AutoClose
    private final TestShop shop = new TestShop();

    DataSourcesIT() {
        shop.properties.put("saga.consumer.enabled", false);
    }

    @Test
    void behind_pgbouncer_it_leaves_nothing_in_the_sessions() throws Exception {
        try (var pooler = PgBouncer.start(shop.database)) {
            shop.properties.put("spring.datasource.url", pooler.url() + "?prepareThreshold=0");
            shop.properties.put("saga.relay.url", shop.database.url());

            assertEachTakesEffectOnce(
                    shop.start(TransactionStyles.class), "buy", "pause/after-auto-commit", "fee-then-crash");

            // Flyway sets this one, and sets it back.
            assertThat(pooler.sessionState(shop.context.getBean(DataSource.class)))
                    .isSubsetOf("setting search_path");
            shop.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "FILTER, application, filtered",
        "INTERCEPTOR, application, intercepted",
        "INTERCEPTOR, request, intercepted"
    })
    void a_request_that_holds_the_only_connection_needs_no_second_one(
            OpenInView view, String transactions, String early) throws Exception {
        shop.properties.put("saga.idempotency.transactions", transactions);
        // The pool shrinks afterwards, because Flyway needs two connections.
        view.start(shop, EditingStyles.class, TransactionStyles.class);
        var pool = shop.context.getBean(HikariDataSource.class);
        pool.getHikariConfigMXBean().setMinimumIdle(0);
        pool.getHikariConfigMXBean().setMaximumPoolSize(1);
        pool.getHikariPoolMXBean().softEvictConnections();
        Customer customer = shop.visitor().signIn("user");

        // The second route takes the connection even before the key is claimed.
        for (String route : new String[] {"save", early, "preview"}) {
            var request = new Submission(shop, route, "New");
            assertThat(request.sendWithKey(customer).get().statusCode()).isEqualTo(200);
            assertThat(request.sendWithKey(customer).get().headers().firstValue("Idempotency-Replayed"))
                    .as(route)
                    .isPresent();
        }
    }

    @Test
    void a_second_pool_stops_the_start_until_it_is_named_and_wrappers_do_not_count() throws Exception {
        assertThatThrownBy(() -> shop.start(SeveralPools.class))
                .rootCause()
                .hasMessageContainingAll("[pool, reports]", "saga.idempotency.other-data-sources");
        shop.properties.put("saga.idempotency.other-data-sources", "pool,dataSource");
        assertThatThrownBy(() -> shop.start(SeveralPools.class))
                .rootCause()
                .hasMessageContaining("cannot see the commits");
        shop.properties.put("saga.idempotency.other-data-sources", "reports");

        assertEachTakesEffectOnce(shop.start(SeveralPools.class, TransactionStyles.class), "buy", "fee-then-crash");
    }

    @Test
    void an_application_with_tenants_does_not_start_without_a_key_owner() {
        assertThatThrownBy(() -> shop.start(Tenants.class)).rootCause().hasMessageContainingAll("tenant", "KeyOwner");
    }

    @Test
    void recreating_the_tables_is_refused_before_it_has_emptied_them() {
        shop.jdbc.execute("create table book as select 'kept' as isbn");
        shop.properties.put("spring.flyway.enabled", false);
        shop.properties.put("spring.jpa.hibernate.ddl-auto", "create-drop");

        assertThatThrownBy(shop::start).hasMessageContaining("spring.jpa.hibernate.ddl-auto=create-drop");
        assertThat(shop.jdbc.queryForList("select isbn from book")).hasSize(1);
    }

    static class Tenants implements CurrentTenantIdentifierResolver<String> {
        @Override
        public String resolveCurrentTenantIdentifier() {
            return "first";
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }
    }

    private static void assertEachTakesEffectOnce(TestShop shop, String... routes) throws Exception {
        Customer customer = shop.visitor().signIn("user");
        for (String route : routes) {
            var request = new Submission(shop, route, "");
            int status = request.sendWithKey(customer).get().statusCode();

            assertThat(request.sendWithKey(customer).get().statusCode())
                    .as(route)
                    .isEqualTo(status);
            assertThat(request.row()).as(route).containsEntry("purchases", 1);
        }
    }

    static class SeveralPools {
        @Bean
        HikariDataSource pool(DataSourceProperties properties) {
            return properties
                    .initializeDataSourceBuilder()
                    .type(HikariDataSource.class)
                    .build();
        }

        @Bean
        @Primary
        DataSource dataSource(HikariDataSource pool) {
            return new TransactionAwareDataSourceProxy(new LazyConnectionDataSourceProxy(pool));
        }

        @Bean
        DataSource reports() {
            return new DriverManagerDataSource("jdbc:h2:mem:");
        }
    }
}
