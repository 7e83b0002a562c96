package dev.paysaga.saga.datasource;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.paysaga.saga.inbox.ServiceContexts;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

final class LaneDataSourceAutoConfigurationTest {

    private final ApplicationContextRunner service = ServiceContexts.SERVICE;

    @Test
    void compensations_have_a_pool_of_their_own_behind_the_same_data_source() {
        service.withPropertyValues("spring.datasource.hikari.maximum-pool-size=7", "saga.consumer.compensation-pool=4")
                .run(context -> {
                    assertThat(context).hasSingleBean(DataSource.class).hasSingleBean(JdbcConnectionDetails.class);
                    var pools = context.getBean(PoolRoutingDataSource.class);
                    var main = (HikariDataSource) pools.getResolvedDefaultDataSource();
                    var compensation =
                            (HikariDataSource) pools.getResolvedDataSources().get(ConnectionPool.COMPENSATION);
                    assertThat(main.getMaximumPoolSize()).isEqualTo(7);
                    assertThat(compensation.getMaximumPoolSize()).isEqualTo(4);
                    assertThat(main.getPoolName()).isEqualTo("shop");
                    assertThat(compensation.getPoolName()).isEqualTo("shop-compensation");
                    assertThat(compensation.getJdbcUrl()).isEqualTo(main.getJdbcUrl());
                });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "?options=-c%20lock_timeout=7s", "?sslmode=disable&options=-c%20lock_timeout=7s"})
    void an_idle_transaction_ends_also_if_the_url_has_options_of_its_own(String parameters) {
        String url = "jdbc:postgresql://127.0.0.1:1/shop" + parameters;
        service.withPropertyValues("spring.datasource.url=" + url, "saga.idempotency.lease=20s")
                .run(context -> {
                    var main = (HikariDataSource)
                            context.getBean(PoolRoutingDataSource.class).getResolvedDefaultDataSource();
                    String options = org.postgresql.Driver.parseURL(main.getJdbcUrl(), main.getDataSourceProperties())
                            .getProperty("options");
                    assertThat(options)
                            .isEqualTo("-c idle_in_transaction_session_timeout=20000"
                                    + (parameters.isEmpty() ? "" : " -c lock_timeout=7s"));
                });
    }

    @ParameterizedTest
    @CsvSource({
        "spring.jdbc.template.max-rows=50, spring.jdbc.template.max-rows",
        "spring.datasource.hikari.auto-commit=false, spring.datasource.hikari.auto-commit",
        "spring.datasource.hikari.read-only=true, spring.datasource.hikari.read-only",
        "spring.datasource.url=jdbc:postgresql://127.0.0.1:1/shop?targetServerType=preferSecondary, targetServerType",
        "saga.relay.url=postgres://127.0.0.1:1/shop, saga.relay.url",
        "saga.relay.url=jdbc:postgresql://127.0.0.1:1/shop spring.datasource.hikari.schema=a, hikari.schema",
        "saga.relay.url=jdbc:postgresql://127.0.0.1:1/shop spring.datasource.hikari.transaction-isolation=TRANSACTION_SERIALIZABLE, transaction-isolation",
        "saga.relay.url=jdbc:postgresql://127.0.0.1:1/shop spring.datasource.url=jdbc:postgresql://127.0.0.1:1/shop?readOnlyMode=always, readOnlyMode",
        "saga.schema-registry.properties.bearer.auth.credentials.source=OAUTHBEARER, saga.schema-registry.properties",
    })
    void a_setting_that_cannot_work_is_refused_by_name(String settings, String name) {
        service.withPropertyValues(settings.split(" "))
                .run(context -> assertThat(context).getFailure().hasMessageContaining(name));
    }
}
