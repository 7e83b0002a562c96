package dev.example.seats;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.paysaga.saga.web.Caller;
import dev.paysaga.testkit.KafkaBroker;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.wire.CloudEventHeaders;
import dev.paysaga.wire.ConfluentWire;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcOperations;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** The whole way of a service on the starter, with the Spring Boot that this module is built on. */
final class SeatsIT {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @Test
    void a_service_takes_posts_announces_them_and_reacts_to_events() throws Exception {
        assertThat(SpringBootVersion.getVersion()).startsWith(System.getProperty("expected.spring-boot") + ".");
        KafkaBroker.shared().createTopics(List.of(SeatEvents.SHOWS), 3);
        Map<String, Object> properties = TestServers.properties("seats");
        var application = new SpringApplication(SeatsApplication.class);
        application.setDefaultProperties(properties);

        try (ConfigurableApplicationContext service = application.run()) {
            assertThat(take(service, null).statusCode()).isEqualTo(400);
            HttpResponse<String> first = take(service, "seat-1");
            assertThat(first.statusCode()).as(first.body()).isEqualTo(201);
            HttpResponse<String> again = take(service, "seat-1");
            assertThat(again.body()).isEqualTo(first.body());
            assertThat(again.headers().firstValue("Idempotency-Replayed")).contains("true");
            assertThat(take(service, "seat-2").statusCode()).isEqualTo(409);

            await().atMost(PATIENCE).untilAsserted(() -> assertThat(types()).containsExactly("SeatTaken"));

            publishCancellation((String) properties.get("saga.schema-registry-url"));

            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(types()).containsExactly("SeatTaken", "SeatReleased"));
            assertThat(service.getBean(JdbcOperations.class)
                            .queryForList("select to_state from seat_events order by version", Integer.class))
                    .containsExactly(Seat.TAKEN, Seat.RELEASED);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(health(service))
                            .contains("\"relay\":{", "\"listening\":{")
                            .startsWith("{\"")
                            .contains("\"status\":\"UP\"")
                            .doesNotContain("DOWN"));
        }
    }

    /** The mode is fixed at the start, and the test above needs the default. So this one has its own, smaller context. */
    @Test
    void with_the_applications_transactions_a_request_that_commits_and_then_fails_is_not_run_again() throws Exception {
        var application = new SpringApplication(SeatsApplication.class, FailingApi.class);
        application.setDefaultProperties(TestServers.properties("seats"));

        try (ConfigurableApplicationContext service = application.run(
                "--saga.idempotency.transactions=application",
                "--saga.relay.enabled=false",
                "--saga.consumer.enabled=false",
                "--management.server.port=-1")) {
            assertThat(post(service, FailingApi.PATH, "seat-1").statusCode()).isEqualTo(500);

            HttpResponse<String> retry = post(service, FailingApi.PATH, "seat-1");

            assertThat(retry.statusCode()).as(retry.body()).isEqualTo(500);
            assertThat(retry.body()).contains("already-executed");
            assertThat(service.getBean(JdbcOperations.class).queryForList("select number from seat", Integer.class))
                    .containsExactly(12);
        }
    }

    @Test
    void with_another_transaction_manager_the_mode_must_be_chosen() {
        var application = new SpringApplication(SeatsApplication.class, OwnManager.class);
        application.setDefaultProperties(TestServers.properties("seats"));

        assertThatThrownBy(() -> application
                        .run("--saga.relay.enabled=false", "--saga.consumer.enabled=false")
                        .close())
                .rootCause()
                .hasMessageContaining("set saga.idempotency.transactions");
    }

    static final class OwnManager {
        @Bean
        JdbcTransactionManager transactionManager(DataSource source) {
            return new JdbcTransactionManager(source) {};
        }
    }

    /** Takes a seat, which commits, and then fails. */
    @RestController
    static final class FailingApi {

        static final String PATH = "/v1/failing-seats";

        private final SeatApi seats;

        FailingApi(SeatApi seats) {
            this.seats = seats;
        }

        @PostMapping(PATH)
        void takeAndFail(@RequestBody SeatApi.Wanted wanted, Caller caller) {
            seats.take(wanted, caller);
            throw new IllegalStateException("Failed after the commit, as the test intends");
        }
    }

    private static HttpResponse<String> take(ConfigurableApplicationContext service, String key) throws Exception {
        return post(service, "/v1/seats", key);
    }

    private static HttpResponse<String> post(ConfigurableApplicationContext service, String path, String key)
            throws Exception {
        var request = HttpRequest.newBuilder(uri(service, "local.server.port", path))
                .header("Authorization", "Bearer " + TestTokens.token("visitor-7", "seats:write"))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"show\": \"Hamlet\", \"number\": 12}"));
        if (key != null) {
            request.header("Idempotency-Key", key);
        }
        return send(request.build());
    }

    private static String health(ConfigurableApplicationContext service) throws Exception {
        return send(HttpRequest.newBuilder(uri(service, "local.management.port", "/actuator/health"))
                        .build())
                .body();
    }

    private static URI uri(ConfigurableApplicationContext service, String port, String path) {
        return URI.create("http://127.0.0.1:" + service.getEnvironment().getProperty(port) + path);
    }

    private static HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(request, BodyHandlers.ofString());
        }
    }

    private static List<String> types() {
        return KafkaBroker.shared().read(List.of(SeatEvents.SEATS)).stream()
                .map(event -> new String(
                        event.headers().lastHeader(CloudEventHeaders.TYPE).value(), StandardCharsets.UTF_8))
                .toList();
    }

    private static void publishCancellation(String registry) {
        byte[] event = ConfluentWire.of(registry).encode(SeatEvents.SHOWS, new ShowCanceled("Hamlet"));
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", KafkaBroker.shared().bootstrapServers()),
                new StringSerializer(),
                new ByteArraySerializer())) {
            var canceled = new ProducerRecord<>(SeatEvents.SHOWS, "Hamlet", event);
            canceled.headers()
                    .add(CloudEventHeaders.ID, UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));
            producer.send(canceled);
        }
    }
}
