package dev.example.bookshop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.orm.jpa.JpaTransactionManager;

/** What one transaction per request does to the application's transaction manager. */
final class TransactionManagerIT {
    @AutoClose
    private final TestShop shop = new TestShop();

    TransactionManagerIT() {
        shop.properties.put("saga.consumer.enabled", false);
        shop.properties.put("saga.idempotency.transactions", "request");
    }

    @Test
    void it_keeps_its_settings() {
        shop.properties.put("spring.transaction.default-timeout", 42);

        assertThat(shop.start().context.getBean(JpaTransactionManager.class).getDefaultTimeout())
                .isEqualTo(42);
    }

    @Test
    void the_removed_explicit_saves_stop_the_start() {
        shop.properties.put("saga.idempotency.explicit-saves", true);

        assertThatThrownBy(shop::start)
                .rootCause()
                .hasMessageContainingAll("saga.idempotency.explicit-saves", "transactions=application");
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void a_subclass_starts_with_a_warning(CapturedOutput log) {
        shop.start(OwnManager.class);

        assertThat(log.getAll())
                .containsOnlyOnce("Set saga.idempotency.transactions=application")
                .contains("ignores the isolation levels");
    }

    static class OwnManager {
        @Bean
        JpaTransactionManager transactionManager() {
            return new JpaTransactionManager() {};
        }
    }
}
