package dev.paysaga.saga.relay.internal;

import dev.paysaga.saga.KafkaSettings;
import java.util.Map;
import org.springframework.context.ApplicationContext;
import org.springframework.kafka.core.ProducerFactory;

/** The settings of the application's Kafka producers. */
public final class ProducerSettings {

    private ProducerSettings() {}

    /** Of the factory, not of KafkaProperties: only the factory's settings have the SSL bundle and the connection details. */
    public static Map<String, Object> of(ApplicationContext context) {
        ProducerFactory<?, ?> factory =
                context.getBeanProvider(ProducerFactory.class).getIfUnique();
        return KafkaSettings.of(context, factory == null ? null : factory.getConfigurationProperties());
    }
}
