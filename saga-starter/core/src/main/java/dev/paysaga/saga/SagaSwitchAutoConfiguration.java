package dev.paysaga.saga;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.util.Assert;

/** Reports once that the library is off, or stops the start if it is on and cannot work. */
@AutoConfiguration(after = DataSourceAutoConfiguration.class)
public final class SagaSwitchAutoConfiguration {
    private static final String EFFECT = "No events are published or handled, and Idempotency-Key is ignored";
    private static final Logger log = LoggerFactory.getLogger(SagaSwitchAutoConfiguration.class);

    private static final Set<String> HIBERNATE_DROPS = Set.of("create", "create-drop", "drop", "truncate");

    /** In JPA's own setting, {@code create} drops nothing. */
    private static final Map<String, Set<String>> DROPPING_TABLES = Map.of(
            "spring.jpa.hibernate.ddl-auto", HIBERNATE_DROPS,
            "spring.jpa.properties.hibernate.hbm2ddl.auto", HIBERNATE_DROPS,
            "spring.jpa.properties.jakarta.persistence.schema-generation.database.action",
                    Set.of("drop-and-create", "create-drop", "drop", "truncate"));

    /** Without messaging nothing else would fail: the auto-configuration of idempotency only backs off. */
    @Bean
    @Conditional(SagaSwitch.On.class)
    @ConditionalOnProperty(name = "saga.idempotency.enabled", matchIfMissing = true)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    static SmartInitializingSingleton sagaOnCheck(ObjectProvider<SagaDatabase> database) {
        return () -> Assert.state(
                database.getIfAvailable() != null,
                "Paysaga needs PostgreSQL, and the application has no primary DataSource with a transaction manager."
                        + " To run without Paysaga, set saga.enabled=false");
    }

    /** Runs before Hibernate starts. A test's database is new, so it has nothing to lose. */
    @Bean
    @Conditional(SagaSwitch.On.class)
    static BeanFactoryPostProcessor sagaSchemaGenerationCheck(Environment environment) {
        return beans -> DROPPING_TABLES.forEach((name, values) -> {
            String value = environment.getProperty(name, "").strip();
            Assert.state(
                    !values.contains(value.toLowerCase(Locale.ROOT)) || SagaSwitch.isLoadedByTest(),
                    name + "=" + value + " would empty your tables at each start, while the handled events and the"
                            + " stored responses remain. Use migrations, or the value update");
        });
    }

    @Bean
    @Conditional(SagaSwitch.Off.class)
    static SmartInitializingSingleton sagaOffNotice(SagaSwitch state, ObjectProvider<DataSource> dataSource) {
        return () -> {
            if (state == SagaSwitch.DISABLED) {
                log.info("Paysaga is off: saga.enabled is false. {}", EFFECT);
                return;
            }
            String product = productOf(dataSource);
            // The switch is decided without a connection. If it was wrong, events must not be dropped.
            Assert.state(
                    !product.equals(SagaDatabase.POSTGRESQL),
                    "The DataSource is PostgreSQL, but its settings suggested another database: set saga.enabled=true");
            log.warn("Paysaga is off: it needs PostgreSQL, and the DataSource is {}. {}", product, EFFECT);
        };
    }

    private static String productOf(ObjectProvider<DataSource> dataSource) {
        DataSource primary = dataSource.getIfUnique();
        try {
            return primary == null ? "missing" : SagaDatabase.productOf(primary);
        } catch (DataAccessException e) {
            log.debug("Could not ask the database for its name", e);
            return "for another database";
        }
    }
}
