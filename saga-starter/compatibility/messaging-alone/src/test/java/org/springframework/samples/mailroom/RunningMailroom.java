package org.springframework.samples.mailroom;

import dev.paysaga.saga.outbox.EventPublisher;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import dev.paysaga.testkit.TestServers;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** The mailroom on a new database and a topic with one partition. Its service and its topic have the same name. */
final class RunningMailroom implements AutoCloseable {
    final String name;
    final Map<String, Object> properties;
    final JdbcTemplate jdbc;
    private final HttpClient http = HttpClient.newHttpClient();
    private ConfigurableApplicationContext context;

    RunningMailroom(String name) {
        this.name = name;
        PostgresDatabase database = PostgresServer.shared().createDatabase(name);
        jdbc = new JdbcTemplate(database.dataSource());
        properties = TestServers.properties(database, KafkaBroker.shared());
        properties.remove("management.server.port");
        properties.putAll(Map.of(
                "spring.application.name",
                name,
                "mail.topic",
                name,
                "saga.produces",
                name,
                "saga.partitions",
                1,
                "logging.level.org.flywaydb",
                "warn",
                "management.endpoints.web.exposure.include",
                "health,parkedevents,stalledevents",
                "management.endpoint.parkedevents.access",
                "unrestricted",
                "management.endpoint.stalledevents.access",
                "unrestricted",
                "saga.endpoints.secured",
                true,
                "management.endpoint.health.show-details",
                "always"));
    }

    private RunningMailroom(RunningMailroom other) {
        name = other.name;
        properties = other.properties;
        jdbc = other.jdbc;
    }

    /** Another replica, which is not started. */
    RunningMailroom replica() {
        return new RunningMailroom(this);
    }

    RunningMailroom start(Class<?>... beans) {
        context = new SpringApplicationBuilder(Mailroom.class)
                .sources(beans)
                .properties(properties)
                .run();
        return this;
    }

    <T> T bean(Class<T> type) {
        return context.getBean(type);
    }

    void publish(String key, Record event) {
        bean(TransactionTemplate.class)
                .executeWithoutResult(status -> bean(EventPublisher.class).publish(name, key, event));
    }

    HttpResponse<String> actuator(String method, String path) throws IOException, InterruptedException {
        String port = context.getEnvironment().getProperty("local.server.port");
        return http.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/" + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    @Override
    public void close() {
        stop();
        http.close();
    }

    void stop() {
        if (context != null) {
            context.close();
        }
    }
}
