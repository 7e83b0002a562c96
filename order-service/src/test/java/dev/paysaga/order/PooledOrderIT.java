package dev.paysaga.order;

import static org.assertj.core.api.Assertions.assertThat;

import dev.paysaga.testkit.PgBouncer;
import dev.paysaga.testkit.TestTokens;
import java.util.Map;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.ContextConfiguration;

/** The busiest paths, concurrently behind PgBouncer in transaction mode. */
@ContextConfiguration(initializers = PgBouncer.InFrontOfService.class)
final class PooledOrderIT extends OrderTestBase {

    private static final int CLIENTS = 8;
    private static final int ROUNDS = 5;

    @BeforeAll
    static void needsPgBouncer() {
        PgBouncer.assumeInstalled();
    }

    @Test
    void statements_do_not_disturb_orders_and_refunds(@Autowired PgBouncer pooler, @Autowired DataSource pool)
            throws Exception {
        atOnce(CLIENTS, () -> {
            for (int round = 0; round < ROUNDS; round++) {
                UUID order = place(UUID.randomUUID().toString());
                pay(order);
                assertThat(post("/v1/orders/" + order + "/refunds", "{\"refundNo\": \"R1\", \"amount\": 100}")
                                .statusCode())
                        .isBetween(200, 202);
                assertThat(get("/v1/orders/feed").statusCode()).isEqualTo(200);
                assertThat(statement()).contains(order.toString(), "\"complete\":true");
            }
            return ROUNDS;
        });

        assertThat(pooler.sessionState(pool)).isEmpty();
        assertThat(jdbc.sql("select count(*) from orders").query(Integer.class).single())
                .isEqualTo(CLIENTS * ROUNDS);
    }

    /** One at a time, because the service limits concurrent statements. */
    private synchronized String statement() throws Exception {
        return send("GET", "/v1/statement", null, TestTokens.operatorToken("ops"), Map.of())
                .body();
    }
}
