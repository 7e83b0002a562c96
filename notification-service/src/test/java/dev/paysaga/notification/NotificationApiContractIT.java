package dev.paysaga.notification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.notification.client.Receiver;
import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testtools.api.ApiContract;
import dev.paysaga.testtools.api.HostileClient;
import dev.paysaga.testtools.api.OddBodies;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.web.server.LocalServerPort;

/** The service answers as its OpenAPI document says, also to malformed requests. */
@Tag("system")
class NotificationApiContractIT extends NotificationTestBase {

    @LocalServerPort
    private int port;

    @Autowired
    private DataSource dataSource;

    /** The job deletes expired secrets, which would change a table while a test compares it. */
    @BeforeAll
    static void stopRetention(@Qualifier("webhookRetentionTask") PeriodicTask retention) {
        retention.stop();
    }

    @Test
    void odd_text_in_any_field_causes_no_server_error_and_takes_little_memory() throws Exception {
        assertThat(OddBodies.send(URI.create("http://127.0.0.1:" + port))).isPositive();
    }

    @Test
    void every_list_refuses_a_misspelt_filter() throws Exception {
        try (var hostile = new HostileClient(URI.create("http://127.0.0.1:" + port), dataSource)) {
            assertThat(hostile.sendUnknownParameters(TestTokens.operatorToken("ops")))
                    .isPositive();
        }
    }

    @Test
    void the_openapi_document_is_current_and_compatible() throws Exception {
        try (var client = new HostileClient(URI.create("http://127.0.0.1:" + port), dataSource)) {
            ApiContract.verify("notification", client.document());
        }
    }

    @Test
    void no_request_of_an_operator_causes_a_server_error_and_refused_ones_write_nothing() throws Exception {
        String ops = TestTokens.operatorToken("ops");

        try (var hostile = new HostileClient(URI.create("http://127.0.0.1:" + port), dataSource)) {
            assertThat(hostile.sendMutatedResolutions(
                            "ANY", "m", ops, "{\"action\": \"WRITE_OFF\", \"note\": \"counted\"}", 100))
                    .isPositive();
            assertThat(hostile.sendMutatedReleases("notification", ops, 60)).isPositive();
        }
    }

    @Test
    void no_request_about_webhooks_causes_a_server_error_and_refused_ones_write_nothing() throws Exception {
        String token = TestTokens.token("acme", "notifications:write");
        String endpoint = "/v1/webhook-endpoints/{name}";
        Map<String, String> bodies = Map.of(
                endpoint + "/enable",
                "{}",
                endpoint + "/disable",
                "{}",
                endpoint + "/pings",
                "{}",
                endpoint + "/secret-rotations",
                "{\"oldValidFor\": \"PT0S\"}",
                endpoint + "/recoveries",
                "{\"since\": \"2026-12-01T00:00:00Z\", \"until\": \"2026-12-02T00:00:00Z\", \"which\": \"MISSING\"}",
                "/v1/merchants/{merchantId}/webhook-endpoints",
                "{\"url\": \"http://127.0.0.1:1/\"}",
                "/v1/troubled-webhook-endpoints/{merchantId}/{name}/resumption",
                "{}",
                "/v1/webhook-deliveries/{id}/replay",
                "{}");
        try (Receiver receiver = Receiver.answering(Receiver.status(200));
                var hostile = new HostileClient(URI.create("http://127.0.0.1:" + port), dataSource);
                var http = HttpClient.newHttpClient()) {
            int status = http.send(
                            HttpRequest.newBuilder(
                                            URI.create("http://127.0.0.1:" + port + "/v1/webhook-endpoints/shop"))
                                    .header("Authorization", "Bearer " + token)
                                    .header("Content-Type", "application/json")
                                    .PUT(HttpRequest.BodyPublishers.ofString("{\"url\": \"" + receiver.url() + "\"}"))
                                    .build(),
                            HttpResponse.BodyHandlers.discarding())
                    .statusCode();
            assertThat(status).isEqualTo(200);
            assertThat(hostile.posts()).isEqualTo(bodies.keySet());
            for (Map.Entry<String, String> post : bodies.entrySet()) {
                String path = post.getKey()
                        .replace("{name}", "shop")
                        .replace("{merchantId}", "new-shop")
                        .replace("{id}", UUID.randomUUID().toString());
                String bearer = post.getKey().contains("{merchantId}") ? TestTokens.operatorToken("ops") : token;
                hostile.sendMutated(post.getKey(), () -> path, bearer, post::getValue, 30);
            }
            hostile.checkFields(
                    endpoint + "/secret-rotations",
                    () -> "/v1/webhook-endpoints/shop/secret-rotations",
                    token,
                    () -> bodies.get(endpoint + "/secret-rotations"));
        }
    }
}
