package dev.paysaga.notification;

import dev.paysaga.testkit.TestServers;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/**
 * notification-service with a real database and a webhook key, and without consumers. Subclasses share one Spring context and its
 * database, unless they add properties.
 */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {
            "saga.consumer.enabled=false",
            "paysaga.webhooks.allow=127.0.0.0/8",
            "saga.ops.approval-limits.EUR=10.00"
        })
abstract class NotificationTestBase {

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        TestServers.properties("notification").forEach((name, value) -> registry.add(name, () -> value));
        registry.add("paysaga.webhooks.key-file", KeyFile::create);
    }
}
