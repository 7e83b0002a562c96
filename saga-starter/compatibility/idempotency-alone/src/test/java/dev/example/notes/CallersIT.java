package dev.example.notes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.saga.idempotency.KeyOwner;
import dev.paysaga.testkit.PostgresDatabase;
import dev.paysaga.testkit.PostgresServer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;

/** Who gets a stored response. Two replicas of {@link Vouchers} share a database. */
final class CallersIT {
    private static final PostgresDatabase DATABASE = PostgresServer.shared().createDatabase("vouchers");
    private static final JdbcTemplate JDBC = new JdbcTemplate(DATABASE.dataSource());
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    /** It has a KeyOwner, and no setting of the library. */
    private static ConfigurableApplicationContext owned;

    /** It has no KeyOwner. On its public route, it stores keys as release 0.8.0 did on all. */
    private static ConfigurableApplicationContext unowned;

    private String key = "order-1001";

    static class Owners {
        @Bean
        KeyOwner customer() {
            return request -> "customer/" + Vouchers.CUSTOMER.get();
        }
    }

    @BeforeAll
    static void start() {
        JDBC.execute("""
                create table api_keys (customer text, uses int default 0);
                create table wrong_pins (pin text);
                create table vouchers (code text);
                create schema tenant;
                create table tenant.vouchers () inherits (vouchers)""");
        owned = application(Vouchers.class, Owners.class).run();
        unowned = application(Vouchers.class).run("--saga.idempotency.public-paths=/public/**");
    }

    @AfterAll
    static void stop() {
        owned.close();
        unowned.close();
    }

    @BeforeEach
    void reset() {
        JDBC.execute(
                "truncate api_keys, vouchers, idempotency_keys; insert into api_keys values ('a'), ('b'), ('tenant')");
    }

    @Test
    void a_key_without_an_owner_is_refused_with_the_remedy() throws Exception {
        var refused = post(unowned, "/vouchers", "a");

        assertThat(refused.statusCode()).isEqualTo(400);
        assertThat(refused.body())
                .contains("idempotency-key-without-owner", "KeyOwner", "saga.idempotency.public-paths");
        assertThat(vouchers()).isEmpty();
    }

    @Test
    void by_default_a_request_needs_no_key() throws Exception {
        key = null;

        assertThat(post(unowned, "/vouchers", "a").body()).isIn(vouchers());
    }

    @Test
    void a_public_route_shares_its_keys_among_those_whom_the_interceptors_admit() throws Exception {
        String first = post(unowned, "/public/vouchers", "a").body();

        assertThat(post(unowned, "/public/vouchers", "b").body()).isEqualTo(first);
        assertThat(post(unowned, "/public/vouchers", "unknown").statusCode()).isEqualTo(401);
        assertThat(vouchers()).containsExactly(first);
    }

    @Test
    void customers_with_the_same_key_and_body_get_their_own_vouchers() throws Exception {
        String ofA = post(owned, "/vouchers", "a").body();
        String ofB = post(owned, "/vouchers", "b").body();

        assertThat(vouchers()).containsExactlyInAnyOrder(ofA, ofB);
        assertThat(post(owned, "/vouchers", "a").body()).isEqualTo(ofA);
        assertThat(post(owned, "/vouchers", "b").body()).isEqualTo(ofB);
        assertThat(post(owned, "/vouchers", "unknown").statusCode()).isEqualTo(401);
    }

    @Test
    void a_replay_passes_the_interceptors_once_and_gets_their_headers() throws Exception {
        post(owned, "/vouchers", "a");

        assertThat(post(owned, "/vouchers", "a").headers().allValues("Customer"))
                .containsExactly("a");
        assertThat(JDBC.queryForList("delete from api_keys where customer = 'a' returning uses", Integer.class))
                .containsExactly(2);
        assertThat(post(owned, "/vouchers", "a").statusCode()).isEqualTo(401);
    }

    @Test
    void what_an_interceptor_commits_does_not_use_up_the_key() throws Exception {
        post(owned, "/unavailable", "a");

        assertThat(post(owned, "/unavailable", "a").statusCode()).isEqualTo(503);
    }

    @Test
    void three_wrong_pins_lock_the_account() throws Exception {
        for (int attempt = 0; attempt < 20; attempt++) {
            key = "attempt-" + attempt;
            assertThat(post(owned, "/pin?pin=" + attempt, "a").statusCode()).isEqualTo(attempt < 3 ? 403 : 423);
        }
        key = "last";

        assertThat(post(owned, "/pin?pin=1234", "a").statusCode()).isEqualTo(423);
    }

    @ParameterizedTest
    @CsvSource({"/servlet, a", "/logged/vouchers, a", "/vouchers, tenant"})
    void other_servlets_late_filters_and_tenants_schemas_are_covered(String path, String customer) throws Exception {
        String first = post(owned, path, customer).body();

        assertThat(post(owned, path, customer).body()).isEqualTo(first);
        assertThat(vouchers()).containsExactly(first);
    }

    @Test
    void an_asynchronous_controller_is_not_called() throws Exception {
        assertThat(post(owned, "/later", "a").statusCode()).isEqualTo(500);
        assertThat(vouchers()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void while_a_key_owner_is_rolled_out_a_retry_on_the_other_replica_does_not_run(boolean first, boolean retry)
            throws Exception {
        String code = post(first ? owned : unowned, "/public/vouchers", "a").body();

        assertThat(post(retry ? owned : unowned, "/public/vouchers", "a").body())
                .contains("already-executed");
        assertThat(vouchers()).containsExactly(code);
    }

    /** The second scope is what the KeyOwner returns before the interceptors, where release 0.8.0 called it. */
    @ParameterizedTest
    @CsvSource({
        "anonymous, 1 hour, 409, 0",
        "customer/null, 1 hour, 409, 0",
        "anonymous, -1 second, 200, 1",
    })
    void an_attempt_in_a_former_scope_holds_the_key_until_its_lease_ends(
            String scope, String lease, int status, int sold) throws Exception {
        post(unowned, "/public/vouchers", "a");
        JDBC.update("delete from vouchers");
        String token = JDBC.queryForObject("""
                update idempotency_keys set scope = ?, leased_until = now() + ?::interval,
                    finished_at = null, status = null, headers = null, body = null returning token""", String.class, scope, lease);

        assertThat(post(owned, "/public/vouchers", "a").statusCode()).isEqualTo(status);
        assertThat(vouchers()).hasSize(sold);
        assertThat(JDBC.queryForList("select key from idempotency_keys where token = ?::uuid", token))
                .as("the claim with which the first attempt could still commit")
                .hasSize(1 - sold);
    }

    private static List<String> vouchers() {
        return JDBC.queryForList("select code from vouchers", String.class);
    }

    private static SpringApplicationBuilder application(Class<?>... sources) {
        return new SpringApplicationBuilder(sources)
                .properties(
                        "spring.datasource.url=" + DATABASE.url(),
                        "spring.datasource.username=" + DATABASE.username(),
                        "spring.datasource.password=" + DATABASE.password(),
                        "server.port=0");
    }

    private HttpResponse<String> post(ConfigurableApplicationContext replica, String path, String customer)
            throws Exception {
        String port = replica.getEnvironment().getProperty("local.server.port");
        var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Api-Key", customer)
                .POST(BodyPublishers.noBody());
        return HTTP.send(
                (key == null ? request : request.header("Idempotency-Key", key)).build(), BodyHandlers.ofString());
    }
}
