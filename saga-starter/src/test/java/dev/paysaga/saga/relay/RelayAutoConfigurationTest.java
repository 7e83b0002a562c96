package dev.paysaga.saga.relay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.SagaAutoConfiguration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.boot.kafka.autoconfigure.KafkaAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** Checks how the relay is configured, without a database and a broker: the configured port refuses connections. */
@ExtendWith(OutputCaptureExtension.class)
final class RelayAutoConfigurationTest {

    /** Bound, so that no other process gets its port, and not listening. */
    private static final Socket NOT_LISTENING = new Socket();

    private static final String REFUSED = bind(NOT_LISTENING);

    private final ApplicationContextRunner service = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    SagaAutoConfiguration.class,
                    DataSourceAutoConfiguration.class,
                    JdbcTemplateAutoConfiguration.class,
                    KafkaAutoConfiguration.class,
                    SslAutoConfiguration.class,
                    RelayAutoConfiguration.class))
            .withPropertyValues(
                    "spring.application.name=shop",
                    "spring.datasource.url=jdbc:postgresql://" + REFUSED + "/shop",
                    "spring.kafka.bootstrap-servers=" + REFUSED,
                    "saga.relay.username=relay");

    private static String bind(Socket socket) {
        try {
            socket.bind(new InetSocketAddress("127.0.0.1", 0));
            return "127.0.0.1:" + socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @AfterAll
    static void close() throws IOException {
        NOT_LISTENING.close();
    }

    @Test
    void the_ssl_bundle_of_the_service_reaches_the_relays_producer() {
        service.withPropertyValues(
                        "spring.ssl.bundle.pem.private-ca.options.enabled-protocols=TLSv1.3",
                        "spring.kafka.security.protocol=SSL",
                        "spring.kafka.ssl.bundle=private-ca")
                .run(context -> assertThat(context.getBean(OutboxRelay.class).kafka())
                        .containsEntry(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG, "SSL")
                        .containsKey(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG)
                        .containsKey("org.springframework.boot.ssl.SslBundle"));
    }

    @ParameterizedTest
    @CsvSource({"spring.kafka", "spring.kafka.producer", "spring.kafka.admin"})
    void a_malformed_kafka_login_is_refused_without_quoting_it(String client, CapturedOutput output) {
        service.withPropertyValues(
                        "spring.kafka.security.protocol=SASL_SSL",
                        client + ".properties.sasl.jaas.config=a.Module required password=my hunter2;")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageStartingWith("Kafka's sasl.jaas.config is malformed"));

        assertThat(output).doesNotContain("hunter2");
    }

    @Test
    void a_database_that_is_not_postgresql_is_refused_at_the_start() {
        service.withPropertyValues(
                        "spring.datasource.url=jdbc:h2:mem:shop",
                        "spring.datasource.driver-class-name=org.postgresql.Driver")
                .run(context ->
                        assertThat(context).getFailure().rootCause().hasMessageContaining("spring.datasource.url"));
    }

    @ParameterizedTest
    @CsvSource({"slot-name, Shop-Outbox", "stream-timeout, 2s"})
    void a_value_that_cannot_work_is_refused_by_name(String name, String value) {
        service.withPropertyValues("saga.relay." + name + "=" + value)
                .run(context ->
                        assertThat(context).getFailure().rootCause().hasMessageStartingWith("saga.relay." + name));
    }
}
