package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaTemplate;

/** The application's own tests. This file is the same before and after the change. */
final class BookshopIT {
    private static final TestShop SHOP = new TestShop().start();

    @AfterAll
    static void stop() {
        SHOP.close();
    }

    @Test
    void a_purchase_in_lenient_snake_case_json_reduces_the_stock() throws Exception {
        String isbn = SHOP.bookWithCopies(10);

        var response = SHOP.visitor().signIn("user").buy(isbn).get();

        assertThat(response.statusCode()).isEqualTo(201);
        assertThat(response.body()).startsWith("{\"purchase_id\":");
        SHOP.awaitCopies(isbn, 8);
    }

    @Test
    @SuppressWarnings("unchecked")
    void a_delivery_increases_the_stock() {
        String isbn = SHOP.bookWithCopies(10);

        SHOP.context.getBean(KafkaTemplate.class).send("deliveries", isbn, "5");

        SHOP.awaitCopies(isbn, 15);
    }

    @Test
    void a_visitor_is_sent_to_the_login_form() throws Exception {
        assertThat(SHOP.visitor()
                        .buy("any")
                        .get()
                        .headers()
                        .firstValue("Location")
                        .orElseThrow())
                .endsWith("/login");
    }

    @Test
    void errors_come_from_the_shops_handler_and_spring_boots_error_page() throws Exception {
        Customer customer = SHOP.visitor().signIn("user");

        assertThat(customer.buy("unknown").get().body()).startsWith("Unknown book");
        assertThat(customer.get("/actuator/health").body()).contains("\"error\":\"Not Found\"");
    }

    @Test
    void migration_history_pool_and_consumers_are_as_configured() {
        assertThat(SHOP.jdbc.queryForList("select script from flyway_schema_history", String.class))
                .containsExactly("V1__init.sql", "V2__titles.sql");
        assertThat(SHOP.context.getBean(Flyway.class).getConfiguration().isOutOfOrder())
                .isFalse();
        HikariDataSource pool = SHOP.context.getBean(HikariDataSource.class);
        assertThat(pool.getMaximumPoolSize()).isEqualTo(7);
        assertThat(pool.getDataSourceProperties()).doesNotContainKeys("options", "socketTimeout");
        ConsumerFactory<?, ?> consumers = SHOP.context.getBean(ConsumerFactory.class);
        assertThat(consumers.getConfigurationProperties()).doesNotContainKey("fetch.max.bytes");
    }
}
