package dev.paysaga.order.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.order.OrderTestBase;
import dev.paysaga.saga.web.token.ApiKeyLookup;
import dev.paysaga.testkit.TestTokens;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.test.context.TestPropertySource;
import tools.jackson.databind.JsonNode;

/** The settings are those of {@link OrderApprovalsIT}, so that both share a context. */
@TestPropertySource(properties = {"saga.ops.money-scope=ops:money", "saga.ops.approval-limits.EUR=10.00"})
@ExtendWith(OutputCaptureExtension.class)
class ApiKeysIT extends OrderTestBase {

    private static final String KEYS = "/v1/api-keys";

    private final String admin = operator("operator", null, "ops ops:admin");
    private final String alice = operator("alice", null, "ops ops:money");
    private final String bob = operator("bob", null, "ops ops:money");
    private final String clerk = operator("carol", null, "ops");

    @Test
    void a_key_acts_as_its_merchant_and_is_stored_nowhere(CapturedOutput log) throws Exception {
        HttpResponse<String> created = create(admin, "shop", "orders:write");
        String key = secret(created);
        assertThat(key).matches("psk_[0-9a-f]{72}");
        assertThat(created.headers().firstValue("Cache-Control").orElseThrow()).contains("no-store");
        assertThat(listed().at("/0/lastUsedAt").isNull()).isTrue();

        String order =
                json(call("POST", "/v1/orders", TWO_TEAS, key)).path("orderId").asString();

        assertThat(get("/v1/orders/" + order + "/history").body())
                .contains("MERCHANT", "key:shop:" + key.substring(key.length() - 4));
        assertThat(problem(call("GET", "/v1/orders", null, key))).isEqualTo("403 forbidden");
        assertThat(problem(call("GET", KEYS, null, key))).isEqualTo("403 forbidden");
        await(() -> listed().at("/0/lastUsedAt").isString());
        String random = key.substring(4, 68);
        assertThat(listed().toString() + log.getAll()).doesNotContain(random);
        assertThat(jdbc.sql("select count(*) from idempotency_keys where position(convert_to(?, 'UTF8') in body) > 0")
                        .param(random)
                        .query(Long.class)
                        .single())
                .isZero();
        assertThat(jdbc.sql("select k::text from api_keys k")
                        .query(String.class)
                        .list())
                .noneMatch(row -> row.contains(random));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # used | keep | revoke | outcome   | status
            false  | none | none   | REVOKED   | REVOKED
            false  | all  | none   | REVOKED   | REVOKED
            false  | KEY  | none   | KEPT      | ACTIVE
            true   | none | none   | UNDECIDED | ACTIVE
            true   | all  | none   | KEPT      | ACTIVE
            true   | KEY  | all    | KEPT      | ACTIVE
            true   | all  | KEY    | REVOKED   | REVOKED
            true   | all  | all    | REVOKED   | REVOKED
            """)
    void a_key_ends_with_its_creator_and_one_in_use_only_on_request(
            boolean used, String keep, String revoke, String outcome, String status) throws Exception {
        String creator = operator("Dave-" + merchant, null, "ops ops:admin");
        String key = secret(create(creator, "Shop", "orders:read", "notifications:write", "providers:write"));
        String others = secret(create(admin, "till", "orders:read"));
        jdbc.sql("update api_keys set last_used_at = now() where merchant_id = ? and ?")
                .params(merchant, used)
                .update();
        String request = """
                {"subjects": ["dave-%s"], "keep": ["%s"], "revoke": ["%s"]}""".formatted(merchant, keep, revoke).replace("KEY", merchant + "/shop");
        assertThat(call("POST", "/v1/access-revocations", request, alice).statusCode())
                .isEqualTo(403);

        JsonNode report = json(call("POST", "/v1/access-revocations", request, admin));

        JsonNode stored = listed().path(1);
        assertThat(report.findValuesAsString("outcome")).containsExactly(outcome);
        assertThat(report.at("/subjects/0").asString()).isEqualTo("key:Shop:" + key.substring(key.length() - 4));
        assertThat(stored.path("status").asString()).isEqualTo(status);
        assertThat(List.of(status(key), status(others))).containsExactly(status.equals("ACTIVE") ? 200 : 401, 200);
        boolean kept = outcome.equals("KEPT");
        assertThat(stored.path("scopes")).hasSize(kept ? 1 : 3);
        assertThat(Instant.parse(stored.path("expiresAt").asString())
                        .isBefore(Instant.now().plus(Duration.ofDays(7))))
                .isEqualTo(kept);
        call("POST", "/v1/access-revocations", request, admin);
        assertThat(listed().at("/1/expiresAt")).as("after a repetition").isEqualTo(stored.path("expiresAt"));
    }

    @Test
    void a_key_from_before_a_loss_works_only_after_an_administrator_has_confirmed_it() throws Exception {
        HttpResponse<String> kept = create(admin, "shop", "orders:write");
        HttpResponse<String> leaked = create(admin, "leaked", "orders:read");
        String confirmation =
                "/v1/suspensions/api-key/" + json(kept).at("/key/id").asString();
        Map<String, String> once = Map.of("Idempotency-Key", "once");
        jdbc.sql("insert into backup_restores (backup_at, reported) values (now(), true)")
                .update();
        try {
            HttpResponse<String> refused = send("POST", "/v1/orders", TWO_TEAS, secret(kept), once);
            assertThat(problem(refused)).isEqualTo("503 suspended");
            assertThat(refused.body()).contains("./paysaga confirm");
            assertThat(status(secret(create(admin, "new", "orders:read")))).isEqualTo(200);

            decide(clerk, leaked, "revocation");
            assertThat(status(secret(leaked))).isEqualTo(401);
            assertThat(call("GET", "/v1/suspensions", null, admin).body())
                    .contains(merchant + "/shop", "orders:write, created by operator, never used")
                    .doesNotContain(merchant + "/leaked", merchant + "/new");

            assertThat(call("GET", "/v1/suspensions", null, alice).body())
                    .contains(merchant + "/shop")
                    .doesNotContain("orders:write");
            assertThat(problem(call("DELETE", confirmation, null, alice))).isEqualTo("403 forbidden");
            assertThat(call("DELETE", confirmation, null, admin).statusCode()).isEqualTo(204);
            assertThat(send("POST", "/v1/orders", TWO_TEAS, secret(kept), once).statusCode())
                    .isEqualTo(202);
        } finally {
            jdbc.sql("delete from backup_restores; delete from saga_suspensions")
                    .update();
        }
    }

    @Test
    void a_cached_key_does_not_read_its_table() throws Exception {
        String key = secret(create(admin, "shop", "orders:read"));
        assertThat(status(key)).isEqualTo(200);

        transaction.executeWithoutResult(locked -> {
            jdbc.sql("lock table api_keys").update();
            assertThat(status(key)).isEqualTo(200);
        });
    }

    @Test
    void made_up_keys_make_the_unused_ones_known(@Autowired ApiKeyLookup lookup) throws Exception {
        HttpResponse<String> revoked = create(admin, "old", "orders:read");
        decide(clerk, revoked, "revocation");
        String key = secret(create(admin, "shop", "orders:read"));
        String madeUp = ApiKeyLookup.newKey();

        await(() -> status(madeUp) == 401 && lookup.isKnown(key));

        assertThat(List.of(madeUp, secret(revoked))).noneMatch(lookup::isKnown);
    }

    @Test
    void a_merchant_id_in_another_case_gets_no_key() throws Exception {
        secret(create(admin, "shop", "orders:read"));

        assertThat(call(
                                "POST",
                                KEYS,
                                body(merchant.toUpperCase(Locale.ROOT), "till", "[\"orders:read\"]", "2999-01-31"),
                                admin)
                        .body())
                .contains("merchant-id-taken", "The merchant " + merchant + " exists");
    }

    @Test
    void a_merchant_is_new_until_it_has_a_key_that_was_not_revoked_unused() throws Exception {
        secret(call("POST", KEYS, body("0-other", merchant, "[\"orders:read\"]", "2999-01-31"), admin));
        decide(clerk, create(admin, "typo", "orders:read"), "revocation");

        assertThat(json(create(admin, "shop", "orders:read")).path("notice").asString())
                .startsWith("Merchant " + merchant + " is new")
                .contains("Merchants with keys: 0-other");
        assertThat(json(create(admin, "till", "orders:read")).path("notice").isNull())
                .isTrue();
    }

    @Test
    void a_retry_with_a_new_key_gets_the_first_response() throws Exception {
        Map<String, String> same = Map.of("Idempotency-Key", "once");
        var first = send("POST", "/v1/orders", TWO_TEAS, secret(create(admin, "old", "orders:write")), same);
        var retry = send("POST", "/v1/orders", TWO_TEAS, secret(create(admin, "new", "orders:write")), same);

        assertThat(retry.headers().firstValue("Idempotency-Replayed")).hasValue("true");
        assertThat(retry.body()).isEqualTo(first.body());
    }

    @Test
    void names_that_differ_only_in_case_or_spacing_are_one_name() throws Exception {
        secret(create(alice, "Web  shop", "orders:read"));

        assertThat(problem(create(alice, "web shop", "orders:read"))).isEqualTo("409 api-key-name-taken");
        assertThat(json(call("GET", KEYS + "?merchantId=" + merchant + "&name=WEB%20%20%20SHOP", null, alice))
                        .at("/keys/0/name")
                        .asString())
                .isEqualTo("Web shop");
    }

    @Test
    void wrong_revoked_and_expired_keys_get_401_and_free_their_names(CapturedOutput log) throws Exception {
        HttpResponse<String> revoked = create(alice, "revoked", "orders:read");
        HttpResponse<String> expired = create(alice, "expired", "orders:read");
        assertThat(problem(create(alice, " revoked\u200B", "orders:read"))).isEqualTo("409 api-key-name-taken");

        assertThat(json(decide(clerk, revoked, "revocation")).path("status").asString())
                .isEqualTo("REVOKED");
        assertThat(json(decide(bob, revoked, "revocation")).path("revokedBy").asString())
                .isEqualTo("carol");
        jdbc.sql(
                        "update api_keys set expires_at = now() - interval '1 second' where merchant_id = ? and name = 'expired'")
                .param(merchant)
                .update();

        assertThat(List.of(secret(revoked), secret(expired), ApiKeyLookup.newKey(), "psk_short", "psk_ a"))
                .allSatisfy(key -> assertThat(status(key)).isEqualTo(401));
        assertThat(problem(decide(bob, revoked, "approval"))).isEqualTo("409 api-key-ended");
        assertThat(status(secret(create(alice, "revoked", "orders:read")))).isEqualTo(200);
        assertThat(status(secret(create(alice, "expired", "orders:read")))).isEqualTo(200);
        assertThat(listed().findValuesAsString("status")).containsExactly("ACTIVE", "ACTIVE", "EXPIRED", "REVOKED");
        assertThat(log.getAll()).doesNotContain("psk_");
    }

    @ParameterizedTest
    @CsvSource({"orders:write", "accounts:write", "providers:write", "notifications:write"})
    void a_key_that_can_move_money_needs_a_second_operator(String scope) throws Exception {
        assertThat(problem(create(clerk, "shop", scope))).isEqualTo("403 forbidden");
        HttpResponse<String> created = create(alice, "shop", "orders:read", scope);
        assertThat(json(created).at("/key/status").asString()).isEqualTo("AWAITING_APPROVAL");

        assertThat(problem(decide(alice, created, "approval"))).isEqualTo("403 own-proposal");
        assertThat(problem(decide(clerk, created, "approval"))).isEqualTo("403 forbidden");
        assertThat(problem(decide(operator("bob", null, "ops ops:money ops:no-approval"), created, "approval")))
                .isEqualTo("403 forbidden");
        assertThat(status(secret(created))).isEqualTo(401);

        assertThat(json(decide(bob, created, "approval")).path("approvedBy").asString())
                .isEqualTo("bob");
        assertThat(status(secret(created))).isEqualTo(200);
    }

    @Test
    void readers_and_operators_of_one_merchant_manage_no_keys() throws Exception {
        HttpResponse<String> created = create(alice, "shop", "orders:write");
        String confined = operator("carol", merchant, "ops ops:money ops:admin");

        for (String token : List.of(confined, operator("carol", null, "ops:read ops:admin"))) {
            assertThat(problem(create(token, "other", "orders:read"))).isEqualTo("403 forbidden");
            assertThat(problem(decide(token, created, "approval"))).isEqualTo("403 forbidden");
            assertThat(problem(decide(token, created, "revocation"))).isEqualTo("403 forbidden");
        }
        assertThat(problem(call("GET", KEYS, null, confined))).isEqualTo("403 forbidden");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a/b  | shop | ["orders:read"]        | 2999-01-31                | merchantId
            acme | ' '  | ["orders:read"]        | 2999-01-31                | name
            psk_0a | shop | ["orders:read"]      | 2999-01-31                | merchantId
            acme | my psk_0a | ["orders:read"]   | 2999-01-31                | name
            acme | shop | []                     | 2999-01-31                | scopes
            acme | shop | ["orders:read", "ops"] | 2999-01-31                | scopes
            acme | shop | ["ops:admin"]          | 2999-01-31                | scopes
            acme | shop | ["orders:read"]        | 2020-01-31                | expiresAt
            acme | shop | ["orders:read"]        | 31.01.2999                | expiresAt
            acme | shop | ["orders:read"]        | 2999-01-31T12:00          | expiresAt
            acme | shop | ["orders:read"]        | +999999-01-31T12:00:00Z   | expiresAt
            """)
    void an_invalid_field_is_named(String merchantId, String name, String scopes, String expiry, String field)
            throws Exception {
        assertThat(errors(call("POST", KEYS, body(merchantId, name, scopes, expiry), admin)))
                .containsExactly(field);
    }

    @ParameterizedTest
    @CsvSource({"2999-01-31, 2999-01-31T00:00:00.000000Z", "2999-01-31T12:00:00+01:00, 2999-01-31T11:00:00.000000Z"})
    void the_expiry_is_a_date_or_a_time(String typed, String stored) throws Exception {
        secret(call("POST", KEYS, body(" " + merchant + " ", "shop", "[\"orders:read\"]", typed), admin));

        assertThat(listed().at("/0/expiresAt").asString()).isEqualTo(stored);
    }

    @Test
    void concurrent_requests_create_one_key_of_a_name() throws Exception {
        assertThat(atOnce(4, () -> create(admin, "shop", "orders:read").statusCode()))
                .containsExactlyInAnyOrder(201, 409, 409, 409);
    }

    @Test
    void a_long_list_has_pages() throws Exception {
        jdbc.sql("""
                insert into api_keys (id, hash, last_four, merchant_id, name, scopes, created_by)
                select gen_random_uuid(), uuid_send(gen_random_uuid()), '0000', ?, n, '{orders:read}', 'bob'
                  from generate_series(1, 101) n""").param(merchant).update();
        String path = KEYS + "?merchantId=" + merchant;

        JsonNode first = json(call("GET", path, null, clerk));
        JsonNode second = json(call("GET", path + "&after=" + first.path("next").asString(), null, clerk));

        assertThat(first.findValuesAsString("name"))
                .hasSize(100)
                .doesNotContain(second.at("/keys/0/name").asString());
        assertThat(second.path("keys")).hasSize(1);
        assertThat(second.path("next").isNull()).isTrue();
        assertThat(json(call("GET", path + "&name=7", null, clerk)).path("keys"))
                .hasSize(1);
        assertThat(json(call("GET", path + "&name=", null, clerk)).path("keys")).isEmpty();
    }

    private static String body(String merchantId, String name, String scopes, String expiry) {
        return """
                {"merchantId": "%s", "name": "%s", "scopes": %s, "expiresAt": "%s"}""".formatted(merchantId, name, scopes, expiry);
    }

    private HttpResponse<String> create(String token, String name, String... scopes) throws Exception {
        return call(
                "POST", KEYS, body(merchant, name, "[\"" + String.join("\",\"", scopes) + "\"]", "2999-01-31"), token);
    }

    private static String secret(HttpResponse<String> created) {
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        return json(created).path("secret").asString();
    }

    private HttpResponse<String> decide(String token, HttpResponse<String> created, String action) throws Exception {
        return call("POST", KEYS + "/" + json(created).at("/key/id").asString() + "/" + action, null, token);
    }

    private JsonNode listed() throws Exception {
        return json(call("GET", KEYS + "?merchantId=" + merchant, null, operator("carol", null, "ops:read")))
                .path("keys");
    }

    private int status(String key) {
        try {
            return call("GET", "/v1/orders", null, key).statusCode();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private HttpResponse<String> call(String method, String path, @Nullable String body, String token)
            throws Exception {
        return send(method, path, body, token, Map.of());
    }

    private static String operator(String subject, @Nullable String merchantId, String scopes) {
        var claims = new HashMap<String, @Nullable Object>(Map.of("sub", subject, "scope", scopes));
        claims.put("merchant_id", merchantId);
        return TestTokens.tokenWith(claims);
    }
}
