package dev.paysaga.account;

import dev.paysaga.testkit.TestTokens;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Account-service with the optional controls turned on. Its tests share one context and database. */
@TestPropertySource(
        properties = {
            "saga.ops.money-scope=ops:money",
            "saga.ops.approval-limits.EUR=50.00",
            "account.wallet-id-pattern=[^@]+"
        })
public abstract class FinanceTestBase extends AccountTestBase {

    public static final String ALICE = treasurer("alice");
    public static final String BOB = treasurer("bob");

    /** Each test starts with the whole allowance of Alice and Bob. */
    @BeforeEach
    protected void let_a_day_pass() {
        jdbc.sql("update allowance_uses set used_at = used_at - interval '24 hours'")
                .update();
    }

    public static String treasurer(String subject) {
        var claims = new HashMap<String, Object>(Map.of("sub", subject, "scope", "ops ops:money"));
        claims.put("merchant_id", null);
        return TestTokens.tokenWith(claims);
    }

    public static String text(ResponseSpec response, int status) {
        return Objects.requireNonNull(response.expectStatus()
                .isEqualTo(status)
                .expectBody(String.class)
                .returnResult()
                .getResponseBody());
    }

    protected static JsonNode json(ResponseSpec response, int status) {
        return JsonMapper.shared().readTree(text(response, status));
    }

    protected static String problem(ResponseSpec response, int status) {
        return json(response, status).path("type").asString().replace("urn:paysaga:problem:", "");
    }
}
