package dev.paysaga.saga.outbox;

import dev.paysaga.saga.SagaSwitch;
import dev.paysaga.saga.SagaSwitchAutoConfiguration;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;

/** Lets an application that injects {@link EventPublisher} or probes {@code peerAccess} start while the library is off. */
@AutoConfiguration(after = SagaSwitchAutoConfiguration.class)
@Conditional(SagaSwitch.Off.class)
public final class NoOutboxAutoConfiguration {
    /** Without a sink, which a test has, it drops events. */
    @Bean
    @ConditionalOnMissingBean
    EventPublisher sagaEventPublisher(ApplicationContext context, ObjectProvider<EventSink> sink) {
        return EventPublisher.withoutOutbox(context, sink.getIfAvailable(() -> (topic, key, event, headers) -> {}));
    }

    /** Spring Boot does not start if a health group names a missing indicator. */
    @Bean
    HealthIndicator peerAccessHealthIndicator() {
        return () -> Health.up().withDetail("paysaga", "off").build();
    }
}
