package dev.paysaga.saga;

import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/** Refuses to start on the database of a service with another name. */
@AutoConfiguration(after = SagaAutoConfiguration.class)
@Conditional(SagaSwitch.On.class)
public final class ServiceNameAutoConfiguration {

    /** Before anything that writes. */
    private static final int FIRST = -3_000;

    @Bean
    StartupStep sagaServiceNameCheck(SagaProperties properties, SagaDatabase database) {
        return new StartupStep(FIRST, new ServiceName(database.jdbc(), properties.serviceName())::claim);
    }
}
