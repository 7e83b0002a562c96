package dev.example.diary;

import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.TestServers;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.core.io.DefaultResourceLoader;

/** Setups that would fail or do harm only later are refused at the start. */
final class UnsafeSetupsIT {
    @EnableAutoConfiguration
    static class Plain {}

    @Test
    void endpoints_that_drop_events_need_a_port_of_their_own() {
        var properties =
                TestServers.properties(PostgresServer.shared().createDatabase("exposed"), KafkaBroker.shared());
        properties.remove("management.server.port");
        properties.put("spring.application.name", "exposed");
        properties.put("saga.relay.enabled", false);
        properties.put("management.endpoints.web.exposure.include", "*");
        var application = new SpringApplication(Plain.class);
        application.setDefaultProperties(properties);
        String access = "--management.endpoint.parkedevents.access=unrestricted";

        assertThatThrownBy(() -> application.run(access).close())
                .hasMessageContainingAll("[parkedevents]", "management.server.port", "saga.endpoints.secured");
        assertThatThrownBy(() -> application
                        .run("--management.endpoint.compensations.access=unrestricted")
                        .close())
                .hasMessageContaining("[compensations]");
        assertThatNoException()
                .isThrownBy(() ->
                        application.run(access, "--management.server.port=0").close());
    }

    @Test
    void the_bundled_registry_client_must_not_hide_the_applications_own(@TempDir Path own) throws IOException {
        Path client = own.resolve("io/confluent/kafka/schemaregistry/client");
        Files.createFile(Files.createDirectories(client).resolve("SchemaRegistryClient.class"));

        try (var classes =
                new URLClassLoader(new URL[] {own.toUri().toURL()}, getClass().getClassLoader())) {
            var application = new SpringApplicationBuilder(new DefaultResourceLoader(classes), Object.class)
                    .web(WebApplicationType.NONE);

            assertThatThrownBy(application::run).hasMessageContaining("Exclude dev.paysaga:paysaga-registry-client");
        }
    }
}
