package dev.paysaga.saga;

import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.flyway.autoconfigure.FlywayConfigurationCustomizer;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.Assert;

/** Creates the library's tables. The auto-configurations of messaging and idempotency import it. */
@Configuration(proxyBeanMethods = false)
public final class SagaDatabaseConfiguration {
    /** After the application's migrations: its Flyway would refuse, or baseline, a new schema that already has tables. */
    @Bean
    @DependsOnDatabaseInitialization
    static SagaDatabase sagaDatabase(
            Environment environment,
            ObjectProvider<JdbcOperations> jdbc,
            ObjectProvider<DataSource> dataSource,
            ObjectProvider<PlatformTransactionManager> transactions) {
        if (!IntegrationProperties.isStandalone(environment)) {
            return new SagaDatabase(jdbc.getObject());
        }
        DataSource pool = dataSource.getIfAvailable();
        String product = pool == null ? "missing" : SagaDatabase.productOf(pool);
        Assert.state(
                product.equals(SagaDatabase.POSTGRESQL),
                "Paysaga needs PostgreSQL, and the DataSource is " + product
                        + ". To run without Paysaga, set saga.enabled=false");
        SagaMigrations.of(environment).migrateSeparately(dataSource.getObject());
        return SagaDatabase.standalone(dataSource.getObject(), transactions.getObject());
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(FlywayConfigurationCustomizer.class)
    static final class ApplicationFlyway {
        @Bean
        static FlywayConfigurationCustomizer sagaMigrations(Environment environment) {
            return IntegrationProperties.isStandalone(environment)
                    ? SagaMigrations::requireAbsentFrom
                    : SagaMigrations.of(environment)::addTo;
        }
    }
}
