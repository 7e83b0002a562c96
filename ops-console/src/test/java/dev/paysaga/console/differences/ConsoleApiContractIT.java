package dev.paysaga.console.differences;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.paysaga.saga.PeriodicTask;
import dev.paysaga.testkit.TestServers;
import dev.paysaga.testkit.TestTokens;
import dev.paysaga.testtools.api.ApiContract;
import dev.paysaga.testtools.api.HostileClient;
import dev.paysaga.testtools.api.OddBodies;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks the API against its document, and with invalid requests. */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"paysaga.reconciliation.poll=1d", "paysaga.console.samples=false"})
class ConsoleApiContractIT {

    @Autowired
    private DataSource dataSource;

    @Autowired
    private ReconciliationStore reconciliations;

    @Autowired
    private List<MessageListenerContainer> recorders;

    @Autowired
    @Qualifier("sagaGapCheck")
    private PeriodicTask gapCheck;

    @LocalServerPort
    private int port;

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        TestServers.properties("console").forEach((name, value) -> registry.add(name, () -> value));
        for (String service : List.of("order", "inventory", "account", "notification")) {
            registry.add("paysaga.reconciliation.services." + service, () -> "http://127.0.0.1:1/");
        }
        registry.add("paysaga.reconciliation.token-file", () -> "there-is-none");
    }

    /** Other writers would hide what a refused request writes. */
    @BeforeEach
    void stop_all_other_writers() {
        gapCheck.stop();
        recorders.forEach(MessageListenerContainer::stop);
        await().atMost(Duration.ofMinutes(2))
                .until(() -> reconciliations.latest().isPresent());
    }

    @Test
    void odd_text_in_any_field_causes_no_server_error_and_takes_little_memory() throws Exception {
        assertThat(OddBodies.send(URI.create("http://127.0.0.1:" + port))).isPositive();
    }

    @Test
    void a_misspelt_filter_is_refused_by_every_list() throws Exception {
        try (var hostile = new HostileClient(URI.create("http://127.0.0.1:" + port), dataSource)) {
            assertThat(hostile.sendUnknownParameters(TestTokens.operatorToken("ops", "ops:admin")))
                    .isPositive();
        }
    }

    @Test
    void the_document_is_current_and_compatible() throws Exception {
        try (var client = new HostileClient(URI.create("http://127.0.0.1:" + port), dataSource)) {
            ApiContract.verify("console", client.document());
        }
    }

    /** RouteAccessIT walks the routes of the other services. */
    @Test
    void every_route_refuses_an_operator_of_one_merchant() throws Exception {
        String base = "http://127.0.0.1:" + port;
        try (var http = HttpClient.newHttpClient()) {
            var document =
                    HttpRequest.newBuilder(URI.create(base + "/v3/api-docs")).build();
            JsonNode paths = JsonMapper.shared()
                    .readTree(http.send(document, BodyHandlers.ofString()).body())
                    .path("paths");
            assertThat(paths).isNotEmpty();
            for (String path : paths.propertyNames()) {
                for (String method : paths.path(path).propertyNames()) {
                    var request = HttpRequest.newBuilder(URI.create(base
                                    + path.replaceAll(
                                            "\\{\\w+}", UUID.randomUUID().toString())))
                            .header("Authorization", "Bearer " + TestTokens.token("acme", "ops", "ops:admin"))
                            .header("Idempotency-Key", UUID.randomUUID().toString())
                            .header("Content-Type", "application/json")
                            .method(method.toUpperCase(Locale.ROOT), BodyPublishers.ofString("{}"));
                    assertThat(http.send(request.build(), BodyHandlers.discarding())
                                    .statusCode())
                            .as("%s %s", method, path)
                            .isEqualTo(403);
                }
            }
        }
    }

    @Test
    void without_a_public_url_nobody_is_invited() throws Exception {
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/v1/operators/invitations"))
                .header("Authorization", "Bearer " + TestTokens.operatorToken("ops:admin"))
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("{\"name\": \"alice\", \"role\": \"approver\"}"));
        try (var http = HttpClient.newHttpClient()) {
            assertThat(http.send(request.build(), BodyHandlers.ofString()).body())
                    .contains("passkeys-off", "paysaga.console.public-url");
        }
        assertThat(new JdbcTemplate(dataSource).queryForList("select name from operators"))
                .isEmpty();
    }

    @Test
    void invalid_requests_are_refused_and_write_nothing() throws Exception {
        String ops = TestTokens.operatorToken("ops");

        try (var hostile = new HostileClient(URI.create("http://127.0.0.1:" + port), dataSource)) {
            assertThat(hostile.posts())
                    .containsExactly(
                            "/v1/operators/invitations",
                            "/v1/operators/recoveries",
                            "/v1/operators/removals",
                            "/v1/operators/role-changes",
                            "/v1/reconciliations");
            assertThat(hostile.sendMutated("/v1/reconciliations", () -> "/v1/reconciliations", ops, () -> "{}", 200))
                    .isPositive();
            assertThat(hostile.sendMutatedResolutions(
                            DifferenceService.WORK_ORDER_KIND,
                            "m",
                            ops,
                            "{\"action\": \"WRITE_OFF\", \"note\": \"broken cups\"}",
                            200))
                    .isPositive();
            hostile.sendMutatedResolutions(
                    DifferenceService.WORK_ORDER_KIND,
                    "m",
                    ops,
                    "{\"action\": \"POST_TO_SUSPENSE\", \"account\": \"m/w\", \"currency\": \"EUR\", \"amount\": 50}",
                    200);
            assertThat(hostile.sendMutatedReleases("console", ops, 60)).isPositive();
        }
    }
}
