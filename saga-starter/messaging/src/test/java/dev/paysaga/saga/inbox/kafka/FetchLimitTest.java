package dev.paysaga.saga.inbox.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.kafka.core.ConsumerFactory;

final class FetchLimitTest {

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(KafkaAutoConfiguration.class))
            .withBean(FetchLimit.class);

    @Test
    void fetches_are_limited() {
        application.run(context -> assertThat(limit(context)).isEqualTo(FetchLimit.BYTES));
    }

    @Test
    void the_application_may_set_another_limit() {
        application
                .withPropertyValues("spring.kafka.consumer.properties.fetch.max.bytes=7")
                .run(context -> assertThat(limit(context)).isEqualTo("7"));
    }

    private static @Nullable Object limit(ApplicationContext context) {
        ConsumerFactory<?, ?> consumers = context.getBean(ConsumerFactory.class);
        return consumers.getConfigurationProperties().get(ConsumerConfig.FETCH_MAX_BYTES_CONFIG);
    }
}
