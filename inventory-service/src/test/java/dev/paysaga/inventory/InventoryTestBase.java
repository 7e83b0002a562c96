package dev.paysaga.inventory;

import dev.paysaga.testkit.TestServers;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/**
 * inventory-service with a real database, and without consumers. Subclasses share one Spring context and its database, unless they add
 * properties. The jobs for sums and overdue reservations run only at the start: they would change tables while a test compares them.
 */
@SpringBootTest(
        webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
        properties = {"saga.consumer.enabled=false", "inventory.stock-sums=1d", "inventory.reservation-poll=1d"})
public abstract class InventoryTestBase {

    @DynamicPropertySource
    static void servers(DynamicPropertyRegistry registry) {
        TestServers.properties("inventory").forEach((name, value) -> registry.add(name, () -> value));
    }
}
