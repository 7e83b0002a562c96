package dev.paysaga.saga.relay.internal;

import dev.paysaga.saga.KafkaSettings;
import dev.paysaga.saga.SagaProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.core.KafkaAdmin;

/** The beans that the relay and the consumers both need to repair lost events. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(RepairProperties.class)
public final class RepairConfiguration {

    /** With the consumers' login. */
    @Bean
    TopicStates sagaTopicStates(ApplicationContext context) {
        return new TopicStates(KafkaSettings.ofConsumers(context));
    }

    @Bean
    RepairTopic sagaRepairTopic(
            SagaProperties saga,
            RepairProperties properties,
            TopicStates states,
            KafkaAdmin admin,
            ApplicationContext context) {
        return new RepairTopic(
                properties.topic(),
                saga.replicationFactor(),
                states,
                new RepairTopic.Clients(
                        admin.getConfigurationProperties(),
                        KafkaSettings.ofConsumers(context),
                        ProducerSettings.of(context)));
    }
}
