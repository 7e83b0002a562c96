package dev.paysaga.saga;

import dev.paysaga.saga.trace.Spans;
import dev.paysaga.saga.trace.Traces;
import dev.paysaga.saga.workorder.WorkOrders;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/** Beans that all packages of the starter use. Each package has its own auto-configuration. */
@AutoConfiguration(
        after = {SagaSwitchAutoConfiguration.class, JdbcTemplateAutoConfiguration.class},
        beforeName = "org.springframework.boot.flyway.autoconfigure.FlywayAutoConfiguration")
@Import(SagaDatabaseConfiguration.class)
@Conditional(SagaSwitch.On.class)
public final class SagaAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    static SagaProperties sagaProperties(Environment environment) {
        return SagaProperties.of(environment);
    }

    @Bean
    @ConditionalOnMissingBean
    WorkOrders sagaWorkOrders(SagaDatabase database) {
        return new WorkOrders(database.jdbc());
    }

    @Bean
    Traces sagaTraces(ObjectProvider<Spans> spans, SagaDatabase database) {
        Spans present = spans.getIfAvailable();
        return present == null ? Traces.OFF : new Traces(present, database.jdbc());
    }

    /** The starter and the service's stores share this template, and treat a row that is not returned as missing. */
    @Bean
    static SmartInitializingSingleton sagaRowLimitCheck(SagaDatabase database) {
        return () -> {
            if (database.jdbc() instanceof JdbcTemplate template && template.getMaxRows() > 0) {
                throw new IllegalStateException("Remove spring.jdbc.template.max-rows: it silently truncates the state"
                        + " that events are decided on. Use LIMIT in your own queries instead");
            }
        };
    }
}
